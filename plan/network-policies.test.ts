import assert from "node:assert/strict";
import { getAt, type SiteFacts, type Workload } from "@isthmus/core";
import { flannel } from "@isthmus/networking";
import { contextOf } from "../tests/kits/proofs/site-facts.ts";
import { sampleModel } from "../config/testing.ts";
import { catalogue } from "./catalogue.ts";
import { withNetworkPolicies } from "./network-policies.ts";
import type { ServicePlan } from "./service-plans.ts";
import { siteFacts } from "./site-facts.ts";
import { madeUpPlan, madeUpWorkload } from "./testing.ts";

const model = sampleModel("three-raspberry-pis", catalogue);
const home = siteFacts(model.sites[0]!, model);

function plan(instance: string, changes: Partial<ServicePlan> = {}, admits: Workload["admits"] = []): ServicePlan {
  return madeUpPlan({
    instance,
    namespace: `${instance}-space`,
    footprint: { workloads: [madeUpWorkload({ admits })], podSecurity: "restricted" },
    from: `Pulumi.home.yaml#/services/${instance}`,
    ...changes,
  });
}

/** Who is let in by the policies of the first service, by their names. */
function letIn(services: readonly ServicePlan[], site: SiteFacts = home): Readonly<Record<string, unknown>> {
  const offers = flannel.offers?.(contextOf(flannel, { site })) ?? {};
  const cni = site.kubernetes.flannel === "none" ? [] : [madeUpPlan({ instance: "flannel", offers, partOfK3s: true })];
  const [first] = withNetworkPolicies([...services, ...cni]);
  return Object.fromEntries((first?.objects ?? []).map(({ id, manifest }) => [id, getAt(manifest, "spec.ingress")]));
}

