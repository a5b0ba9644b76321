import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { homedir, tmpdir } from "node:os";
import { join, relative, resolve } from "node:path";
import { isthmus, UserError } from "@isthmus/core";
import { describeFindings } from "../../../config/describe.ts";
import { planStackFiles, type PlannedFiles } from "../../../plan/stack-files.ts";
import { ask, say, UsageError, type ExitCode } from "../../lib/command-line.ts";
import { MissingError } from "../../lib/exit.ts";
import { forAdoption } from "../../lib/init/adoption.ts";
import { byAsking, withoutAsking, type Answers, type Given } from "../../lib/init/answers.ts";
import { filesOf, type NewFleet } from "../../lib/init/files.ts";
import { readInventory } from "../../lib/init/inventory.ts";
import { knownKey } from "../../lib/init/known-hosts.ts";
import { keyScan, type Machine } from "../../lib/init/machine.ts";
import { carryOver, describeLeftOut, type Proposal } from "../../lib/init/proposal.ts";
import { measure } from "../../lib/init/measure.ts";
import { shownKey } from "../../lib/init/scan.ts";
import { preview } from "./preview.ts";

interface Options extends Omit<Given, "machines" | "hardware"> {
  readonly folder: string;
  readonly node: Given["machines"];
  readonly machine: Given["hardware"];
  readonly measure: boolean;
  readonly identity: string | undefined;
  readonly inventory: string | undefined;
  readonly adopt: boolean;
  readonly hostKey: readonly (readonly [name: string, key: string])[];
  readonly knownHosts: string | undefined;
}

const program = resolve(import.meta.dirname, "../../..");

export async function init(options: Options): Promise<ExitCode> {
  const { folder } = options;
  refuseStackFiles(folder);
  const listed = options.inventory === undefined ? undefined : readInventory(options.inventory, options.node);
  if (options.identity !== undefined && !options.measure)
    throw new UsageError("--identity is for --measure: give both.");
  const keyOf = hostKeys(options);
  const machines = await Promise.all(
    (listed?.machines ?? options.node).map((machine) => measured(machine, options, keyOf)),
  );
  const given: Given = { ...options, machines, api: options.api ?? listed?.api, hardware: options.machine };
  const answers = process.stdin.isTTY
    ? await byAsking(given, (question) => ask(question, "give it as an option"), say)
    : withoutAsking(given);
  const fleet = await completed(answers, options, keyOf);
  const proposals = listed?.proposals ?? [];
  const { files, leftOut } = validFiles(fleet, options.adopt ? forAdoption(proposals) : proposals);
  write(folder, files);
  say(`Written to ${folder}: ${[...files.keys()].join(", ")}\n`);
  const code = await preview({
    config: folder,
    sites: [],
    json: false,
    out: undefined,
    tree: false,
    all: false,
    scenario: undefined,
  });
  if (leftOut.length > 0) say(["\nNot carried over:", ...describeLeftOut(leftOut)].join("\n"));
  if (options.adopt)
    say(
      "\nNames of nodes, version, API and kubernetes.disable have to be the cluster's: docs/guide/adopt-a-cluster.md",
    );
  say(afterwards(folder, fleet));
  return code;
}

/** Whoever has stack files keeps them. */
function refuseStackFiles(folder: string): void {
  const there = existsSync(folder) ? readdirSync(folder).filter((name) => /^pulumi\b.*\.ya?ml$/i.test(name)) : [];
  if (there.length === 0) return;
  throw new UserError(
    `${folder} has stack files (${there.join(", ")}), and init overwrites none. Name another folder: ${isthmus} init FOLDER`,
  );
}

type KeyOf = (machine: Machine) => Promise<string | undefined>;

/** Looks each key up once, so that the key that is written is the one that the machine was measured with. */
function hostKeys(options: Options): KeyOf {
  const keys = new Map<string, ReturnType<KeyOf>>();
  return (machine) => {
    const key = keys.get(machine.name) ?? hostKeyOf(machine, options);
    keys.set(machine.name, key);
    return key;
  };
}

