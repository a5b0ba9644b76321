import assert from "node:assert/strict";
import { sampleModel } from "../config/testing.ts";
import { catalogue } from "./catalogue.ts";
import { planFleet } from "./fleet.ts";
import { namesToPublish } from "./published-names.ts";
import { leadingTo } from "./shared-names.ts";

const model = sampleModel("names-of-both-sites", catalogue);

type Names = NonNullable<(typeof model)["fleet"]["names"]>;
/** What a name leads to, of both sites' records together, by the site that has the record. */
function leads(names: Names, name: string): readonly string[] {
  const { sites } = planFleet({ ...model, fleet: { ...model.fleet, names } });
  return sites.flatMap(({ facts, dnsRecords }) =>
    dnsRecords.filter((record) => record.name === name).map(({ type, value }) => `${facts.name}: ${type} ${value}`),
  );
}

describe("a name that sites share", () => {
  const lists = { "status.home.arpa": { lists: ["home", "cabin"] } };
  const follows = (site: string): Names => ({ ...lists, "games.home.arpa": { follows: site } });

  it("follows the active site, with its port, and moves by one word", () => {
    assert.deepEqual(leads(follows("home"), "games.home.arpa"), ["home: A 10.0.20.203"]);
    assert.deepEqual(leads(follows("cabin"), "games.home.arpa"), ["cabin: A 10.1.20.203"]);
    assert.deepEqual(leads(follows("cabin"), "_minecraft._tcp.games.home.arpa"), [
      "cabin: SRV 0 0 25566 games.home.arpa",
    ]);
  });

  it("is none that every object has by itself", () => {
    const records = [{ name: "constructor", type: "A", value: "10.0.20.9", ttl: 60, from: "Pulumi.yaml#" }] as const;
    assert.deepEqual(leadingTo("home", lists, records), records);
    assert.deepEqual(namesToPublish("home", lists, [{ name: "home", records, services: [] }]), records);
  });

  it("lists all sites", () => {
    assert.deepEqual(leads(follows("home"), "status.home.arpa"), [
      "home: A 10.147.17.11",
      "home: A 10.147.17.12",
      "cabin: A 10.147.17.21",
      "cabin: A 10.147.17.22",
    ]);
  });

  it("leads pods of every cluster to the same place", () => {
    const { sites } = planFleet({ ...model, fleet: { ...model.fleet, names: follows("cabin") } });
    for (const { services } of sites) {
      const object = services
        .flatMap(({ objects }) => objects)
        .find(({ manifest: { kind }, id }) => id === "names" && kind === "ConfigMap");
      const { "isthmus.server": text } = object?.manifest["data"] as { "isthmus.server": string };
      assert.match(text, /10\.1\.20\.203 games\.home\.arpa/);
      assert.doesNotMatch(text, /10\.0\.20\.203 games\.home\.arpa/);
    }
  });

  it("belongs to one service of one site where the fleet says nothing", () => {
    const { findings } = planFleet({ ...model, fleet: { ...model.fleet, names: lists } });
    assert.deepEqual(
      findings.map(({ rule, at, fix }) => [rule, at, fix]),
      [
        [
          "host-name-twice",
          "Pulumi.cabin.yaml#/services/games/claims/games/loadBalancer",
          "change `services.games.claims.games.loadBalancer` here or in Pulumi.home.yaml, or say in `names` of Pulumi.yaml which site it follows",
        ],
      ],
    );
  });

  it("is written into a zone by one site, whichever it leads to", () => {
    const written = (names: Names): readonly string[] => {
      const { sites } = planFleet({ ...model, fleet: { ...model.fleet, names } });
      return sites.flatMap(({ facts, services }) => {
        const { manifest } = services
          .flatMap(({ objects }) => objects)
          .find((one) => one.manifest.kind === "DNSEndpoint")!;
        const { endpoints } = manifest["spec"] as { endpoints: { dnsName: string; targets: string[] }[] };
        return endpoints
          .filter(({ dnsName }) => dnsName in names)
          .map(({ dnsName, targets }) => `${facts.name}: ${dnsName} ${targets.join(" ")}`);
      });
    };
    assert.deepEqual(written(follows("cabin")), [
      "home: status.home.arpa 10.147.17.11 10.147.17.12 10.147.17.21 10.147.17.22",
      "cabin: games.home.arpa 10.1.20.203",
    ]);
  });
});
