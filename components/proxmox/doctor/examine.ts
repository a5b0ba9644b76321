import { unique } from "@isthmus/core";
import { z } from "zod";
import type { Connected } from "../client/connected.ts";
import { listGuests } from "../client/vm.ts";
import type { DoctorFinding } from "./finding.ts";
import { checkPrivileges, checkVersion } from "./access.ts";
import { checkGuests } from "./guests.ts";
import { checkBridges, checkMappings } from "./hardware.ts";
import { flag, nodesOf, type Host } from "./host.ts";
import { checkDownload } from "./image.ts";
import { checkStorages } from "./storages.ts";

/** Only reads. Proxmox hides what a token may not see, so nothing else is judged until the hosts answer and the token is right. */
export async function examine(proxmox: Connected): Promise<readonly DoctorFinding[]> {
  for (const check of [checkVersion, checkNodes, checkPrivileges]) {
    const findings = await check(proxmox);
    if (findings.length > 0) return findings;
  }
  const guests = await listGuests(proxmox.api);
  const hosts = hostsOf(proxmox);
  const found = await Promise.all([
    checkPool(proxmox),
    checkFirewall(proxmox),
    checkGuests(proxmox, guests),
    checkStorages(hosts, guests),
    ...hosts.flatMap((host) => [checkBridges(host), checkMappings(host), checkDownload(host)]),
  ]);
  return [...new Map(found.flat().map((one) => [`${one.what} ${one.problem}`, one])).values()];
}

function hostsOf(proxmox: Connected): Host[] {
  const { plan, cluster } = proxmox;
  return unique(cluster.vms.flatMap((vm) => nodesOf(cluster, vm))).map((node) => {
    const [name = node] =
      Object.entries(plan.proxmox.hypervisors).find(
        ([, one]) => one.node === node && (one.api ?? plan.proxmox.api).endpoint === cluster.api.endpoint,
      ) ?? [];
    return { ...proxmox, name, node, vms: cluster.vms.filter((vm) => nodesOf(cluster, vm).includes(node)) };
  });
}

async function checkNodes(proxmox: Connected): Promise<DoctorFinding[]> {
  const nodes = await proxmox.api.get("/nodes", z.array(z.object({ node: z.string(), status: z.string() })));
  return hostsOf(proxmox).flatMap(({ name: what, node }) => {
    const status = nodes.find((one) => one.node === node)?.status;
    if (status === "online") return [];
    if (status !== undefined)
      return [
        {
          what,
          problem: `its status is ${status}`,
          fix: "start it; `pvecm status` shows whether it is in the cluster",
        },
      ];
    return [
      {
        what,
        problem: `Proxmox has no node "${node}"`,
        fix: `set \`hosts.${what}.node\` to one of: ${nodes.map((one) => one.node).join(", ")}`,
      },
    ];
  });
}

async function checkPool({ api, cluster }: Connected): Promise<DoctorFinding[]> {
  const pool = cluster.vms[0]?.pool;
  if (pool === undefined) return [];
  const pools = await api.get("/pools", z.array(z.object({ poolid: z.string() })));
  if (pools.some(({ poolid }) => poolid === pool)) return [];
  return [
    {
      what: cluster.api.endpoint,
      problem: `there is no pool "${pool}"`,
      fix: `correct \`proxmox.pool\`, or as root: pveum pool add ${pool}`,
    },
  ];
}

async function checkFirewall({ api, cluster }: Connected): Promise<DoctorFinding[]> {
  if (cluster.vms.every(({ firewall }) => firewall === undefined)) return [];
  if ((await api.get("/cluster/firewall/options", z.object({ enable: flag }))).enable) return [];
  const fix = "switch it on (docs/guide/proxmox-operations.md#firewall), or remove `proxmox.firewall`";
  return [
    {
      what: cluster.api.endpoint,
      problem: "the datacenter's firewall is off, so the rules of VMs have no effect",
      fix,
    },
  ];
}
