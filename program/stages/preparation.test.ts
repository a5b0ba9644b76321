import assert from "node:assert/strict";
import { join } from "node:path";
import { prepareSettings } from "@isthmus/hosts";
import { secret } from "@pulumi/pulumi";
import { recordInProcess } from "../../cli/lib/preview/in-process.ts";
import { load } from "../../config/load.ts";
import { catalogue } from "../../plan/catalogue.ts";
import { planFleet } from "../../plan/fleet.ts";
import type { SitePlan } from "../../plan/plans.ts";
import { fleetWith } from "../../tests/kits/fleets/edited.ts";
import { buildSite } from "../site.ts";

/** The example of desktops, which have a firewall and join an overlay, behind a proxy. */
function desktops(): SitePlan {
  const loaded = load(join(import.meta.dirname, "../../examples/desktops"), catalogue);
  assert.ok("model" in loaded);
  const prepare = prepareSettings.parse({ httpProxy: { url: "http://proxy.test:3128", except: ["mirror.test"] } });
  const sites = loaded.model.sites.map((site) => ({ ...site, prepare }));
  return planFleet({ ...loaded.model, sites }).sites[0] ?? assert.fail("no site");
}

describe("the preparation stage", () => {
  it("installs what the firewall needs, and keeps the fleet's own traffic off the proxy", () => {
    const [host] = desktops().preparation.hosts;
    assert.ok(host?.packages.pacman.includes("nftables"));
    for (const direct of ["192.168.1.0/24", "192.168.1.5", "100.64.0.0/10", "10.42.0.0/16", "mirror.test"])
      assert.ok(host?.proxy?.except.includes(direct), direct);
  });

  it("gives a VM its proxy before k3s is downloaded to it", async () => {
    const edit = { file: "Pulumi.rack.yaml", replace: "kubernetes:", with: "prepare: {}\n    kubernetes:" };
    const plan = fleetWith("vms-on-proxmox", [edit]).sites[0] ?? assert.fail("no site");
    const all = await recordInProcess("rack", () => {
      buildSite({ plan: { ...plan, services: [] }, secret: (name) => secret(name), peers: [], chartMirror: undefined });
    });
    const vm = plan.machines.virtual?.vms[0]?.name ?? assert.fail("no VM");
    const first = all.find(({ name }) => name === `rack-k3s-preflight-${vm}`);
    assert.ok(first?.dependsOn.some((urn) => urn.endsWith(`::rack-hosts-prepare-${vm}`)));
  });

  it("comes before the overlay, whose script a reboot would cut off", async () => {
    const all = await recordInProcess("desktops", () => {
      buildSite({
        plan: { ...desktops(), services: [] },
        secret: (name) => secret(name),
        peers: [],
        chartMirror: undefined,
      });
    });
    const joins = all.find(({ name }) => name === "desktops-overlay-desktop-2");
    assert.ok(joins?.dependsOn.some((urn) => urn.endsWith("::desktops-hosts-prepare-desktop-2")));
  });
});
