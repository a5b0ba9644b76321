import assert from "node:assert/strict";
import { basename } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { manifestsOf } from "../../cli/lib/charts/k3s-objects.ts";
import type { KubernetesObject } from "../../cli/lib/charts/kubernetes.ts";
import { readable } from "../../program/readable.ts";
import { resolve } from "../../program/resolve.ts";
import { withHeldLevels } from "../../plan/held-to-levels.ts";
import type { FleetPlan, SitePlan } from "../../plan/plans.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { madeUpPlan } from "../../plan/testing.ts";
import { chartObjects, chartsAreAtHand, type ChartObject } from "../kits/control-plane/charts.ts";
import { startCluster, type Cluster } from "../kits/control-plane/cluster.ts";
import { define, definitionsOf, isDefinable } from "../kits/control-plane/crds.ts";
import { requireControlPlane } from "../kits/control-plane/programs.ts";
import { registeredObjects } from "../kits/control-plane/registered.ts";
import { said, saidOfCharts } from "../kits/control-plane/said.ts";
import { settingsOf } from "../kits/control-plane/site.ts";
import { afterwards } from "../services/afterwards.ts";
import { examples, requireAllParts, root, validFixtures } from "./default-stacks.ts";

interface Case {
  readonly name: string;
  readonly fleet: FleetPlan;
  readonly plan: SitePlan;
}

const cases = [root, ...examples, ...validFixtures].flatMap((folder): Case[] => {
  const fleet = fleetOrRefuse(folder);
  const of = folder === root ? "" : `${basename(folder)}/`;
  return fleet.sites.map((plan) => ({ name: `${of}${plan.facts.name}`, fleet, plan }));
});

const defaults = cases.filter(({ fleet }) => fleet === cases[0]?.fleet);

describe("what a real API server says of objects", function () {
  this.timeout(300_000);
  const undo = afterwards(this);
  let cluster: Cluster;
  const objects = new Map<string, readonly KubernetesObject[]>();
  const ofCharts = new Map<string, readonly ChartObject[]>();

  before(async function () {
    const files = requireAllParts(this);
    for (const { name, fleet, plan } of cases) {
      objects.set(name, [
        ...manifestsOf(plan),
        ...(await registeredObjects(fleet, plan)).filter(isDefinable),
        ...probesOf(plan),
      ]);
    }
    for (const { name, plan } of defaults) ofCharts.set(name, await chartObjects(plan, root));
    const [first] = cases;
    assert.ok(first !== undefined);
    cluster = await startCluster(files, settingsOf(first.plan));
    undo(() => cluster.stop());
    const all = [...objects.values(), ...[...ofCharts.values()].map((some) => some.map(({ object }) => object))];
    await define(cluster.api, definitionsOf(all.flat()));
  });

  for (const { name } of cases) {
    it(`takes those of ours as they are: ${name}`, async () => {
      assert.deepEqual(await said(cluster.api, objects.get(name) ?? []), []);
    });
  }

  for (const { name, plan } of defaults) {
    const which = chartsAreAtHand ? "all that charts make" : "what is kept whole of what charts make";
    it(`takes ${which}, and the pods of it: ${name}`, async () => {
      const { told, pods } = await saidOfCharts(cluster.api, ofCharts.get(name) ?? [], objects.get(name) ?? []);
      assert.ok(pods >= (chartsAreAtHand ? 25 : 6), `${pods} pods`);
      assert.deepEqual(told, [], plan.facts.name);
    });
  }
});

