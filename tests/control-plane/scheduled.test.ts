import assert from "node:assert/strict";
import type { Budget, Unschedulable } from "@isthmus/availability";
import { getAt, unique, type Workload } from "@isthmus/core";
import type { SitePlan } from "../../plan/plans.ts";
import { textAt, type KubernetesObject } from "../../cli/lib/charts/kubernetes.ts";
import { disagreements } from "../kits/control-plane/placement.ts";
import type { RunningSite } from "../kits/control-plane/scheduled.ts";
import { inOrder } from "../kits/in-order.ts";
import { afterwards } from "../services/afterwards.ts";
import { budgets, fleet, runDefaultSite } from "./default-stacks.ts";

/** What a plan that errs says of the same pods, and how that is told. */
type WrongVerdict = readonly [string, (plan: SitePlan) => readonly [SitePlan, Budget], RegExp];

const wrongVerdicts: readonly WrongVerdict[] = [
  [
    "pods may be on servers alone",
    (plan) => [
      withWorkload(plan, "traefik", (one) => {
        const values = ["k3s-a-server-1", "k3s-a-server-2"];
        return { ...one, runsOn: { ...one.runsOn, required: [{ key: "kubernetes.io/hostname", values }] } };
      }),
      budgets,
    ],
    /^traefik-public\/traefik: \S+ is on k3s-a-agent-\d, where it may not be$/m,
  ],
  [
    "a pod finds no node",
    (plan) => [
      plan,
      withUnschedulable({ service: "site-a/traefik-public", workload: "traefik", because: "no node may have it" }),
    ],
    /^traefik-public\/traefik: 2 of 1 are on nodes$/m,
  ],
  [
    "there is no room for one",
    (plan) => [plan, withUnschedulable({ service: "site-a/minio", workload: "server", because: "no room" })],
    /^all find room, and the plan has none for site-a\/minio\/server$/m,
  ],
  [
    "a pod asks for half as much",
    (plan) => [
      withWorkload(plan, "operator", (one) => ({ ...one, requests: { ...one.requests, memory: "1Mi" } })),
      budgets,
    ],
    /^cloudnative-pg\/operator: \S+ asks for \d+ MiB and \d+m, not 1Mi and /m,
  ],
];

