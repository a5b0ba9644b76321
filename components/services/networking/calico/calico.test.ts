import assert from "node:assert/strict";
import { cidrRange, contains, overlap } from "@isthmus/core";
import { itFits } from "../../../../tests/kits/proofs/service-proof.ts";
import { contextOf } from "../../../../tests/kits/proofs/site-facts.ts";
import { calico } from "./definition.ts";
import { poolsOf } from "./pools.ts";

describe("calico", () => {
  itFits(calico, { "with an MTU": () => contextOf(calico, { args: { mtu: 1230 } }) });

  it("keeps the layout of its pools, which running clusters depend on", () => {
    assert.deepEqual(poolsOf("10.42.0.0/16"), { nodes: "10.42.0.0/20", pods: "10.42.128.0/17" });
    assert.deepEqual(poolsOf("10.42.7.0/24"), { nodes: "10.42.7.0/28", pods: "10.42.7.128/25" });
  });

  it("gives nodes and pods separate addresses inside of the pods' network, however large that is", () => {
    for (let prefix = 8; prefix <= 24; prefix += 1) {
      const whole = `10.0.0.0/${String(prefix)}`;
      const [nodes, pods] = [cidrRange(poolsOf(whole).nodes), cidrRange(poolsOf(whole).pods)];
      assert.ok(!overlap(nodes, pods), whole);
      assert.ok(contains(cidrRange(whole), nodes.first.toString()) && contains(cidrRange(whole), pods.last.toString()));
    }
  });
});
