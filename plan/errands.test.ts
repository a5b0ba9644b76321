import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { assess, type Errand } from "@isthmus/availability";
import { load } from "../config/load.ts";
import { sampleModel } from "../config/testing.ts";
import { catalogue } from "./catalogue.ts";
import { errandsOf as ownErrands } from "./errands.ts";
import { planFleet } from "./fleet.ts";
import type { FleetPlan } from "./plans.ts";

const root = join(import.meta.dirname, "..");

/** The plan of the default stacks, with the stack file of site-a changed as text. */
function defaultStacks(change: (text: string) => string = (text) => text): FleetPlan {
  const folder = mkdtempSync(join(tmpdir(), "isthmus-errands-"));
  try {
    for (const file of ["Pulumi.yaml", "Pulumi.site-a.yaml", "Pulumi.site-b.yaml"]) {
      const text = readFileSync(join(root, file), "utf8");
      writeFileSync(join(folder, file), file === "Pulumi.site-a.yaml" ? change(text) : text);
    }
    const loaded = load(folder, catalogue);
    assert.ok("model" in loaded, JSON.stringify("findings" in loaded && loaded.findings));
    return planFleet(loaded.model);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** `undone: what it needs`, of each service that has something to do elsewhere. */
function errandsOf({ footprint }: FleetPlan, site: string): Record<string, string[]> {
  return Object.fromEntries(
    footprint.services.flatMap(({ id, errands = [] }) =>
      id.startsWith(`${site}/`) && errands.length > 0 ? [[id.slice(site.length + 1), errands.map(toText)]] : [],
    ),
  );
}

const toText = ({ undone, needs }: Errand): string =>
  `${undone}: ${needs.map((need) => (typeof need === "string" ? need : `${need.service} ${need.to}`)).join(", ")}`;

describe("what services do outside of their site", () => {
  it("is read off the plan of the default stacks", () => {
    assert.deepEqual(errandsOf(defaultStacks(), "site-a"), {
      kubernetes: [
        "nodes get no image that they have not got: internet, names",
        "snapshots of etcd stay on the servers: internet, names",
      ],
      "cert-manager": ["public certificates are not renewed: internet, names"],
      "traefik-public": [
        "the internet does not reach it: internet",
        "devices at the site do not find its names: names",
      ],
      "traefik-private": ["devices at the site do not find its names: names"],
      longhorn: ["nothing is backed up to the object store at site-b: site-b/minio write"],
      "cloudnative-pg": ["nothing is backed up to the object store at site-b: site-b/minio write"],
      vault: ["nothing is backed up to the object store at site-b: site-b/minio write"],
      monitoring: ["nothing is known of site-b: site-b/monitoring read"],
    });
  });

  it("needs no internet for images of a mirror at the site", () => {
    const errands = errandsOf(planFleet(sampleModel("adopted-behind-a-mirror", catalogue)), "home");
    assert.deepEqual(errands["kubernetes"], ["nodes get no image that they have not got: names"]);
  });

  it("needs neither names nor the internet for a store at a private IPv6 address", () => {
    const store =
      'offsite: { endpoint: "https://[fd00::9]:9000", bucket: backups, accessKey: nasKey, secretKey: nasSecret }';
    const fleet = defaultStacks((text) => text.replace("offsite: { peer: site-b }", store));
    assert.equal(errandsOf(fleet, "site-a")["longhorn"], undefined);
  });

  it("needs the internet for a store outside, and no names of the site where machines ask others, too", () => {
    const outside = (text: string): string =>
      text.replace(
        "offsite: { peer: site-b }",
        "offsite: { endpoint: https://s3.example.com, bucket: backups, accessKey: nasKey, secretKey: nasSecret }",
      );
    const longhorn = (change: (text: string) => string) => errandsOf(defaultStacks(change), "site-a")["longhorn"];
    assert.deepEqual(longhorn(outside), ["nothing is backed up to s3.example.com: internet, names"]);
    const resolvers = (text: string): string => outside(text).replaceAll(/dns: \[(\S+)\]/g, "dns: [$1, 9.9.9.9]");
    assert.deepEqual(longhorn(resolvers), ["nothing is backed up to s3.example.com: internet"]);
  });

  it("needs the place where its buckets are, unless that is its own site", () => {
    const needed = (standsAt: string): readonly string[] => {
      const { sites } = defaultStacks((text) =>
        text.replace(
          "      monitoring:\n",
          `      nas: { service: external, provides: objectStore, endpoint: "https://s3.example.com", ${standsAt} buckets: { wiki: { accessKey: nasKey, secretKey: nasSecret } } }
      wiki: { service: own, use: { objectStore: nas }, chart: { name: wiki, version: 1.2.3, repository: "https://charts.example.com" }, claims: { files: { objectStore: { bucket: wiki } } } }
      monitoring:\n`,
        ),
      );
      const wiki = sites[0]?.services.find(({ instance }) => instance === "wiki");
      assert.ok(wiki !== undefined && sites[0] !== undefined);
      return ownErrands(wiki, sites[0], sites).map(toText);
    };
    assert.deepEqual(needed(""), ["its buckets at s3.example.com are out of reach: internet, names"]);
    assert.deepEqual(needed("standsAt: site-b,"), ["its buckets at site-b are out of reach: site-b/kubernetes read"]);
    assert.deepEqual(needed("standsAt: site-a,"), []);
  });

  it("loses what is in a store with the site where that stands", () => {
    const atRisk = (standsAt: string, sites: readonly string[]) => {
      const { footprint } = defaultStacks((text) =>
        text.replace(
          "offsite: { peer: site-b }",
          `offsite: { endpoint: https://s3.example.com, bucket: backups, accessKey: nasKey, secretKey: nasSecret, ${standsAt} }
      nas: { service: external, provides: objectStore, endpoint: "https://s3.example.com", buckets: { loki: { accessKey: nasKey, secretKey: nasSecret } }, ${standsAt} }
      loki: { use: { objectStore: nas } }`,
        ),
      );
      const losses = sites.map((site) => ({ kind: "site", site }) as const);
      return assess(footprint, [{ kind: "several", losses }])
        .filter(({ service }) => ["site-a/loki", "site-a/vault"].includes(service))
        .flatMap(({ dataAtRisk }) => dataAtRisk.filter(({ newest }) => newest === "all").map(({ data }) => data))
        .filter((data) => /^the bucket|Raft/.test(data))
        .sort();
    };
    const both = ["site-a", "site-b"];
    assert.deepEqual(atRisk("", both), []);
    assert.deepEqual(atRisk("standsAt: site-b", ["site-a"]), []);
    assert.deepEqual(atRisk("standsAt: site-b", ["site-b"]), ["the bucket loki"]);
    assert.deepEqual(atRisk("standsAt: site-b", both), ["a server's Raft log and data", "the bucket loki"]);
  });

  it("is told of alerts that go out", () => {
    const plan = defaultStacks((text) =>
      text.replace("sites: [site-b]", "sites: [site-b]\n        alerts: { discord: hook }"),
    );
    assert.deepEqual(errandsOf(plan, "site-a")["monitoring"], [
      "alerts reach nobody: internet, names",
      "nothing is known of site-b: site-b/monitoring read",
    ]);
  });

  it("is what a service can do without, too: Grafana has accounts of its own", () => {
    const errands = errandsOf(planFleet(sampleModel("one-login", catalogue)), "home");
    assert.deepEqual(errands["monitoring"], [
      "only accounts of Grafana's own, such as admin, log in there: home/authentik write",
    ]);
  });
});
