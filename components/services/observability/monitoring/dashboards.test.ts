import assert from "node:assert/strict";
import { unique, type ObjectPlan } from "@isthmus/core";
import { catalogue } from "../../../../plan/catalogue.ts";
import { hasPromtool, refusedExpressions } from "../../../../tests/kits/alerts/promtool.ts";
import { contextOf } from "../../../../tests/kits/proofs/site-facts.ts";
import { dashboardObjects } from "./dashboards.ts";
import { monitoring } from "./definition.ts";
import type { MonitoringContext } from "./schema.ts";

const dashboards = unique(catalogue.flatMap(({ dashboard }) => dashboard ?? []));

const shown = (grafana?: { readonly hostName: string }): readonly ObjectPlan[] => {
  const context = contextOf(monitoring, { args: { grafana } });
  return dashboardObjects({ ...context, site: { ...context.site, dashboards } } as MonitoringContext);
};

interface Page {
  readonly uid: string;
  readonly panels: readonly {
    readonly gridPos: { readonly x: number; readonly y: number };
    readonly targets: readonly { readonly refId: string; readonly expr: string }[];
  }[];
}
const pages = (): readonly Page[] =>
  shown({ hostName: "grafana.home.arpa" }).flatMap(({ manifest }) =>
    Object.values(manifest["data"] as Record<string, string>).map((text) => JSON.parse(text) as Page),
  );

describe("dashboards", () => {
  it("are those of services that the site has, and those of every site; without Grafana there are none", () => {
    assert.deepEqual(
      pages().map(({ uid }) => uid),
      ["applications", "budgets", "backups", ...dashboards.map(({ name }) => name)].map((name) => `isthmus-${name}`),
    );
    assert.deepEqual(shown(), []);
  });

  it("have two panels in a row, and a letter for each line", () => {
    const [first] = pages();
    assert.deepEqual(
      first?.panels.slice(0, 3).map(({ gridPos: { x, y } }) => [x, y]),
      [
        [0, 0],
        [12, 0],
        [0, 8],
      ],
    );
    const letters = pages().flatMap(({ panels }) =>
      panels.map(({ targets }) => targets.map(({ refId }) => refId).join("")),
    );
    assert.deepEqual([...new Set(letters)].sort(), ["A", "AB"]);
  });

  it("ask what Prometheus understands", function () {
    hasPromtool.call(this);
    const expressions = pages().flatMap(({ panels }) =>
      panels.flatMap(({ targets }) => targets.map(({ expr }) => expr)),
    );
    assert.equal(refusedExpressions(expressions.map((one) => one.replaceAll("$__rate_interval", "5m"))), "");
    assert.notEqual(refusedExpressions(["sum by (pod"]), "");
  });
});
