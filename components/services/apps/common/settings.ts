import { hashOf, isReference, opaqueSecret, passwordMarks, type ObjectPlan } from "@isthmus/core";
import { grantSecrets } from "../own/definition.ts";
import { nameOf, type App, type Process } from "./app.ts";

export const settingsName = (app: App, process: Process): string => `${nameOf(app, process)}.settings`;

export const fileKey = (path: string): string => `file${path.replaceAll("/", ".")}`;

const settingsOf = ({ environment = {}, files = {} }: Process) =>
  Object.fromEntries([
    ...Object.entries(environment).filter(([, value]) => isReference(value)),
    ...Object.entries(files).map(([path, content]) => [fileKey(path), content] as const),
  ]);

/** One Secret holds the files and the secret variables of a process. */
export function settingsSecret(app: App, process: Process): ObjectPlan[] {
  const data = settingsOf(process);
  if (Object.keys(data).length === 0) return [];
  return [opaqueSecret(app, { id: `settings-${process.name}`, name: settingsName(app, process), data })];
}

/** The kubelet expands `$(NAME)` and reduces `$$` in variables and arguments; ours are meant as they are written. */
export const literal = (text: string): string => text.replace(/\$(?=[$(])|(?<=\$)\$/g, "$$$$");

export const variablesOf = (app: App, process: Process) =>
  Object.entries(process.environment ?? {}).map(([name, value]) => {
    if (typeof value === "string") return { name, value: literal(value) };
    const secretKeyRef = isReference(value)
      ? { name: settingsName(app, process), key: name }
      : { name: `${app.instance}-${value.claim}`, key: value.key };
    return { name, valueFrom: { secretKeyRef } };
  });

/** The Secrets with what its claims were granted, each with the name of its claim. */
export const grantsOf = (app: App, { usesClaims }: Process) =>
  (usesClaims ? grantSecrets(app.own) : []).map(({ manifest }) => ({
    secretName: manifest.metadata.name,
    claim: manifest.metadata.name.slice(app.instance.length + 1),
    pullsImages: manifest["type"] === "kubernetes.io/dockerconfigjson",
    entries: manifest["stringData"] as Readonly<Record<string, unknown>>,
  }));

/** Pods read their settings when they start: these annotations replace them when a file, a grant or a generated password changes. */
export function restartMarks(app: App, process: Process) {
  const read = [settingsOf(process), grantsOf(app, process).map(({ entries }) => entries)];
  return { "isthmus.dev/settings": hashOf(read).slice(0, 12), ...passwordMarks(read) };
}
