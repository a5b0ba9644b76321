import { mkdirSync, readFileSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { listAt, mapAt, type Json } from "../../cli/lib/charts/kubernetes.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { execa } from "execa";
import { run, until } from "../kits/lab/command.ts";
import type { PodLab } from "../kits/pods/lab.ts";
import { commandOf, type Pod, type Ran } from "../kits/pods/pod.ts";
import type { Held } from "../kits/pods/volumes.ts";
import { Authority } from "./certificates.ts";
import { objectOf, project } from "./default-stacks.ts";
import { heldIn } from "./held.ts";
import { installedFolder } from "./installed.ts";
import { whole } from "./mariadb-pods.ts";

const [site] = fleetOrRefuse(join(project, "config/fixtures/valid/backed-up-application")).sites;
if (site === undefined) throw new Error("the fixture has no site");
const ofJob = (name: string) =>
  mapAt(objectOf(site, "CronJob", name), "spec", "jobTemplate", "spec", "template", "spec");
const start = { ...mapAt(objectOf(site, "StatefulSet", "photos"), "spec", "template", "spec"), containers: [] };
const specs = {
  start,
  twin: start,
  backup: ofJob("photos-backup"),
  test: ofJob("photos-restore-test"),
  restore: ofJob("photos-restore"),
};
/** As the state has it. */
export const hoursAgo = (hours: number): string =>
  `${new Date(Date.now() - hours * 3_600_000).toISOString().slice(0, 19)}Z`;
const rendered = heldIn(site, "photos", { generated: () => hoursAgo(0) });
const hosts = ["store.example.com", "db.example.com"];
const stepsOf = (spec: Json) => [...listAt(spec, "initContainers"), ...listAt(spec, "containers")];

export type Run = keyof typeof specs;

const serverEnvironment = {
  PATH: "/tmp/bin:/usr/sbin:/usr/bin",
  PGHOST: "/tmp",
  PGOPTIONS: "-c client_min_messages=error",
  MYSQL_UNIX_PORT: "/tmp/mysql.sock",
  SSL_CERT_FILE: "/tls/ca.crt",
  MC_HOST_store: "https://storeKey:storeSecret@store.example.com:9000",
  REPO: "store/backups/restic/home/photos",
  RESTIC_REPOSITORY: "s3:https://store.example.com:9000/backups/restic/home/photos",
  RESTIC_PASSWORD: "backupPassword",
  AWS_ACCESS_KEY_ID: "storeKey",
  AWS_SECRET_ACCESS_KEY: "storeSecret",
};

/** Each secret's value is its name, and the lab's CA stands in for the public ones. */
function heldWith(authority: Authority): Held {
  const named = JSON.parse(JSON.stringify(rendered).replaceAll('"secret ', '"')) as Held;
  const trusting = Object.entries(named).map(
    ([name, data]) => [name, { ...data, "ca.crt": authority.certificate }] as const,
  );
  return { ...Object.fromEntries(trusting), "Secret/tls": authority.issueFor(hosts) };
}

async function imageIn(lab: PodLab): Promise<string> {
  const applets = join(lab.folder, "alpine/busybox");
  mkdirSync(applets, { recursive: true });
  await run("busybox", ["--install", "-s", applets]);
  const over = [join(lab.folder, "alpine"), ...(["restic", "minio", "mc"] as const).map(installedFolder)];
  return lab.image("backups", { over, programs: { "bin/awk": '#!/bin/sh\nexec mawk "$@"\n' } });
}

function serversSpec(securityContext: Json): Json {
  const command = ["bash", "-c", readFileSync(join(import.meta.dirname, "backup-servers.sh"), "utf8")];
  const env = Object.entries(serverEnvironment).map(([name, value]) => ({ name, value }));
  const volumeMounts = ["tls", "store"].map((name) => ({ name, mountPath: `/${name}` }));
  const volumes = [{ name: "tls", secret: { secretName: "tls" } }, { name: "store" }];
  return { securityContext, volumes, containers: [{ command, env, volumeMounts }] };
}

/** The rendered pods of a backed-up application, beside MinIO, PostgreSQL and MariaDB. Steps of restic's image run with BusyBox. */
export class BackupLab {
  private readonly pods = new Map<Run, Pod>();

  private constructor(
    readonly servers: Pod,
    /** The application's volume: a file system of its own, so that it can be full. */
    readonly library: string,
    private readonly held: Held,
  ) {}

  static async create(lab: PodLab): Promise<BackupLab> {
    const held = heldWith(new Authority(join(lab.folder, "authority")));
    const common = { namespace: "photos", usr: await imageIn(lab), held };
    const postgres = Number((await execa("id", ["-u", "postgres"])).stdout);
    const as = (user: number) => ({ runAsUser: user, runAsGroup: user });
    const servers = await lab.pod({ ...common, name: "servers", spec: serversSpec(as(postgres)) });
    lab.resolve(servers.address, hosts);
    await servers.start();
    const made = new BackupLab(servers, join(lab.folder, "library"), held);
    mkdirSync(made.library);
    await run("mount", ["-t", "tmpfs", "-o", "size=64m", "tmpfs", made.library]);
    for (const [name, spec] of Object.entries(specs)) {
      const claimed = join(lab.folder, "pods", name, "volumes");
      mkdirSync(claimed, { recursive: true });
      for (const volume of ["library", "data-0"]) symlinkSync(made.library, join(claimed, volume));
      const containers = [
        { command: ["sleep", "infinity"], volumeMounts: stepsOf(spec).flatMap((step) => listAt(step, "volumeMounts")) },
      ];
      const securityContext = name === "test" ? as(postgres) : mapAt(stepsOf(spec)[0] ?? {}, "securityContext");
      const volumes = [...listAt(spec, "volumes"), ...(spec === start ? [{ name: "library" }] : [])];
      made.pods.set(name as Run, await lab.pod({ ...common, name, spec: { securityContext, volumes, containers } }));
    }
    await until(
      "the servers are up",
      () => {
        if (!servers.running) throw new Error(servers.said);
        return servers.said.includes("all are serving");
      },
      { timeoutMs: 120_000 },
    );
    return made;
  }

  pod(name: Run): Pod {
    const pod = this.pods.get(name);
    if (pod === undefined) throw new Error(`no pod ${name}`);
    return pod;
  }

  /** Runs a pod's containers in order, on an empty scratch volume, until one fails. `between` is called after each. */
  async run(
    name: Run,
    more: Readonly<Record<string, string>> = {},
    between?: (step: unknown) => unknown,
  ): Promise<Ran> {
    const pod = this.pod(name);
    if (!pod.running) await pod.start();
    clear(pod.volume("backup-work"));
    let out = "";
    for (const step of stepsOf(specs[name])) {
      const stated = listAt(step, "env")
        .filter((one) => "value" in one)
        .map((one) => [one["name"], one["value"]]);
      const env = [...stated, ...Object.entries({ REPORT: "/dev/null", ...more })].map((pair) => pair.join("="));
      const command = commandOf(step).flatMap((word) =>
        word === "/bin/sh" ? ["PATH=/usr/busybox:/usr/bin", "sh"] : word,
      );
      const ran = await pod.exec(["env", ...env, ...command]);
      out += `${ran.out}\n`;
      if (ran.code !== 0) return { code: ran.code, out };
      await between?.(step["name"]);
    }
    return { code: 0, out };
  }

  /** Changes what pods are told of the store; `{}` undoes it. */
  tell(changes: Readonly<Record<string, string>>): void {
    const name = "Secret/photos-backup-store";
    for (const pod of this.pods.values()) pod.hold({ ...this.held, [name]: { ...this.held[name], ...changes } });
  }

  /** A script with full rights on all servers. */
  readonly admin = async (script: string, input = ""): Promise<string> =>
    whole(await this.servers.exec(["bash", "-euo", "pipefail", "-c", script], input));
  readonly postgres = (sql: string) => this.admin("psql -qAt -v ON_ERROR_STOP=1 -U photos photos", sql);
  readonly mysql = (sql: string) =>
    this.admin("mariadb --default-character-set=utf8mb4 -BN -u visits -pvisitsPassword visits", sql);
  /** A script in the volume, as the application. */
  readonly files = async (script: string): Promise<string> =>
    (await execa("bash", ["-ec", script], { cwd: this.library, uid: 1000, gid: 1000 })).stdout;

  /** As their providers make them: empty, with extensions that belong to the superuser. */
  async newDatabases(): Promise<void> {
    await this.admin(`psql -c 'DROP DATABASE IF EXISTS photos' -c 'CREATE DATABASE photos OWNER photos'
      psql photos -c 'CREATE EXTENSION earthdistance CASCADE'
      mariadb -u root -e 'CREATE OR REPLACE DATABASE visits COLLATE utf8mb4_bin'`);
  }

  async loseEverything(): Promise<void> {
    clear(this.library);
    mkdirSync(join(this.library, "lost+found"), { mode: 0o700 });
    await this.newDatabases();
  }

  /** All that the application has, read without any of the scripts under test. */
  async contents(): Promise<string> {
    const files = await this.files(
      String.raw`find . -mindepth 1 \( -name .isthmus-backup -o -name lost+found \) -prune -o -printf '%p %y %m %U %l\n' -type f -printf '%p %T@\n' -exec md5sum {} + | sort`,
    );
    const databases = await this.admin(`pg_dump photos | grep -v restrict
      mariadb-dump -u root --skip-comments --hex-blob --routines --ignore-table=visits._isthmus_backup --databases visits`);
    return `${files}\n${databases}`;
  }

  readonly tagged = async (tag: string) => (await this.snapshots()).filter(({ tags }) => tags.includes(tag));
  readonly idOf = async (tag: string) => (await this.tagged(tag))[0]?.short_id ?? "";
  readonly redate = (when: string) => this.admin(`restic rewrite --forget --new-time "$(date -d '${when}' '+%F %T')"`);

  async snapshots(): Promise<readonly { short_id: string; time: string; tags: string[] }[]> {
    return JSON.parse(await this.admin("restic snapshots --no-lock --no-cache --json")) as [];
  }
}

function clear(folder: string): void {
  for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true });
}
