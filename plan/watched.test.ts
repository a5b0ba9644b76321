import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { addOnAlerts, getAt, podsDashboard, unique, type Alert } from "@isthmus/core";
import { alertsFire, hasPromtool, refusedExpressions } from "../tests/kits/alerts/promtool.ts";
import { anchorsOf } from "../tests/kits/anchors.ts";
import { catalogue } from "./catalogue.ts";
import { fleetOrRefuse } from "./stack-files.ts";

const root = join(import.meta.dirname, "..");

/** Services that have no pods, and `probes`, which claims its alerts and dashboard. */
const unwatched = ["flannel", "kube-proxy", "gateway-api", "own-cni", "local-disk", "offsite", "probes", "external"];

function assertExists(runbook: string): void {
  const [file = "", anchor = ""] = runbook.split("#");
  assert.ok(anchorsOf(join(root, file)).includes(anchor), runbook);
}

describe("what is watched of the catalogue", () => {
  it("is an alert for every service with pods", () => {
    const without = catalogue.filter((service) => !("alerts" in service) && !("watched" in service));
    assert.deepEqual(
      without.map(({ name }) => name),
      unwatched,
    );
  });

  it("is a dashboard for every service with pods", () => {
    const without = catalogue.filter((service) => !("dashboard" in service) && !("watched" in service));
    assert.deepEqual(
      without.map(({ name }) => name),
      unwatched,
    );
  });

  it("leads to runbooks that exist, whichever settings bring an alert about", () => {
    const folder = join(root, "components");
    const named = readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((path) => path.endsWith(".ts") && !/\.test\.ts$|node_modules/.test(path))
      .map((path) => readFileSync(join(folder, path), "utf8"))
      .flatMap((text) => [...text.matchAll(/(?:runbook(?:_url)?: "docs\/guide\/|alertsWithRunbook\(")([^"]+)"/g)])
      .map(([, section]) => `docs/guide/${section}`);
    assert.ok(unique(named).length >= 30, unique(named).join());
    named.forEach(assertExists);
  });

  it("has a runbook for each alert that the default stacks deploy", () => {
    const objects = fleetOrRefuse(root).sites.flatMap(({ services }) => services.flatMap((one) => one.objects));
    const alerts = objects
      .filter(({ manifest }) => manifest.kind === "PrometheusRule")
      .flatMap(({ manifest }) => getAt(manifest, "spec.groups") as { readonly rules: readonly Alert[] }[])
      .flatMap(({ rules }) => rules.filter((rule) => "alert" in rule));
    for (const name of ["AddOnDown", "LinkSlow"])
      assert.ok(
        alerts.some(({ alert }) => alert === name),
        name,
      );
    for (const { annotations } of alerts) assertExists(annotations.runbook_url);
  });

  describe("in the real evaluator", () => {
    before(hasPromtool);
    const pods = { namespace: "kube-system", names: "coredns" };

    it("tells of an add-on without a ready pod, and not of its neighbour or of a restart", () => {
      const deployment = (name: string, available: string) => ({
        [`kube_deployment_status_replicas_available{namespace="kube-system",deployment="${name}"}`]: available,
        [`kube_deployment_spec_replicas{namespace="kube-system",deployment="${name}"}`]: "2x40",
      });
      alertsFire(
        { rules: addOnAlerts(pods) },
        { ...deployment("coredns", "0x5 1x10 0x25"), ...deployment("other", "0x40") },
        [
          { alert: "AddOnDown", at: "20m", labels: [] },
          { alert: "AddOnDown", at: "30m", labels: [{ namespace: "kube-system", deployment: "coredns" }] },
        ],
      );
    });

    it("takes what the general dashboard asks", () => {
      const lines = podsDashboard("coredns", pods).panels.flatMap((panel) => Object.values(panel.lines));
      assert.equal(refusedExpressions(lines.map((one) => one.replaceAll("$__rate_interval", "5m"))), "");
    });
  });
});
