/** `registries.yaml` with real registries, read by the library that k3s reads it with. A node's containerd does not run here. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { execa } from "execa";
import { authorityPath, registriesFile } from "../../components/k3s/files/registries.ts";
import { inOrder } from "../kits/in-order.ts";
import { until } from "../kits/lab/command.ts";
import { afterwards } from "./afterwards.ts";
import { Authority } from "./certificates.ts";
import { installedFolder, installMissing } from "./installed.ts";
import { freePort, giveAll, start, workFolder, type Running } from "./process.ts";
import { packagesMissing, requireAll } from "./programs.ts";

const robot = { username: "robot$nodes", password: 'a: "difficult" #password' };
const digestOf = (text: string): string => `sha256:${createHash("sha256").update(text).digest("hex")}`;
const names = ["harbor", "mirror", "origin"] as const;
type Name = (typeof names)[number];

describe("registries.yaml, with Harbor's place, a mirror and the origin", function () {
  inOrder(this);
  this.timeout(120_000);
  const later = afterwards(this);
  let folder = "";
  let ca = "";
  const ports = { harbor: 0, mirror: 0, origin: 0 };
  const running = new Map<Name, Running>();
  /** Each registry has another image under the same tag, so its digest says who answered. */
  const holders = new Map<string, Name>();
  const hostOf = (name: Name): string => `127.0.0.1:${ports[name]}`;

  function write(name: string, text: string): string {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  }

  before(async function () {
    const packages = {
      "docker-registry": "docker-registry",
      htpasswd: "apache2-utils",
      openssl: "openssl",
      curl: "curl",
    };
    requireAll(this, [...packagesMissing(packages), ...installMissing("pull-image")]);
    const work = workFolder("registries");
    later(() => {
      work.remove();
    });
    folder = work.path;
    const authority = new Authority(join(folder, "authority"));
    ca = authority.certificate;
    const issued = authority.issueFor([], ["127.0.0.1"]);
    const tls = { certificate: write("tls.crt", issued["tls.crt"]), key: write("tls.key", issued["tls.key"]) };
    const users = execFileSync("htpasswd", ["-Bbn", robot.username, robot.password], { encoding: "utf8" });
    const auth = { htpasswd: { realm: "test", path: write("users", users) } };
    for (const name of names) {
      ports[name] = await freePort();
      // An origin on loopback is asked without TLS.
      const http = { addr: hostOf(name), ...(name !== "origin" && { tls }) };
      const settings = { version: 0.1, storage: { inmemory: {} }, http };
      const file = write(`${name}.yml`, JSON.stringify({ ...settings, ...(name === "harbor" && { auth }) }));
      giveAll(folder);
      const registry = start("docker-registry", ["serve", file]);
      later(() => registry.stop());
      running.set(name, registry);
      await until(`${name} listens`, () => registry.said().includes("listening on"));
      await push(name, name === "origin" ? "team/app" : "cache/team/app");
    }
    await push("origin", "team/new");
  });

  /** An image without layers: https://github.com/opencontainers/distribution-spec/blob/v1.1.0/spec.md#push */
  async function push(name: Name, repository: string): Promise<void> {
    const base = `${name === "origin" ? "http" : "https"}://${hostOf(name)}/v2/${repository}`;
    const login = ["--cacert", write("ca.crt", ca), "-u", `${robot.username}:${robot.password}`];
    const curl = (...args: readonly string[]) => execa("curl", ["-fsS", "--noproxy", "*", ...login, ...args]);
    const put = (url: string, type: string, body: string) =>
      curl("-X", "PUT", "-H", `Content-Type: ${type}`, "-d", body, url);
    const config = JSON.stringify({ author: name });
    const upload = await curl("-X", "POST", "-w", "%header{location}", `${base}/blobs/uploads/`);
    await put(`${upload.stdout}&digest=${digestOf(config)}`, "application/octet-stream", config);
    const mediaType = "application/vnd.oci.image.manifest.v1+json";
    const blob = { mediaType: "application/vnd.oci.image.config.v1+json", size: config.length };
    const manifest = JSON.stringify({
      schemaVersion: 2,
      mediaType,
      config: { ...blob, digest: digestOf(config) },
      layers: [],
    });
    await put(`${base}/manifests/1`, mediaType, manifest);
    holders.set(digestOf(manifest), name);
  }

  /** Who serves an image of the origin, or what went wrong. */
  async function servedBy(
    image: string,
    { login = robot, trusted = ["harbor", "mirror"] as Name[] } = {},
  ): Promise<string> {
    const settings = {
      mirrors: { [hostOf("origin")]: [`https://${hostOf("harbor")}`, `https://${hostOf("mirror")}`] },
      rewrites: { [hostOf("origin")]: { "^(.*)": "cache/$1" } },
      authorities: Object.fromEntries(trusted.map((name) => [hostOf(name), ca])),
      embedded: false,
    };
    const text = trusted.reduce(
      (file, name) => file.replace(authorityPath(hostOf(name)), write("ca.crt", ca)),
      registriesFile(settings, { [hostOf("harbor")]: login }),
    );
    const program = join(installedFolder("pull-image"), "bin/pull-image");
    const args = [write("registries.yaml", text), `${hostOf("origin")}/${image}:1`];
    const { stdout, stderr } = await execa(program, args, { reject: false });
    return holders.get(stdout) ?? stderr;
  }

  it("asks Harbor first, with its login and CA, by the rewritten name", async () => {
    assert.equal(await servedBy("team/app"), "harbor");
  });

  it("goes on to the mirror where Harbor refuses the password, or is not trusted", async () => {
    assert.equal(await servedBy("team/app", { login: { ...robot, password: "wrong" } }), "mirror");
    assert.equal(await servedBy("team/app", { trusted: ["mirror"] }), "mirror");
  });

  it("asks the origin, by the name as it is, for what no mirror has", async () => {
    assert.equal(await servedBy("team/new"), "origin");
  });

  it("goes on to the next while each is away, and fails without all", async () => {
    await running.get("harbor")?.stop();
    assert.equal(await servedBy("team/app"), "mirror");
    await running.get("mirror")?.stop();
    assert.equal(await servedBy("team/app"), "origin");
    await running.get("origin")?.stop();
    assert.match(await servedBy("team/app"), /connection refused/);
  });
});
