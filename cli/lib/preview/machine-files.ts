import { prepareParameters, vmParameters, witnessParameters } from "@isthmus/hosts";
import { plannedNodes, registriesFile } from "@isthmus/k3s";
import { maskedUserData, renderMetaData } from "@isthmus/proxmox";
import { assignments } from "@isthmus/remote/script";
import type { SitePlan } from "../../../plan/plans.ts";
import { readable } from "../../../program/readable.ts";

/** A file as it will be on a node, secrets masked. The inputs of cloud-init and of preparation have a name without a folder. */
export interface MachineFile {
  readonly node: string;
  readonly path: string;
  readonly content: string;
}

/** What cloud-init is told of each VM, the firewall's rules, and k3s' files on every node. */
export function machineFiles({ machines, preparation, cluster, firewall, witness }: SitePlan): MachineFile[] {
  const registries = registriesOf(cluster);
  return [
    ...(machines.virtual?.vms ?? []).flatMap(({ name: node, userData, metaData }) => [
      { node, path: "user-data.yaml", content: maskedUserData(userData) },
      { node, path: "meta-data.yaml", content: renderMetaData(metaData) },
    ]),
    ...preparation.hosts.map((host) => ({
      node: host.node.name,
      path: "prepare.env",
      content: assignments(prepareParameters(host)),
    })),
    ...preparation.vms.map((vm) => ({
      node: vm.node.name,
      path: "prepare.env",
      content: assignments(vmParameters(vm)),
    })),
    ...(witness === undefined
      ? []
      : [{ node: witness.machine.name, path: "witness.env", content: assignments(witnessParameters(witness)) }]),
    ...(firewall?.nodes ?? []).map(({ node, rules }) => ({ node, path: "/etc/isthmus/firewall.nft", content: rules })),
    ...plannedNodes(cluster).flatMap(({ node, files }) =>
      [...files, ...registries].map(({ path, content }) => ({ node: node.name, path, content })),
    ),
  ];
}

/** Nodes get it beside the other files, as it may hold passwords. */
function registriesOf({ settings: { registries } }: SitePlan["cluster"]): Omit<MachineFile, "node">[] {
  const logins = Object.fromEntries(
    Object.entries(registries.logins).map(([registry, { username, password }]) => [
      registry,
      { username, password: readable.secret(password) as string },
    ]),
  );
  const content = registriesFile(registries, logins);
  return content === "" ? [] : [{ path: "/etc/rancher/k3s/registries.yaml", content }];
}
