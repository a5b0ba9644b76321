import { readFileSync } from "node:fs";
import { closest } from "fastest-levenshtein";
import { isthmus, UserError } from "@isthmus/core";
import { fleetOrRefuse } from "../../../plan/stack-files.ts";
import { fromEngine } from "../../../policy/engine-file.ts";
import type { Judged, Locate } from "../../../policy/reports/judged.ts";
import { evaluateIn, evaluatePolicies } from "../../../program/policies.ts";
import { checkSites, exitCode, say, UsageError, type ExitCode } from "../../lib/command-line.ts";
import { allRules } from "../../lib/policy/all-rules.ts";
import type { Format } from "../../lib/policy/formats.ts";
import { printed } from "../../lib/policy/printed.ts";
import { rulesDocument, rulesText, ruleText } from "../../lib/policy/rules-text.ts";
import { registerInProcess } from "../../lib/preview/in-process.ts";
import { locator } from "../../lib/preview/text.ts";
import { styleOf } from "../../lib/terminal/style.ts";

interface Options {
  readonly config: string;
  readonly sites: readonly string[];
  readonly list: boolean;
  readonly explain: string | undefined;
  readonly format: Format;
  readonly from: string | undefined;
}

export async function policy(options: Options): Promise<ExitCode> {
  const { list, explain, format } = options;
  if (list || explain !== undefined) return explained(explain, format);
  const { judged, locate } =
    options.from === undefined ? await planned(options) : written(options.from, options.config);
  say(await printed(judged, format, locate));
  return judged.some(({ evaluation }) => evaluation.blocked) ? exitCode.finding : exitCode.fine;
}

function explained(explain: string | undefined, format: Format): ExitCode {
  if (format !== "text" && format !== "json") throw new UsageError("Rules are explained as text or as json.");
  const rules = explain === undefined ? allRules : [ruleCalled(explain)];
  const style = styleOf(process.stdout, process.env);
  if (format === "json") say(JSON.stringify(rulesDocument(rules), null, 2));
  else say(explain === undefined ? rulesText(rules, style) : rules.map((rule) => ruleText(rule, style)).join("\n"));
  return exitCode.fine;
}

function ruleCalled(id: string) {
  const rule = allRules.find((one) => one.id === id);
  if (rule !== undefined) return rule;
  const ids = allRules.map((one) => one.id);
  const near = ids.find((one) => one.startsWith(id)) ?? closest(id, ids);
  throw new UsageError(`There is no rule ${id}; did you mean ${near}? All of them: ${isthmus} policy --list`);
}

interface ToPrint {
  readonly judged: readonly Judged[];
  readonly locate: Locate;
}

/** Everything that would be registered for each site. */
async function planned({ config, sites }: Pick<Options, "config" | "sites">): Promise<ToPrint> {
  const fleet = fleetOrRefuse(config);
  checkSites(sites, fleet.model.fleet.sites);
  const judged: Judged[] = [];
  // One after the other: Pulumi has one stack at a time.
  for (const plan of fleet.sites.filter(({ facts }) => sites.length === 0 || sites.includes(facts.name))) {
    const evaluation = evaluatePolicies(fleet, await registerInProcess(fleet, plan));
    judged.push({ stack: plan.facts.name, evaluation });
  }
  return { judged, locate: locator(fleet.model.sources) };
}

/** The resources in a file that the engine wrote, of whatever program: its places in stack files are told as they stand. */
function written(file: string, config: string): ToPrint {
  const resources = fromEngine(readJson(file));
  // urn:pulumi:site-a::…
  const stack = resources[0]?.urn.split(":")[2] ?? file;
  return { judged: [{ stack, evaluation: evaluateIn(config, resources) }], locate: () => undefined };
}

/** One document, or a list of them with one in each line, as `--event-log` writes it. */
function readJson(file: string): unknown {
  const text = readFileSync(file, "utf8").trim();
  try {
    const isLog = /^\{.*\}\r?\n\{/.test(text);
    return isLog ? text.split("\n").map((line) => JSON.parse(line) as unknown) : (JSON.parse(text) as unknown);
  } catch {
    throw new UserError(`${file} is not JSON`);
  }
}
