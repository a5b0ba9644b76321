import { execFileSync } from "node:child_process";
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { listAt, mapAt, type Json } from "../../cli/lib/charts/kubernetes.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { until } from "../kits/lab/command.ts";
import type { PodLab } from "../kits/pods/lab.ts";
import { commandOf, type Pod, type Ran } from "../kits/pods/pod.ts";
import type { Held } from "../kits/pods/volumes.ts";
import { startBucketServer } from "./bucket-server.ts";
import { Authority } from "./certificates.ts";
import { objectOf, project } from "./default-stacks.ts";
import { heldIn } from "./held.ts";
import { withTexts } from "./rendered.ts";

/** The homelab that has one. */
const [site] = fleetOrRefuse(join(project, "examples/desktops")).sites;
const namespace = "mysql";

type Entries = Readonly<Record<string, string>>;
type Changes = Partial<Record<"store" | "firstStart", Entries>>;

interface World {
  readonly authority: Authority;
  /** How rclone reaches a real MinIO. */
  readonly store: Entries;
}

/** Numbers of Debian's user, whom the server knows by name: the image has others. */
function owner(): { readonly runAsUser: number; readonly fsGroup: number } {
  const number = (flag: string): number => Number(execFileSync("id", [flag, "mysql"], { encoding: "utf8" }));
  return { runAsUser: number("-u"), fsGroup: number("-g") };
}

/** MariaDB's pod and that of its dumps, as they are rendered; there is no image of the exporter. */
export class MariadbPods {
  /** Passwords by their databases. */
  readonly owners = new Map([["shop", "the-first-password"]]);

  private constructor(
    readonly server: Pod,
    /** It waits for commands. */
    readonly job: Pod,
    private readonly world: World,
  ) {}

  static async create(lab: PodLab, later: (undo: () => unknown) => void): Promise<MariadbPods> {
    const authority = new Authority(join(lab.folder, "authority"));
    const store = await startBucketServer({ address: lab.ownAddress, bucket: "desktops-backups", authority }, later);
    const world = { authority, store };
    const usr = await lab.image("mariadb", {});
    const common = { namespace, usr, held: heldBy(world, new Map([["shop", "the-first-password"]])) };
    // It looks more often whether something changed: nobody waits for long here.
    const spec = withTexts({ ...podOf("StatefulSet"), securityContext: owner() }, { "sleep 5 &": "sleep 0.5 &" });
    const [main = {}, keeper = {}] = listAt(spec, "containers");
    const containers = [afterInit(listAt(spec, "initContainers")[0] ?? {}, main), keeper];
    const server = await lab.pod({
      ...common,
      name: "mysql-mariadb-0",
      spec: { ...spec, containers },
      claims: ["data"],
    });
    const steps = ["initContainers", "containers"].flatMap((key) => listAt(podOf("CronJob"), key));
    const waiting = { name: "job", command: ["sleep", "infinity"], ...together(steps) };
    const job = await lab.pod({
      ...common,
      name: "dumps",
      spec: { ...podOf("CronJob"), securityContext: owner(), containers: [waiting] },
    });
    lab.resolve(server.address, ["mysql.mysql.svc.cluster.local"]);
    return new MariadbPods(server, job, world);
  }

  /** What is claimed now, with a certificate that is issued anew. */
  claim(owners: Readonly<Record<string, string>>): void {
    this.owners.clear();
    for (const [database, password] of Object.entries(owners)) this.owners.set(database, password);
    this.server.hold(heldBy(this.world, this.owners));
  }

  /** Kills the server, and gives its next pod an empty volume and these changes to its Secrets. */
  async loseVolume(changes: Changes = {}): Promise<void> {
    await this.server.kill();
    const data = this.server.volume("data");
    for (const name of readdirSync(data)) rmSync(join(data, name), { recursive: true });
    this.change(changes);
  }

  change(changes: Changes): void {
    this.server.hold(heldBy(this.world, this.owners, changes));
  }

  /** Starts the server's pod, and waits until it says this. */
  async startUntil(said: RegExp): Promise<void> {
    const before = this.server.said.length;
    await this.server.start();
    await until(`it says ${String(said)}`, () => said.test(this.server.said.slice(before)), {
      timeoutMs: 60_000,
    }).catch((error: unknown) => {
      throw new Error(`${String(error)}\n${this.server.said.slice(-4000)}`);
    });
  }

