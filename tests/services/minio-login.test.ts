import assert from "node:assert/strict";
import { join } from "node:path";
import { listAt, mapAt, textAt, textsAt, type Json } from "../../cli/lib/charts/kubernetes.ts";
import { minio } from "../../components/services/data/minio/definition.ts";
import { inOrder } from "../kits/in-order.ts";
import { until } from "../kits/lab/command.ts";
import { PodLab } from "../kits/pods/lab.ts";
import type { Pod } from "../kits/pods/pod.ts";
import { contextOf } from "../kits/proofs/site-facts.ts";
import { afterwards } from "./afterwards.ts";
import { ask, type Reply } from "./ask.ts";
import { Authority } from "./certificates.ts";
import { installedFolder, installMissing } from "./installed.ts";
import { OidcStandIn } from "./oidc-stand-in.ts";
import { podProgramsMissing, requireAll } from "./programs.ts";
import { askS3 } from "./s3.ts";

const client = { issuer: "https://auth.test:9443/application/o/minio/", clientId: "minio", clientSecret: "shared" };
const root = { name: "root", secret: "the-root-password-of-the-test" };
const login = { hostName: "minio.test", admins: ["admins", "storage people"] };

function releaseValues(): Json {
  const context = contextOf(minio, {
    args: { reach: { network: "overlay", port: 30010 }, hostName: "s3.test", login },
  });
  const granted = (name: string, id: string): unknown =>
    name === "identity" ? client : context.needs.granted(name as "nodePort", id);
  return minio.charts({ ...context, needs: { ...context.needs, granted } as typeof context.needs })[0]?.values ?? {};
}

/** As the chart's statefulset.yaml hands them on; one drive has no parity. */
function environment(values: Json): Json[] {
  const oidc = textsAt(values, "oidc");
  const all = {
    ...textsAt(values, "environment"),
    MINIO_STORAGE_CLASS_STANDARD: "EC:0",
    MINIO_ROOT_USER: root.name,
    MINIO_ROOT_PASSWORD: root.secret,
    MINIO_IDENTITY_OPENID_CONFIG_URL: oidc["configUrl"],
    MINIO_IDENTITY_OPENID_CLIENT_ID: oidc["clientId"],
    MINIO_IDENTITY_OPENID_CLIENT_SECRET: client.clientSecret,
    MINIO_IDENTITY_OPENID_CLAIM_NAME: "policy",
    MINIO_IDENTITY_OPENID_SCOPES: oidc["scopes"],
    MINIO_IDENTITY_OPENID_REDIRECT_URI: oidc["redirectUri"],
    MC_HOST_here: `https://${root.name}:${root.secret}@localhost:9000`,
  };
  return Object.entries(all).map(([name, value]) => ({ name, value }));
}

/** As the chart's _helper_policy.tpl writes it. */
const statementOf = (statement: Json): Json => ({
  Effect: "Allow",
  Action: statement["actions"],
  Resource: statement["resources"],
  Condition: Object.fromEntries(
    listAt(statement, "conditions")
      .flatMap((one) => Object.entries(one))
      .map(([operator, text]) => [operator, JSON.parse(`{${String(text)}}`)]),
  ),
});

