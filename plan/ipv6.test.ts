import assert from "node:assert/strict";
import { BlockList } from "node:net";
import type { Model } from "../config/load.ts";
import { checkClusterNetworks } from "../config/rules/cluster-networks.ts";
import { sampleModel } from "../config/testing.ts";
import { catalogue } from "./catalogue.ts";
import { cniOf } from "./cni.ts";
import { planFleet } from "./fleet.ts";

/** Stack files refuse IPv6, so it is put into the model. */
function withNetworks(clusterCidr: string, serviceCidr: string): Model {
  const model = sampleModel("three-servers", catalogue);
  const sites = model.sites.map((site) => ({ ...site, kubernetes: { ...site.kubernetes, clusterCidr, serviceCidr } }));
  return { ...model, sites };
}

describe("a cluster with IPv6 networks", () => {
  it("needs a /64 for each node, and a size for services that the API server takes", () => {
    const fixes = (pods: string, services: string) =>
      checkClusterNetworks(withNetworks(pods, services)).map(({ fix }) => fix);
    assert.deepEqual(fixes("fd00:42::/56", "fd00:43::/112"), []);
    assert.deepEqual(fixes("fd00:42::/63", "fd00:43::/64"), [
      "set `kubernetes.clusterCidr` to a /62 or wider; it cannot be changed once the cluster runs",
      "set `kubernetes.serviceCidr` to a network between /108 and /124",
    ]);
  });

  it("admits nodes by addresses that no pod has", () => {
    const [site] = planFleet(withNetworks("fd00:42::/56", "fd00:43::/112")).sites;
    const admitted = new BlockList();
    for (const cidr of cniOf(site?.services ?? [])?.offer.nodesComeFrom ?? []) {
      const [address = "", prefix] = cidr.split("/");
      admitted.addSubnet(address, Number(prefix), "ipv6");
    }
    const nodes = ["fd00:42::", "fd00:42:0:1::", "fd00:42:0:ff::"];
    const others = ["fd00:42::2", "fd00:42:0:1::2", "fd00:42:0:100::"];
    assert.deepEqual(
      [...nodes, ...others].filter((address) => admitted.check(address, "ipv6")),
      nodes,
    );
  });
});
