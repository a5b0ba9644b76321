import assert from "node:assert/strict";
import { join } from "node:path";
import { getAt } from "@isthmus/core";
import { exampleFolder } from "../../cli/lib/examples.ts";
import { listAt, mapAt, type Json } from "../../cli/lib/charts/kubernetes.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { inOrder } from "../kits/in-order.ts";
import { until } from "../kits/lab/command.ts";
import { PodLab } from "../kits/pods/lab.ts";
import { commandOf, type Pod, type Ran } from "../kits/pods/pod.ts";
import { afterwards } from "./afterwards.ts";
import { Authority } from "./certificates.ts";
import { installMissing } from "./installed.ts";
import { clientImage } from "./minio-job.ts";
import { MinioPods } from "./minio-pods.ts";
import { podProgramsMissing, requireAll } from "./programs.ts";
import { withTexts } from "./rendered.ts";

const { sites } = fleetOrRefuse(exampleFolder("multi-site-ha"));
const bucket = "logs-of-site-a";
const names = ["site-a", "site-b"] as const;
type Name = (typeof names)[number];
const otherOf = (site: Name): Name => (site === "site-a" ? "site-b" : "site-a");
const urlOf = (site: Name): string => `https://minio-${site}-0.minio-svc.minio.svc:9000`;

/** The object store of a site of the example, as it is planned. */
function storeOf(site: Name) {
  const found = sites.find(({ facts }) => facts.name === site)?.services.find(({ instance }) => instance === "minio");
  assert.ok(found);
  return found;
}

interface Made {
  readonly policies: readonly {
    readonly name: string;
    readonly statements: readonly { effect: string; actions: string[]; resources?: string[] }[];
  }[];
}

