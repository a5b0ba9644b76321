import { below, getAt, keyText, quote, unique, type Backup, type Finding, type Manifest } from "@isthmus/core";
import { cannotBackUpRule } from "../backup/checks.ts";
import { resticBackup, statedBackup } from "../backup/index.ts";
import type { BackupRequest } from "../backup/request.ts";
import { manifestsOf } from "./manifests.ts";
import { changedAt, templates } from "./pod-templates.ts";
import { writtenClaims, type OwnArgs, type OwnContext } from "./schema.ts";

export const resticOf = ({ backup }: Pick<OwnArgs, "backup">) =>
  backup !== undefined && "restic" in backup ? backup : undefined;

/** What the stack file says about the backup of a volume; undefined leaves it to the volume's class. */
export function backupOfVolume(context: OwnContext, name: string): Backup | undefined {
  const { backup } = context.args;
  if (backup === undefined || !("restic" in backup)) return backup;
  const none = backup.except[name];
  return none === undefined ? statedBackup(context.needs.get("backupStore"), backup.restic) : { none };
}

const listAt = (value: unknown, path: string) => (getAt(value, path) ?? []) as readonly unknown[];
const podOf = (manifest: Manifest): unknown => getAt(manifest, [...(templates[manifest.kind] ?? []), "spec"].join("."));
const withPods = (context: OwnContext) => manifestsOf(context).filter(({ kind }) => kind in templates);

/** `volume` is the pod's name for it. `perPod`: there are several of its kind. */
function volumesOf(manifest: Manifest) {
  const perPod = Number(getAt(manifest, "spec.replicas") ?? 1) > 1;
  const ofTemplates = listAt(manifest, "spec.volumeClaimTemplates").map((template) => {
    const name = String(getAt(template, "metadata.name"));
    return { name, volume: name, claim: `${name}-${manifest.metadata.name}-0`, perPod };
  });
  const named = listAt(podOf(manifest), "volumes").flatMap((volume) => {
    const claim = getAt(volume, "persistentVolumeClaim.claimName");
    return typeof claim === "string"
      ? [{ name: claim, volume: String(getAt(volume, "name")), claim, perPod: false }]
      : [];
  });
  return [...ofTemplates, ...named];
}

export const included = <Part extends { readonly name: string }>({ args }: OwnContext, parts: readonly Part[]) =>
  parts.filter(({ name }) => resticOf(args)?.except[name] === undefined);

export const databasesOf = ({ instance, args, needs }: OwnContext): BackupRequest["databases"] =>
  writtenClaims(args).flatMap(({ name, capability: kind }) =>
    kind === "postgres" || kind === "mysql" ? [{ name, kind, grant: needs.granted(kind, `${instance}-${name}`) }] : [],
  );

/** Jobs run beside the workload that has the most volumes, and as its user. Where that is not stated, only root can read the files. */
function reachOf(context: OwnContext): Pick<BackupRequest, "volumes" | "beside" | "owner"> {
  const [main] = withPods(context)
    .filter(({ kind }) => ["Deployment", "StatefulSet", "DaemonSet"].includes(kind))
    .map((manifest) => ({ manifest, volumes: included(context, volumesOf(manifest)) }))
    .toSorted((one, other) => other.volumes.length - one.volumes.length);
  if (main === undefined || main.volumes.length === 0)
    return { volumes: [], beside: {}, owner: { user: 65_534, group: 65_534 } };
  const pod = podOf(main.manifest);
  const stated = (key: string) =>
    getAt(listAt(pod, "containers")[0], `securityContext.${key}`) ?? getAt(pod, `securityContext.${key}`);
  const user = Number(stated("runAsUser") ?? 0);
  return {
    volumes: main.volumes,
    beside: (getAt(main.manifest, "spec.template.metadata.labels") ?? {}) as BackupRequest["beside"],
    owner: { user, group: Number(stated("fsGroup") ?? stated("runAsGroup") ?? user) },
  };
}

/** Undefined where the application does not ask for restic. */
export function ownBackup(context: OwnContext): ReturnType<typeof resticBackup> | undefined {
  const settings = resticOf(context.args)?.restic;
  return (
    settings &&
    resticBackup(context, { settings, databases: included(context, databasesOf(context)), ...reachOf(context) })
  );
}

/** Guards pods that mount a backed-up volume; with a database all pods, as any of them may write to it. */
export function guarded(context: OwnContext, manifest: Manifest): Manifest {
  const path = templates[manifest.kind];
  const backup = path && ownBackup(context);
  if (path === undefined || backup === undefined) return manifest;
  const mounted = included(context, volumesOf(manifest));
  if (mounted.length + included(context, databasesOf(context)).length === 0) return manifest;
  const guard = backup.guard(Object.fromEntries(mounted.map(({ name, volume }) => [name, volume])));
  return changedAt(manifest, [...path, "spec"], (pod) => ({
    ...pod,
    initContainers: [...guard.initContainers, ...listAt(pod, "initContainers")],
    volumes: [...listAt(pod, "volumes"), ...guard.volumes],
  })) as Manifest;
}

export function ownBackupFindings(context: OwnContext): readonly Finding[] {
  const { instance, args, from } = context;
  const backup = ownBackup(context);
  if (backup === undefined) return [];
  const at = below(from, "backup");
  const found = (problem: string, fix: string): Finding => ({ rule: cannotBackUpRule.id, at, problem, fix });
  if (args.chart !== undefined)
    return [
      found(
        `the pods of ${instance} come from a chart, so nothing can restore before they start`,
        `remove ${keyText(at)}, or state the pods in manifests`,
      ),
    ];
  const { volumes, owner } = reachOf(context);
  const all = withPods(context).flatMap(volumesOf);
  const known = unique([...all, ...databasesOf(context)].map(({ name }) => name));
  const unreached = included(context, all).filter(
    ({ claim, perPod }) => perPod || !volumes.some((one) => one.claim === claim),
  );
  const needsRoot = owner.user === 0 && args.podSecurity === "restricted";
  return [
    ...backup.findings,
    ...unknownExceptions(context, known),
    ...unique(unreached.map(({ name }) => name)).map((name) =>
      found(
        `no single running pod mounts all volumes of ${instance}, so a backup cannot reach ${quote(name)}`,
        `move its workload to a service of its own, or give a reason to leave it out in ${keyText(below(at, "except", name))}`,
      ),
    ),
    ...(needsRoot
      ? [
          found(
            `the pods of ${instance} state no runAsUser, so only root could read their files`,
            `set ${keyText(below(from, "podSecurity"))} to \`baseline\`, or state runAsUser in the manifest`,
          ),
        ]
      : []),
  ];
}

export const unknownExceptions = ({ instance, args, from }: OwnContext, known: readonly string[]): Finding[] =>
  Object.keys(resticOf(args)?.except ?? {})
    .filter((name) => !known.includes(name))
    .map((name) => ({
      rule: cannotBackUpRule.id,
      at: below(from, "backup"),
      problem: `${instance} has no volume or database ${quote(name)}; it has: ${known.join(", ")}`,
      fix: `remove ${keyText(below(from, "backup", "except", name))}`,
    }));
