import { Command } from "@pulumi/command/local/command.js";
import {
  all,
  interpolate,
  mergeOptions,
  output,
  secret,
  type CustomResourceOptions,
  type Input,
  type Output,
} from "@pulumi/pulumi";
import type { Connection } from "./connection.ts";
import type { Parameters } from "./quoting.ts";
import { runnerArgs, type RunnerCall } from "./runner.ts";
import {
  renderCommand,
  renderInput,
  withShortCommand,
  type Script,
  type ScriptCall,
  type ScriptInput,
} from "./script.ts";

export interface RemoteScriptArgs {
  /** The script, from `loadScript`. A change of its text runs it again. */
  readonly script: Script;
  /** The host's name, for the lines that the script prints. */
  readonly host: string;
  readonly connection: Connection;
  /** Parameters of the script, by variable name. Diffs show them, and errors the short ones, so nothing secret. A change runs it again. */
  readonly parameters?: Input<Parameters>;
  /** Variables that reach the script over standard input only. A change runs it again. */
  readonly secrets?: Readonly<Record<string, Input<string>>>;
  /** A word that the script does not see: when it changes, the script runs again. Default: none. */
  readonly rerunOn?: Input<string> | undefined;
  /**
   * It changes how its host is reached: over a connection of its own it is run once more with these parameters, and only where these TCP ports
   * answer from here as before. Default: it does not.
   */
  readonly confirmed?: { readonly parameters: Parameters; readonly ports: readonly number[] } | undefined;
  /** It may reboot its host: it runs again over a new connection when it exits with 76 or is cut off. Excludes `confirmed`. Default: false. */
  readonly reconnects?: boolean;
  /** What identifies the host, usually the machine's id: a change runs the script as a new resource. */
  readonly triggers?: readonly Input<string>[];
}

/**
 * A script that is run on a host over SSH: exactly one `command:local:Command`, which starts our own SSH client: see `runnerArgs`.
 * The script must be idempotent: it runs on creation and again on every change of its inputs. It has no `delete`: a host
 * that is gone could not run it. What it prints is a secret output and is never logged.
 */
export class RemoteScript extends Command {
  constructor(name: string, args: RemoteScriptArgs, options: CustomResourceOptions = {}) {
    super(name, commandArgs(args), mergeOptions(options, { additionalSecretOutputs: ["stdout", "stderr"] }));
  }
}

function commandArgs(args: RemoteScriptArgs): ConstructorParameters<typeof Command>[1] {
  const { script, host, connection, triggers = [] } = args;
  const hosts = [{ name: host, connection }];
  const again = args.reconnects === true ? { environment: { ISTHMUS_RECONNECTS: "1" } } : confirmation(args);
  return runnerArgs({ name: script.name, hosts, ...calling(args), ...again, triggers });
}

/** The same script on the same input, told besides that it is the second time. */
function confirmation({ confirmed, ...args }: RemoteScriptArgs): Pick<RunnerCall, "environment"> {
  if (confirmed === undefined) return {};
  const { ports, parameters: further } = confirmed;
  const command = callOf(args).apply((call) =>
    renderCommand({ ...call, parameters: { ...call.parameters, ...further } }),
  );
  return { environment: { ISTHMUS_CONFIRMATION: command.apply((text) => JSON.stringify({ command: text, ports })) } };
}

/** The command that calls a script on its host, and what it reads. */
export function calling(args: RemoteScriptArgs): { readonly command: Output<string>; readonly stdin: Output<string> } {
  const { secrets = {}, rerunOn } = args;
  const call = callOf(args);
  return { command: call.apply(renderCommand), stdin: scriptInput(call, { secrets, rerunOn }) };
}

function callOf({ script, host, connection, parameters = {}, secrets = {} }: RemoteScriptArgs): Output<ScriptCall> {
  const user = connection.user ?? "root";
  return output(parameters).apply((known) =>
    withShortCommand({ script, host, parameters: known, secretNames: Object.keys(secrets), user }),
  );
}

/** Standard input: a secret as a whole as soon as it holds one. `rerunOn` stands behind what the script reads. */
export function scriptInput(
  call: Input<ScriptInput>,
  { secrets = {}, rerunOn }: Pick<RemoteScriptArgs, "secrets" | "rerunOn">,
): Output<string> {
  const text = all([call, all(secrets)]).apply(([known, values]) => renderInput(known, values));
  const whole = rerunOn === undefined ? text : interpolate`${text}${rerunOn}\n`;
  return Object.keys(secrets).length === 0 ? whole : secret(whole);
}
