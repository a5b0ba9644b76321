import { askAnother, runOnAnyHost, twoMinutes, type Patience } from "./any-host.ts";
import { runConfirmed, type Confirmation } from "./confirming.ts";
import { unusableLogin } from "./login.ts";
import { runReconnecting } from "./reconnecting.ts";
import { ConnectionLostError, UnreachableError, type KnownHost, type RunResult } from "./ssh.ts";
import type { Trouble } from "./trouble.ts";

/** Input of the program that `runnerArgs` describes. */
export interface Told {
  /** A JSON line with the hosts, then what is passed on to the host that answers. */
  readonly stdin: string;
  /**
   * `ISTHMUS_COMMAND`: the command line. `ISTHMUS_NONE`: what it means if all ask for another host. `ISTHMUS_DIALS`: how often
   * hosts are tried at most; without it for two minutes. `ISTHMUS_CONFIRMATION`: what says that the one host is reached as before, in JSON.
   * `ISTHMUS_RECONNECTS`: set if the command may reboot the one host.
   */
  readonly environment: Readonly<Record<string, string | undefined>>;
}

/** Runs the command. If no host could be reached, the result says so, with cause and fix in the form that scripts print. */
export async function runAsTold({ stdin, environment }: Told): Promise<RunResult> {
  const end = stdin.indexOf("\n");
  const hosts = JSON.parse(stdin.slice(0, end)) as KnownHost[];
  const command = environment["ISTHMUS_COMMAND"] ?? "";
  const unusable = hosts.map(unusableLogin).find((trouble) => trouble !== undefined);
  if (unusable !== undefined) return failed(hosts, unusable);
  try {
    const run = { command, input: stdin.slice(end + 1) };
    const limits = patience(environment["ISTHMUS_DIALS"]);
    const confirmation = environment["ISTHMUS_CONFIRMATION"];
    const [only] = hosts;
    if (confirmation !== undefined && only !== undefined)
      return await runConfirmed(only, run, { ...(JSON.parse(confirmation) as Confirmation), patience: limits });
    if (environment["ISTHMUS_RECONNECTS"] !== undefined && only !== undefined)
      return await runReconnecting(only, run, limits);
    const result = await runOnAnyHost(hosts, run, limits);
    const none = environment["ISTHMUS_NONE"] ?? "";
    return result.status === askAnother && none !== "" ? { ...result, stderr: `${result.stderr}${none}\n` } : result;
  } catch (error) {
    if (error instanceof UnreachableError) return failed(hosts, error.trouble);
    if (error instanceof ConnectionLostError) return failed(hosts, error.trouble, error.stderr);
    throw error;
  }
}

function patience(dials: string | undefined): Patience {
  return dials === undefined ? twoMinutes : { ...twoMinutes, rounds: Number(dials) };
}

function failed(hosts: readonly KnownHost[], { because, fix }: Trouble, said = ""): RunResult {
  const [only] = hosts;
  const name = hosts.length === 1 && only !== undefined ? `[${only.name}] ` : "";
  return { status: 255, stdout: "", stderr: `${said}${name}because: ${because}\n${name}to fix: ${fix}\n` };
}
