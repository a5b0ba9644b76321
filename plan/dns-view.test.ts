import assert from "node:assert/strict";
import { recordsBySite, viewFrom } from "./dns-view.ts";
import { fleetOrRefuse } from "./stack-files.ts";

describe("the names that a site knows of another", () => {
  const ofCabinAtHome = (fixture: string): readonly string[] => {
    const fleet = fleetOrRefuse(`config/fixtures/valid/${fixture}`);
    const seen = viewFrom(fleet.sites[0]!.site, recordsBySite(fleet));
    assert.ok(fleet.sites[0]!.dnsRecords.every((record) => seen.includes(record)));
    return [...new Set(seen.filter(({ name }) => name.includes("cabin")).map(({ value }) => value))].sort();
  };
  const onOverlay = ["0 0 30030 metrics.cabin.home.arpa", "10.147.17.21", "10.147.17.22"];

  it("are those on the overlay alone where both have the same range", () => {
    assert.deepEqual(ofCabinAtHome("one-range-at-both-homes"), onOverlay);
  });

  it("are all where the ranges differ", () => {
    const local = ["0 0 6443 api.cabin.home.arpa", "10.1.20.11", "10.1.20.12", "10.1.20.5"];
    assert.deepEqual(ofCabinAtHome("reached-over-the-overlay"), [...onOverlay, ...local].sort());
  });
});
