import { below, isReference, keyText, quote, refuseNfs, type Finding } from "@isthmus/core";
import { defineRule } from "../rules.ts";
import { exclusiveVolumes, mostReplicas, type App, type Process } from "./app.ts";
import { checkBackup } from "./backup.ts";
import { grantsOf } from "./settings.ts";

const replicasRule = defineRule({
  id: "app-replicas",
  severity: "high",
  summary: "An app has no more replicas than its volumes, its device and its autoscaler allow.",
  fix: "Set `replicas` to 1, or make its volumes `shared` or `perReplica`.",
  docs: "docs/guide/apps.md#replicas-and-updates",
});

export const grantRule = defineRule({
  id: "app-grant",
  severity: "high",
  summary: "An app is granted what it reads, in a form that it can use.",
  fix: "Name a claim of the app and one of its entries in `environment`.",
  docs: "docs/guide/apps.md#variables-and-claims",
});

export function checkApp(app: App): Finding[] {
  const databases = Object.entries(app.volumes)
    .filter(([, { hasDatabase, folder }]) => hasDatabase && folder === undefined)
    .map(([name]) => ({
      of: `the database in the volume ${quote(name)} of ${app.instance}`,
      at: app.from,
      why: "an embedded database relies on file locks and shared memory, which NFS does not provide reliably",
    }));
  return [
    ...app.processes
      .filter(({ name }) => name === "main")
      .flatMap((main) => [...tooMany(app, main), ...cannotScale(app, main), ...notGranted(app, main)]),
    ...checkBackup(app),
    ...(databases.length === 0 ? [] : refuseNfs(app.needs, databases)),
  ];
}

function tooMany(app: App, process: Process): Finding[] {
  if (mostReplicas(process) === 1) return [];
  const at = below(app.from, process.autoscaling === undefined ? "replicas" : "autoscaling");
  const finding = (what: string, otherwise: string): Finding => ({
    rule: replicasRule.id,
    at,
    problem: `${app.instance} runs several pods, and only one can have ${what}`,
    fix: `remove ${keyText(at)}${otherwise}`,
  });
  const { device, replicas } = process;
  return [
    ...exclusiveVolumes(app, process).map(([name]) =>
      finding(
        `the volume ${quote(name)}`,
        `, or give each pod its own with ${keyText(below(app.from, "volumes", name, "perReplica"))}`,
      ),
    ),
    ...(device === undefined || replicas === "perNode" ? [] : [finding(`the device ${quote(device.path)}`, "")]),
  ];
}

function cannotScale({ from }: App, { replicas = 1, autoscaling }: Process): Finding[] {
  if (autoscaling === undefined || (typeof replicas === "number" && replicas < autoscaling.max)) return [];
  const at = below(from, "autoscaling");
  const problem = `replicas is ${replicas}, which leaves nothing to scale up to a maximum of ${autoscaling.max}`;
  return [{ rule: replicasRule.id, at, problem, fix: `remove ${keyText(at)}, or lower \`replicas\`` }];
}

function notGranted(app: App, process: Process): Finding[] {
  const grants = grantsOf(app, process);
  return Object.entries(process.environment ?? {}).flatMap(([name, value]) => {
    if (typeof value === "string" || isReference(value)) return [];
    const entries = grants.find(({ claim }) => claim === value.claim)?.entries;
    if (entries !== undefined && Object.hasOwn(entries, value.key)) return [];
    const at = below(app.from, "environment", name);
    const [problem, fix] =
      entries === undefined
        ? [
            `${app.instance} has no claim ${quote(value.claim)} that grants anything`,
            `add it to ${keyText(below(app.from, "claims"))}, or remove ${keyText(at)}`,
          ]
        : [
            `the claim ${value.claim} has no entry ${quote(value.key)}`,
            `set ${keyText(below(at, "key"))} to one of: ${Object.keys(entries).join(", ")}`,
          ];
    return { rule: grantRule.id, at, problem, fix };
  });
}
