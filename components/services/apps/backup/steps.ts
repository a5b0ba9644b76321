import { confined } from "@isthmus/core";
import { images } from "../pins.ts";
import { backupNames, type Application, type Database } from "./request.ts";

export const stepRequests = { memory: "32Mi", cpu: "10m" } as const;

interface Mount {
  readonly name: string;
  readonly mountPath: string;
  readonly readOnly?: boolean;
}

/** One container of a pod whose containers run one after the other. */
export interface Step {
  readonly name: string;
  readonly image: string;
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly mounts: readonly Mount[];
}

interface ResticStep {
  readonly script: "guard" | "backup" | "restore" | "test";
  /** The pod's volumes, by their names in backups. */
  readonly mounted: Readonly<Record<string, string>>;
  readonly env?: Step["env"];
}

export const resticStep = ({ databases }: Application, { script, mounted, env }: ResticStep): Step => ({
  name: script,
  image: images.restic,
  command: ["/bin/sh", `/isthmus/scripts/${script}.sh`],
  env: { VOLUMES: Object.keys(mounted).join(" "), DATABASES: databases.map(({ name }) => name).join(" "), ...env },
  mounts: [
    { name: "backup-store", mountPath: "/isthmus/store", readOnly: true },
    ...Object.entries(mounted).map(([part, name]) => ({
      name,
      mountPath: `/isthmus/volumes/${part}`,
      readOnly: script === "backup",
    })),
  ],
});

const secretVolume = ({ name }: Pick<Database, "name">): string => `backup-db-${name}`;

/** `check` gets no credentials: a restore test cannot touch the real database. */
export const databaseSteps = ({ databases }: Application, step: "look" | "dump" | "load" | "check"): Step[] =>
  databases.map(({ name, kind }) => ({
    name: `${step}-${name}`,
    image: kind === "postgres" ? images.postgresql : images.mariadb,
    command: ["/bin/bash", "/isthmus/scripts/database.sh", step, kind, name],
    env: {},
    mounts:
      step === "check"
        ? []
        : [{ name: secretVolume({ name }), mountPath: `/isthmus/databases/${name}`, readOnly: true }],
  }));

/** What root needs to read files of any owner, and to restore them as they were. */
export const rootCapabilities = ["CHOWN", "DAC_OVERRIDE", "FOWNER"];

function securityOf({ user, group }: Application["owner"]) {
  const capabilities = { drop: ["ALL"], ...(user === 0 ? { add: rootCapabilities } : {}) };
  const seccompProfile = { type: "RuntimeDefault" };
  return { ...confined, capabilities, seccompProfile, runAsUser: user, runAsGroup: group, runAsNonRoot: user !== 0 };
}

/** The containers for some steps, with the volumes that they need besides the application's. `holdable`: they refuse to run during a restore. */
export function containersOf(app: Application, steps: readonly Step[], { holdable }: { readonly holdable: boolean }) {
  const { instance, site, settings, owner, databases } = app;
  const names = backupNames(instance);
  const hold = {
    name: "HELD_FOR",
    valueFrom: { configMapKeyRef: { name: names.hold, key: "snapshot", optional: true } },
  };
  const containers = steps.map(({ env, mounts, ...step }) => ({
    ...step,
    env: [
      ...Object.entries({ APP: `${site.name}/${instance}`, ...env }).map(([name, value]) => ({ name, value })),
      ...(holdable ? [hold] : []),
    ],
    volumeMounts: [
      { name: "backup-scripts", mountPath: "/isthmus/scripts", readOnly: true },
      { name: "backup-work", mountPath: "/isthmus/work" },
      ...mounts,
    ],
    resources: { requests: stepRequests, limits: { memory: settings.memory } },
    securityContext: securityOf(owner),
    terminationMessagePolicy: "FallbackToLogsOnError",
  }));
  const volumes = [
    { name: "backup-scripts", configMap: { name: names.scripts } },
    { name: "backup-work", emptyDir: { sizeLimit: settings.scratch } },
    // Optional: an application that has its data starts even before a store at another site is linked.
    { name: "backup-store", secret: { secretName: names.store, optional: true } },
    ...databases.map((one) => ({ name: secretVolume(one), secret: { secretName: names.database(one.name) } })),
  ];
  const mounted = containers.flatMap(({ volumeMounts }) => volumeMounts.map(({ name }) => name));
  return { containers, volumes: volumes.filter(({ name }) => mounted.includes(name)) };
}

/** What a pod of the application gets, so that it never starts on empty data that has a backup. */
export function guardOf(app: Application, mounted: ResticStep["mounted"]) {
  const steps = [
    ...databaseSteps(app, "look"),
    resticStep(app, { script: "guard", mounted }),
    ...databaseSteps(app, "load"),
  ];
  const named = steps.map((step) => ({ ...step, name: `backup-${step.name}` }));
  const { containers, volumes } = containersOf(app, named, { holdable: true });
  return { initContainers: containers, volumes };
}
