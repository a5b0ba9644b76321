import {
  below,
  contains,
  controlPlaneTaint,
  topologyKey,
  usableRange,
  type Bytes,
  type Node,
  type NodeDisk,
  type NodeRole,
  type SourcePath,
} from "@isthmus/core";
import { sizesOf } from "@isthmus/hosts";
import { spreadHost } from "@isthmus/proxmox";
import type { SiteSettings } from "./site-schema.ts";

type NodeSettings = SiteSettings["nodes"][string];

/** The nodes of a site, each with all that its own entry, the site, its host and its board say of it. */
export function nodesOf(
  settings: SiteSettings,
  site: { readonly name: string; readonly from: SourcePath },
): readonly Node[] {
  const entries = Object.entries(settings.nodes);
  const nodes = entries.map(([, node]) => node);
  const taintsOfServers = carriesWorkloads({ ...settings, nodes }) ? [] : [controlPlaneTaint];
  const maxPods = maxPodsOf(settings);
  const networks = Object.entries(settings.networks).map(([network, { cidr }]) => ({
    network,
    range: usableRange(cidr),
  }));
  return entries.map(([name, node]) => {
    const from = below(site.from, "nodes", name);
    const stands = whereItStands({ name, node, settings, from });
    const isServer = node.role === "server";
    const home = networks.find(({ range }) => contains(range, node.address));
    return {
      name,
      site: site.name,
      role: node.role,
      address: node.address,
      ...(home === undefined ? {} : { network: home.network }),
      ...(node.alsoIn.length === 0 ? {} : { alsoIn: node.alsoIn }),
      ...onOverlay(node.overlay),
      ...(node.subnetRoutes.length === 0 ? {} : { subnetRoutes: node.subnetRoutes }),
      ...stands,
      ...(maxPods === undefined ? {} : { maxPods }),
      labels: {
        ...node.labels,
        [topologyKey.node]: name,
        [topologyKey.host]: stands.host,
        [topologyKey.site]: site.name,
        [topologyKey.architecture]: stands.architecture,
        ...(isServer ? { "node-role.kubernetes.io/control-plane": "true" } : {}),
      },
      taints: isServer ? [...taintsOfServers, ...node.taints] : node.taints,
      from,
    };
  });
}

function onOverlay(stated: NodeSettings["overlay"]): Pick<Node, "overlayAddress" | "staysOffOverlay"> {
  if (stated === "none") return { staysOffOverlay: true };
  return stated === undefined ? {} : { overlayAddress: stated };
}

/** Whether pods run on servers: where there are servers only, somebody has to carry them. */
const carriesWorkloads = ({
  workloadsOnServers,
  nodes,
}: {
  readonly workloadsOnServers?: boolean | undefined;
  readonly nodes: readonly { readonly role: NodeRole }[];
}): boolean => workloadsOnServers ?? nodes.every(({ role }) => role === "server");

/** Of an argument that is there twice the kubelet takes the last. */
function maxPodsOf({ kubernetes }: SiteSettings): number | undefined {
  const stated = kubernetes.kubeletArguments.findLast((argument) => argument.startsWith("max-pods="));
  const maxPods = Number(stated?.slice("max-pods=".length));
  return Number.isInteger(maxPods) && maxPods > 0 ? maxPods : undefined;
}

interface Stated {
  readonly name: string;
  readonly node: NodeSettings;
  readonly settings: SiteSettings;
  readonly from: SourcePath;
}

type Stands = Pick<Node, "host" | "architecture" | "cpu" | "memory" | "disks" | "sizesFrom" | "vm" | "machine" | "mac">;

/** A VM has what it is given, on its hypervisor; a machine is its own physical host. */
function whereItStands({ name, node, settings, from }: Stated): Stands {
  if (node.vm !== undefined) {
    const sizesFrom = below(from, "vm");
    // A VM without any host is reported by the rule unknown-host.
    const spread = spreadHost(node.vm.id, settings.proxmox?.spreadOver) ?? "";
    const { host = spread, cores, memory, disk, data, ...vm } = node.vm;
    const architecture = settings.hosts[host]?.architecture ?? "amd64";
    return { host, architecture, cpu: `${cores}`, memory, disks: disksOf({ disk, data }, sizesFrom), sizesFrom, vm };
  }
  const sizes = node.machine && sizesOf(node.machine);
  if (node.machine === undefined || sizes === undefined)
    throw new Error(`${name} passed its schema, and is neither a VM nor a machine whose sizes are known`);
  const sizesFrom = below(from, "machine");
  const { address = node.address, port, user = settings.ssh.user, hostKey, mac, prepare } = node.machine;
  return {
    host: name,
    architecture: sizes.architecture,
    cpu: `${sizes.cores}`,
    memory: sizes.memory,
    disks: disksOf(node.machine, sizesFrom),
    sizesFrom,
    machine: { address, port, user, hostKey, ...(prepare && settings.prepare && { prepared: true }) },
    ...(mac === undefined ? {} : { mac }),
  };
}

type DataDisk = Omit<NodeDisk, "from">;

interface StatedDisks {
  readonly disk?: Bytes | undefined;
  /** One, or a list of several. */
  readonly data?: DataDisk | readonly DataDisk[] | undefined;
}

function disksOf({ disk, data = [] }: StatedDisks, from: SourcePath): NodeDisk[] {
  const further =
    "size" in data
      ? [{ ...data, from: below(from, "data", "size") }]
      : data.map((each, index) => ({ ...each, from: below(from, "data", index, "size") }));
  return [...(disk === undefined ? [] : [{ mountPath: "/", size: disk, from: below(from, "disk") }]), ...further];
}
