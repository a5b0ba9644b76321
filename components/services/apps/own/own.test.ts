import assert from "node:assert/strict";
import { getAt } from "@isthmus/core";
import { renderService } from "../../../../tests/kits/proofs/chart-values.ts";
import { contextOf, siteFacts } from "../../../../tests/kits/proofs/site-facts.ts";
import { own } from "./definition.ts";
import { ownSchema } from "./schema.ts";

const application = `
apiVersion: apps/v1
kind: Deployment
metadata: { name: paperless }
spec:
  replicas: 2
  selector: { matchLabels: { app: paperless } }
  template:
    metadata: { labels: { app: paperless } }
    spec:
      containers:
        - { name: web, image: "paperless:2.14.7", resources: { requests: { memory: 256Mi, cpu: "0.5" }, limits: { memory: 1Gi } } }
        - { name: worker, image: "paperless:2.14.7", resources: { requests: { memory: 500M, cpu: 100m } } }
      volumes: [{ name: data, persistentVolumeClaim: { claimName: documents } }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: documents }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
---
apiVersion: v1
kind: Service
metadata: { name: paperless, annotations: { note: mine } }
spec: { selector: { app: paperless }, ports: [{ port: 8000 }] }
---
apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata: { name: mine }
spec: { selfSigned: {} }
`;
const files = { "apps/paperless/all.yaml": application };
const contextWith = (args: object) =>
  contextOf(own, { args: { manifests: "apps/paperless", ...args }, instance: "docs", files });
const objectsWith = (args: object) =>
  new Map(renderService(own, contextWith(args)).objects.map(({ plan, manifest }) => [plan.id, { plan, manifest }]));