describe("logins to the console of the real MinIO", function () {
  inOrder(this);
  this.timeout(180_000);
  const later = afterwards(this);
  let pod: Pod;
  let provider: OidcStandIn;
  let ca = "";
  const values = releaseValues();

  before(async function () {
    requireAll(this, [...podProgramsMissing(), ...installMissing("minio"), ...installMissing("mc")]);
    const lab = await PodLab.create();
    later(() => lab.remove());
    const authority = new Authority(join(lab.folder, "authority"));
    ca = authority.certificate;
    const [own, theirs] = [authority.issueFor(["s3.test"]), authority.issueFor(["auth.test"])];
    provider = new OidcStandIn(client, { cert: theirs["tls.crt"], key: theirs["tls.key"] });
    await provider.listen(lab.ownAddress);
    later(() => {
      provider.close();
    });
    lab.resolve(lab.ownAddress, ["auth.test"]);
    const command = "minio server /export -S /certs --address :9000 --console-address :9001".split(" ");
    const mounts = { export: "/export", tls: "/certs", trusted: "/certs/CAs" };
    const volumeMounts = Object.entries(mounts).map(([name, mountPath]) => ({ name, mountPath }));
    const spec = {
      containers: [{ name: "minio", command, env: environment(values), volumeMounts }],
      volumes: ["tls", "trusted"].map((name) => ({ name, secret: { secretName: name } })),
    };
    const held = {
      "Secret/tls": { "public.crt": own["tls.crt"], "private.key": own["tls.key"] },
      "Secret/trusted": { "login.crt": ca },
    };
    const usr = await lab.image("minio", { over: [installedFolder("minio"), installedFolder("mc")] });
    pod = await lab.pod({ name: "minio-0", namespace: "minio", spec, claims: ["export"], usr, held });
    await start();
  });

  async function start(): Promise<void> {
    await pod.start();
    const answers = async () => (await api("POST", "login", { body: asRoot })).status === 204;
    await until("root logs in", answers, { timeoutMs: 90_000, everyMs: 250 }).catch((error: unknown) => {
      throw new Error(`${String(error)}\n${pod.said}`);
    });
  }

  const asRoot = { accessKey: root.name, secretKey: root.secret };

  function api(
    method: string,
    path: string,
    { body, cookie = "" }: { body?: object; cookie?: string },
  ): Promise<Reply> {
    const headers = { host: login.hostName, "content-type": "application/json", cookie };
    const to = { host: pod.address, port: 9001, ca, servername: "s3.test", timeout: 30_000 };
    return ask({ ...to, method, path: `/api/v1/${path}`, headers }, body && JSON.stringify(body));
  }

  /** What a browser does; the session's cookie. */
  async function logIn(name: string, groups: readonly string[]): Promise<string> {
    const offered = await api("GET", "login", {});
    const sent = new URL(textAt(listAt(JSON.parse(offered.text) as Json, "redirectRules")[0], "redirect") ?? "");
    assert.equal(sent.searchParams.get("redirect_uri"), "https://minio.test/oauth_callback");
    const body = { code: provider.codeFor(name, groups), state: sent.searchParams.get("state") };
    const back = await api("POST", "login/oauth2/auth", { body });
    assert.equal(back.status, 204, `${back.text}\n${pod.said}`);
    return [back.headers["set-cookie"] ?? []]
      .flat()
      .map((one) => one.split(";")[0])
      .join("; ");
  }

  /** Whether a session makes a bucket, and lists accounts. */
  const may = async (cookie: string, bucket: string): Promise<boolean[]> => [
    (await api("POST", "buckets", { cookie, body: { name: bucket } })).status === 200,
    (await api("GET", "users", { cookie })).status === 200,
  ];

  it("take the policy for people after the servers have started, as the chart's job brings it", async () => {
    const policy = mapAt(listAt(values, "policies")[0]);
    const text = JSON.stringify({ Version: "2012-10-17", Statement: listAt(policy, "statements").map(statementOf) });
    const create = `cat >/tmp/policy && mc --insecure --config-dir /tmp/mc admin policy create here ${textAt(policy, "name")} /tmp/policy`;
    const { code, out } = await pod.exec(["sh", "-c", create], text);
    assert.equal(code, 0, out);
  });

  it("let people of a stated group administer it", async () => {
    assert.deepEqual(await may(await logIn("ada", ["family", "storage people"]), "of-ada"), [true, true]);
  });

  it("give nothing to others, whatever their groups are called", async () => {
    for (const groups of [["family", "readwrite", "consoleAdmin"], []])
      assert.deepEqual(await may(await logIn("eve", groups), "of-eve"), [false, false], groups.join());
  });

  it("leave root its login and programs their keys after a start without the provider", async () => {
    provider.close();
    await pod.kill();
    await start();
    const store = { name: "s3.test", port: 9000, address: pod.address, ca };
    assert.equal((await askS3({ method: "PUT", path: "/of-ada/one", body: "kept", account: root }, store)).status, 200);
  });
});
