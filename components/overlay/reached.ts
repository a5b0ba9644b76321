import type { MachineConnection } from "@isthmus/core";
import type { Input, Resource } from "@pulumi/pulumi";

/** The machine of every node, by the node's name, and the key that lets in everywhere. */
export interface Reached {
  readonly machines: Readonly<Record<string, MachineConnection>>;
  /** Secret. */
  readonly privateKey: Input<string>;
  /** What has to be done on the machines first. Default: nothing. */
  readonly after?: readonly Resource[] | undefined;
}
