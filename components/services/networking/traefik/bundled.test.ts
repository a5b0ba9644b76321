import assert from "node:assert/strict";
import { getAt, secret, type Values } from "@isthmus/core";
import { checkRelease, renderService, withoutCharts } from "../../../../tests/kits/proofs/chart-values.ts";
import { contextOf } from "../../../../tests/kits/proofs/site-facts.ts";
import { charts } from "../pins.ts";
import { k3sTraefik } from "./bundled.ts";

const acme = { email: "me@example.com", cloudflare: { token: "cloudflareToken" } };

// The HelmChartConfig itself is held to its CRD by tests/control-plane/accepted.test.ts.
describe("the values for k3s' own Traefik", () => {
  for (const args of [{}, { replicas: 1, allowedSources: ["10.0.20.0/24"] }, { replicas: 1, acme }]) {
    it(`are taken by the schema of the pinned chart, which stands in for that of k3s: ${JSON.stringify(args)}`, function () {
      if (withoutCharts !== undefined) this.skip();
      const { objects } = renderService(k3sTraefik, contextOf(k3sTraefik, { args }));
      const config = objects.find(({ manifest }) => manifest.kind === "HelmChartConfig");
      const values = JSON.parse(String(getAt(config, "manifest.spec.valuesContent"))) as Values;
      assert.deepEqual(checkRelease({ name: "traefik", chart: charts.traefik }, values), []);
    });
  }
});

// That it gets certificates is shown by tests/control-plane/traefik-acme.test.ts.
describe("ACME in the pod of k3s' own Traefik", () => {
  const refusal = (args: object) => k3sTraefik.schema.safeParse(args).error?.issues[0];

  it("is refused with more than one replica, which is the default", () => {
    for (const args of [{ acme }, { acme, replicas: 3 }]) assert.deepEqual(refusal(args)?.path, ["replicas"]);
    assert.equal(refusal({ acme, replicas: 1 }), undefined);
  });

  it("is refused without a DNS provider", () => {
    assert.match(refusal({ replicas: 1, acme: { email: acme.email } })?.message ?? "", /exactly one of/);
  });

  it("has its token in a Secret, which is there before the pod, and a volume", () => {
    const [keys, config] = k3sTraefik.objects(contextOf(k3sTraefik, { args: { replicas: 1, acme } }));
    assert.deepEqual(keys?.manifest["stringData"], { CF_DNS_API_TOKEN: secret("cloudflareToken") });
    assert.deepEqual(config?.after, [`object/${keys.id}`]);
    const values = JSON.parse(String(getAt(config, "manifest.spec.valuesContent"))) as Values;
    assert.deepEqual(values["envFrom"], [{ secretRef: { name: keys.manifest.metadata.name } }]);
    assert.equal(getAt(values, "persistence.enabled"), true);
  });
});
