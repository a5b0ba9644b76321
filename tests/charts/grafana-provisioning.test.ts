import assert from "node:assert/strict";
import { getAt } from "@isthmus/core";
import { parse } from "yaml";
import { Helm } from "../../cli/lib/charts/helm.ts";
import { objectsIn, textsAt } from "../../cli/lib/charts/kubernetes.ts";
import { valuesOfPlan } from "../../cli/lib/charts/own-objects.ts";
import { chartFolder } from "../../cli/lib/charts/sources.ts";
import type { PlacedRelease } from "../../plan/service-plans.ts";
import { planEverything } from "../kits/fleets/everything.ts";
import { dataSourceProblems, providerProblems } from "../kits/schemas/grafana.ts";

const sources = process.env["ISTHMUS_CHART_SOURCES"];

describe("Grafana's provisioning, with history, logs and traces", function () {
  this.timeout(300_000);
  let release: PlacedRelease;
  let ours: readonly Record<string, unknown>[];
  /** With the one that the chart adds. */
  const fileWith = (more: readonly unknown[]) => ({
    apiVersion: 1,
    datasources: [{ name: "Prometheus", uid: "prometheus", type: "prometheus", isDefault: true }, ...more],
  });

  before(() => {
    const releases = planEverything().sites[0]!.services.flatMap((service) => service.releases);
    release = releases.find(({ chart }) => chart.name === "kube-prometheus-stack")!;
    ours = getAt(valuesOfPlan(release), "grafana.additionalDataSources") as typeof ours;
  });

  it("has data sources that Grafana reads, with links between them that lead somewhere", () => {
    assert.equal(ours.length, 3);
    assert.deepEqual(dataSourceProblems(fileWith(ours)), []);
  });

  for (const [fault, from, to, said] of [
    ["a field that Grafana would ignore", '"access"', '"acess"', /Unrecognized key: "acess"/],
    ["a misspelt link", "tracesToLogsV2", "traceToLogsV2", /Unrecognized key: "traceToLogsV2"/],
    ["a link to nothing", '"uid":"logs"', '"uid":"loki"', /no data source of type loki has the uid logs/],
    ["a second default", '"uid":"history"', '"uid":"history","isDefault":true', /2 are the default/],
    ["a dollar sign that Grafana would expand", "$${", "${", /variable of the environment/],
  ] as const) {
    it(`is found wrong with ${fault}`, () => {
      const spoiled = JSON.parse(JSON.stringify(ours).replace(from, to)) as unknown[];
      assert.match(dataSourceProblems(fileWith(spoiled)).join("\n"), said);
    });
  }

  it("is right as the chart renders it (where ISTHMUS_CHART_SOURCES is set)", async function () {
    if (sources === undefined) this.skip();
    const helm = new Helm(process.env["ISTHMUS_HELM"] ?? "helm");
    const text = await helm.template(
      { ...release, values: valuesOfPlan(release) },
      chartFolder(sources, release.chart),
      "1.35.8",
    );
    const files = new Map(objectsIn(text).flatMap((object) => Object.entries(textsAt(object, "data"))));
    const rendered: unknown = parse(files.get("datasource.yaml") ?? "");
    assert.deepEqual(dataSourceProblems(rendered), []);
    assert.deepEqual((getAt(rendered, "datasources") as unknown[]).slice(-ours.length), ours);
    assert.deepEqual(providerProblems(parse(files.get("provider.yaml") ?? "")), []);
  });
});
