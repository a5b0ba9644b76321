import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { listAt, mapAt, type Json } from "../../cli/lib/charts/kubernetes.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { until } from "../kits/lab/command.ts";
import type { PodLab } from "../kits/pods/lab.ts";
import { commandOf, type Pod, type Ran } from "../kits/pods/pod.ts";
import type { Held } from "../kits/pods/volumes.ts";
import { Authority } from "./certificates.ts";
import { objectOf, project } from "./default-stacks.ts";
import { heldIn } from "./held.ts";
import { withTexts } from "./rendered.ts";

/** The homelab that has one. */
const [site] = fleetOrRefuse(join(project, "examples/desktops")).sites;
const namespace = "mysql";

/** Numbers of Debian's user, whom the server knows by name: the image has others. */
function owner(): { readonly runAsUser: number; readonly fsGroup: number } {
  const number = (flag: string): number => Number(execFileSync("id", [flag, "mysql"], { encoding: "utf8" }));
  return { runAsUser: number("-u"), fsGroup: number("-g") };
}

/** MariaDB's pod and that of its dumps, as they are rendered; there is no image of the exporter, and no store. */
export class MariadbPods {
  /** Passwords by their databases. */
  readonly owners = new Map([["shop", "the-first-password"]]);

  private constructor(
    readonly server: Pod,
    /** It waits for commands. */
    readonly job: Pod,
    private readonly authority: Authority,
  ) {}

  static async create(lab: PodLab): Promise<MariadbPods> {
    const authority = new Authority(join(lab.folder, "authority"));
    const usr = await lab.image("mariadb", {});
    const common = { namespace, usr, held: heldBy(authority, new Map([["shop", "the-first-password"]])) };
    // It looks more often whether something changed: nobody waits for long here.
    const spec = withTexts({ ...podOf("StatefulSet"), securityContext: owner() }, { "sleep 5 &": "sleep 0.5 &" });
    const containers = listAt(spec, "containers").filter((one) => one["name"] !== "exporter");
    const server = await lab.pod({
      ...common,
      name: "mysql-mariadb-0",
      spec: { ...spec, containers },
      claims: ["data"],
    });
    const waiting = { name: "job", command: ["sleep", "infinity"], ...both(["env", "envFrom", "volumeMounts"]) };
    const job = await lab.pod({
      ...common,
      name: "dumps",
      spec: { ...podOf("CronJob"), securityContext: owner(), containers: [waiting] },
    });
    lab.resolve(server.address, ["mysql.mysql.svc.cluster.local"]);
    return new MariadbPods(server, job, authority);
  }

  /** What is claimed now, with a certificate that is issued anew. */
  claim(owners: Readonly<Record<string, string>>): void {
    this.owners.clear();
    for (const [database, password] of Object.entries(owners)) this.owners.set(database, password);
    this.server.hold(heldBy(this.authority, this.owners));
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

/** Of the job's two containers together. */
function both(keys: readonly string[]): Json {
  const containers = ["initContainers", "containers"].flatMap((key) => listAt(podOf("CronJob"), key));
  return Object.fromEntries(keys.map((key) => [key, containers.flatMap((one) => listAt(one, key))]));
}

function heldBy(authority: Authority, owners: ReadonlyMap<string, string>): Held {
  if (site === undefined) return {};
  const generated = (name: string): string => (name === "site-ca" ? authority.certificate : "the-password-of-dumps");
  return {
    ...heldIn(site, namespace, { generated }),
    "Secret/mysql-mariadb-owners": Object.fromEntries(owners),
    "Secret/mysql-mariadb-tls": authority.issue(objectOf(site, "Certificate", "mysql-mariadb-tls")),
  };
}
