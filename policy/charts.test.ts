import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { hashOf, markSecret } from "@isthmus/core";
import { hashWithout, keptCharts, withChartObjects } from "./charts.ts";
import { evaluate } from "./evaluate.ts";
import { deployment, resource } from "./fixtures/resources.ts";
import { clusterType, releaseType, type Props } from "./resource.ts";

const values = { replicas: 2, peers: [{ address: "10.0.0.1" }, { address: "10.0.0.2" }] };
const release = (props: Props = {}) =>
  resource(releaseType, "shop", { name: "shop", namespace: "web", version: "1.4.0", values, ...props });
const object = (apiVersion: string, kind: string, metadata: Props) => ({ apiVersion, kind, metadata });
const pods = object("apps/v1", "Deployment", { name: "front" });

describe("what is kept of a chart", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "isthmus-facts-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  function keep(facts: Props = {}, file = "site-a/shop.json"): void {
    const path = join(folder, "facts/charts", file);
    mkdirSync(join(path, ".."), { recursive: true });
    const usual = { namespace: "web", chart: { version: "1.4.0" }, values: hashOf(values), rendered: [pods] };
    writeFileSync(path, JSON.stringify({ ...usual, ...facts }));
  }
  const found = (props?: Props) => keptCharts(folder)(release(props));

  it("counts for the same name, namespace, version and values only", () => {
    assert.equal(found(), undefined);
    keep();
    assert.deepEqual(found(), [pods]);
    assert.deepEqual(found({ values: { ...values, replicas: markSecret(2) } }), [pods]);
    const others = [{ name: "other" }, { namespace: "other" }, { version: "1.4.1" }, { version: undefined }];
    for (const other of [...others, { values: {} }, { name: undefined }]) assert.equal(found(other), undefined);
  });

  it("is looked for at every site", () => {
    keep({}, "site-a/other.json");
    keep({ values: "of other values", rendered: [] }, "site-b/shop.json");
    keep({ values: hashOf({}) }, "site-c/shop.json");
    assert.deepEqual(found({ values: undefined }), [pods]);
  });

  it("is of the same version with or without a v before it", () => {
    keep({ chart: { version: "v1.4.0" } });
    assert.deepEqual(found(), [pods]);
    keep({ chart: { version: "1.4.0-dev" } });
    assert.deepEqual([found({ version: "v1.4.0-dev" }), found({ version: "1.4.0-de" })], [[pods], undefined]);
    keep({ chart: { version: "1.4.0-de" } });
    assert.equal(found({ version: "1.4.0-dev" }), undefined);
  });

  it("is never read from outside its folder", () => {
    keep({}, "site-a/shop.json");
    assert.equal(found({ name: "../site-a/shop" }), undefined);
    assert.equal(found({ name: "shop/../shop" }), undefined);
  });

  it("counts whatever stands where only a deployment knows the value", () => {
    const at = [JSON.stringify(["peers", "1", "address"])];
    keep({ values: "of other values", open: { at, values: hashWithout(values, at) } });
    const withPeers = (...addresses: readonly string[]) =>
      found({ values: { ...values, peers: addresses.map((address) => ({ address })) } });
    assert.deepEqual(withPeers("10.0.0.1", "10.9.9.9"), [pods]);
    assert.equal(withPeers("10.9.9.9", "10.0.0.2"), undefined);
    assert.equal(hashWithout({ a: [1, 2], b: 3 }, ['["a","0"]']), hashOf({ a: [null, 2], b: 3 }));
  });

  it("is without the objects that only `helm test` makes", () => {
    const hook = (when: string) => object("v1", "Pod", { annotations: { "helm.sh/hook": when } });
    const run = ["pre-install,test", "test,post-install"].map(hook);
    keep({ rendered: [...["test", "test-success", "test-failure"].map(hook), null, ...run] });
    assert.deepEqual(found(), run);
  });
});

describe("the objects of a chart", () => {
  it("stand beside their release, in its namespace unless they say another", () => {
    const service = object("v1", "Service", { name: "front", namespace: "edge" });
    const { urn } = release();
    const of = { parent: urn, madeBy: urn, name: "front" };
    assert.deepEqual(
      withChartObjects([release(), deployment], () => [pods, service]),
      [
        { ...release(), objectsSeen: true },
        {
          ...of,
          type: "kubernetes:apps/v1:Deployment",
          urn: `${urn}#Deployment/web/front`,
          props: { ...pods, metadata: { name: "front", namespace: "web" } },
        },
        { ...of, type: "kubernetes:core/v1:Service", urn: `${urn}#Service/edge/front`, props: service },
        deployment,
      ],
    );
  });

  it("are in no namespace where their kind is in none", () => {
    for (const kind of ["ClusterRole", "ClusterRoleBinding", "ClusterIssuer", "PriorityClass"]) {
      const [, made] = withChartObjects([release()], () => [object("v1", kind, { name: "it" })]);
      assert.deepEqual([made?.urn, made?.props["metadata"]], [`${release().urn}#${kind}//it`, { name: "it" }]);
    }
  });

  it("are not seen where nobody rendered it", () => {
    assert.deepEqual(
      withChartObjects([release()], () => undefined),
      [release()],
    );
  });
});

describe("the objects that k3s applies", () => {
  const daemonSet = `apiVersion: apps/v1
kind: DaemonSet
metadata: { name: vip, namespace: kube-system }
spec: { template: { spec: { hostNetwork: true, containers: [{ name: vip, image: "example.com/vip:latest" }] } } }
`;
  const manifests = ["# nothing\n", `apiVersion: v1\nkind: ServiceAccount\nmetadata: { name: vip }\n---\n${daemonSet}`];
  const resources = (props: Props = {}) =>
    withChartObjects([resource(clusterType, "home", { manifests, ...props })], () => undefined);
  const failed = (rule: string, props: Props = {}) =>
    evaluate(resources(props))
      .failures.filter((one) => one.rule === rule)
      .map(({ urn }) => urn);

  it("stand beside their cluster", () => {
    const types = resources().map(({ type }) => type);
    assert.deepEqual(types, [clusterType, "kubernetes:core/v1:ServiceAccount", "kubernetes:apps/v1:DaemonSet"]);
  });

  it("are reported once, at their cluster", () => {
    assert.deepEqual(failed("image-has-version"), [resources()[0]?.urn]);
  });

  it("have of their hosts only what the cluster states", () => {
    const stating = (pods: string) => ({
      privileges: { hostAccess: [{ pods, has: ["hostNetwork"], why: "it announces the address of the API by ARP" }] },
    });
    assert.equal(failed("no-host-namespaces").length, 1);
    assert.equal(failed("no-host-namespaces", stating("another")).length, 1);
    assert.deepEqual(failed("no-host-namespaces", stating("vip")), []);
  });
});
