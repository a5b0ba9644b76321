import assert from "node:assert/strict";
import { heartbeatUrl } from "@isthmus/hosts";
import { tailscalePolicy } from "@isthmus/overlay";
import { fleetWith } from "../tests/kits/fleets/edited.ts";
import { overlayReach } from "./overlay-reach.ts";

describe("the witness in the plan", () => {
  const { sites } = fleetWith("with-a-witness");
  const [home, cabin] = sites;

  it("is set up by one site, with its secret, and listens to the sites that have monitoring", () => {
    assert.deepEqual(home?.witness?.sites, [{ name: "home", addresses: ["10.147.17.11"] }]);
    assert.deepEqual([home.witness.machine.address, cabin?.witness], ["10.147.17.99", undefined]);
    assert.deepEqual(
      sites.map(({ secrets }) => secrets.some(({ name }) => name === "ntfyUrl")),
      [true, false],
    );
  });

  it("is called by their Alertmanager", () => {
    const url = heartbeatUrl({ overlay: "10.147.17.99" }, "home");
    const receiver = { name: "watchdog", webhook_configs: [{ url, send_resolved: false }] };
    assert.ok(JSON.stringify(home?.services).includes(JSON.stringify(receiver)));
  });

  it("is reached on one port of the overlay, and reaches no port of a site", () => {
    const found = overlayReach(sites);
    const { grants } = tailscalePolicy(found.sites, [...found.reach, { at: "home", port: 30030, service: "a" }]);
    assert.deepEqual(grants.slice(0, -1), [
      { src: ["cabin-cabin-1"], dst: ["home-home-1"], ip: ["tcp:30030"] },
      { src: ["home-home-1", "cabin-cabin-1"], dst: ["third-place-witness"], ip: ["tcp:9099"] },
    ]);
  });

  it("is let through by the fleet's own ZeroTier controller, SSH too, and is left to its owner as a member", () => {
    const withController = "0/24, controller: { site: home, node: home-1 } }";
    const [site] = fleetWith("with-a-witness", [
      { file: "Pulumi.yaml", replace: "0/24 }", with: withController },
    ]).sites;
    const { members = [], parameters = {} } = site?.overlay?.controller ?? {};
    const ports = [...String(parameters["SETTINGS"]).matchAll(/10\.147\.17\.99\/32.*?"start":(\d+)/g)];
    assert.deepEqual(
      [ports.map(([, port]) => port), members.map(({ node }) => node)],
      [
        ["9099", "22"],
        ["home-1", "cabin-1"],
      ],
    );
  });
});
