import assert from "node:assert/strict";
import { readKept } from "../../cli/lib/charts/kept.ts";
import type { KubernetesObject } from "../../cli/lib/charts/kubernetes.ts";
import { policiesAt } from "../../cli/lib/charts/let-in.ts";
import { runningPods } from "../../cli/lib/charts/running-pods.ts";
import { renderedSite } from "../../cli/lib/charts/site.ts";
import { startCluster, type Cluster } from "../kits/control-plane/cluster.ts";
import { requireControlPlane } from "../kits/control-plane/programs.ts";
import { startPolicyControllers } from "../kits/pod-network/policy-controller.ts";
import { kernelMissing, PodNetwork, type NetworkedPod, type PodNode } from "../kits/pod-network/pod-network.ts";
import { afterwards } from "../services/afterwards.ts";
import { installMissing } from "../services/installed.ts";
import { packagesMissing, requireAll, rootMissing } from "../services/programs.ts";
import { fleet, root } from "./default-stacks.ts";

const [plan] = fleet.sites;
assert.ok(plan !== undefined);
const site = renderedSite(plan, readKept(root, plan.facts.name));

/** By their labels, as charts and operators make them; two that nobody renders: Longhorn's for shared volumes, and a stranger's. */
const labels = new Map([
  ...runningPods(site).map((pods) => [`${pods.namespace}/${pods.name}`, pods.labels] as const),
  ["longhorn/share-manager", { "longhorn.io/component": "share-manager" }],
  ["photos/photos", { app: "photos" }],
]);

/** Pods of the first node; all others are on the second, behind the network between them. */
const onFirstNode = [
  "longhorn/csi-plugin",
  "monitoring/monitoring-prometheus",
  "photos/photos",
  "traefik-private/traefik-private",
  "traefik-public/traefik-public",
];

/** `first` and `second`: processes of the nodes, such as an API server or what mounts a volume. `client`: a machine beside them. */
const letIn = `
first → metallb/metallb-controller 9443
first → cert-manager/cert-manager-webhook 10250
first → longhorn/longhorn-manager 9502
first → cloudnative-pg/cloudnative-pg 9443
first → monitoring/monitoring-operator 10250
first → kube-system/metrics-server 10250
first → longhorn/share-manager 2049
first → cloudnative-pg/main 8000
second → monitoring/monitoring-grafana 3000
traefik-public/traefik-public → monitoring/monitoring-grafana 3000
traefik-private/traefik-private → longhorn/longhorn-ui 8000
monitoring/monitoring-prometheus → cert-manager/cert-manager 9402
monitoring/monitoring-prometheus → cert-manager/cert-manager-webhook 9402
monitoring/monitoring-prometheus → cloudnative-pg/main 9187
monitoring/monitoring-prometheus → metallb/metallb-controller 9120
monitoring/monitoring-prometheus → monitoring/monitoring-scrape-proxy 9500
monitoring/monitoring-scrape-proxy → longhorn/longhorn-manager 9500
monitoring/monitoring-prometheus → traefik-public/traefik-public 9100
monitoring/monitoring-prometheus → kube-system/coredns 9153
monitoring/monitoring-prometheus → monitoring/monitoring-grafana 3000
longhorn/csi-plugin → longhorn/longhorn-manager 9500
longhorn/longhorn-manager → longhorn/instance-manager 8500
longhorn/longhorn-manager → longhorn/share-manager 9600
photos/photos → vault/vault 8200
photos/photos → minio/minio 9000
photos/photos → traefik-public/traefik-public 8443
client → first 443
client → first 30010
client → second 30010
client → first 30020
client → second 30020
client → first 30030
client → second 30030
`;

const turnedAway = `
first → cloudnative-pg/main 5432
first → monitoring/monitoring-grafana 3000
first → vault/vault 8201
traefik-private/traefik-private → monitoring/monitoring-grafana 3000
traefik-public/traefik-public → longhorn/longhorn-ui 8000
monitoring/monitoring-grafana → longhorn/longhorn-manager 9500
monitoring/monitoring-prometheus → longhorn/longhorn-manager 9500
monitoring/monitoring-grafana → metallb/metallb-controller 9120
photos/photos → cloudnative-pg/main 5432
photos/photos → cloudnative-pg/main 8000
photos/photos → monitoring/monitoring-grafana 3000
photos/photos → monitoring/monitoring-prometheus 9090
photos/photos → vault/vault 8201
photos/photos → longhorn/longhorn-manager 9502
photos/photos → longhorn/longhorn-manager 9500
photos/photos → longhorn/share-manager 2049
photos/photos → traefik-public/traefik-public 9100
longhorn/longhorn-manager → monitoring/monitoring-grafana 3000
client → first 30085
client → second 30085
`;

/** Ports of the nodes, and what is behind them; the last is one that somebody opened to a database. */
const nodePorts = [
  { port: 443, to: "traefik-public/traefik-public", target: 8443, policy: "Local" },
  { port: 30010, to: "minio/minio", target: 9000, policy: "Cluster" },
  { port: 30020, to: "vault/vault", target: 8200, policy: "Cluster" },
  { port: 30030, to: "monitoring/monitoring-federation", target: 9443, policy: "Cluster" },
  { port: 30085, to: "cloudnative-pg/main", target: 5432, policy: "Cluster" },
] as const;

