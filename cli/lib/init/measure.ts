import { readFileSync } from "node:fs";
import { allArchitectures, UserError } from "@isthmus/core";
import { hostScripts } from "@isthmus/hosts";
import { ConnectionLostError, runOverSsh, UnreachableError, type KnownHost } from "@isthmus/remote/client";
import { renderCommand, renderInput } from "@isthmus/remote/script";
import { z } from "zod";
import { MissingError } from "../exit.ts";
import type { Hardware } from "./machine.ts";

const sizes = z.object({
  architecture: z.enum(allArchitectures),
  cores: z.int(),
  memoryMib: z.int(),
  diskMib: z.int(),
});

type Hop = Pick<KnownHost, "host" | "port" | "user" | "hostKey">;
export type MeasuredHost = Hop & { readonly name: string; readonly proxy?: Hop };

interface Asking {
  /** The file with the private key. Default: the SSH agent is used. */
  readonly identity: string | undefined;
  /** What to do if the machine cannot be reached. */
  readonly fix: string;
}

/** Logs in to a machine and asks what it has. */
export async function measure(
  { proxy, ...machine }: MeasuredHost,
  { identity, fix }: Asking,
): Promise<Required<Exclude<Hardware, { board: string }>>> {
  const login =
    identity === undefined
      ? ({ privateKey: "", agent: true } as const)
      : { privateKey: readFileSync(identity, "utf8") };
  // As for root, that is without sudo.
  const call = { script: hostScripts.measure, host: machine.name, parameters: {}, secretNames: [], user: "root" };
  const run = { command: renderCommand(call), input: renderInput(call, {}), timeoutMs: 30_000 };
  const host = { ...machine, ...login, ...(proxy && { proxy: { ...proxy, ...login } }) };
  const { stdout, stderr } = await runOverSsh(host, run).catch((error: unknown) => {
    if (!(error instanceof UnreachableError || error instanceof ConnectionLostError)) throw error;
    throw new MissingError(`${machine.name} cannot be measured: ${error.trouble.because}. ${fix}.`);
  });
  const read = sizes.safeParse(JSON.parse(/^\{"architecture": "\w+"(, "\w+": \d+)+\}$/m.exec(stdout)?.[0] ?? "null"));
  if (!read.success)
    throw new UserError(
      `${machine.name} does not run a 64-bit Linux (amd64 or arm64). It says: ${(stdout + stderr).trim()}`,
    );
  const { architecture, cores, memoryMib, diskMib } = read.data;
  // Memory is stated as its nominal amount, of which firmware keeps a little.
  const memory = memoryMib > 512 ? `${Math.ceil(memoryMib / 1024)}Gi` : "512Mi";
  return { architecture, cores, memory, disk: `${Math.floor(diskMib / 1024)}Gi` };
}
