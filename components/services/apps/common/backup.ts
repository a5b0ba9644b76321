import { below, keyText, onceEach, quote, type Finding, type StatedHostAccess } from "@isthmus/core";
import { cannotBackUpRule } from "../backup/checks.ts";
import { resticBackup } from "../backup/index.ts";
import { backupNames } from "../backup/request.ts";
import { rootCapabilities } from "../backup/steps.ts";
import { databasesOf, included, resticOf, unknownExceptions } from "../own/backup.ts";
import { labelsOf, mostReplicas, volumesOf, type App, type Process } from "./app.ts";

const mainOf = ({ processes }: App) => processes.find(({ name }) => name === "main");

const backedUp = (app: App, process: Process) =>
  included(
    app.own,
    volumesOf(app, process).flatMap(([name, { disposable, perReplica }]) =>
      disposable === undefined ? { name, perReplica, claim: perReplica ? `${name}-${app.instance}-0` : name } : [],
    ),
  );

const databases = ({ own }: App) => included(own, databasesOf(own));

/** The restic backup of its databases and of the volumes of `main`; undefined unless the stack file asks for one. */
export const backupOf = onceEach((app: App) => {
  const [settings, main] = [resticOf(app.args)?.restic, mainOf(app)];
  if (settings === undefined || main === undefined) return undefined;
  const user = main.user === "root" ? 0 : main.user;
  const data = { volumes: backedUp(app, main), databases: databases(app) };
  return resticBackup(app, { settings, ...data, beside: labelsOf(app, main), owner: { user, group: user } });
});

/** What restores missing data before a process that could write to it starts. */
export function guardOf(app: App, process: Process) {
  const mounted = backedUp(app, process).map(({ name }) => [name, name] as const);
  const writes = mounted.length > 0 || (process.usesClaims === true && databases(app).length > 0);
  return (
    (writes ? backupOf(app)?.guard(Object.fromEntries(mounted)) : undefined) ?? { initContainers: [], volumes: [] }
  );
}

/** The backup of an app that runs as root does so too. `guarded`: the names of the pods with a guard. */
export function backupAccess(app: App, guarded: readonly string[]): StatedHostAccess[] {
  if (backupOf(app) === undefined || mainOf(app)?.user !== "root") return [];
  const { backup, restore } = backupNames(app.instance);
  return [...guarded, backup, restore].map((pods) => ({
    pods,
    has: rootCapabilities.map((name) => `capability ${name}` as const),
    why: "restic reads and restores files of any owner",
  }));
}

export function checkBackup(app: App): Finding[] {
  const [backup, main] = [backupOf(app), mainOf(app)];
  if (backup === undefined || main === undefined) return [];
  const at = below(app.from, "backup");
  return [
    ...backup.findings,
    ...unknownExceptions(app.own, [...Object.keys(app.volumes), ...databasesOf(app.own).map(({ name }) => name)]),
    ...backedUp(app, main)
      .filter(({ perReplica }) => perReplica && mostReplicas(main) > 1)
      .map(({ name }) => ({
        rule: cannotBackUpRule.id,
        at,
        problem: `each replica of ${app.instance} has its own volume ${quote(name)}, and a backup reaches only one`,
        fix: `run one replica, or give a reason to leave it out in ${keyText(below(at, "except", name))}`,
      })),
  ];
}
