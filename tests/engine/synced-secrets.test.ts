/** A Secret out of Vault for an application of an example: every link from the store to the pod, in a simulated cluster. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { getAt } from "@isthmus/core";

import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { disposing, must, needsPulumi } from "../kits/engine/harness.ts";
import { Homelab } from "../kits/engine/homelab.ts";

describe("a Secret that an application has out of the site's store", function () {
  this.timeout(600_000);
  let home: Homelab;
  let made: readonly string[];
  before(needsPulumi);
  before(async () => {
    home = new Homelab("examples/ha-pi-proxmox", "home");
    const file = join(home.folder, "Pulumi.home.yaml");
    writeFileSync(
      file,
      readFileSync(file, "utf8").replace(/^ +unseal: cluster$/m, "$&\n        login: { admins: [admins] }"),
    );
    await home.init(secrets);
    made = must(await home.up()).done.map(({ urn }) => urn.split("::").at(-1) ?? "");
  });
  after(disposing(() => home.fleet));

  const namespace = "reader";
  const texts = (value: unknown): readonly string[] => (Array.isArray(value) ? value.map(String) : []);

  it("is filled with the key that its pods read, by a reader that Vault lets read just that folder", () => {
    const container = getAt(
      home.objectOf({ kind: "Deployment", name: "reader", namespace }),
      "spec.template.spec.containers.0",
    );
    const read = (getAt(container, "env") as readonly object[])
      .map((one) => getAt(one, "valueFrom.secretKeyRef"))
      .find((one) => getAt(one, "name") === "reader-login");
    const copy = home.objectOf({ kind: "ExternalSecret", name: "reader-login", namespace });
    assert.equal(getAt(copy, "spec.target.name"), "reader-login");
    const [entry, ...others] = getAt(copy, "spec.data") as readonly object[];
    assert.deepEqual([getAt(entry, "secretKey"), others], [getAt(read, "key"), []]);

    const name = String(getAt(copy, "spec.secretStoreRef.name"));
    const vault = getAt(home.objectOf({ kind: "SecretStore", name, namespace }), "spec.provider.vault");
    const account = String(getAt(vault, "auth.kubernetes.serviceAccountRef.name"));
    home.objectOf({ kind: "ServiceAccount", name: account, namespace });
    const authority = String(getAt(vault, "caProvider.name"));
    const held = getAt(home.objectOf({ kind: "ConfigMap", name: authority, namespace }), "data") as object;
    assert.match(Object.values(held).join(), /^-----BEGIN CERTIFICATE-----/);

    // The operator may log in as that reader, and as nobody else.
    const [rule] = getAt(
      home.objectOf({ kind: "Role", name: "external-secrets-tokens", namespace }),
      "rules",
    ) as object[];
    assert.deepEqual([getAt(rule, "resources"), getAt(rule, "resourceNames")], [["serviceaccounts/token"], [account]]);

    // What the program has a server tell Vault: the role is for that account, and its policy for what is copied.
    const told = toldVault();
    const [roles, policies] = [texts(told?.["ROLES"]), texts(told?.["POLICIES"])];
    const role = String(getAt(vault, "auth.kubernetes.role"));
    const bound = roles.indexOf(role);
    assert.deepEqual(roles.slice(bound, bound + 3), [role, account, namespace]);
    const policy = policies[policies.indexOf(role) + 1] ?? "";
    const [, folder] = /path "([^"*]+)\*"/.exec(policy) ?? [];
    assert.equal(folder, `${String(getAt(vault, "path"))}/data/apps/reader/`);
    assert.ok(`kv/data/${String(getAt(entry, "remoteRef.key"))}`.startsWith(folder));
  });

  it("is a file by Secrets Store CSI, too: the class that its pods mount logs in by a role that Vault has for them", () => {
    const pods = getAt(home.objectOf({ kind: "Deployment", name: "reader", namespace }), "spec.template.spec");
    const name = String(getAt(pods, "volumes.0.csi.volumeAttributes.secretProviderClass"));
    const asked = getAt(home.objectOf({ kind: "SecretProviderClass", name, namespace }), "spec.parameters");
    const [roles, role] = [texts(toldVault()?.["ROLES"]), String(getAt(asked, "roleName"))];
    const account = getAt(pods, "serviceAccountName") ?? "default";
    assert.deepEqual(roles.slice(roles.indexOf(role)).slice(0, 3), [role, account, namespace]);
    assert.deepEqual(JSON.parse(String(getAt(asked, "objects"))), [
      { objectName: "admin-password", secretPath: "kv/data/apps/reader/admin", secretKey: "password" },
    ]);
  });

  it("stands beside Vault's own login, whose secret is the one that Authentik has for it", () => {
    const { secret = "" } = home.entriesOf("vault", "vault-login");
    assert.match(secret, /^\w{32,}$/);
    assert.ok(Object.values(home.entriesOf("authentik", "authentik-keys")).includes(secret));
  });

  it("stands beside a claim of a share, whose class the driver of NFS makes", () => {
    const claim = home.objectOf({ kind: "PersistentVolumeClaim", name: "media", namespace: "jellyfin" });
    const classes = getAt(home.valuesOf("nfs"), "storageClasses") as readonly object[];
    const found = classes.find((one) => getAt(one, "name") === getAt(claim, "spec.storageClassName"));
    assert.deepEqual(
      [getAt(found, "parameters.server"), getAt(found, "parameters.share")],
      ["truenas.home.arpa", "/mnt/tank/media"],
    );
  });

  it("comes from nothing in the order of what each one needs to start, and Vault is set up last", () => {
    const last = "home-k3s-set-up-vault";
    const chains = [
      ["longhorn-longhorn", "vault-vault", "external-secrets-external-secrets", "reader-deployment-reader", last],
      ["cert-manager-cert-manager", "vault-vault", "secrets-store-csi-secrets-store-csi", "reader-deployment-reader"],
      ["longhorn-longhorn", "cloudnative-pg-cloudnative-pg", "authentik-authentik", last],
    ];
    for (const chain of chains)
      assert.deepEqual(
        made.filter((name) => chain.includes(name)),
        chain,
      );
  });

  // Of the same homelab, which is brought up once.
  it("comes, as do the volumes of all, after Longhorn was told which disks they may be on", () => {
    const steps = ["home-k3s-webhook-longhorn", "home-k3s-prepare-longhorn", "longhorn-storage-class-usual"];
    assert.deepEqual(
      made.filter((name) => steps.includes(name)),
      steps,
    );
  });
});

const toldVault = () =>
  fleetOrRefuse("examples/ha-pi-proxmox")
    .sites.flatMap((site) => site.services)
    .find(({ instance }) => instance === "vault")?.setUp?.parameters;

const secrets = [
  "cloudflareToken",
  "discordWebhook",
  "proxmoxSshKey",
  "proxmoxToken",
  "snapshotAccessKey",
  "snapshotSecretKey",
  "sshKey",
  "truenasKey",
  "truenasSecret",
];
