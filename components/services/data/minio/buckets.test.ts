import assert from "node:assert/strict";
import { getAt, type Claimed } from "@isthmus/core";
import { renderService } from "../../../../tests/kits/proofs/chart-values.ts";
import { contextOf } from "../../../../tests/kits/proofs/site-facts.ts";
import { minio } from "./definition.ts";

const args = { reach: { network: "overlay", port: 30010 }, hostName: "s3.site-a.home.arpa" };
type Ask = Claimed<"objectStore">["ask"];

const claimOf = (instance: string, ask: Ask): Claimed => ({
  capability: "objectStore",
  id: `${instance}-files`,
  ask,
  by: { instance, namespace: instance },
  from: `Pulumi.site-a.yaml#/services/${instance}/claims/files/objectStore`,
});
const contextWith = (claims: Readonly<Record<string, Ask>>) =>
  contextOf(minio, { args, claimed: Object.entries(claims).map(([instance, ask]) => claimOf(instance, ask)) });
const valueOf = (claims: Readonly<Record<string, Ask>>, path: string) =>
  getAt(renderService(minio, contextWith(claims)).releases[0]?.values, path);

describe("buckets of MinIO", () => {
  it("keep, for so long and so much, what their claims say", () => {
    const claims = {
      photos: { bucket: "photos", keepDeleted: 14, quota: "50Gi" },
      loki: { bucket: "logs", expireAfter: 90 },
      wiki: { bucket: "wiki" },
    } as const;
    assert.equal(
      valueOf(claims, "customCommandJob.exitCommand"),
      "/bin/sh /isthmus/settings.sh photos,14,,50GiB,,locked logs,,90,, wiki,,,, -- photos logs wiki",
    );
    assert.deepEqual(valueOf(claims, "buckets"), [
      { name: "photos", policy: "none", purge: false, versioning: true, objectlocking: true },
      { name: "logs", policy: "none", purge: false, versioning: false, objectlocking: false },
      { name: "wiki", policy: "none", purge: false, versioning: false, objectlocking: false },
    ]);
  });

  it("have an account each, whose password is another one's in nothing", () => {
    const context = contextWith({ photos: { bucket: "photos" }, wiki: { bucket: "wiki" } });
    const grant = (claim: Claimed) => minio.grants?.(context).objectStore?.(claim as Claimed<"objectStore">);
    const [photos, wiki] = context.claimed("objectStore");
    assert.deepEqual(grant(photos!), {
      endpoint: "https://minio.minio.svc.cluster.local:9000",
      region: "us-east-1",
      ca: context.needs.get("certificates").ca,
      bucket: "photos",
      accessKey: "photos",
      secretKey: { $generated: "minio-bucket-photos", part: "password" },
    });
    assert.deepEqual(grant(wiki!)?.secretKey, { $generated: "minio-bucket-wiki", part: "password" });
    assert.deepEqual(
      minio.generates?.(context).map(({ name }) => name),
      ["minio-root", "minio-bucket-photos", "minio-bucket-wiki"],
    );
  });

  it("are looked after when nobody claims one any more: the last account goes, too", () => {
    assert.equal(valueOf({}, "customCommandJob.exitCommand"), "/bin/sh /isthmus/settings.sh --");
    assert.deepEqual(valueOf({}, "customCommands"), [{ command: "ready myminio" }]);
    const [hook] = minio.footprint(contextWith({})).hooks ?? [];
    assert.deepEqual(hook, { name: "minio-post-job", controller: "Job", requests: { memory: "128Mi", cpu: "0" } });
  });

  it("are refused by names that are the store's own", () => {
    const findings = minio.check?.(contextWith({ wiki: { bucket: "minio" }, photos: { bucket: "root" } })) ?? [];
    assert.deepEqual(
      findings.map(({ rule, fix }) => [rule, fix]),
      [
        ["bucket-reserved", "set `bucket` to `wiki-files`"],
        ["bucket-reserved", "set `bucket` to `photos-files`"],
      ],
    );
  });
});
