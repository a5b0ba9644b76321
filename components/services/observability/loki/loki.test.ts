import assert from "node:assert/strict";
import { getAt, referencesIn } from "@isthmus/core";
import { renderService } from "../../../../tests/kits/proofs/chart-values.ts";
import { itFits } from "../../../../tests/kits/proofs/service-proof.ts";
import { contextOf } from "../../../../tests/kits/proofs/site-facts.ts";
import { loki } from "./definition.ts";

describe("loki", () => {
  itFits(loki, {
    "as it comes": () => contextOf(loki),
    "named otherwise, larger": () =>
      contextOf(loki, { instance: "logs", args: { retention: "7d", size: "50Gi", memory: "1Gi" } }),
    "without an object store": () => contextOf(loki, { args: { store: "volume" }, offers: { objectStore: undefined } }),
  });

  it("opens its bucket with the keys that it was granted, which stand in no value of the chart", () => {
    const context = contextOf(loki, { instance: "logs" });
    const { values } = renderService(loki, context).releases[0]!;
    assert.deepEqual(getAt(values, "loki.storage.bucketNames.chunks"), "photos", "the bucket that was granted");
    const fingerprint = { $generated: "minio-bucket-photos", part: "fingerprint" };
    assert.deepEqual(referencesIn(values), [fingerprint]);
    assert.deepEqual(referencesIn(getAt(values, "singleBinary.podAnnotations")), [fingerprint], "restarts it");
    const [secret] = loki.objects(context);
    assert.equal(getAt(secret?.manifest, "stringData.AWS_ACCESS_KEY_ID"), "photos");
  });

  it("lets logs go after the days that are stated, from the bucket too", () => {
    const { values } = renderService(loki, contextOf(loki, { args: { retention: "7d" } })).releases[0]!;
    assert.equal(getAt(values, "loki.limits_config.retention_period"), "7d");
    assert.equal(getAt(values, "loki.compactor.retention_enabled"), true);
  });
});
