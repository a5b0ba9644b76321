import type { Input } from "@pulumi/pulumi";
import type { Connection, Hop } from "./connection.ts";
import type { RemoteScriptArgs } from "./remote-script.ts";

/** A machine as whoever made it tells of it: `MachineConnection` of @isthmus/core. */
interface Machine {
  readonly address: string;
  readonly otherwise?: string | undefined;
  readonly port: number;
  readonly user: string;
  readonly hostKey: Input<string>;
  readonly machineId: Input<string>;
  readonly jumpHost?: Address | undefined;
  readonly login?: Pick<Hop, "passphrase" | "agent"> | undefined;
}

type Address = Pick<Machine, "address" | "otherwise" | "port" | "user" | "hostKey">;

/** Where a script runs, by the name that its host has for people; on another machine under the same name it runs anew. */
export function onMachine(
  host: string,
  machine: Machine,
  privateKey: Input<string>,
): Required<Pick<RemoteScriptArgs, "host" | "triggers">> & { readonly connection: Connection } {
  const { jumpHost, login, machineId } = machine;
  const hop = ({ address, otherwise, port, user, hostKey }: Address): Hop => ({
    host: address,
    ...(otherwise && { otherwise }),
    port,
    user,
    hostKey,
    privateKey,
    ...login,
  });
  return { host, connection: { ...hop(machine), ...(jumpHost && { proxy: hop(jumpHost) }) }, triggers: [machineId] };
}