  async kept(): Promise<void> {
    const before = this.server.said.split("are as they are declared").length;
    await until("the keeper did its work", () => this.server.said.split("are as they are declared").length > before, {
      timeoutMs: 60_000,
    }).catch((error: unknown) => {
      throw new Error(`${String(error)}\n${this.server.said.slice(-4000)}`);
    });
  }

  /** As who administers it, in its pod. */
  async administer(sql: string): Promise<string> {
    return whole(await this.server.exec(["mariadb", "--batch", "--skip-column-names", `--execute=${sql}`]));
  }

  /** From another pod. */
  async ask(
    user: string,
    sql: string,
    { password = this.owners.get(user) ?? "", tls = ["--ssl-ca=/tls/ca.crt", "--ssl-verify-server-cert"] } = {},
  ): Promise<Ran> {
    const server = [
      "--no-defaults",
      "--host=mysql.mysql.svc.cluster.local",
      `--user=${user}`,
      `--password=${password}`,
    ];
    const { code, out } = await this.job.exec([
      "mariadb",
      ...server,
      ...tls,
      ...["--batch", "--skip-column-names", `--execute=${sql}`],
    ]);
    return { code, out: out.trim() };
  }

  readonly dump = (): Promise<Ran> => this.job.exec(commandOf(listAt(podOf("CronJob"), "initContainers")[0] ?? {}));
  /** To a folder of the pod: what the store is told is proven with Vault's snapshots. */
  readonly store = (): Promise<Ran> =>
    this.job.exec([
      ...["env", "RCLONE_CONFIG_STORE_TYPE=local", "FOLDER=/files/store"],
      // Its image is Alpine.
      ...["busybox", "sh", ...commandOf(listAt(podOf("CronJob"), "containers")[0] ?? {}).slice(1)],
    ]);
  /** A script beside the job, whose rclone knows the real store. */
  readonly sh = async (script: string): Promise<string> => whole(await this.job.exec(["sh", "-euc", script]));
  readonly restore = (database: string, dump: Uint8Array): Promise<Ran> =>
    this.server.exec(["/restore/restore.sh", database], dump);
}

export function whole({ code, out }: Ran): string {
  if (code !== 0) throw new Error(out);
  return out.trim();
}

function podOf(kind: "StatefulSet" | "CronJob"): Json {
  if (site === undefined) throw new Error("the example has no site");
  const [name, path] =
    kind === "StatefulSet"
      ? ["mysql-mariadb", ["spec", "template", "spec"]]
      : ["mysql-mariadb-dumps", ["spec", "jobTemplate", "spec", "template", "spec"]];
  return mapAt(objectOf(site, kind, name), ...path);
}

/** The variables and mounts of several containers, for one. */
function together(containers: readonly Json[]): Json {
  const keys = ["env", "envFrom", "volumeMounts"];
  return Object.fromEntries(keys.map((key) => [key, containers.flatMap((one) => listAt(one, key))]));
}

/** As the kubelet does it: the init container is run until it succeeds. Its image is Alpine. */
function afterInit(init: Json, main: Json): Json {
  const script = 'until busybox sh -c "$0"; do sleep 0.5; done; exec "$@"';
  const command = ["sh", "-c", script, commandOf(init).at(-1), ...commandOf(main)];
  return { name: main["name"], command, ...together([init, main]) };
}

function heldBy({ authority, store }: World, owners: ReadonlyMap<string, string>, changes: Changes = {}): Held {
  if (site === undefined) return {};
  const generated = (name: string, part: string): string => {
    if (part === "time") return `${new Date().toISOString().slice(0, 19)}Z`;
    return name === "site-ca" ? authority.certificate : "the-password-of-dumps";
  };
  const held = heldIn(site, namespace, { generated });
  const firstStart = "Secret/mysql-mariadb-first-start";
  return {
    ...held,
    [firstStart]: { ...held[firstStart], ...changes.firstStart },
    "Secret/mysql-mariadb-dump-store": { ...store, ...changes.store },
    "Secret/mysql-mariadb-owners": Object.fromEntries(owners),
    "Secret/mysql-mariadb-tls": authority.issue(objectOf(site, "Certificate", "mysql-mariadb-tls")),
  };
}