interface Line {
  readonly line: string;
  readonly from: string;
  readonly to: string;
  readonly port: number;
}

const linesOf = (text: string): readonly Line[] =>
  text
    .trim()
    .split("\n")
    .map((line) => {
      const [from = "", to = "", port] = line.split(/ → | (?=\d+$)/);
      return { line, from, to, port: Number(port) };
    });

describe("the network policies of a default site, held by the controller that is in k3s", function () {
  this.timeout(180_000);
  const undo = afterwards(this);
  const lines = [...linesOf(letIn), ...linesOf(turnedAway)];
  let network: PodNetwork;
  const pods = new Map<string, NetworkedPod>();

  /** The lines by which somebody answered. */
  const answered = async (): Promise<readonly string[]> => {
    const nodes = new Map(network.nodes.map((node, index) => [index === 0 ? "first" : "second", node]));
    const from = (name: string): string =>
      name === "client" ? network.client : ((pods.get(name) ?? nodes.get(name))?.namespace ?? name);
    const found = await network.connect(
      lines.map((one) => ({
        namespace: from(one.from),
        address: (pods.get(one.to) ?? nodes.get(one.to))?.address ?? one.to,
        port: one.port,
      })),
    );
    return lines.flatMap(({ line }, index) => (found[index] === true ? [line] : []));
  };

  before(async function () {
    const files = requireControlPlane(this);
    requireAll(this, [
      ...rootMissing(),
      ...packagesMissing({ ip: "iproute2", iptables: "iptables", ipset: "ipset", python3: "python3" }),
      ...installMissing("kube-router"),
    ]);
    requireAll(this, kernelMissing());
    network = await PodNetwork.create();
    undo(() => network.remove());
    const [first, second] = network.nodes;
    const named = new Set(lines.flatMap(({ from, to }) => [from, to]).filter((name) => name.includes("/")));
    for (const name of new Set([...named, ...nodePorts.map(({ to }) => to)]))
      pods.set(name, await network.pod(onFirstNode.includes(name) ? first : second));
    for (const { to, ...one } of nodePorts) await network.nodePort({ ...one, pod: podOf(to) });
    const targets = [...lines, ...nodePorts.map(({ to, target: port }) => ({ to, port }))];
    await network.listen(
      [...pods].map(([name, { namespace }]) => ({
        namespace,
        ports: [...new Set(targets.filter(({ to }) => to === name).map(({ port }) => port))],
      })),
    );
    const cluster = await startCluster(files, {
      serviceCidr: "10.43.0.0/16",
      apiServerArguments: ["disable-admission-plugins=ServiceAccount"],
    });
    undo(() => cluster.stop());
    await describeTo(cluster);
    assert.deepEqual(
      await answered(),
      lines.map(({ line }) => line),
      "without policies everybody answers",
    );
    const controllers = await startPolicyControllers(network, cluster);
    undo(() => controllers.stop());
  });

  const podOf = (name: string): NetworkedPod => {
    const found = pods.get(name);
    assert.ok(found !== undefined, name);
    return found;
  };

  /** Tells the API server of nodes, pods and policies; no kubelet does. */
  async function describeTo({ api }: Cluster): Promise<void> {
    for (const node of network.nodes) {
      const made = await api.create({ apiVersion: "v1", kind: "Node" }, { metadata: { name: node.namespace } });
      const addresses = [{ type: "InternalIP", address: node.address }];
      await api.merge({ ...made, apiVersion: "v1", kind: "Node" }, { status: { addresses } }, "/status");
    }
    const policies = policiesAt(site);
    const namespaces = [...policies.map(({ metadata }) => metadata.namespace), ...[...pods.keys()].map(namespaceOf)];
    for (const name of new Set(namespaces)) await api.apply(object("v1", "Namespace", { name }));
    for (const [name, { address, node }] of pods) await describePod({ api }, name, { address, node });
    for (const policy of policies) await api.apply(policy);
  }

  async function describePod(
    { api }: Pick<Cluster, "api">,
    name: string,
    { address, node }: { readonly address: string; readonly node: PodNode },
  ): Promise<void> {
    const metadata = { name: name.split("/")[1], namespace: namespaceOf(name), labels: labels.get(name) };
    assert.ok(metadata.labels !== undefined, `nothing at ${plan?.facts.name ?? ""} is called ${name}`);
    const spec = { nodeName: node.namespace, containers: [{ name: "a", image: "a" }] };
    const { object: made } = await api.apply({ ...object("v1", "Pod", metadata), spec });
    const status = { phase: "Running", podIP: address, podIPs: [{ ip: address }], hostIP: node.address };
    await api.merge({ ...made, apiVersion: "v1", kind: "Pod" }, { status }, "/status");
  }

  it("let in whom services state, from this node and the other, and nobody else", async () => {
    const open = await answered();
    const meant = linesOf(letIn).map(({ line }) => line);
    assert.deepEqual(
      { turnedAway: meant.filter((line) => !open.includes(line)), letIn: open.filter((line) => !meant.includes(line)) },
      { turnedAway: [], letIn: [] },
    );
  });
});

const namespaceOf = (name: string): string => name.split("/")[0] ?? "";

const object = (apiVersion: string, kind: string, metadata: object): KubernetesObject =>
  ({ apiVersion, kind, metadata }) as KubernetesObject;
