import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Parameters as ScriptParameters } from "@isthmus/remote/script";
import { withCommon } from "../../components/k3s/scripts/scripts.ts";
import { textAt } from "../../cli/lib/charts/kubernetes.ts";
import type { Api } from "../kits/control-plane/api.ts";
import { startCluster, type Cluster } from "../kits/control-plane/cluster.ts";
import { requireControlPlane, type ProgramFiles } from "../kits/control-plane/programs.ts";
import { until } from "../kits/lab/command.ts";
import { PodLab } from "../kits/pods/lab.ts";
import { dataOf, type Pod } from "../kits/pods/pod.ts";
import { apiName, serveApi } from "./api-proxy.ts";
import { objectOf, siteOf } from "./default-stacks.ts";
import { installMissing } from "./installed.ts";
import { K3sServer, type Strike, type Told } from "./k3s-server.ts";
import { Kubelet } from "./kubelet.ts";
import { packagesMissing, podProgramsMissing, programFile, requireAll } from "./programs.ts";
import { askVault, hostName, type Answer } from "./vault-api.ts";
import { VaultPods } from "./vault-pods.ts";

const namespace = "vault";
const restoreScript = join(import.meta.dirname, "../../components/services/secrets/vault/scripts/restore.sh");
const keys = "vault-unseal";
const secret = { apiVersion: "v1", kind: "Secret", metadata: { name: keys, namespace } };
const { setUp: plan, afterwards = [] } = siteOf("site-a").services.find(({ instance }) => instance === namespace) ?? {};

/** For a `before` hook: the programs of a {@link VaultLab}, or the suite is skipped and says what is not there. */
export function requireVaultLab(context: Mocha.Context): ProgramFiles {
  const kubectl = packagesMissing({ kubectl: "kubernetes-client" });
  requireAll(context, [...podProgramsMissing(), ...installMissing("vault"), ...kubectl]);
  return requireControlPlane(context);
}

/** Vault's three pods, a kubelet's work on them, and a k3s server with a real API server, where the program sets them up. */
export class VaultLab {
  private constructor(
    readonly vault: VaultPods,
    readonly cluster: Cluster,
    private readonly own: { readonly lab: PodLab; readonly server: K3sServer; readonly kubelet: Kubelet },
  ) {}

  static async create(files: ProgramFiles, later: (undo: () => unknown) => void): Promise<VaultLab> {
    const lab = await PodLab.create();
    later(() => lab.remove());
    const cluster = await startCluster(files, { serviceCidr: "10.43.0.0/16" });
    later(() => cluster.stop());
    await cluster.api.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
    lab.resolve(lab.ownAddress, [apiName]);
    const vault = await VaultPods.create(lab, { count: 3 });
    later(() => {
      vault.api.close();
    });
    const account = await accountOf(cluster, "vault");
    vault.give("account", { token: account, "ca.crt": vault.authority.certificate, namespace });
    const address = lab.ownAddress;
    later(await serveApi(cluster.api, { certificate: vault.authority.issueFor([apiName]), address }));
    // Of the script, which works on this machine as on a server.
    later(() => {
      rmSync("/run/isthmus.vault.lock", { force: true });
    });
    const server = new K3sServer(join(lab.folder, "k3s"), {
      kubeconfig: join(cluster.folder, "admin.kubeconfig"),
      kubectl: programFile("kubectl") ?? "",
    });
    const kubelet = new Kubelet(vault, { api: cluster.api, server, namespace, secret: keys });
    later(() => kubelet.stop());
    for (const name of ["vault-program", "vault-people", "snapshots"])
      await cluster.api.apply(objectOf(siteOf("site-a"), "ServiceAccount", name));
    return new VaultLab(vault, cluster, { lab, server, kubelet });
  }

  get lab(): PodLab {
    return this.own.lab;
  }

  /** What the program has a server do; `told`: what it is told otherwise than for the default stacks. */
  async setUp({ told = {}, strike }: { told?: ScriptParameters; strike?: Strike } = {}): Promise<Told> {
    if (plan === undefined) throw new Error("nothing is set up");
    return await this.own.server.run(withCommon(plan.script), { ...plan.parameters, ...told }, strike);
  }

  async start(): Promise<void> {
    for (const pod of this.vault.pods) await this.own.kubelet.start(pod);
  }

  /** All at once, as when the power is off. */
  async powerOff(): Promise<void> {
    await Promise.all(this.vault.pods.map((pod) => pod.kill()));
  }

  /** Waits until all servers are open, whoever opens them. */
  async open(): Promise<void> {
    for (const pod of this.vault.pods)
      await until(`${pod.spec.name} is open`, async () => (await this.vault.attempt(pod, "status")).code === 0, {
        timeoutMs: 60_000,
        everyMs: 500,
      }).catch((error: unknown) => {
        throw new Error(`${String(error)}\n${this.vault.said}`);
      });
  }

