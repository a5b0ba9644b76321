import assert from "node:assert/strict";
import { join } from "node:path";
import { getAt } from "@isthmus/core";
import { traefik } from "@isthmus/networking";
import { planRouter } from "./router/plan.ts";
import { fleetOrRefuse } from "./stack-files.ts";

describe("ingresses without an address on the site's network", () => {
  const fleet = fleetOrRefuse(join(import.meta.dirname, "../config/fixtures/valid/ways-in"));
  const home = fleet.sites.find(({ facts }) => facts.name === "home")!;
  const written = (instance: string, object: string) =>
    home.services.find((one) => one.instance === instance)?.objects.find(({ id }) => id === object)?.manifest;

  it("ask nothing of the router", () => {
    assert.doesNotMatch(JSON.stringify(planRouter(fleet, home)), /"tunnel"|"admin"|100\.64\./);
  });

  it("open the overlay's port to the overlay and to pods only", () => {
    for (const { rules } of home.firewall!.nodes)
      assert.deepEqual(
        [...rules.matchAll(/(\S*) ?tcp dport .*30043/g)].map(([, from]) => from),
        ["@pods", "@overlay"],
      );
  });

  it("point a tunnel's names at Cloudflare's proxy", () => {
    assert.deepEqual(getAt(written("external-dns", "names"), "spec.endpoints"), [
      {
        dnsName: "blog.example.com",
        recordType: "CNAME",
        recordTTL: 1,
        targets: ["11111111-2222-4333-8444-555555555555.cfargotunnel.com"],
        providerSpecific: [{ name: "external-dns.alpha.kubernetes.io/cloudflare-proxied", value: "true" }],
      },
    ]);
  });

  it("admit no other namespace to a Traefik that trusts X-Forwarded-For", () => {
    assert.equal(written("tunnel", "network-admit-traefik"), undefined);
    assert.deepEqual(getAt(written("tunnel", "network-own-namespace"), "spec.ingress"), [
      { from: [{ podSelector: {} }] },
    ]);
  });

  it("refuse settings that would protect nothing", () => {
    const overlay = { port: 30043 };
    for (const [args, why] of [
      [{ exposure: "private", overlay, allowedSources: ["10.0.0.0/8"] }, /hides the clients/],
      [{ exposure: "private", authentication: { forwardTo: "https://sso.example.org" } }, /plainIngress/],
      [{ exposure: "private", overlay, address: "10.0.20.200" }, /at most one/],
      [{ exposure: "public", plainIngress: true, authentication: { forwardTo: "https://sso.example.org" } }, /bypass/],
    ] as const)
      assert.throws(() => traefik.schema.parse(args), why);
  });
});
