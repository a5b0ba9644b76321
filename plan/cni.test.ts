import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getAt } from "@isthmus/core";
import { plannedNodes } from "@isthmus/k3s";
import { parse, parseAllDocuments } from "yaml";
import { validFleet, writeOut } from "../config/cases.ts";
import { chartsOf } from "./chart-mirror.ts";
import type { SitePlan } from "./plans.ts";
import { isRegistered } from "./service-plans.ts";
import { fleetOrRefuse } from "./stack-files.ts";

/** The fixture's site, with texts of its stack files replaced. */
function planned(...edits: readonly (readonly [string, string])[]): SitePlan {
  const edited = (text: Buffer) => Buffer.from(edits.reduce((sum, [a, b]) => sum.replace(a, b), text.toString()));
  const folder = mkdtempSync(join(tmpdir(), "isthmus-cni-"));
  try {
    writeOut({ files: new Map([...validFleet("calico")].map(([name, text]) => [name, edited(text)])) }, folder);
    return fleetOrRefuse(folder).sites[0]!;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const fileOf = ({ cluster }: SitePlan, node: number, name: string): string | undefined =>
  plannedNodes(cluster)[node]?.files.find(({ path }) => path.endsWith(name))?.content;

const installed = (plan: SitePlan): readonly unknown[] =>
  parseAllDocuments(fileOf(plan, 0, "/server/manifests/isthmus-cni.yaml") ?? "").map((one) => one.toJS() as unknown);

const portsForNodes = ({ firewall }: SitePlan): readonly string[] =>
  (firewall?.nodes[1]?.listens ?? [])
    .filter(({ from }) => from.join() === "nodes")
    .map(({ port, protocol }) => `${String(port)}/${protocol}`);

const webhookCallers = ({ services }: SitePlan): unknown =>
  getAt(
    services.flatMap(({ objects }) => objects).find(({ id }) => id === "network-admit-controller"),
    "manifest.spec.ingress.1.from",
  );

describe("a site with Calico", () => {
  const plan = planned();

  it("runs neither flannel nor k3s' controller of network policies", () => {
    const config: unknown = parse(fileOf(plan, 0, "/config.yaml") ?? "");
    assert.deepEqual([getAt(config, "flannel-backend"), getAt(config, "disable-network-policy")], ["none", true]);
    assert.ok(!plan.services.some(({ service }) => service === "flannel"));
  });

  it("has its servers install the charts before they are Ready, and never uninstall them after a failure", () => {
    const [namespace, ...charts] = installed(plan);
    assert.equal(getAt(namespace, "metadata.name"), "tigera-operator");
    const keys = ["repo", "chart", "targetNamespace", "bootstrap", "failurePolicy"];
    assert.deepEqual(
      charts.map((chart) => keys.map((key) => getAt(chart, `spec.${key}`))),
      ["crd.projectcalico.org.v1", "tigera-operator"].map((chart) => [
        ...["https://docs.tigera.io/calico/charts", chart, "tigera-operator", true, "abort"],
      ]),
    );
    assert.equal(fileOf(plan, 1, "isthmus-cni.yaml"), undefined);
  });

  it("leaves them to k3s alone, while doctor and mirrors know of them", () => {
    assert.ok(!plan.services.filter(isRegistered).some(({ service }) => service === "calico"));
    assert.deepEqual(
      chartsOf({ sites: [plan] }).map(({ name }) => name),
      ["crd.projectcalico.org.v1", "tigera-operator", "metallb"],
    );
  });

  it("opens Calico's ports between nodes, and not flannel's", () => {
    assert.deepEqual(portsForNodes(plan), ["4789/udp", "5473/tcp"]);
    assert.deepEqual(plan.firewall?.nodes[1]?.trusts, []);
    assert.deepEqual(plan.firewall.inside, ["10.42.0.0/16", "10.43.0.0/16"]);
  });

  it("takes the charts from a mirror", () => {
    const mirrored = planned(["sites: [home]", "sites: [home]\n      chartMirror: oci://mirror.example.org/charts"]);
    const chart = installed(mirrored).at(-1);
    assert.equal(getAt(chart, "spec.chart"), "oci://mirror.example.org/charts/tigera-operator");
    assert.equal(getAt(chart, "spec.repo"), undefined);
  });
});

describe("a site with a CNI of one's own", () => {
  const chart = "chart: { name: cilium, version: 1.19.0, repository: https://helm.cilium.io }";
  const withCilium = (more: string): SitePlan =>
    planned(["calico: { mtu: 1400 }", `net: { service: own-cni, ${chart}, ${more} }`]);

  it("installs its chart with the values that are written, and assumes nothing of it", () => {
    const plan = withCilium("namespace: kube-system, values: { cilium: { operator: { replicas: 1 } } }");
    assert.deepEqual(
      installed(plan).map((one) => [getAt(one, "metadata.name"), getAt(one, "spec.valuesContent")]),
      [["cilium", "operator:\n  replicas: 1\n"]],
    );
    assert.deepEqual(plan.firewall?.nodes[1]?.trusts, ["nodes"]);
    assert.equal(webhookCallers(plan), undefined);
  });

  it("keeps to the ports and addresses that are stated", () => {
    const plan = withCilium("ports: [8472/udp, 4240/tcp], nodesComeFrom: [10.0.20.0/24]");
    assert.deepEqual(portsForNodes(plan), ["8472/udp", "4240/tcp"]);
    assert.deepEqual(plan.firewall?.nodes[1]?.trusts, []);
    assert.deepEqual(webhookCallers(plan), [{ ipBlock: { cidr: "10.0.20.0/24" } }]);
  });
});
