/** Where packets to a node come from, as it can be told by their addresses. */
export type Origin =
  /** The other nodes of its site. Pods of other nodes look like them: the CNI masquerades what leaves the pods' network. */
  | "nodes"
  /** Those of them that are servers. */
  | "servers"
  /** Pods of the same node. */
  | "pods"
  /** The site's own networks. */
  | "site"
  /** The network between the sites. */
  | "overlay"
  /** The other sites' own networks, where routers join them. */
  | "elsewhere"
  /** Where those stand who administer the site. */
  | "management"
  | "anybody";

/** A port of a node that somebody reaches. */
export interface Opening {
  /** A number, or a range such as `32768-60999`. */
  readonly port: number | `${number}-${number}`;
  readonly protocol: "tcp" | "udp";
  readonly from: readonly Origin[];
}
