import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getAt, type Claimed } from "@isthmus/core";
import { withCommon } from "../../../k3s/scripts/scripts.ts";
import { checkedWhole, whole } from "../../../k3s/scripts/testing.ts";
import { renderService } from "../../../../tests/kits/proofs/chart-values.ts";
import { itFits } from "../../../../tests/kits/proofs/service-proof.ts";
import { contextOf, usualOffers } from "../../../../tests/kits/proofs/site-facts.ts";
import { vault } from "./definition.ts";

const place = { reach: { network: "overlay", port: 30020 }, hostName: "vault.site-a.home.arpa" };
const contextWith = (args: object = {}) => contextOf(vault, { args: { ...place, ...args } });
const check = (args: object) => vault.check!(contextWith(args));
const valuesOf = (args: object = {}) => renderService(vault, contextWith(args)).releases[0]!.values;
const server = (context = contextWith()) => vault.footprint(context).workloads[0]!;

describe("vault", () => {
  itFits(vault, {
    "three voters": () => contextWith(),
    "with a restore test": () => contextWith({ snapshots: { test: {} } }),
    "an address of its own": () => contextWith({ reach: { pool: "private", address: "10.0.20.211" } }),
    "with a login and an authority": () => contextWith({ login: { admins: ["admins"] }, pki: { domains: ["a.lan"] } }),
    OpenBao: () => contextWith({ product: "openbao" }),
    "one voter, another name": () => contextOf(vault, { instance: "secrets", args: { ...place, voters: 1 } }),
  });

  it("is reached at a port of the nodes, or at an address of its own, by whoever leads", () => {
    const entry = (reach?: object) => getAt(valuesOf(reach === undefined ? {} : { reach }), "ui");
    const leader = { enabled: true, externalPort: 8200, activeVaultPodOnly: true, publishNotReadyAddresses: false };
    assert.deepEqual(entry(), { ...leader, serviceType: "NodePort", annotations: {}, serviceNodePort: 30020 });
    assert.deepEqual(entry({ pool: "private", address: "10.0.20.211" }), {
      ...leader,
      serviceType: "LoadBalancer",
      annotations: { "metallb.io/loadBalancerIPs": "10.0.20.211" },
    });
    const { secrets } = vault.offers!(contextWith());
    assert.equal(secrets?.address, "https://vault.site-a.home.arpa:30020");
  });

  it("knows its account and its test by the names that the chart gives them, whatever it is called here", () => {
    const context = contextOf(vault, { instance: "secrets", args: { ...place, voters: 1 } });
    assert.deepEqual(
      vault.privileges?.(context).permissions?.map(({ subject }) => subject),
      ["secrets-vault"],
    );
    assert.deepEqual(
      vault.footprint(context).hooks?.map(({ name }) => name),
      ["secrets-vault-server-test", "snapshots"],
    );
  });

  it("is OpenBao by one switch, under names that Vault's servers do not have", () => {
    const context = contextWith({ product: "openbao" });
    const [release] = vault.charts(context);
    assert.deepEqual([release!.name, release!.chart.name], ["vault-openbao", "openbao"]);
    assert.deepEqual(getAt(release!.values, "server.image"), {
      registry: "quay.io",
      repository: "openbao/openbao",
      tag: "2.7.2",
    });
    assert.equal(server(context).selector["app.kubernetes.io/name"], "openbao");
    const names = (product: string) => {
      const { parameters } = vault.setUp!(contextWith({ product }))!;
      return [parameters["KEYS_SECRET"], parameters["OTHER_KEYS_SECRET"]];
    };
    assert.deepEqual(names("openbao"), ["vault-openbao-unseal", "vault-unseal"]);
    assert.deepEqual(names("vault"), ["vault-unseal", "vault-openbao-unseal"]);
    assert.equal(
      vault.charts(contextOf(vault, { instance: "openbao", args: { ...place, product: "openbao" } }))[0]!.name,
      "openbao",
    );
  });

  it("takes no login and no authority where the program never gets in", () => {
    for (const [key, value] of Object.entries({ login: { admins: ["admins"] }, pki: { domains: ["a.lan"] } })) {
      const { error } = vault.schema.safeParse({ ...place, unseal: "person", [key]: value });
      assert.deepEqual(
        error?.issues.map(({ path }) => path),
        [[key]],
      );
    }
  });

  it("is set up again when the secret of its login changes", () => {
    assert.deepEqual(vault.setUp!(contextWith({ login: { admins: ["admins"] } }))!.again, [
      { $secret: "photosClient" },
    ]);
  });

  it("refuses 3+2 voters over two sites with the arithmetic, and says what does hold", () => {
    const [finding, ...others] = check({ voters: { "site-a": 3, "site-b": 2 } });
    assert.deepEqual(others, []);
    assert.equal(finding?.at, "Pulumi.site-a.yaml#/services/vault/voters");
    assert.match(finding.problem, /a majority of 5 is 3/);
    assert.match(finding.problem, /losing site-a leaves 2 of 5: no leader/);
    assert.match(finding.problem, /losing site-b leaves 3 of 5: it goes on/);
    assert.match(finding.fix, /^set `voters` to `3`/);
  });

  it("refuses an even number, and more voters than nodes that keep them apart", () => {
    assert.match(check({ voters: 2 })[0]!.problem, /2 voters survive the loss of 0, as 1 would/);
    const [finding] = check({ voters: 5 });
    assert.match(finding!.problem, /^5 voters .* 3 nodes of site-a .*k3s-a-agent-1, k3s-a-agent-2, k3s-a-agent-3/);
    assert.match(finding!.fix, /^set `voters` to `3`/);
    assert.deepEqual(check({ voters: 3 }), []);
  });

  it("joins every server to every other, each by a name that its certificate holds", () => {
    const config = String(getAt(valuesOf(), "server.ha.raft.config"));
    const joins = [...config.matchAll(/leader_api_addr = "https:\/\/([^:"]+):8200"/g)].map(([, name]) => name);
    assert.deepEqual(
      joins,
      [0, 1, 2].map((index) => `vault-${index}.vault-internal.vault.svc.cluster.local`),
    );
    assert.equal(config.match(/leader_ca_cert_file/g)?.length, 3);
    assert.doesNotMatch(config, /tls_disable|http:\/\//);
    const manifest = vault.objects(contextWith())[0]!.manifest;
    const names = getAt(manifest, "spec.dnsNames") as string[];
    for (const name of [...joins, "vault-active.vault.svc", "vault-ui.vault", "vault", "localhost"])
      assert.ok(names.includes(name), name);
  });

  it("lets a node be drained however many servers there are", () => {
    // The chart's own budget comes to nobody for one or two: templates/_helpers.tpl, vault.pdb.maxUnavailable, at v0.34.1.
    const budget = (voters: number): unknown => getAt(valuesOf({ voters }), "server.ha.disruptionBudget.enabled");
    assert.deepEqual([1, 3, 5].map(budget), [false, true, true]);
  });

  it("runs no development server, keeps an audit log and waits for nobody", () => {
    const [release] = renderService(vault, contextWith()).releases;
    assert.equal(getAt(release!.values, "server.dev"), undefined);
    assert.equal(getAt(release!.values, "server.auditStorage.enabled"), true);
    assert.match(release!.plan.doesNotWait ?? "", /unsealed/);
  });

  const beside = (args: object = {}) => {
    const [container] = getAt(valuesOf(args), "server.extraContainers") as {
      command: string[];
      env: { name: string; value: string }[];
      volumeMounts: object[];
    }[];
    assert.ok(container);
    return container;
  };

  it("puts its audit log aside before the volume is full, and tells to write it to a second place", () => {
    const { env, volumeMounts } = beside({ auditSize: "10Gi" });
    assert.equal(env.find(({ name }) => name === "AUDIT_MOST")?.value, "1073741824");
    assert.ok(volumeMounts.some((mount) => getAt(mount, "mountPath") === "/vault/audit"));
    const steps = vault.afterwards!(contextWith({ unseal: "person" })).join("\n");
    assert.match(steps, /audit enable -path=file file file_path=\/vault\/audit\/audit\.log/);
    assert.match(steps, /audit enable -path=stdout file file_path=stdout/);
  });

  it("rotates as it says: the oldest goes, eight are kept, and the process is told", function () {
    const folder = mkdtempSync(join(tmpdir(), "isthmus-audit-"));
    try {
      const script = beside()
        .command[2]!.replaceAll("/vault/audit", folder)
        .replaceAll("/vault/tls/tls.crt", "/dev/null")
        .replace("while sleep 5", "for round in 1 2 3");
      writeFileSync(join(folder, "audit.log"), Buffer.alloc(11 * 1024 * 1024));
      for (const old of [1, 7, 8]) writeFileSync(join(folder, `audit.log.${old}`), String(old));
      const stand = `kill() { echo "$1" >>${folder}/told; }\npidof() { echo $$; }\nAUDIT_MOST=10485760\n`;
      const { status, stderr } = spawnSync("sh", ["-c", stand + script], { encoding: "utf8" });
      assert.equal(status, 0, stderr);
      const read = (name: string): string => readFileSync(join(folder, name), "utf8");
      assert.deepEqual([read("audit.log.2"), read("audit.log.8"), read("told")], ["1", "7", "-HUP\n"]);
      assert.equal(readFileSync(join(folder, "audit.log.1")).length, 11 * 1024 * 1024);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it("opens by itself with a key that the program keeps in the cluster, and rolls its servers one by one", () => {
    assert.deepEqual(server().restarts, { by: "itself", within: "1m" });
    assert.equal(getAt(valuesOf(), "server.updateStrategyType"), "RollingUpdate");
    // The servers start before there is a key.
    const secret = {
      secretName: "vault-unseal",
      optional: true,
      defaultMode: 0o440,
      items: [{ key: "keys", path: "keys" }],
    };
    assert.deepEqual((getAt(valuesOf(), "server.volumes") as object[])[1], { name: "unseal", secret });
    const setUp = vault.setUp!(contextWith());
    assert.deepEqual(setUp?.parameters["SERVERS"], ["vault-0", "vault-1", "vault-2"]);
    assert.equal(setUp.parameters["KEYS_SECRET"], "vault-unseal");
    const [login, ...others] = vault.afterwards!(contextWith());
    assert.match(login!, /create token vault-people --audience=vault \| .* prints a token for an hour$/);
    assert.deepEqual(others, []);
  });

  it("lets pods read what they claimed, whoever sets it up", () => {
    const claim: Claimed = {
      capability: "secrets",
      id: "paperless-vault",
      ask: { path: "apps/paperless", serviceAccount: "web" },
      by: { instance: "paperless", namespace: "papers", site: "site-a" },
      from: "Pulumi.site-a.yaml#/services/paperless",
    };
    const policy = 'path "kv/data/apps/paperless/*" { capabilities = ["read"] }';
    const { parameters } = vault.setUp!(contextOf(vault, { args: place, claimed: [claim] }))!;
    const snapshots = 'path "sys/storage/raft/snapshot" { capabilities = ["read"] }';
    assert.deepEqual(parameters["POLICIES"], ["paperless-vault", policy, "snapshots", snapshots]);
    assert.deepEqual(parameters["ROLES"], ["paperless-vault", "web", "papers", "snapshots", "snapshots", "vault"]);
    const steps = vault.afterwards!(contextOf(vault, { args: { ...place, unseal: "person" }, claimed: [claim] }));
    assert.ok(steps.some((step) => step.endsWith(`vault policy write paperless-vault - <<< '${policy}'`)));
  });

  it("is set up by a script that passes shellcheck as a whole, with the parameters that it is given", function () {
    const { script, parameters } = vault.setUp!(contextWith())!;
    assert.equal(checkedWhole(this, whole(withCommon(script), parameters, [])), "");
  });

  it("is left to a person who wants to have the keys alone, and tells exactly what that person does", () => {
    const person = { unseal: "person" };
    assert.equal(vault.setUp!(contextWith(person)), undefined);
    assert.equal(getAt(valuesOf(person), "server.updateStrategyType"), "OnDelete");
    assert.ok(!JSON.stringify(valuesOf(person)).includes("vault-unseal"));
    const steps = vault.afterwards!(contextWith(person));
    assert.match(
      steps[0]!,
      /^kubectl -n vault exec -it vault-0 -- vault operator init -key-shares=5 -key-threshold=3 /,
    );
    const { restarts } = server(contextWith(person));
    assert.ok(restarts.by === "person");
    assert.equal(restarts.steps.length, 3);
    assert.match(restarts.steps[2]!, /exec -it vault-2 -- vault operator unseal/);
  });

  it("states the audit log's volume beside the data's", () => {
    const stated = server(contextOf(vault, { args: { ...place, auditSize: "9Gi" } }));
    assert.deepEqual(
      stated.storesAlso?.map(({ size, storageClass }) => [size, storageClass]),
      [["9Gi", "longhorn"]],
    );
  });

  it("says truly what backs up its data: snapshots, else copies of its volumes, else nothing", () => {
    const backedUp = { by: "Longhorn recurring backup", to: "MinIO at site-b", every: "1d" } as const;
    const copied = { volumes: { ...usualOffers.volumes, backup: backedUp } };
    const backupWith = (args: object, offers: object = {}) =>
      server(contextOf(vault, { args: { ...place, ...args }, offers })).stores!.backup;
    assert.deepEqual(backupWith({ snapshots: { every: "1h", keep: 7 } }, copied), {
      by: "snapshots by Vault itself",
      to: "MinIO at site-b",
      at: "site-b",
      every: "1h",
      keeps: "7d",
    });
    assert.deepEqual(backupWith({}, { ...copied, backupStore: undefined }), backedUp);
    assert.deepEqual(backupWith({ unseal: "person" }, copied), backedUp);
    assert.ok("none" in backupWith({}, { backupStore: undefined }));
  });

  it("takes snapshots by schedule, and only once there is a place for them", () => {
    const job = (args: object = {}, offers: object = {}) =>
      vault
        .objects(contextOf(vault, { args: { ...place, ...args }, offers }))
        .find(({ manifest }) => manifest.kind === "CronJob")?.manifest;
    assert.equal(getAt(job(), "spec.schedule"), "17 */6 * * *");
    assert.equal(getAt(job({ snapshots: { every: "1d" } }), "spec.schedule"), "17 3 * * *");
    const endpoint = { $peer: "site-b", output: "objectStore.endpoint" };
    const waiting = job({}, { backupStore: { ...usualOffers.backupStore, endpoint } });
    assert.deepEqual(waiting?.metadata.annotations, { "isthmus.dev/backup-store": endpoint });
    assert.equal(job({}, { backupStore: undefined }), undefined);
    assert.equal(job({ unseal: "person" }), undefined);
  });
});