  /** Servers without data, and a cluster that knows nothing of them. */
  async beginAnew(): Promise<void> {
    await this.cluster.api.remove(secret);
    await this.loseData();
  }

  /** Servers whose volumes are empty again. */
  async loseData(): Promise<void> {
    await this.powerOff();
    for (const pod of this.vault.pods)
      for (const file of filesIn(pod)) rmSync(join(pod.volume("data"), file), { recursive: true });
    await this.start();
  }

  /** What the cluster keeps of it. */
  async kept(): Promise<Readonly<Record<string, string>>> {
    return dataOf(await this.cluster.api.get(`/api/v1/namespaces/${namespace}/secrets/${keys}`));
  }

  /** As a person does it whose kubectl reaches the cluster. */
  async restore(snapshot: string, formerKeys: string, strike?: Strike): Promise<Told> {
    // It gives up, and says what it waited for, before the test does.
    const command = `WAIT_SECONDS=120 exec bash ${restoreScript} ${snapshot}`;
    return await this.own.server.runCommand(command, `${formerKeys}\n`, strike);
  }

  /** Who leads, as soon as somebody does. */
  async leader(): Promise<Pod> {
    const found: Pod[] = [];
    await until("somebody leads", async () => {
      for (const pod of this.vault.pods)
        if (/^HA Mode +active$/m.test((await this.vault.attempt(pod, "status")).out)) found.push(pod);
      return found.length > 0;
    });
    const [leader] = found;
    if (leader === undefined) throw new Error("nobody leads");
    return leader;
  }

  /** A request to the first server, with a token. */
  async as(token: string | undefined, ...[method, path, body]: readonly [string, string, unknown?]): Promise<Answer> {
    const [pod] = this.vault.pods;
    const to = { address: pod?.address ?? "", name: hostName, ca: this.vault.authority.certificate };
    return await askVault({ method, path, body, token: token ?? "" }, to);
  }

  /** A token as a pod of an account, `namespace/name`, gets it for a role; undefined where it is not let in. */
  async pod(account: string, role: string): Promise<string | undefined> {
    const [of = ""] = account.split("/");
    await this.cluster.api.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: of } });
    await this.cluster.accountIn(of);
    const jwt = await tokenOf(this.cluster.api, account);
    return textAt(await this.as("", "PUT", "auth/kubernetes/login", { role, jwt }), "auth", "client_token");
  }

  /** A token as a person gets it, by what preview prints: kubectl asks for the account's token as {@link tokenOf} does. */
  async people(): Promise<string> {
    const step = afterwards.find((line) => line.includes("create token")) ?? "";
    const [, account = "", audience = "", command = ""] =
      /create token (\S+) --audience=(\S+) \|.*? -- vault (.*?) {3}#/.exec(step) ?? [];
    const jwt = await tokenOf(this.cluster.api, `${namespace}/${account}`, [audience]);
    const { code, out } = await (await this.leader()).exec(["vault", ...command.split(" ")], jwt);
    if (code !== 0) throw new Error(`${step}: ${code} ${out}\n${this.vault.said}`);
    return out.trim();
  }

  /** As a person does it, who is told so by the script. */
  async handOver(stringData: Readonly<Record<string, string>>): Promise<void> {
    await this.cluster.api.create({ ...secret, namespace }, { ...secret, stringData });
  }
}

/** A ServiceAccount with a token as pods get it, whose pods may ask whose other tokens are: Vault's chart binds its own to that role. */
async function accountOf({ api }: Cluster, name: string): Promise<string> {
  const account = { apiVersion: "v1", kind: "ServiceAccount", metadata: { name, namespace } };
  await api.apply(account);
  await api.apply({
    apiVersion: "rbac.authorization.k8s.io/v1",
    kind: "ClusterRoleBinding",
    metadata: { name: "vault-server-binding" },
    roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "system:auth-delegator" },
    subjects: [{ kind: "ServiceAccount", name, namespace }],
  });
  return await tokenOf(api, `${namespace}/${name}`);
}

/** A token of an account, `namespace/name`, as the kubelet asks for it. */
export async function tokenOf(api: Api, account: string, audiences: readonly string[] = []): Promise<string> {
  const [of = "", name = ""] = account.split("/");
  const path = `/api/v1/namespaces/${of}/serviceaccounts/${name}/token`;
  const body = { apiVersion: "authentication.k8s.io/v1", kind: "TokenRequest", spec: { audiences } };
  return textAt((await api.ask("POST", path, { body })).data, "status", "token") ?? "";
}

/** What is in a server's data volume. */
export const filesIn = (pod: Pod): readonly string[] =>
  existsSync(pod.volume("data")) ? readdirSync(pod.volume("data")) : [];