describe("A bucket that two sites have, by two real MinIOs", function () {
  inOrder(this);
  this.timeout(120_000);
  const later = afterwards(this);
  const stores = {} as Record<Name, MinioPods>;
  const passwords: Record<Name, string> = { "site-a": "password-of-site-a", "site-b": "password-of-site-b" };
  let lab: PodLab;
  let client: Pod;
  let clientUsr = "";
  let jobs = 0;

  before(async function () {
    requireAll(this, [...podProgramsMissing(), ...installMissing("minio"), ...installMissing("mc")]);
    lab = await PodLab.create();
    later(() => lab.remove());
    const authority = new Authority(join(lab.folder, "authority"));
    const set = { members: 1, drivesPerMember: 2, parity: 1 } as const;
    for (const site of names) stores[site] = await MinioPods.create(lab, { ...set, name: `minio-${site}`, authority });
    clientUsr = await clientImage(lab);
    const env = names.map((site) => ({
      name: `MC_HOST_${site}`,
      value: urlOf(site).replace("//", `//root:${stores[site].password}@`),
    }));
    const spec = { containers: [{ command: ["sleep", "infinity"], env }], volumes: [{ name: "home", emptyDir: {} }] };
    client = await lab.pod({ name: "client", namespace: "minio", spec, usr: clientUsr, held: {} });
    await client.start();
    for (const site of names) for (const pod of stores[site].pods) await pod.start();
    for (const site of names) await stores[site].formed();
    for (const site of names) await accountsAt(site);
  });

  async function mc(args: readonly string[]): Promise<string> {
    const { code, out } = await client.exec(["mc", "--insecure", ...args]);
    assert.equal(code, 0, `${args.join(" ")}: ${out}`);
    return out;
  }

  /** What the chart's job makes of the values; minio.test.ts has the job itself. */
  async function accountsAt(site: Name): Promise<void> {
    await mc(["mb", `${site}/${bucket}`]);
    await mc(["version", "enable", `${site}/${bucket}`]);
    const { policies } = storeOf(site).releases[0]?.values as unknown as Made;
    for (const { name, statements } of policies.filter((one) => one.name.startsWith("copies_"))) {
      const Statement = statements.map(({ effect, actions, resources }) => ({
        Effect: effect,
        Action: actions,
        ...(resources === undefined ? {} : { Resource: resources }),
      }));
      await client.exec(["sh", "-c", "cat >/tmp/policy"], JSON.stringify({ Version: "2012-10-17", Statement }));
      await mc(["admin", "policy", "create", site, name, "/tmp/policy"]);
      await mc(["admin", "user", "add", site, name, passwords[site]]);
      await mc(["admin", "policy", "attach", site, name, "--user", name]);
    }
  }

  /** The job at a site. `within`: it is killed after so many seconds. */
  async function hand(site: Name, within?: number): Promise<Ran> {
    const other = otherOf(site);
    const job = `minio-copies-to-${other}`;
    const manifest = storeOf(site).objects.find(({ id }) => id === `copies-to-${other}`)?.manifest;
    const here = String(getAt(manifest, "spec.jobTemplate.spec.template.spec.containers.0.env.3.value"));
    const spec: Json = mapAt(
      withTexts(manifest as unknown as Json, { [here]: urlOf(site) }),
      ...["spec", "jobTemplate", "spec", "template", "spec"],
    );
    const [container = {}] = listAt(spec, "containers");
    const env = listAt(container, "env").map((one) => (one["name"] === "BUCKETS" ? { ...one, value: bucket } : one));
    const waiting = { ...container, env, command: ["sleep", "infinity"] };
    const login = (of: Name, name: Name) => ({ accessKey: `copies_${name}`, secretKey: passwords[of] });
    const pod = await lab.pod({
      name: `job-${(jobs += 1)}`,
      namespace: "minio",
      spec: { ...spec, containers: [waiting] },
      usr: clientUsr,
      held: {
        "Secret/minio-copies": login(site, site),
        [`Secret/${job}`]: { ...login(other, site), endpoint: urlOf(other) },
        "Secret/minio-trusted-ca": { "ca.crt": stores[site].authority.certificate },
      },
    });
    await pod.start();
    const killed = within === undefined ? [] : ["timeout", "-s", "KILL", String(within)];
    const ran = await pod.exec([...killed, ...commandOf(container)]);
    await pod.kill();
    return ran;
  }

  const write = async (site: Name, name: string) =>
    (await stores[site].ask({ method: "PUT", path: `/${bucket}/${name}`, body: `of ${site}` })).status;
  const read = async (site: Name, name: string) =>
    (await stores[site].ask({ method: "GET", path: `/${bucket}/${name}`, timeout: 12_000 })).text;
  const comes = (site: Name, name: string, text: string) =>
    until(`${name} is at ${site}`, async () => (await read(site, name)) === text, { timeoutMs: 60_000, everyMs: 250 });
  const rules = (site: Name) => mc(["--json", "replicate", "ls", `${site}/${bucket}`]);

  it("brings along what was there before, also after a run that was killed", async () => {
    assert.equal(await write("site-a", "before"), 200);
    await hand("site-a", 0.4);
    const { code, out } = await hand("site-a");
    assert.equal(code, 0, out);
    await comes("site-b", "before", "of site-a");
  });

  it("hands on what changes, both ways, and deletions, too", async () => {
    const { code, out } = await hand("site-b");
    assert.equal(code, 0, out);
    assert.equal(await write("site-b", "new"), 200);
    await comes("site-a", "new", "of site-b");
    await stores["site-a"].ask({ method: "DELETE", path: `/${bucket}/new` });
    await until("it is deleted there, too", async () => (await read("site-b", "new")).includes("NoSuchKey"));
  });

  it("changes nothing when it runs again", async () => {
    const before = await rules("site-a");
    assert.deepEqual(await hand("site-a"), { code: 0, out: "" });
    assert.equal(await rules("site-a"), before);
  });

  it("reads and writes at each site while the way between them is cut, and has all of it at both afterwards", async () => {
    const [one, other] = names.map((site) => stores[site].pods[0]);
    assert.ok(one && other);
    await lab.cut([[one, other]]);
    for (const site of names) {
      assert.equal(await write(site, `alone-${site}`), 200);
      assert.equal(await read(site, "before"), "of site-a");
    }
    await lab.cut([]);
    for (const site of names) await comes(otherOf(site), `alone-${site}`, `of ${site}`);
  });

  it("deletes what was deleted at one site while the other one was off, which MinIO itself forgets", async () => {
    const [away] = stores["site-b"].pods;
    await away?.kill();
    await stores["site-a"].ask({ method: "DELETE", path: `/${bucket}/before` });
    await away?.start();
    await stores["site-b"].formed();
    assert.equal(await read("site-b", "before"), "of site-a");
    const { code, out } = await hand("site-a");
    assert.equal(code, 0, out);
    assert.match(out, new RegExp(`^${bucket}/before was deleted here while site-b was away$`, "m"));
    assert.match(await read("site-b", "before"), /NoSuchKey/);
  });

  it("is told of a login that is refused, and takes a new one", async () => {
    const former = passwords["site-b"];
    await mc(["admin", "user", "add", "site-b", "copies_site-a", "another-password-of-site-b"]);
    const refused = await hand("site-a");
    assert.equal(refused.code, 1);
    assert.match(refused.out, /^the store at site-b refuses: .*SignatureDoesNotMatch/);
    passwords["site-b"] = "another-password-of-site-b";
    assert.notEqual(passwords["site-b"], former);
    assert.deepEqual(await hand("site-a"), { code: 0, out: "" });
    assert.equal(await write("site-a", "later"), 200);
    await comes("site-b", "later", "of site-a");
  });
});