describe("a real API server", function () {
  this.timeout(120_000);
  const undo = afterwards(this);
  let cluster: Cluster;

  before(async function () {
    const files = requireControlPlane(this);
    const [first] = cases;
    assert.ok(first !== undefined);
    cluster = await startCluster(files, settingsOf(first.plan));
    undo(() => cluster.stop());
    await cluster.api.apply(namespace("strict", "restricted"));
    await cluster.api.apply(namespace("unlabelled", undefined));
    for (const name of ["strict", "unlabelled"]) await cluster.accountIn(name);
  });

  it("refuses a field that the kind does not have, where we write it", async () => {
    const metadata = { name: "typo", namespace: "strict" };
    const policy = {
      apiVersion: "networking.k8s.io/v1",
      kind: "NetworkPolicy",
      metadata,
      spec: { podSelector: {}, ingres: [] },
    };
    assert.match(
      (await said(cluster.api, [policy])).join(),
      /NetworkPolicy strict\/typo: .*field not declared in schema/,
    );
  });

  it("refuses a pod by the level of its namespace, and by the one that the servers are configured with", async () => {
    const pod = (where: string): KubernetesObject => ({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "greedy", namespace: where },
      spec: { hostNetwork: true, containers: [{ name: "a", image: "a" }] },
    });
    assert.match((await said(cluster.api, [pod("strict")])).join(), /violates PodSecurity "restricted:latest"/);
    assert.match((await said(cluster.api, [pod("unlabelled")])).join(), /violates PodSecurity "baseline:latest"/);
  });

  it("holds pods of a mesh to their level, but for the init container that sets up their network", async () => {
    const { api } = cluster;
    await api.apply(namespace("meshed", "privileged"));
    await cluster.accountIn("meshed");
    const shop = madeUpPlan({
      instance: "shop",
      namespace: "meshed",
      footprint: { workloads: [], podSecurity: "privileged", heldTo: { level: "restricted", but: "linkerd-init" } },
      from: "Pulumi.home.yaml#/services/shop",
    });
    for (const { manifest } of withHeldLevels([shop])[0]?.objects ?? []) await api.apply(manifest);
    const refusal = async (pod: KubernetesObject): Promise<string> => (await said(api, [pod])).join();
    // The API server takes up a policy some moments later.
    for (let left = 60; left > 0 && (await refusal(meshed("host", { hostNetwork: true }))) === ""; left -= 1)
      await delay(500);
    const open = { allowPrivilegeEscalation: false, runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } };
    const wrong: readonly (readonly [KubernetesObject, RegExp])[] = [
      [meshed("network", { hostNetwork: true }), /host's network/],
      [meshed("folder", { volumes: [{ name: "a", hostPath: { path: "/" } }] }), /folders of its host/],
      [meshed("port", {}, { ports: [{ containerPort: 80, hostPort: 80 }] }), /a port of its host/],
      [
        meshed("far", {}, { securityContext: { ...open, capabilities: { add: ["NET_ADMIN"], drop: ["ALL"] } } }),
        /adds capabilities/,
      ],
      [meshed("loose", { securityContext: { seccompProfile: { type: "Unconfined" } } }), /loosens what confines it/],
      [
        meshed("disk", { volumes: [{ name: "a", nfs: { server: "a", path: "/" } }] }),
        /volumes are those of the cluster/,
      ],
      [
        meshed(
          "more",
          {},
          { securityContext: { ...open, capabilities: { drop: ["ALL"] }, allowPrivilegeEscalation: true } },
        ),
        /allowPrivilegeEscalation/,
      ],
      [meshed("root", { securityContext: { runAsUser: 0 } }), /do not run as root/],
      [
        meshed(
          "free",
          {},
          { securityContext: { ...open, seccompProfile: undefined, capabilities: { drop: ["ALL"] } } },
        ),
        /seccomp profile/,
      ],
      [meshed("kept", {}, { securityContext: open }), /drop all capabilities/],
    ];
    assert.equal(await refusal(meshed("fine")), "");
    for (const [pod, because] of wrong) assert.match(await refusal(pod), because, pod.metadata.name);
  });
});

/** A pod of the mesh as Linkerd's injector leaves it, with changes of its specification and of its application's container. */
function meshed(name: string, spec: object = {}, own: object = {}): KubernetesObject {
  const confined = { allowPrivilegeEscalation: false, runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } };
  const securityContext = { ...confined, capabilities: { drop: ["ALL"] } };
  const image = "a:1.0.0";
  const setUp = { ...confined, privileged: false, capabilities: { add: ["NET_ADMIN", "NET_RAW"], drop: ["ALL"] } };
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, namespace: "meshed" },
    spec: {
      initContainers: [
        { name: "linkerd-init", image, securityContext: setUp },
        { name: "linkerd-proxy", image, securityContext, restartPolicy: "Always" },
      ],
      containers: [{ name: "app", image, securityContext, ...own }],
      volumes: [{ name: "identity", emptyDir: { medium: "Memory" } }],
      ...spec,
    },
  };
}

const namespace = (name: string, level: string | undefined): KubernetesObject => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name, ...(level === undefined ? {} : { labels: { "pod-security.kubernetes.io/enforce": level } }) },
});

/** What webhooks are asked is refused by them alone: everything else has to take it. */
function probesOf(plan: SitePlan): readonly KubernetesObject[] {
  const probes = plan.services.flatMap(({ releases }) => releases.flatMap(({ webhook }) => webhook?.refused ?? []));
  return probes.map((probe) => resolve(probe, readable) as KubernetesObject);
}
