import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { getAt } from "@isthmus/core";
import { textAt } from "../../cli/lib/charts/kubernetes.ts";
import { vault } from "../../components/services/secrets/vault/definition.ts";
import { inOrder } from "../kits/in-order.ts";
import { until } from "../kits/lab/command.ts";
import { contextOf } from "../kits/proofs/site-facts.ts";
import { afterwards } from "./afterwards.ts";
import { hostName } from "./vault-api.ts";
import { filesIn, requireVaultLab, tokenOf, VaultLab } from "./vault-lab.ts";
import { LoginProvider } from "./vault-login-provider.ts";

const contextWith = (args: object) =>
  contextOf(vault, { args: { reach: { network: "overlay", port: 30020 }, hostName, ...args } });
const unsealSecret = { apiVersion: "v1", kind: "Secret", metadata: { name: "vault-unseal", namespace: "vault" } };

/** What the script is told where pods of those namespaces claimed paths. */
const claimed = (...claims: readonly (readonly [string, string])[]) => ({
  POLICIES: claims.flatMap(([name, path]) => [name, `path "kv/data/${path}/*" { capabilities = ["read"] }`]),
  ROLES: claims.flatMap(([name]) => [name, "default", name.replace("-vault", "")]),
});

describe("Vault as the program sets it up, by the real OpenBao and API server", function () {
  inOrder(this);
  this.timeout(300_000);
  const later = afterwards(this);
  let lab: VaultLab;
  let [key, root] = ["", ""];
  let people: string | undefined;

  before(async function () {
    lab = await VaultLab.create(requireVaultLab(this), later);
    await lab.start();
  });

  const first = () => lab.vault.pods[0]!;

  it("begins nothing where another product has the secrets", async () => {
    const other = { apiVersion: "v1", kind: "Secret", metadata: { name: "vault-openbao-unseal", namespace: "vault" } };
    await lab.cluster.api.apply(other);
    const { code, said } = await lab.setUp();
    assert.equal(code, 1);
    assert.match(said, /vault was a server of another product[^]*set `product` to what it was/);
    await lab.cluster.api.remove(other);
    assert.match((await lab.vault.attempt(first(), "status")).out, /^Initialized\s+false$/m);
  });

  it("may be killed before and after the first server is initialised: nobody has a key, and nothing was opened", async () => {
    for (const strike of [
      { at: "before", call: "operator init" },
      { at: "after", call: "operator init" },
      { at: "before", call: "replace" },
    ] as const) {
      const { code, printed } = await lab.setUp({ strike });
      assert.deepEqual([code, printed], [null, ""], strike.call);
    }
    const { out } = await lab.vault.attempt(first(), "status");
    assert.match(out, /^Initialized\s+true$/m);
    assert.match(out, /^Sealed\s+true$/m);
    // That of the second run; the third one's is in use.
    assert.equal(filesIn(first()).filter((name) => name.startsWith("never-opened-")).length, 1);
  });

  it("may be killed once the key is kept: the next run goes on with it", async () => {
    assert.equal((await lab.setUp({ strike: { at: "after", call: "replace" } })).code, null);
    root = (await lab.kept())["token"] ?? "";
    assert.match(root, /^s\./);
    // Halfway inside of Vault, and with a token that is no token any more.
    for (const call of ["auth enable kubernetes", "token revoke"])
      assert.equal((await lab.setUp({ strike: { at: "after", call } })).code, null);
    const { code, printed, said } = await lab.setUp();
    assert.equal(code, 0, said);
    key = printed.trim();
    assert.match(key, /^[A-Za-z0-9+/]{43}=$/);
    assert.ok(!said.includes(key), "the key is told to nobody");
    assert.doesNotMatch(said, /initialise vault-0/);
    await lab.open();
  });

  it("keeps no token that may do everything, neither in the cluster nor in Vault", async () => {
    assert.deepEqual(Object.keys(await lab.kept()), ["keys"]);
    assert.equal((await lab.as(root, "GET", "auth/token/lookup-self")).status, 403);
  });

  it("changes nothing when it runs again", async () => {
    const { code, printed, said } = await lab.setUp();
    assert.deepEqual([code, printed.trim()], [0, key], said);
  });

  it("lets people in with a token for an hour, by the step that preview prints", async () => {
    people = await lab.people();
    assert.equal((await lab.as(people, "PUT", "kv/data/apps/reader/login", { data: { user: "reader" } })).status, 200);
    const { data } = await lab.as(people, "GET", "sys/audit");
    assert.deepEqual(Object.keys(data as object).sort(), ["file/", "stdout/"]);
  });

  it("lets pods read what they claimed, and nothing else", async () => {
    const claims = claimed(["reader-vault", "apps/reader"], ["other-vault", "apps/other"]);
    const { code, said } = await lab.setUp({ told: claims });
    assert.equal(code, 0, said);
    const reader = await lab.pod("reader/default", "reader-vault");
    assert.equal((await lab.as(reader, "GET", "kv/data/apps/reader/login")).status, 200);
    assert.equal((await lab.as(reader, "GET", "kv/data/apps/other/login")).status, 403);
    assert.equal((await lab.as(reader, "PUT", "kv/data/apps/reader/login", { data: {} })).status, 403);
    assert.equal(await lab.pod("reader/default", "other-vault"), undefined);
  });

  it("takes away what is not declared any more, and leaves what people made", async () => {
    const policy = 'path "kv/data/mine/*" { capabilities = ["read"] }';
    assert.equal((await lab.as(people, "PUT", "sys/policies/acl/mine", { policy })).status, 204);
    const { code, said } = await lab.setUp({ told: claimed(["reader-vault", "apps/reader"]) });
    assert.equal(code, 0, said);
    assert.match(said, /isthmus-other-vault is not declared any more/);
    const { data } = await lab.as(people, "GET", "sys/policies/acl?list=true");
    const all = ["administrator", "default", "isthmus", "isthmus-reader-vault", "mine", "root"];
    assert.deepEqual([...(data as { keys: string[] }).keys].sort(), all);
    assert.equal((await lab.as(people, "GET", "auth/kubernetes/role/other-vault")).status, 404);
  });

  const pki = { domains: ["devices.home.arpa"] };
  const stated = contextWith({ login: { admins: ["admins"] }, pki });
  const claim = vault.claims?.(stated).find(({ capability }) => capability === "identity");
  const redirectUris = getAt(claim, "ask.redirectUris") as readonly string[];
  let provider: LoginProvider;
  let admin: string | undefined;
  let authority: string | undefined;

  const setUpFor = (admins: readonly string[], told: object = {}) => {
    const { parameters } = vault.setUp!(contextWith({ login: { admins }, pki }))!;
    const client = { OIDC_ISSUER: provider.issuer, OIDC_CLIENT: provider.client.id };
    return lab.setUp({ told: { ...parameters, ...client, ...told } });
  };
  const rootOfPki = async () => textAt(await lab.as("", "GET", "isthmus-pki/cert/ca"), "data", "certificate");

  it("lets people of the stated groups in by OpenID Connect, for an hour", async () => {
    provider = await LoginProvider.create(lab, people ?? "", redirectUris);
    const { metadata } = vault.objects(stated).find(({ id }) => id === "login")!.manifest;
    const stringData = { secret: provider.client.secret, ca: lab.vault.authority.certificate };
    await lab.cluster.api.apply({
      ...unsealSecret,
      metadata: { name: metadata.name, namespace: "vault" },
      stringData,
    });
    const { code, said } = await setUpFor(["others", "admins"]);
    assert.equal(code, 0, said);
    assert.ok(!said.includes(provider.client.secret));
    const answer = await provider.logIn(redirectUris[0] ?? "");
    assert.equal(getAt(answer, "auth.lease_duration"), 3600, JSON.stringify(answer));
    admin = textAt(answer, "auth", "client_token");
    assert.equal((await lab.as(admin, "GET", "kv/data/apps/reader/login")).status, 200);
  });

  it("issues certificates for the stated domains alone, by the step that preview prints", async () => {
    const step = vault.afterwards!(stated).find((line) => line.includes("/issue/")) ?? "";
    const command = /sh -c '(.*)'/.exec(step)?.[1] ?? "";
    const jwt = await tokenOf(lab.cluster.api, "vault/vault-people");
    const { code, out } = await first().exec(["sh", "-c", command], jwt);
    assert.equal(code, 0, out);
    const issued = new X509Certificate(/^certificate +(-----BEGIN[^]*?END CERTIFICATE-----)/m.exec(out)?.[1] ?? "");
    authority = await rootOfPki();
    assert.ok(issued.verify(new X509Certificate(authority ?? "").publicKey));
    assert.equal(issued.subjectAltName, "DNS:nas.devices.home.arpa");
    const other = await first().exec(["sh", "-c", command.replace("devices.home.arpa", "example.com")], jwt);
    assert.match(other.out, /common name nas.example.com not allowed/);
  });

  it("shuts a group out that is taken away, also where the provider does not answer, and keeps its authority", async () => {
    const { code, said } = await setUpFor(["others"], { OIDC_ISSUER: "https://127.0.0.1:1", WAIT_SECONDS: 0 });
    assert.equal(code, 1);
    assert.match(said, /because: vault gets no description of the login provider https:\/\/127.0.0.1:1/);
    assert.match(JSON.stringify(await provider.logIn(redirectUris[0] ?? "")), /claim \\"groups\\" does not match/);
    assert.equal(await rootOfPki(), authority);
  });

  it("takes the login away with its tokens when `login` and `pki` are removed; the authority stays, and issues for nobody", async () => {
    const { code, said } = await lab.setUp();
    assert.equal(code, 0, said);
    assert.equal((await lab.as(admin, "GET", "kv/data/apps/reader/login")).status, 403);
    assert.equal(await lab.pod("vault/vault-people", "certificates"), undefined);
    assert.equal(await rootOfPki(), authority);
  });

  it("stays sealed with the key of another Vault, says where the right one is, and touches no data", async () => {
    await lab.powerOff();
    await lab.cluster.api.remove(unsealSecret);
    const ofAnother = Buffer.alloc(32, 7).toString("base64");
    await lab.handOver({ keys: ofAnother });
    lab.vault.give("vault-unseal", { keys: ofAnother });
    await lab.start();
    await until("the keeper says why", () => /still sealed: [^]*invalid key/.test(first().said), { timeoutMs: 60_000 });
    const { code, printed, said } = await lab.setUp({ told: { WAIT_SECONDS: 0 } });
    assert.deepEqual([code, printed], [1, ""]);
    assert.match(said, /because: vault-0 vault-1 vault-2 did not open[^]*pulumi stack output unsealKeys/);
  });

  it("takes a Secret that a person got wrong for no mark of its own", async () => {
    await lab.cluster.api.remove(unsealSecret);
    await lab.handOver({ "keys.txt": key });
    // A single server that is sealed looks like one whose initialisation was cut off.
    const before = filesIn(first());
    const { code, said } = await lab.setUp({ told: { SERVERS: ["vault-0"] } });
    assert.equal(code, 1);
    assert.match(said, /because: the Secret vault-unseal of vault has entries, but no key in `keys`/);
    assert.deepEqual(filesIn(first()), before);
  });

  it("opens by itself after a power cut, with nobody there, and has what it had", async () => {
    await lab.cluster.api.remove(unsealSecret);
    await lab.handOver({ keys: key });
    await lab.powerOff();
    await lab.start();
    await lab.open();
    const read = async () => (await lab.as(people, "GET", "kv/data/apps/reader/login")).status === 200;
    await until("it has what it had", read, { timeoutMs: 60_000, everyMs: 250 });
  });

  // With the configuration of `product: openbao`, in which nobody may add an audit device by the API.
  it("leaves a server alone that a person initialised, and says how to hand the keys over", async () => {
    const [release] = vault.charts(contextWith({ product: "openbao" }));
    lab.vault.configure(() =>
      String(getAt(release, "values.server.ha.raft.config")).replaceAll("vault-openbao", "vault"),
    );
    await lab.beginAnew();
    await lab.vault.init(["operator", "init", "-key-shares=5", "-key-threshold=3"]);
    const before = filesIn(first());
    const { code, said } = await lab.setUp();
    assert.equal(code, 1);
    assert.match(said, /because: vault-0 was initialised by somebody else, who has its keys/);
    assert.match(said, /to fix: either keep them: set `unseal` to `person`\. Or hand them over/);
    assert.deepEqual(filesIn(first()), before);

    const { keys, token = "" } = lab.vault;
    await lab.handOver({ keys: keys.slice(1, 4).join("\n"), token });
    const after = await lab.setUp();
    assert.equal(after.code, 0, after.said);
    await lab.open();
    const { data } = await lab.as(await lab.people(), "GET", "sys/audit");
    assert.deepEqual(Object.keys(data as object).sort(), ["file/", "stdout/"]);
  });

  it("begins nothing beside data that is lost", async () => {
    await lab.loseData();
    const { code, said } = await lab.setUp();
    assert.equal(code, 1);
    assert.match(said, /because: its servers have no data any more, and there is a key for what they had/);
  });
});
