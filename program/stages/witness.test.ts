import assert from "node:assert/strict";
import { secret } from "@pulumi/pulumi";
import { recordInProcess } from "../../cli/lib/preview/in-process.ts";
import { fleetWith } from "../../tests/kits/fleets/edited.ts";
import { refuseViolations } from "../policies.ts";
import { buildSite } from "../site.ts";

function home() {
  const fleet = fleetWith("with-a-witness");
  return { fleet, plan: fleet.sites[0] ?? assert.fail("no site") };
}

describe("the witness stage", () => {
  it("comes after the cluster, and nothing comes after it", async () => {
    const plan = { ...home().plan, services: [] };
    const all = await recordInProcess("home", () => {
      buildSite({ plan, secret: (name) => secret(name), peers: [], chartMirror: undefined });
    });
    const script = all.find(({ name }) => name === "home-witness-watchdog");
    assert.ok(script?.dependsOn.some((urn) => urn.endsWith("::home-k3s-membership")));
    assert.ok(!all.some(({ dependsOn }) => dependsOn.some((urn) => urn.includes("-witness"))));
  });

  it("may be called over plain HTTP only where the overlay encrypts", () => {
    const { fleet, plan } = home();
    refuseViolations(fleet, plan);
    const routed = { ...plan, overlay: { provider: "routed", members: [] } } as const;
    assert.throws(
      () => refuseViolations({ ...fleet, sites: [routed] }, routed),
      /without encryption: http:..10.147.17.99/,
    );
  });
});