async function hostKeyOf(machine: Machine, { hostKey, knownHosts }: Options): Promise<string | undefined> {
  const known = knownHosts ?? join(homedir(), ".ssh/known_hosts");
  const text = existsSync(known) ? readFileSync(known, "utf8") : "";
  const { address = machine.address, port } = machine.ssh ?? {};
  const names = [address, machine.name].map((name) => (port === undefined ? name : `[${name}]:${port}`));
  return new Map(hostKey).get(machine.name) ?? knownKey(text, names) ?? (await shownKey(address, port));
}

async function measured(machine: Machine, options: Options, keyOf: KeyOf): Promise<Machine> {
  if (!options.measure || machine.hardware !== undefined) return machine;
  const { name, user = options.user ?? "root" } = machine;
  const { address: host = machine.address, port = 22 } = machine.ssh ?? {};
  const hostKey = await keyOf(machine);
  if (hostKey === undefined)
    throw new MissingError(
      `${name} cannot be measured: SSH does not answer at ${host}. Switch it on, or give --machine instead.`,
    );
  const asking = { identity: options.identity, fix: "Check --user and --identity, or give --machine instead" };
  return { ...machine, hardware: await measure({ name, host, port, user, hostKey }, asking) };
}

/** With the keys of the machines. */
async function completed(answers: Answers, options: Options, keyOf: KeyOf): Promise<NewFleet> {
  const { folder, hostKey, adopt } = options;
  const given = new Map(hostKey);
  const machines = await Promise.all(
    answers.machines.map(async (machine) => ({ ...machine, hostKey: await keyOf(machine) })),
  );
  const strangers = [...given.keys()].filter((name) => !machines.some((machine) => machine.name === name));
  if (strangers.length > 0) throw new UsageError(`--host-key names no machine of these: ${strangers.join(", ")}`);
  return { ...answers, machines, adopt, program: pathToProgram(folder) };
}

function pathToProgram(folder: string): string {
  let above = resolve(folder);
  while (!existsSync(above)) above = resolve(above, "..");
  const real = resolve(realpathSync(above), relative(above, resolve(folder)));
  return relative(real, realpathSync(program));
}

/** What is written is in order as a whole, or nothing is written. */
function validFiles(fleet: NewFleet, proposals: readonly Proposal[]) {
  const minimal = filesOf(fleet);
  const planned = plan(minimal);
  if ("findings" in planned) {
    const told = describeFindings(planned.findings, planned.sources);
    throw new UserError(`Nothing was written. In the files that would have been, ${told}`, planned.findings);
  }
  const site = `Pulumi.${fleet.site}.yaml`;
  const withSite = (text: string): ReadonlyMap<string, string> => new Map(minimal).set(site, text);
  const { text, leftOut } = carryOver(minimal.get(site) ?? "", proposals, (tried) => {
    const found = plan(withSite(tried));
    return "findings" in found ? found.findings : [];
  });
  return { files: withSite(text), leftOut };
}

function plan(files: ReadonlyMap<string, string>): PlannedFiles {
  const folder = mkdtempSync(join(tmpdir(), "isthmus-init-"));
  try {
    write(folder, files);
    return planStackFiles(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function write(folder: string, files: ReadonlyMap<string, string>): void {
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of files) {
    // Somebody's own .gitignore stays.
    if (name === ".gitignore" && existsSync(join(folder, name))) continue;
    writeFileSync(join(folder, name), text, { flag: "wx" });
  }
}

function afterwards(folder: string, { site, machines, program: path }: NewFleet): string {
  const unknown = machines.filter(({ hostKey }) => hostKey === undefined);
  const keys = unknown.map((machine) => `  ${machine.name}: ${keyScan(machine)}`).join("\n");
  const find = `export ISTHMUS_CONFIG=${resolve(folder)}    # so that every command finds these files; \`pulumi\` is run in that folder`;
  return [
    ...(unknown.length === 0
      ? ["\nCompare each hostKey with what the machine's own console says: cat /etc/ssh/ssh_host_ed25519_key.pub"]
      : [
          `\nThese machines did not answer. Until their hostKey in Pulumi.${site}.yaml is theirs, \`up\` trusts none of them:\n${keys}`,
        ]),
    ...(path === "" ? [] : [find]),
    `Change the files until you like what preview says: ${isthmus} preview. Then: docs/guide/first-site.md, from step 3.`,
  ].join("\n");
}