describe("an application of one's own", () => {
  it("marks pods with the passwords of the claims whose Secrets they name, and of no others", () => {
    const reading = application.replace("volumes: [", "volumes: [{ name: keys, secret: { secretName: docs-files } }, ");
    const claims = { files: { objectStore: { bucket: "docs" } }, database: { postgres: { database: "docs" } } };
    const args = { manifests: "apps/paperless", claims };
    const context = contextOf(own, { args, instance: "docs", files: { "apps/paperless/all.yaml": reading } });
    const pods = own.objects(context).find(({ id }) => id === "deployment-paperless");
    assert.deepEqual(Object.values(getAt(pods, "manifest.spec.template.metadata.annotations") ?? {}), [
      { $generated: "minio-bucket-photos", part: "fingerprint" },
    ]);
  });

  it("asks for what its manifests say: 256 MiB and 500 MB in one pod, half a core and a tenth", () => {
    const [workload, ...others] = own.footprint(contextWith({})).workloads;
    assert.deepEqual(others, []);
    assert.deepEqual(workload?.members, { perSite: { "site-a": 2 } });
    // 500 MB are 476.8 MiB.
    assert.deepEqual(workload.requests, { memory: "733Mi", cpu: "600m" });
    assert.deepEqual(workload.limits, { memory: "1024Mi" });
    assert.deepEqual([workload.stores?.size, workload.stores?.storageClass], ["20480Mi", "longhorn"]);
  });

  it("asks for as much as its limits where it says no more, as Kubernetes does", () => {
    const limited = application.replace('requests: { memory: 256Mi, cpu: "0.5" }, ', "");
    const [workload] = own.footprint(
      contextOf(own, { args: { manifests: "apps/paperless" }, files: { "apps/paperless/all.yaml": limited } }),
    ).workloads;
    assert.deepEqual(workload?.requests, { memory: "1501Mi", cpu: "100m" });
  });

  it("knows what becomes of volumes whose class the site states: those of a NAS follow their pods", () => {
    const storeOn = (storageClass: string, kind = "Deployment") => {
      const text = application
        .replace("accessModes: [ReadWriteOnce]", `accessModes: [ReadWriteMany], storageClassName: ${storageClass}`)
        .replace("kind: Deployment", `kind: ${kind}`);
      const context = contextOf(own, {
        args: { manifests: "apps/paperless" },
        files: { "apps/paperless/all.yaml": text },
      });
      const { moves, freedFromDeadNode } = own.footprint(context).workloads[0]?.stores ?? {};
      return [moves, freedFromDeadNode];
    };
    assert.deepEqual(storeOn("nfs-media"), ["site", true]);
    assert.deepEqual(storeOn("nfs-media", "StatefulSet"), ["site", false]);
    assert.deepEqual(storeOn("of-nobody"), ["nowhere", false]);
  });

  it("starts after whoever mounts its volumes and its secrets, and does not wait for a Secret that is there", () => {
    const path = "apps/docs/mail";
    const claims = {
      files: { mountedSecrets: { path, files: { password: "password" } } },
      copied: { syncedSecrets: { path, keys: { PASSWORD: "password" } } },
    };
    assert.deepEqual(own.footprint(contextWith({ claims })).workloads[0]?.uses, [
      { capability: "mountedSecrets", to: ["start"] },
      { capability: "volumes", to: ["start", "read", "write"] },
    ]);
  });

  it("stands in its own namespace, but for kinds that stand in none", () => {
    const objects = objectsWith({});
    assert.equal(objects.get("deployment-paperless")?.manifest.metadata.namespace, "docs");
    assert.equal(objects.get("clusterissuer-mine")?.manifest.metadata.namespace, undefined);
  });

  it("finds what it was granted in a Secret for each claim, before its pods start", () => {
    const objects = objectsWith({
      claims: { database: { postgres: { database: "docs" } }, mail: { mail: {} } },
      secrets: { env: { KEY: "paperlessKey" } },
    });
    const database = objects.get("granted-database")?.manifest;
    assert.deepEqual([database?.metadata.name, getAt(database, "stringData.type")], ["docs-database", "postgresql"]);
    assert.deepEqual(getAt(objects.get("secret-env")?.manifest, "stringData.KEY"), { $secret: "paperlessKey" });
    const after = objects.get("deployment-paperless")?.plan.after ?? [];
    for (const id of ["granted-database", "granted-mail", "secret-env", "persistentvolumeclaim-documents"])
      assert.ok(after.includes(`object/${id}`), id);
  });

  it("gives a Service the address or the port that is claimed under its name", () => {
    const address = { loadBalancer: { pool: "private", address: "10.0.20.215" } };
    const balanced = objectsWith({ claims: { paperless: address } }).get("service-paperless")?.manifest;
    assert.equal(getAt(balanced, "spec.type"), "LoadBalancer");
    assert.deepEqual(balanced?.metadata.annotations, { note: "mine", "metallb.io/loadBalancerIPs": "10.0.20.215" });
    const port = { nodePort: { network: "site", port: 30040, hostName: "docs.home.arpa" } };
    const onNodes = objectsWith({ claims: { paperless: port } }).get("service-paperless")?.manifest;
    assert.deepEqual(getAt(onNodes, "spec.ports"), [{ port: 8000, nodePort: 30040 }]);
  });

  it("says of a chart that nothing is known of what it installs", () => {
    const chart = { name: "paperless", version: "1.2.3", repository: "https://charts.example.com" };
    const context = contextOf(own, { args: { chart }, site: siteFacts() });
    assert.match(own.footprint(context).notStated ?? "", /chart of your own/);
    assert.deepEqual(own.charts(context)[0]?.chart, chart);
  });

  it("states what its pods have of their nodes, word for word and with a reason", () => {
    const stating = (has: string, why = "it reads the logs of its node") =>
      ownSchema.safeParse({ manifests: "a", privileges: { hostAccess: [{ pods: "agent", has: [has], why }] } });
    for (const has of [
      "hostPID",
      "hostPath /var/log",
      "hostPath /var/log read-only",
      "capability NET_RAW",
      "hostPort 53",
    ])
      assert.deepEqual(stating(has).data?.privileges.hostAccess[0]?.has, [has]);
    for (const has of ["hostPath var", "hostPath /a b", "capability net", "hostPort x", "root"])
      assert.match(stating(has).error?.issues[0]?.message ?? "", /^hostNetwork, hostPID/, has);
    assert.equal(stating("hostPID", "needed").success, false);
  });
});
