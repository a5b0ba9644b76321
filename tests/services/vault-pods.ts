import { join } from "node:path";
import type { Manifest } from "@isthmus/core";
import { listAt, mapAt, type Json } from "../../cli/lib/charts/kubernetes.ts";
import { until } from "../kits/lab/command.ts";
import type { PodLab } from "../kits/pods/lab.ts";
import { dataOf, type Pod, type Ran } from "../kits/pods/pod.ts";
import type { Held } from "../kits/pods/volumes.ts";
import { Authority } from "./certificates.ts";
import { objectOf, siteOf } from "./default-stacks.ts";
import { installedFolder } from "./installed.ts";
import { servePods, type PodsApi } from "./kubernetes-api.ts";
import { askVault, hostName, type Answer } from "./vault-api.ts";
import { claimNames, renderedObject, withTexts } from "./rendered.ts";

const site = siteOf("site-a");
const namespace = "vault";
const statefulSet = renderedObject(site, "vault", { kind: "StatefulSet", name: "vault" });
const apiPort = 6443;
/** https://github.com/hashicorp/vault/blob/main/.release/docker/docker-entrypoint.sh, for a user that is not root. */
const entrypoint = '#!/bin/sh\nexec "$@"\n';
const nameOf = (pod: string): string => `${pod}.vault-internal.${namespace}.svc.cluster.local`;

/** Who is made beyond the three pods that the default stacks have, and how it joins. */
export interface Members {
  readonly count: number;
  /** How many of them, the last ones, only follow. */
  readonly nonVoters?: number;
}

interface Request {
  readonly method: string;
  readonly path: string;
  readonly body?: unknown;
  /** Milliseconds. */
  readonly timeout?: number;
}

/** Vault's pods as its chart renders them, with OpenBao in them, and what a person does with them. */
export class VaultPods {
  readonly pods: Pod[] = [];
  readonly authority: Authority;
  readonly api: PodsApi;
  keys: readonly string[] = [];
  /** Once there is one. */
  token: string | undefined;
  /** Its Secrets and its configuration, as its pods have them now. */
  private given: Held = {};

  private constructor(
    private readonly lab: PodLab,
    private readonly names: readonly string[],
    { authority, api }: Pick<VaultPods, "authority" | "api">,
  ) {
    this.authority = authority;
    this.api = api;
  }

  static async create(lab: PodLab, { count, nonVoters = 0 }: Members): Promise<VaultPods> {
    const names = Array.from({ length: count }, (_, index) => `vault-${index}`);
    const authority = new Authority(join(lab.folder, "authority"));
    const certificate = authority.issueFor([], [lab.ownAddress]);
    const api = await servePods(names, { certificate, address: lab.ownAddress, port: apiPort });
    const made = new VaultPods(lab, names, { authority, api });
    made.given = made.held();
    const usr = await lab.image("vault", {
      over: [installedFolder("vault")],
      programs: { "local/bin/docker-entrypoint.sh": entrypoint },
    });
    for (const [index, name] of names.entries()) {
      const spec = made.podSpec(index >= count - nonVoters);
      const pod = await lab.pod({ name, namespace, spec, claims: claimNames(statefulSet), usr, held: made.given });
      lab.resolve(pod.address, [nameOf(name)]);
      made.pods.push(pod);
    }
    return made;
  }

  /** With what every pod is given beside: where the API server is, and the token of its account. */
  private podSpec(onlyFollows: boolean): Json {
    const account = { name: "account", secret: { secretName: "account" } };
    const mount = { name: "account", mountPath: "/var/run/secrets/kubernetes.io/serviceaccount", readOnly: true };
    const environment = [
      { name: "KUBERNETES_SERVICE_HOST", value: this.lab.ownAddress },
      { name: "KUBERNETES_SERVICE_PORT", value: String(apiPort) },
      // https://openbao.org/docs/configuration/storage/raft/#retry_join_as_non_voter
      ...(onlyFollows ? [{ name: "BAO_RAFT_RETRY_JOIN_AS_NON_VOTER", value: "true" }] : []),
    ];
    const template = mapAt(statefulSet, "spec", "template", "spec");
    return withTexts(
      {
        ...template,
        volumes: [...listAt(template, "volumes"), account],
        containers: listAt(template, "containers").map((container) => ({
          ...container,
          env: [...listAt(container, "env"), ...environment],
          volumeMounts: [...listAt(container, "volumeMounts"), mount],
        })),
      },
      // The container beside it looks every 5 seconds: here each second, and a log of a tenth of 5 GiB is one of 100 KiB.
      { "sleep 5; do": "sleep 1; do", "536870912": "102400" },
    );
  }

