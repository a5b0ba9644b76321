import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import process from "node:process";
import { cidrRange } from "@isthmus/core";
import { parse } from "yaml";
import { manifestsOf } from "../../cli/lib/charts/k3s-objects.ts";
import { listAt, mapAt, objectsIn, textAt, type Json, type KubernetesObject } from "../../cli/lib/charts/kubernetes.ts";
import { objectsOfPlan } from "../../cli/lib/charts/own-objects.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { podOf } from "../kits/control-plane/charts.ts";
import { startCluster, type Cluster } from "../kits/control-plane/cluster.ts";
import { define, definitionsOf, established } from "../kits/control-plane/crds.ts";
import { verdicts } from "../kits/control-plane/evaluator.ts";
import { settingsOf } from "../kits/control-plane/site.ts";
import { run } from "../kits/lab/command.ts";
import { afterwards } from "../services/afterwards.ts";
import { installedFolder, installMissing } from "../services/installed.ts";
import { requireAll } from "../services/programs.ts";
import { requireAllParts, root } from "./default-stacks.ts";

const [plan] = fleetOrRefuse(join(root, "config/fixtures/valid/calico")).sites;
assert.ok(plan);

// Everything is read from the file that servers get.
const manifests = manifestsOf(plan);
const helmCharts = manifests.filter(({ kind }) => kind === "HelmChart");
const values = parse(textAt(helmCharts.at(-1), "spec", "valuesContent") ?? "") as Json;

/** The chart writes these values into `spec` as they are, but for `enabled`. */
function custom(apiVersion: string, kind: string, written: Json): KubernetesObject {
  const spec = Object.fromEntries(Object.entries(written).filter(([key]) => key !== "enabled"));
  return { apiVersion, kind, metadata: { name: "default" }, spec };
}
const installation = custom("operator.tigera.io/v1", "Installation", mapAt(values, "installation"));
const felix = (changes: Json = {}): KubernetesObject =>
  custom("crd.projectcalico.org/v1", "FelixConfiguration", {
    ...mapAt(values, "defaultFelixConfiguration"),
    ...changes,
  });

const crdsOfOperator = (): readonly KubernetesObject[] =>
  [
    "operator/operator.tigera.io_installations.yaml",
    "calico/v1.crd.projectcalico.org/crd.projectcalico.org_felixconfigurations.yaml",
  ].flatMap((file) => objectsIn(readFileSync(join(installedFolder("tigera-operator"), file), "utf8")));

describe("Calico, of which no pod runs here", function () {
  this.timeout(300_000);
  const undo = afterwards(this);
  let cluster: Cluster;

  before(async function () {
    cluster = await startCluster(requireAllParts(this), settingsOf(plan));
    undo(() => cluster.stop());
    await define(cluster.api, definitionsOf(manifests));
    for (const object of manifests) await cluster.api.apply(object);
  });

  it("is installed by the real Helm as the HelmCharts say, in any order, and its operator's pod is admitted", async function () {
    const sources = process.env["ISTHMUS_CHART_SOURCES"];
    if (sources === undefined) {
      console.log("        skipped: ISTHMUS_CHART_SOURCES is not set");
      this.skip();
    }
    const [crds, operator] = helmCharts;
    assert.ok(crds && operator);
    const helm = (...args: string[]): Promise<string> =>
      run(process.env["ISTHMUS_HELM"] ?? "helm", [...args, "--kubeconfig", join(cluster.folder, "admin.kubeconfig")]);
    const install = (chart: KubernetesObject): Promise<string> => {
      const said = (key: string): string => textAt(chart, "spec", key) ?? "";
      const file = join(cluster.folder, "values.yaml");
      writeFileSync(file, said("valuesContent"));
      return helm(
        "install",
        chart.metadata.name,
        join(sources, said("chart")),
        "-n",
        said("targetNamespace"),
        "-f",
        file,
      );
    };
    // k3s starts both jobs at once. One that comes too early must leave no failed release: `abort` would not try again.
    await assert.rejects(install(operator), /no matches for kind/);
    assert.equal((await helm("list", "--all", "--all-namespaces", "--short")).trim(), "");
    await install(crds);
    await established(cluster.api, crdsOfOperator());
    await install(operator);
    const [deployment] = await cluster.api.list({
      apiVersion: "apps/v1",
      kind: "Deployment",
      namespace: "tigera-operator",
    });
    assert.ok(deployment);
    const pod = podOf({ ...deployment, apiVersion: "apps/v1", kind: "Deployment" }, []);
    assert.ok(pod);
    assert.deepEqual((await cluster.api.apply(pod, { dryRun: true })).warnings, []);
    const image = textAt(listAt(pod, "spec", "containers")[0], "image") ?? "";
    assert.ok(installedFolder("tigera-operator").endsWith(`-${image.split(":")[1] ?? ""}`), `CRDs are not of ${image}`);
    for (const name of ["calico", "calico-crds"])
      await helm("uninstall", name, "-n", "tigera-operator", "--no-hooks", "--wait");
  });

  it("has settings that the CRDs of its operator take", async () => {
    const { api } = cluster;
    await define(api, crdsOfOperator());
    for (const object of [installation, felix()])
      assert.deepEqual((await api.apply(object, { dryRun: true })).warnings, []);
    await assert.rejects(api.apply(felix({ iptablesMarkMasks: 1 }), { dryRun: true }), /not declared in schema/);
  });

  it("lets the API server call a webhook from every tunnel address, and no pod", async function () {
    requireAll(this, installMissing("cyclonus"));
    const endsOf = (use: string): readonly string[] =>
      listAt(installation, "spec", "calicoNetwork", "ipPools")
        .filter(({ allowedUses }) => String(allowedUses).includes(use))
        .map((pool) => cidrRange(textAt(pool, "cidr") ?? ""))
        .flatMap(({ first, last }) => [first.toString(), last.toString()]);
    const metallb = plan.services.find(({ instance }) => instance === "metallb");
    assert.ok(metallb);
    const labels = metallb.footprint.workloads[0]?.selector ?? {};
    const to = { address: "10.42.200.9", pod: { namespace: "metallb", labels } };
    const callers = [
      ...endsOf("Tunnel").map((address) => ({ address })),
      ...endsOf("Workload").map((address) => ({ address, pod: { namespace: "default", labels: {} } })),
    ];
    const policies = objectsOfPlan(metallb).filter(({ kind }) => kind === "NetworkPolicy");
    assert.deepEqual(
      await verdicts(
        policies,
        callers.map((from) => ({ from, to, port: 9443 })),
      ),
      [true, true, false, false],
    );
  });
});
