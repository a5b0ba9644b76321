import { defineCapability } from "./define.ts";

/** A port that a CNI uses from node to node. */
export interface CniPort {
  readonly port: number;
  readonly protocol: "tcp" | "udp";
}

/** What the cluster, the firewall and network policies need to know of a CNI. */
export interface CniOffer {
  /** Identifies it for the life of the cluster: servers refuse to change to one of another name. */
  readonly name: string;
  /** It is part of k3s itself. Default: k3s installs its charts, and turns its own off. */
  readonly builtIn?: true | undefined;
  /**
   * The networks that processes of nodes, such as the API server, come from when they connect to pods of other nodes. No pod is given
   * an address in them. Absent: not known, so anybody may connect where nodes have to.
   */
  readonly nodesComeFrom?: readonly string[] | undefined;
  /** Flannel's are among k3s' own. Absent for another CNI: not known, so firewalls let nodes reach every port of one another. */
  readonly ports?: readonly CniPort[] | undefined;
  /** Kernel modules that every node needs for it. Default: none. */
  readonly kernelModules?: readonly string[] | undefined;
  /** How the names of its network interfaces begin: a host that has one has run it before. Default: not known. */
  readonly interfaces?: readonly string[] | undefined;
}

const offer: CniOffer = { name: "flannel", nodesComeFrom: ["10.42.0.0/32"], ports: [] };

/** Addresses for pods, and the way between them over all nodes. Nothing but it runs before it is there. */
export const cni = defineCapability({
  name: "cni",
  onlyOne: true,
  summary: "the network between pods",
  example: { offer },
});
