import assert from "node:assert/strict";
import { service, spoiled } from "../fixtures/resources.ts";
import { recordsAt } from "../resource.ts";
import { workloadShape } from "./workload-shape.ts";

const [, orders = {}] = recordsAt(service.props, "footprint", "workloads");

/** What a footprint may say at each place. */
const said: Readonly<Record<string, readonly unknown[]>> = {
  controller: ["Deployment", "StatefulSet", "DaemonSet", "operator", "host"],
  members: [{ perNode: true }],
  uses: [[{ capability: "secrets", to: ["start", "read", "write"] }]],
  writes: [
    { kind: "majority", election: "5s" },
    { kind: "atLeast", members: 2, timeout: "5s" },
    { kind: "all" },
    { kind: "primary", failover: "person" },
    { kind: "primary", failover: "30s" },
    { kind: "nothing" },
  ],
  restarts: [{ by: "person", steps: ["unseal it"] }],
  "runsOn.spread": [["node", "host", "site"].map((over) => ({ over, required: true }))],
  "runsOn.tolerations": [["NoSchedule", "PreferNoSchedule", "NoExecute"].map((effect) => ({ key: "a", effect }))],
  "stores.moves": ["nowhere", "site"],
  "stores.isShared": [true],
  "stores.backup": [{ none: "it is made again" }],
};

describe("a workload, as rules read it", () => {
  it("keeps all that decides where it runs and what it survives", () => {
    for (const [path, values] of Object.entries(said)) {
      for (const workload of values.map((value) => spoiled(orders, path.split("."), value)))
        assert.deepEqual(workloadShape.parse(workload), workload);
    }
  });

  it("cannot be read where it says something else", () => {
    for (const path of Object.keys(said))
      assert.equal(workloadShape.safeParse(spoiled(orders, path.split("."), { other: 1 })).success, false, path);
  });

  it("reaches nobody: rules do not follow that", () => {
    assert.deepEqual(workloadShape.parse({ ...orders, reaches: [{ to: "anybody" }] }).reaches, []);
  });
});
