import { below, quote, unknownServiceRule, type Finding, type Service, type SourcePath } from "@isthmus/core";
import type { ConfiguredService } from "./configured-service.ts";
import { check, oneOf } from "./findings.ts";
import { instanceSchema, usualSettings } from "./instance-schema.ts";
import { nearestName } from "./nearest-name.ts";
import { defineRule } from "./rules.ts";
import { readServiceFiles } from "./service-files.ts";
import { isRecord } from "./sources.ts";

const reservedNameRule = defineRule({
  id: "reserved-name",
  severity: "high",
  summary: "No service has a name that the cluster itself uses.",
  fix: "Give the service another name, and say what it is with `service`.",
  docs: "docs/reference/site.md#services",
});

/** The services of a site, each with its arguments as its own schema takes them, and what is wrong with the others. */
export function readServices(
  raw: unknown,
  at: SourcePath,
  { catalogue, directory }: { readonly catalogue: readonly Service[]; readonly directory: string },
): { value: ConfiguredService[]; findings: Finding[] } {
  const value: ConfiguredService[] = [];
  const findings: Finding[] = [];
  for (const [instance, settings] of Object.entries(isRecord(raw) ? raw : {})) {
    // What is no map is told with the site's own shape.
    if (!isRecord(settings)) continue;
    const from = below(at, instance);
    if (isReserved(instance)) findings.push(reservedName(instance, from));
    const { own, args } = splitSettings(settings);
    const { service: kind = instance } = settings;
    // What is no text is told with the site's own shape, too.
    if (typeof kind !== "string") continue;
    const service = catalogue.find((candidate) => candidate.name === kind);
    if (service === undefined) {
      findings.push(unknownService({ kind, from, explicit: "service" in settings }, catalogue));
      continue;
    }
    const checked = check(service.schema, args, from);
    if (!("value" in checked)) {
      findings.push(...checked.findings);
      continue;
    }
    const { files, findings: unread } = readServiceFiles(service.reads?.(checked.value) ?? [], directory, from);
    findings.push(...unread);
    value.push(configured(instance, { service, args: checked.value, files, from, own }));
  }
  return { value, findings };
}

/** Keys that every instance may have, and those that only its service knows. */
function splitSettings(settings: Readonly<Record<string, unknown>>) {
  const isOwn = ([key]: readonly [string, unknown]): boolean => Object.hasOwn(instanceSchema.shape, key);
  const entries = Object.entries(settings);
  return {
    own: Object.fromEntries(entries.filter(isOwn)),
    args: Object.fromEntries(entries.filter((entry) => !isOwn(entry))),
  };
}

/** What is wrong in `own` is told with the site's own shape, and counts as left out here. */
function configured(
  instance: string,
  { own, ...rest }: Pick<ConfiguredService, "service" | "args" | "files" | "from"> & { own: unknown },
): ConfiguredService {
  const read = instanceSchema.safeParse(own);
  const settings = read.success ? read.data : usualSettings;
  const { broughtByK3s, installedByK3s } = rest.service;
  const namespace = broughtByK3s?.optIn ? "kube-system" : (settings.namespace ?? installedByK3s?.namespace ?? instance);
  return { ...settings, ...rest, instance, namespace };
}

function unknownService(
  { kind, from, explicit }: { kind: unknown; from: SourcePath; explicit: boolean },
  catalogue: readonly Service[],
): Finding {
  // What k3s installs is there without being named.
  const names = catalogue.filter(({ broughtByK3s }) => broughtByK3s === undefined).map((service) => service.name);
  const nearest = nearestName(String(kind), names);
  const meant = nearest === undefined ? "" : `did you mean \`${nearest}\`? If not, `;
  return {
    rule: unknownServiceRule.id,
    at: explicit ? below(from, "service") : from,
    problem: `${quote(kind)} is not a service`,
    fix: explicit
      ? (oneOf(String(kind), names) ?? "")
      : `${meant}say which service it is with \`service: NAME\`: ${names.join(", ")}`,
  };
}

/** An instance's name is that of its namespace, and one of the names that promises are made for. */
function isReserved(instance: string): boolean {
  return ["kubernetes", "links", "default"].includes(instance) || /^(kube|isthmus)-/.test(instance);
}

function reservedName(instance: string, at: SourcePath): Finding {
  const problem = `"${instance}" is a name that the cluster itself uses`;
  return {
    rule: reservedNameRule.id,
    at,
    problem,
    fix: "give the service another name, and say what it is with `service: NAME`",
  };
}
