import { below, keyText, type Finding, type Node } from "@isthmus/core";
import { oneOf } from "../findings.ts";
import type { Model, SiteModel } from "../load.ts";
import { defineRule } from "../rules.ts";

const diskNotMountedRule = defineRule({
  id: "disk-not-mounted",
  severity: "high",
  summary: "A disk that Isthmus is to mount has a UUID of its own, on a machine that Isthmus prepares.",
  fix: "Add `prepare` to the site, and give each disk its own `uuid`.",
  docs: "docs/guide/prepare.md#disks",
});

const timeServerNotPreparedRule = defineRule({
  id: "time-server-not-prepared",
  severity: "high",
  summary: "A node that is to serve time is a VM, or an existing machine that Isthmus prepares.",
  fix: "Name such a node in `prepare.serveTime`.",
  docs: "docs/guide/prepare.md#time",
});

export function checkPreparation({ sites }: Model): Finding[] {
  return sites.flatMap((site) => [...site.nodes.flatMap((node) => unmountable(node, site)), ...cannotServeTime(site)]);
}

function cannotServeTime({ name: site, prepare, nodes, from }: SiteModel): Finding[] {
  const prepared = nodes.filter(({ machine, vm }) => vm !== undefined || machine?.prepared).map(({ name }) => name);
  return (prepare?.serveTime ?? []).flatMap((name, index) => {
    if (prepared.includes(name)) return [];
    const isNode = nodes.some((node) => node.name === name);
    return {
      rule: timeServerNotPreparedRule.id,
      at: below(from, "prepare", "serveTime", `${index}`),
      problem: isNode ? `"${name}" gets no chrony, because it is not prepared` : `"${name}" is not a node of ${site}`,
      fix: oneOf(name, prepared) ?? "name a node that is prepared, or remove `prepare.serveTime`",
    };
  });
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
