import type { Input } from "@pulumi/pulumi";

/**
 * What work on a machine needs to know about it, whoever created it: a VM and a Raspberry Pi look alike from here. The
 * private key is the caller's.
 */
export interface MachineConnection {
  readonly name: string;
  /** Where SSH reaches it. */
  readonly address: string;
  /** Another address of the same machine, tried where the first does not answer. Default: there is none. */
  readonly otherwise?: string | undefined;
  /** TCP port of SSH. */
  readonly port: number;
  /** `root`, or a user with `sudo` without a password. */
  readonly user: string;
  /** The machine's own SSH public key, `ssh-ed25519 AAAA…`: known before the first connection. */
  readonly hostKey: Input<string>;
  /** Changes when the machine is replaced by another one. Belongs in `triggers` of everything that is done on it. */
  readonly machineId: Input<string>;
  /** A host to go through, with the same key. Default: none. */
  readonly jumpHost?: Pick<MachineConnection, "address" | "port" | "user" | "hostKey"> | undefined;
  /** The secret passphrase of the private key, or that the SSH agent is used in its place. Default: neither. */
  readonly login?: { readonly passphrase: Input<string> } | { readonly agent: true } | undefined;
}
