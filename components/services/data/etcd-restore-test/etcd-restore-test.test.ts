import assert from "node:assert/strict";
import { getAt, referencesIn } from "@isthmus/core";
import { itFits } from "../../../../tests/kits/proofs/service-proof.ts";
import { contextOf } from "../../../../tests/kits/proofs/site-facts.ts";
import { etcdRestoreTest } from "./definition.ts";

function withStore() {
  const context = contextOf(etcdRestoreTest, { args: { accessKey: "readKey", secretKey: "readSecret" } });
  const { kubernetes } = context.site;
  const store = { endpoint: "https://nas:9000", region: "us-east-1", bucket: "etcd", folder: "home" };
  const site = { ...context.site, kubernetes: { ...kubernetes, snapshots: { ...kubernetes.snapshots, store } } };
  return { ...context, site };
}

describe("etcd-restore-test", () => {
  itFits(etcdRestoreTest, { "with a store": withStore });

  it("gives the store's key to the container that fetches alone, and the canary's id to the one that compares", () => {
    const [secret, , job] = etcdRestoreTest.objects(withStore());
    assert.deepEqual(referencesIn(secret), [{ $secret: "readKey" }, { $secret: "readSecret" }]);
    const pod = getAt(job, "manifest.spec.jobTemplate.spec.template.spec");
    assert.deepEqual(
      ["initContainers.0", "initContainers.1", "containers.0"].map((one) => getAt(pod, `${one}.envFrom`)),
      [[{ secretRef: { name: "etcd-restore-test" } }], undefined, undefined],
    );
    assert.deepEqual(referencesIn(getAt(pod, "containers.0.env")), [
      { $made: { by: "etcd-restore-test", id: "canary" }, at: "metadata.uid" },
    ]);
  });
});
