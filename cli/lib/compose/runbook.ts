import { isthmus, unique } from "@isthmus/core";
import type { SitePlan } from "../../../plan/plans.ts";
import { named } from "./leftovers.ts";
import type { Move } from "./move.ts";
import type { Mount, Project } from "./project.ts";
import type { Proposal } from "./proposal.ts";

interface Around {
  readonly project: Project;
  readonly site: SitePlan;
}

const word = (text: string): string => (/^[-\w./:]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`);
const shell = (lines: readonly string[]): string => ["```sh", ...lines, "```"].join("\n");
const list = (items: readonly string[]): string[] => (items.length === 0 ? [] : [`- ${items.join("\n- ")}`]);

/** The steps of a migration as Markdown: for each app copy, verify, switch, and the way back. */
export function runbook({ moves, staying }: Proposal, around: Around): string {
  const site = around.site.facts.name;
  const secrets = moves.flatMap(({ secrets }) => Object.entries(secrets));
  const groups = unique(moves.map(({ namespace }) => namespace));
  const left = Object.entries(staying).map(([name, why]) => `\`${name}\`: ${why}`);
  const parts = [
    `# Moving ${around.project.name} to ${site}`,
    "Run `pulumi` beside your stack files. Run everything else on the Docker host, as root in this folder, with jq and a kubectl that reaches the cluster. No step changes the old data.",
    "## Prepare",
    `Read the notes on each app below, and compare each volume's \`size\` with \`du -sh\` of its source. Then replace your Pulumi.${site}.yaml with the one in this folder. All new apps are \`stopped\`, so this only creates their volumes, databases and routes:`,
    shell([
      ...secrets.map(
        ([name, what]) => `pulumi config set -s ${site} --secret --path isthmus:secrets.${name} # ${what}`,
      ),
      `${isthmus} preview`,
      `pulumi up -s ${site}`,
    ]),
    ...groups.flatMap((namespace, index) => [
      `## ${index + 1}. ${namespace}`,
      ...steps(
        moves.filter((move) => move.namespace === namespace),
        around,
      ),
    ]),
    ...(left.length === 0 ? [] : ["## Not moved", ...list(left)]),
    "## Afterwards",
    "Set `backup` on each app that stores something. Keep the old data until a restore has worked.",
  ];
  return `${parts.join("\n\n")}\n`;
}

function steps(moves: readonly Move[], around: Around): string[] {
  const compose = `docker compose -p ${word(around.project.name)}`;
  const containers = moves.flatMap(({ containers }) => containers);
  const writers = containers.filter((name) => !moves.some(({ database }) => database?.container === name));
  const copies = moves.flatMap((move) => copyCommands(move, around));
  const [instances, up] = [named(moves.map(({ instance }) => instance)), `\`pulumi up -s ${around.site.facts.name}\``];
  const hasDevice = moves.some(({ settings }) => settings["device"] !== undefined);
  const copying = [
    "**Copy and verify.** Each command compares the copy with its source and fails if they differ. Repeat one that was interrupted.",
    shell([`${compose} stop ${writers.join(" ")}`, ...copies]),
  ];
  return [
    ...list(moves.flatMap(({ instance, notes }) => notes.map((note) => `\`${instance}\`: ${note}`))),
    ...(copies.length === 0 ? ["There is nothing to copy, so the old one keeps serving until the switch."] : copying),
    `**Switch.** ${hasDevice ? "Plug the device into its node. " : ""}Remove \`stopped\` from ${instances} and run ${up}, which waits until the pods are ready. Try it at its \`route\` or \`address\` and point clients there. Once they have all moved (for DNS, after their leases ran out):`,
    shell([`${compose} stop ${containers.join(" ")}`]),
    `**Way back.** Set \`stopped: true\` again, run ${up}, and move ${hasDevice ? "the device and " : ""}the clients back. What was written since the switch stays in the cluster.`,
    shell([`${compose} start ${containers.join(" ")}`]),
  ];
}

function copyCommands({ instance, namespace, copies, database }: Move, { project, site }: Around): string[] {
  const volumes = Object.entries(copies).map(
    ([volume, mount]) => `./move-volume.sh ${folderOf(mount, project)} ${namespace} ${instance} ${volume}`,
  );
  if (database === undefined) return volumes;
  const cluster = site.services.flatMap(({ objects }) => objects).find(({ manifest }) => manifest.kind === "Cluster")
    ?.manifest.metadata;
  const from = [project.name, database.container, database.user, database.name];
  const to = [cluster?.namespace ?? "cloudnative-pg", cluster?.name ?? "main", instance.replaceAll("-", "_")];
  return [...volumes, `./move-database.sh ${[...from, ...to].map(word).join(" ")}`];
}

function folderOf({ type, source = "", volume }: Mount, { volumes }: Project): string {
  if (type === "bind") return word(source);
  const below = volume?.subpath === undefined ? "" : word(`/${volume.subpath}`);
  return `"$(docker volume inspect -f '{{.Mountpoint}}' ${word(volumes[source]?.name ?? source)})"${below}`;
}
