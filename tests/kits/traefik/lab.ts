import { createHash, randomInt } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { getAt, type Manifest } from "@isthmus/core";
import type { KubernetesObject } from "../../../cli/lib/charts/kubernetes.ts";
import type { ServicePlan } from "../../../plan/service-plans.ts";
import { Authority } from "../../services/certificates.ts";
import { installedFolder } from "../../services/installed.ts";
import type { Cluster } from "../control-plane/cluster.ts";
import { define, definitionsOf, isDefinable, withGateway } from "../control-plane/crds.ts";
import { Programs } from "../control-plane/processes.ts";
import { rendered } from "./rendered.ts";

export const login = "ada:lovelace";
const htpasswd = `ada:{SHA}${createHash("sha1").update("lovelace").digest("base64")}`;

/** Traefik serves nothing until it can list all of these. */
const watched = Object.entries({
  "traefik.io/v1alpha1":
    "IngressRoute IngressRouteTCP IngressRouteUDP Middleware MiddlewareTCP ServersTransport ServersTransportTCP TLSOption TLSStore TraefikService",
  "gateway.networking.k8s.io/v1": "GatewayClass Gateway HTTPRoute GRPCRoute TLSRoute ReferenceGrant BackendTLSPolicy",
}).flatMap(([apiVersion, kinds]) => kinds.split(" ").map((kind) => ({ apiVersion, kind, metadata: { name: kind } })));

/** conda-forge's Traefik is older than these flags, so instances run one at a time, each with only its own TLSOption. */
const tooNew = /strictTLSOptions|defaultTLSResourcesNamespace/;

/** Planned routes in a real API server, and the real Traefik with its chart's flags and RBAC. The networks 10.x become 127.x. */
export class TraefikLab {
  readonly authority: Authority;
  /** Where Traefik listens, at the ports that it has in its pod. */
  readonly address = `127.200.${randomInt(256)}.${randomInt(1, 255)}`;

  /** `backend`: the port on 127.0.0.1 of all applications, and of the login service. */
  constructor(
    private readonly cluster: Cluster,
    private readonly backend: number,
  ) {
    this.authority = new Authority(join(cluster.folder, "authority"));
  }

  async deploy(services: readonly ServicePlan[]): Promise<void> {
    const { api } = this.cluster;
    await define(api, definitionsOf(watched));
    for (const { namespace } of services)
      await api.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
    for (const service of services) {
      const ofChart = service.service.endsWith("traefik") ? (await rendered(service)).objects : [];
      const ours = service.objects.flatMap(({ manifest }) => this.inLab(manifest));
      const known = [...ofChart, ...ours].filter(isDefinable);
      for (const object of known) await api.apply(await api.within(object, service.namespace));
    }
  }

  /**
   * @param more the pod's variables, and flags that only the test needs
   * @returns what stops it, and what it logged
   */
  async start(
    service: ServicePlan,
    more: { environment?: Readonly<Record<string, string>>; flags?: readonly string[] } = {},
  ): Promise<{ stop(): Promise<void>; said(): string }> {
    const { api, folder } = this.cluster;
    const { account, flags } = await rendered(service);
    const options = service.objects.find(({ manifest }) => manifest.kind === "TLSOption")?.manifest as KubernetesObject;
    await api.apply(options);
    const { data } = await api.ask("POST", `/api/v1/namespaces/${service.namespace}/serviceaccounts/${account}/token`, {
      body: {},
    });
    const programs = new Programs();
    const kubeconfig = join(programs.folder, "kubeconfig");
    const admin = readFileSync(join(folder, "admin.kubeconfig"), "utf8");
    writeFileSync(kubeconfig, admin.replace(/token: .*/, `token: ${String(getAt(data, "status.token"))}`));
    const local = flags
      .filter((flag) => !tooNew.test(flag) && (withGateway || !flag.includes("kubernetesgateway")))
      .map((flag) => flag.replace("address=:", `address=${this.address}:`).replace("=10.", "=127."))
      // The pod's volume.
      .map((flag) => flag.replace("=/data/", `=${folder}/`));
    const program = join(installedFolder("traefik"), "bin/traefik");
    const quietAndQuick = ["--global.checkNewVersion=false", "--providers.providersThrottleDuration=100ms"];
    const variables = Object.entries({ ...more.environment, KUBECONFIG: kubeconfig }).map((pair) => pair.join("="));
    programs.start("traefik", "env", [...variables, program, ...local, ...quietAndQuick, ...(more.flags ?? [])]);
    return {
      said: () => programs.said("traefik"),
      stop: async () => {
        await programs.stop();
        await api.remove(options);
      },
    };
  }

  /** Stands in for cert-manager, the stack's secrets and the applications' pods. */
  private inLab(manifest: Manifest): KubernetesObject[] {
    const text = JSON.stringify(manifest)
      .replaceAll('"10.', '"127.')
      .replace("https://login.example.org", `http://127.0.0.1:${this.backend}`);
    const object = JSON.parse(text) as KubernetesObject;
    const { kind, metadata } = object;
    if (kind === "Service") return [object, this.endpoints(metadata.name)];
    if (kind === "Secret")
      return metadata.name.endsWith("-users") ? [{ ...object, stringData: { users: htpasswd } }] : [];
    if (kind !== "Certificate") return /Route|Ingress|Gateway|Middleware/.test(kind) ? [object] : [];
    const name = String(getAt(object, "spec.secretName"));
    return [
      { apiVersion: "v1", kind: "Secret", metadata: { ...metadata, name }, stringData: this.authority.issue(manifest) },
    ];
  }

  private endpoints(name: string): KubernetesObject {
    return {
      apiVersion: "discovery.k8s.io/v1",
      kind: "EndpointSlice",
      metadata: { name, labels: { "kubernetes.io/service-name": name } },
      // The API server accepts loopback only as a name.
      addressType: "FQDN",
      endpoints: [{ addresses: ["127.0.0.1"], conditions: { ready: true, serving: true } }],
      ports: [{ name: "", port: this.backend }],
    };
  }
}
