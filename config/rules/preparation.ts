import { below, keyText, type Finding, type Node } from "@isthmus/core";
import type { Model, SiteModel } from "../load.ts";
import { defineRule } from "../rules.ts";

const diskNotMountedRule = defineRule({
  id: "disk-not-mounted",
  severity: "high",
  summary: "A disk that Isthmus is to mount has a UUID of its own, on a machine that Isthmus prepares.",
  fix: "Add `prepare` to the site, and give each disk its own `uuid`.",
  docs: "docs/guide/prepare.md#disks",
});

export function checkPreparation({ sites }: Model): Finding[] {
  return sites.flatMap((site) => site.nodes.flatMap((node) => unmountable(node, site)));
}

function unmountable({ name, disks = [], machine, from }: Node, site: SiteModel): Finding[] {
  const found = (problem: string, fix: string): Finding[] => [
    { rule: diskNotMountedRule.id, at: below(from, "machine", "data"), problem, fix },
  ];
  return disks.flatMap(({ uuid, formatIfBlank, mountPath }, index) => {
    if (uuid === undefined) {
      if (formatIfBlank === undefined) return [];
      return found(`"${formatIfBlank}" has no UUID to be formatted with`, "add `uuid`, with a new one from uuidgen");
    }
    const other = disks.slice(0, index).find((disk) => disk.uuid === uuid);
    if (other !== undefined)
      return found(
        `"${uuid}" is the UUID of both ${other.mountPath} and ${mountPath}`,
        "give each disk its own `uuid`",
      );
    const problem = `nothing mounts "${uuid}", because ${name} is not prepared`;
    if (site.prepare === undefined) return found(problem, "add `prepare: {}` to the site, or remove `uuid`");
    return machine?.prepared === undefined
      ? found(problem, `remove ${keyText(below(from, "machine", "prepare"))}, or \`uuid\``)
      : [];
  });
}