const namespace = (name: string) => ({ namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": name } } });
const within = { from: [{ podSelector: {} }] };
const own = { "network-own-namespace": [within] };

describe("network policies", () => {
  it("let in nobody from outside of the namespace where nothing is said", () => {
    assert.deepEqual(letIn([plan("database"), plan("other")]), own);
  });

  it("let in who uses what a service provides, and nobody else", () => {
    const database = plan("database", { offers: { postgres: {} } }, [{ port: 5432, from: ["postgres"] }]);
    const user = plan("user", { providers: { postgres: "database" } });
    const elsewhere = plan("elsewhere", { providers: { postgres: "nas" } });
    assert.deepEqual(letIn([database, user, elsewhere]), {
      "network-admit-server": [within, { ports: [{ protocol: "TCP", port: 5432 }], from: [namespace("user-space")] }],
      ...own,
    });
    assert.deepEqual(letIn([database, elsewhere]), own, "an empty list of peers would let everybody in");
  });

  it("let in the ingress that serves a route, of several the one that is used", () => {
    const app = plan("app", { providers: { "ingress/private": "inner" } }, [{ port: 8000, from: ["ingress/private"] }]);
    const offers = { "ingress/private": { className: "x", addresses: [] } };
    const rules = letIn([app, plan("inner", { offers }), plan("lab", { offers })])["network-admit-server"];
    assert.deepEqual(getAt(rules, "1.from"), [namespace("inner-space")]);
  });

  it("let in who measures, although nobody says that it uses measurements", () => {
    const app = plan("app", {}, [{ port: 9402, from: ["metrics"] }]);
    const prometheus = plan("prometheus", { offers: { metrics: { scrapeLabels: {}, namespace: "x" } } });
    assert.deepEqual(getAt(letIn([app, prometheus])["network-admit-server"], "1.from"), [
      namespace("prometheus-space"),
    ]);
  });

  it("let in the API server by the address that every node has for its pods, and no pod", () => {
    const webhook = plan("hook", {}, [{ port: 9443, from: ["apiServer"] }]);
    const peers = getAt(letIn([webhook])["network-admit-server"], "1.from") as { ipBlock: { cidr: string } }[];
    assert.equal(peers.length, 256);
    assert.deepEqual(
      [peers[0]?.ipBlock.cidr, peers[7]?.ipBlock.cidr, peers[255]?.ipBlock.cidr],
      ["10.42.0.0/32", "10.42.7.0/32", "10.42.255.0/32"],
    );
  });

  it("let in the API server by the nodes' own addresses where flannel routes, and everybody with a CNI that is not known", () => {
    const webhook = plan("hook", {}, [{ port: 9443, from: ["apiServer"] }]);
    const ruleWith = (backend: SiteFacts["kubernetes"]["flannel"]): unknown =>
      getAt(
        letIn([webhook], { ...home, kubernetes: { ...home.kubernetes, flannel: backend } })["network-admit-server"],
        "1",
      );
    const ports = [{ protocol: "TCP", port: 9443 }];
    assert.deepEqual(ruleWith("host-gw"), {
      ports,
      from: home.networks.map(({ cidr }) => ({ ipBlock: { cidr } })),
    });
    // Cilium takes no block of addresses for that of a node.
    assert.deepEqual(ruleWith("none"), { ports });
  });

  it("stay below the size that etcd takes, however wide the pods' network is", () => {
    const wide = { ...home, kubernetes: { ...home.kubernetes, podCidr: "10.0.0.0/8" } };
    const rules = letIn([plan("hook", {}, [{ port: 9443, from: ["apiServer"] }])], wide);
    assert.ok(JSON.stringify(rules).length < 200_000);
  });

  it("keep the protocol of a port", () => {
    const dns = plan("dns", {}, [{ port: 53, protocol: "UDP", from: ["anybody"] }]);
    assert.deepEqual(letIn([dns])["network-admit-server"], [within, { ports: [{ protocol: "UDP", port: 53 }] }]);
  });

  it("let in namespaces that a person names, or anybody", () => {
    assert.deepEqual(letIn([plan("app", { admits: ["photos"] })]), {
      "network-own-namespace": [{ from: [{ podSelector: {} }, namespace("photos")] }],
    });
    assert.deepEqual(letIn([plan("app", { admits: "anybody" })]), { "network-own-namespace": [{}] });
  });

  it("let nobody in to the pods of jobs, where there are no others", () => {
    const footprint = { workloads: [], podSecurity: "restricted" } as const;
    const object = (kind: string) => ({
      id: "it",
      from: home.topology.nodes[0]!.from,
      holdsData: false,
      manifest: { apiVersion: "v1", kind, metadata: { name: "it" } },
    });
    assert.deepEqual(letIn([plan("backup", { footprint, objects: [object("CronJob")] })]), { ...own, it: undefined });
    assert.deepEqual(letIn([plan("names", { footprint, objects: [object("ConfigMap")] })]), { it: undefined });
  });

  it("turn nobody away where callers are not known, until a person says who may come", () => {
    const footprint = { workloads: [madeUpWorkload()], podSecurity: "restricted", callersNotKnown: true } as const;
    assert.deepEqual(letIn([plan("chart", { footprint })]), {});
    assert.deepEqual(letIn([plan("chart", { footprint, admits: [] })]), own);
  });

  it("have names of their own where two services stand in one namespace", () => {
    const services = ["a", "b"].map((instance) =>
      plan(instance, { namespace: "shared" }, [{ port: 80, from: ["anybody"] }]),
    );
    const names = withNetworkPolicies(services).flatMap(({ objects }) =>
      objects.map(({ manifest }) => manifest.metadata.name),
    );
    assert.equal(new Set(names).size, 4);
  });

  it("turn others away last: a webhook that does not answer for a moment ends a run", () => {
    const [first] = withNetworkPolicies([plan("hook", {}, [{ port: 9443, from: ["apiServer"] }])]);
    assert.deepEqual(first?.objects.at(-1)?.after, ["object/network-admit-server"]);
  });
});
