import assert from "node:assert/strict";
import { getAt } from "@isthmus/core";
import { itFits } from "../../../../tests/kits/proofs/service-proof.ts";
import { contextOf } from "../../../../tests/kits/proofs/site-facts.ts";
import { litmus } from "./definition.ts";

const workloads = ["vault/statefulset/vault"];
const pod = { fault: "pod", workloads };
const gone = { fault: "site", site: "site-b", workloads };
const withExperiments = (experiments: object) => contextOf(litmus, { args: { experiments } });
const [first] = withExperiments({ pod }).site.topology.nodes.map(({ name }) => name);
const all = () =>
  withExperiments({ pod, gone, slow: { ...gone, fault: "link" }, drain: { fault: "node", node: first } });
const engines = () =>
  litmus.objects(all()).flatMap(({ manifest }) => (manifest.kind === "ChaosEngine" ? [manifest] : []));

describe("litmus", () => {
  itFits(litmus, { "with every fault": all });

  it("starts no experiment by itself", () => {
    assert.deepEqual(
      engines().map((one) => getAt(one, "spec.engineState")),
      ["stop", "stop", "stop", "stop"],
    );
  });

  it("cuts pods off from the other site's nodes only", () => {
    const env = getAt(engines()[1], "spec.experiments.0.spec.components.env") as { name: string; value: string }[];
    assert.equal(env.find(({ name }) => name === "DESTINATION_IPS")?.value, "10.147.17.111");
  });

  it("drains a node from another one", () => {
    for (const pods of ["spec.components.runner", "spec.experiments.0.spec.components"])
      assert.deepEqual(getAt(engines()[3], `${pods}.nodeSelector`), { "kubernetes.io/hostname": "k3s-a-agent-1" });
  });

  it("admits privileged pods only for faults of the network", () => {
    const levels = [pod, gone].map((one) => litmus.footprint(withExperiments({ one })).podSecurity);
    assert.deepEqual(levels, ["baseline", "privileged"]);
  });
});