for (const plan of fleet.sites) {
  describe(`pods of ${plan.facts.name}, on nodes as they are declared`, function () {
    this.timeout(300_000);
    inOrder(this);
    const undo = afterwards(this);
    let site: RunningSite;
    const found = async (): Promise<string> => disagreements(plan, budgets, await site.settled()).join("\n");

    before(async function () {
      site = await runDefaultSite(this, plan);
      undo(() => site.stop());
    });

    it("are where the plan says that they may be, as many, and ask for what it counts", async () => {
      const pods = await site.settled();
      const stated = budgets.sites.find((one) => one.site === plan.facts.name)?.requested.pods ?? 0;
      // What k3s brings is planned as far as something depends on it.
      const own = pods.filter(
        ({ namespace, labels }) => namespace !== "kube-system" || labels["k8s-app"] === "kube-dns",
      );
      assert.ok(own.length >= 50, `${own.length} pods`);
      assert.equal(own.length, stated);
      assert.deepEqual(disagreements(plan, budgets, pods), []);
    });

    if (plan !== fleet.sites[0]) return;

    it("have the priority of their service", async () => {
      const pods = await site.cluster.api.list({ apiVersion: "v1", kind: "Pod" });
      const within = (namespace: string): unknown[] =>
        unique(
          pods.filter(({ metadata }) => metadata.namespace === namespace).map((pod) => getAt(pod, "spec.priority")),
        );
      for (const namespace of ["metallb", "traefik-public", "cloudnative-pg", "minio", "vault"])
        assert.deepEqual(within(namespace), [1_000_000], namespace);
      for (const namespace of ["cert-manager", "monitoring", "probes"])
        assert.deepEqual(within(namespace), [10_000], namespace);
    });

    it("take no node from a pod of lower priority that runs there", async () => {
      const { api } = site.cluster;
      const [first, second] = [rival("first"), rival("second", "isthmus-critical")];
      await api.apply(first);
      await site.settled();
      await api.apply(second);
      const pods = await site.settled();
      assert.equal(pods.find(({ name }) => name === "first")?.node, "k3s-a-agent-1");
      assert.match(pods.find(({ name }) => name === "second")?.because ?? "", /didn't have free ports/);
      for (const pod of [first, second]) await api.remove(pod);
    });

    for (const [name, wrong, told] of wrongVerdicts) {
      it(`tell a plan that is wrong: ${name}`, async () => {
        assert.match(disagreements(...wrong(plan), await site.settled()).join("\n"), told);
      });
    }

    // What is planted is a pod or a node that is otherwise than the plan states it.
    it("are missed where they lack a toleration that is stated", async () => {
      await change(
        site,
        { kind: "DaemonSet", namespace: "metallb", name: "metallb-speaker" },
        { template: { spec: { tolerations: null } } },
      );
      assert.match(await found(), /^metallb\/speaker: 3 of 6 are on nodes$/m);
    });

    it("are found together where they attract one another, and are stated to keep apart", async () => {
      const labels = { "app.kubernetes.io/name": "traefik", "app.kubernetes.io/instance": "traefik-public" };
      const term = { labelSelector: { matchLabels: labels }, topologyKey: "kubernetes.io/hostname" };
      const affinity = {
        podAntiAffinity: null,
        podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] },
      };
      const traefik = { kind: "Deployment", namespace: "traefik-public", name: "traefik-public" };
      // Those of before would keep the new ones away.
      await change(site, traefik, { replicas: 0 });
      await site.settled();
      await change(site, traefik, { replicas: 2, template: { spec: { affinity } } });
      assert.match(await found(), /^traefik-public\/traefik: several are on k3s-a-agent-\d, and are to keep apart$/m);
    });

    it("wait where a node has less memory than is stated", async () => {
      const { api } = site.cluster;
      const small = "k3s-a-agent-3";
      const status = { allocatable: { memory: "1Gi" }, capacity: { memory: "1Gi" } };
      await api.merge({ apiVersion: "v1", kind: "Node", metadata: { name: small } }, { status }, "/status");
      for (const pod of await api.list({ apiVersion: "v1", kind: "Pod" })) {
        if (textAt(pod, "spec", "nodeName") === small) await api.remove(pod);
      }
      assert.match(await found(), /: 2 of 3 are on nodes: 0\/6 nodes are available: .*Insufficient memory/);
    });
  });
}

/** Two of these want the same port of the same node. */
const rival = (name: string, priorityClassName?: string): KubernetesObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, namespace: "kube-system" },
  spec: {
    priorityClassName,
    nodeSelector: { "kubernetes.io/hostname": "k3s-a-agent-1" },
    containers: [{ name, image: "nobody-pulls-it", ports: [{ containerPort: 4444, hostPort: 4444 }] }],
  },
});

function withWorkload(plan: SitePlan, name: string, change: (workload: Workload) => Workload): SitePlan {
  const changed = (one: Workload): Workload => (one.name === name ? change(one) : one);
  const services = plan.services.map((service) => ({
    ...service,
    footprint: { ...service.footprint, workloads: service.footprint.workloads.map(changed) },
  }));
  return { ...plan, services };
}

/** The budgets with one more who finds no node. */
function withUnschedulable(one: Omit<Unschedulable, "members" | "of" | "why">): Budget {
  const more = { ...one, members: 1, of: 2, why: "taint gone:NoSchedule (6 nodes)" };
  const sites = budgets.sites.map((site) => ({ ...site, unschedulable: [...site.unschedulable, more] }));
  return { ...budgets, sites };
}

interface Controller {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

async function change({ cluster }: RunningSite, { kind, namespace, name }: Controller, spec: object): Promise<void> {
  await cluster.api.merge({ apiVersion: "apps/v1", kind, metadata: { name, namespace } }, { spec });
}
