import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { images } from "@isthmus/apps/pins";
import { UserError } from "@isthmus/core";
import { describeFindings } from "../../../config/describe.ts";
import { siteFile } from "../../../config/files.ts";
import { fleetOrRefuse, planStackFiles } from "../../../plan/stack-files.ts";
import { say, UsageError, type ExitCode } from "../../lib/command-line.ts";
import { readProject } from "../../lib/compose/project.ts";
import { propose, withProposal } from "../../lib/compose/proposal.ts";
import { runbook } from "../../lib/compose/runbook.ts";

interface Options {
  readonly file: string;
  readonly into: string | undefined;
  readonly config: string;
  readonly to: string | undefined;
}

export function importCompose({ file, into, config, to = "migration" }: Options): ExitCode {
  if (existsSync(to) && readdirSync(to).length > 0)
    throw new UserError(`${to} is not empty, and nothing is overwritten. Name another folder with --to.`);
  const { sites } = fleetOrRefuse(config);
  const site = sites.find(({ facts }) => into === undefined || facts.name === into);
  if (site === undefined)
    throw new UsageError(`There is no site "${into ?? ""}", only: ${sites.map(({ facts }) => facts.name).join(", ")}`);
  const project = readProject(file);
  const proposal = propose(project, site);
  const name = siteFile(site.facts.name);
  const proposed = withProposal(readFileSync(join(config, name), "utf8"), proposal);
  mkdirSync(to, { recursive: true });
  writeFileSync(join(to, name), proposed);
  writeFileSync(join(to, "runbook.md"), runbook(proposal, { project, site }));
  for (const script of ["move-volume.sh", "move-database.sh"]) {
    const text = readFileSync(new URL(`../../lib/compose/scripts/${script}`, import.meta.url), "utf8");
    writeFileSync(join(to, script), text.replace("@IMAGE@", images.busybox), { mode: 0o755 });
  }
  for (const { instance, containers, notes } of proposal.moves)
    say([`${instance} replaces ${containers.join(", ")}`, ...notes].join("\n  "));
  for (const [container, why] of Object.entries(proposal.staying)) say(`${container} is not moved\n  ${why}`);
  const problems = problemsWith(config, name, proposed);
  say(`\nWritten to ${to}: start with runbook.md.\n${problems ?? "The proposed stack file is valid."}`);
  return problems === undefined ? 0 : 1;
}

/** Plans the fleet as it would be with that one file replaced. */
function problemsWith(config: string, name: string, text: string): string | undefined {
  const folder = mkdtempSync(join(tmpdir(), "isthmus-import-"));
  try {
    writeFileSync(join(folder, name), text);
    for (const other of readdirSync(config))
      if (other !== name) symlinkSync(resolve(config, other), join(folder, other));
    const planned = planStackFiles(folder);
    return "fleet" in planned ? undefined : `In the proposal, ${describeFindings(planned.findings, planned.sources)}`;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
