import assert from "node:assert/strict";
import { fleetWith } from "../tests/kits/fleets/edited.ts";

describe("Argo CD with two replicas, when a node is lost", () => {
  it("is not called highly available: its controller waits for a person", () => {
    const verdict = fleetWith("gitops").assessments.find(
      ({ service, failure }) => service === "home/argocd" && failure.kind === "node" && failure.node === "pc-2",
    );
    assert.deepEqual([verdict?.during, verdict?.after, verdict?.returns.by], ["down", "read-only", "person"]);
    assert.match(verdict?.untilFull.join() ?? "", /delete the pod of controller/);
  });

  it("cannot be promised to survive", () => {
    const promise = { replace: "    services:\n", with: "    promises: { argocd: [node] }\n    services:\n" };
    assert.throws(() => fleetWith("gitops", [{ file: "Pulumi.home.yaml", ...promise }]), /promises\.argocd/);
  });
});