  /** Gives its pods another Secret, or one more. */
  give(name: string, data: Readonly<Record<string, string>>): void {
    this.given = { ...this.given, [`Secret/${name}`]: data };
    for (const pod of this.pods) pod.hold(this.given);
  }

  /** Another configuration, as it is: a server reads it when it starts. */
  configure(change: (text: string) => string): void {
    const [name, key] = ["ConfigMap/vault-config", "extraconfig-from-values.hcl"];
    this.given = { ...this.given, [name]: { [key]: change(this.given[name]?.[key] ?? "") } };
    for (const pod of this.pods) pod.hold(this.given);
  }

  /** Renews the certificate. */
  renew(): void {
    this.give("vault-tls", this.authority.issue(this.certificate()));
  }

  private held(): Held {
    const { "extraconfig-from-values.hcl": configuration = "" } = dataOf(
      renderedObject(site, "vault", { kind: "ConfigMap", name: "vault-config" }),
    );
    return {
      "Secret/account": { token: "of-the-account", "ca.crt": this.authority.certificate, namespace },
      "Secret/vault-tls": this.authority.issue(this.certificate()),
      "ConfigMap/vault-config": {
        // OpenBao alone asks for it, before anyone may make an audit device by the API as Vault's steps do:
        // https://openbao.org/docs/configuration/#unsafe_allow_api_audit_creation
        "extraconfig-from-values.hcl": `${this.joining(configuration)}\nunsafe_allow_api_audit_creation = true\n`,
      },
    };
  }

  /** Members that the default stacks do not have are joined and named as those that they have. */
  private joining(configuration: string): string {
    const [block = ""] = / {2}retry_join \{[^}]*\}\n/.exec(configuration) ?? [];
    const more = this.names.slice(3).map((name) => block.replace(nameOf("vault-0"), nameOf(name)));
    return configuration.replace(block, [block, ...more].join(""));
  }

  private certificate(): Manifest {
    const manifest = objectOf(site, "Certificate", "vault-tls");
    const spec = mapAt(manifest, "spec");
    const names = spec["dnsNames"] as readonly string[];
    return { ...manifest, spec: { ...spec, dnsNames: [...new Set([...names, ...this.names.map(nameOf)])] } };
  }

  /** What all of them said. */
  get said(): string {
    return this.pods.map((pod) => `--- ${pod.spec.name}\n${pod.said.slice(-3000)}`).join("\n");
  }

  /** A command of a person in a pod; with the root token once there is one. */
  attempt(pod: Pod, ...args: readonly string[]): Promise<Ran> {
    const login = this.token === undefined ? [] : [`VAULT_TOKEN=${this.token}`];
    return pod.exec(["env", ...login, "vault", ...args]);
  }

  /** Makes the keys and the first token, once. */
  async init(args: readonly string[]): Promise<void> {
    const [first] = this.pods;
    if (first === undefined) throw new Error("there is no pod");
    await until("the first answers", async () => (await this.attempt(first, "status")).code === 2, {
      everyMs: 250,
    }).catch((error: unknown) => {
      throw new Error(`${String(error)}\n${this.said}`);
    });
    const { out } = await this.attempt(first, ...args);
    this.keys = [...out.matchAll(/^Unseal Key \d+: (\S+)$/gm)].map(([, key = ""]) => key);
    this.token = /^Initial Root Token: (\S+)$/m.exec(out)?.[1] ?? "";
  }

  /** By a request with a single key: the program takes a second to start where much else runs. */
  async unsealByRequest(pod: Pod): Promise<void> {
    await this.opened(pod, async () => {
      const [key] = this.keys;
      const { sealed } = await this.request(pod, { method: "PUT", path: "sys/unseal", body: { key } });
      return sealed === false;
    });
  }

  /** Until it is open: a server that waits for the first one knows no seal yet. */
  private async opened(pod: Pod, open: () => Promise<boolean>): Promise<void> {
    await until(`${pod.spec.name} is unsealed`, open, { timeoutMs: 60_000, everyMs: 500 }).catch((error: unknown) => {
      throw new Error(`${String(error)}\n${this.said}`);
    });
  }

  /** What a server answers to whoever has the token. */
  request(pod: Pod, { method, path, body, timeout }: Request): Promise<Answer> {
    const to = { address: pod.address, name: hostName, ca: this.authority.certificate };
    return askVault({ method, path, body, token: this.token ?? "" }, timeout === undefined ? to : { ...to, timeout });
  }
}
