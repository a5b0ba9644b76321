/** From a Containerfile to a pull request: the scripts of deliver.yml with the real Podman, registry and Git. GitHub's `gh` is a stand-in. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { execa } from "execa";
import { overTheNet, resolveImage } from "../../cli/lib/registry/resolve.ts";
import { inOrder } from "../kits/in-order.ts";
import { until } from "../kits/lab/hosts.ts";
import { afterwards } from "./afterwards.ts";
import { asNobody, freePort, giveAll, start, workFolder } from "./process.ts";
import { packagesMissing, requireAll } from "./programs.ts";

const password = "canary-of-the-registry";

describe("the delivery of an application's image", function () {
  this.timeout(120_000);
  inOrder(this);
  const later = afterwards(this);
  let folder: string;
  let registry: string;
  let image: string;

  const at = (path: string): string => join(folder, path);
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), text, { mode: 0o755 });
  };
  const rootless = (program: string, words: readonly string[], more: Readonly<Record<string, string>> = {}) => {
    const own = { HOME: folder, XDG_RUNTIME_DIR: at("run"), TMPDIR: at("tmp"), STORAGE_DRIVER: "vfs" };
    const env = { PATH: "/usr/sbin:/usr/bin:/bin", ...own, ...more };
    return execa(...asNobody(program, words), { cwd: folder, env, extendEnv: false, all: true, reject: false });
  };
  const build = (REGISTRY_PASSWORD: string) =>
    rootless(at("build.sh"), [], {
      ...{ REPOSITORY: `${registry}/Example/Shop`, TAG: "2", CONTEXT: "shop", PLATFORMS: "linux/amd64,linux/arm64" },
      ...{ REGISTRY_USER: "builder", REGISTRY_PASSWORD, GITHUB_OUTPUT: at("output") },
    });

  before(async function () {
    requireAll(
      this,
      packagesMissing({ podman: "podman", "docker-registry": "docker-registry", htpasswd: "apache2-utils" }),
    );
    const work = workFolder("image");
    later(() => {
      work.remove();
    });
    folder = work.path;
    registry = `127.0.0.1:${await freePort()}`;
    const auth = { htpasswd: { realm: "test", path: at("users") } };
    write("users", execFileSync("htpasswd", ["-Bbn", "builder", password], { encoding: "utf8" }));
    write("registry.yml", JSON.stringify({ version: 0.1, storage: { inmemory: {} }, http: { addr: registry }, auth }));
    write(".config/containers/registries.conf", `[[registry]]\nlocation = "${registry}"\ninsecure = true\n`);
    write("shop/Containerfile", "FROM scratch\nCOPY Containerfile /\n");
    cpSync(".github/actions/build-image/build.sh", at("build.sh"));
    for (const name of ["run", "tmp"]) mkdirSync(at(name), { mode: 0o700 });
    giveAll(folder);
    const running = start("docker-registry", ["serve", at("registry.yml")]);
    later(() => running.stop());
    // Ends the process that holds Podman's user namespace.
    later(() => rootless("podman", ["system", "migrate"]));
    await until("the registry listens", () => Promise.resolve(running.said().includes("listening on")));
  });

  it("ends before the build where the password is wrong, and does not print it", async () => {
    const { exitCode, all } = await build(`${password}-wrong`);
    assert.notEqual(exitCode, 0);
    assert.match(all, /invalid username\/password/);
    assert.doesNotMatch(all, /STEP|canary/);
  });

  it("builds for both architectures without root, tells the registry's digest, and leaves no login behind", async () => {
    const { exitCode, all } = await build(password);
    assert.equal(exitCode, 0, all);
    assert.doesNotMatch(all, /canary/);
    const pushed = await resolveImage(`${registry}/example/shop:2`, {
      ...overTheNet,
      get: (url, options) => {
        const headers = new Headers(options?.headers);
        headers.set("Authorization", `Basic ${btoa(`builder:${password}`)}`);
        return fetch(url, { ...options, headers });
      },
    });
    assert.ok("digest" in pushed, JSON.stringify(pushed));
    assert.deepEqual(pushed.platforms, ["linux/amd64", "linux/arm64"]);
    image = `${registry}/example/shop:2@${pushed.digest}`;
    assert.equal(readFileSync(at("output"), "utf8"), `image=${image}\n`);
    const left = readdirSync(folder, { recursive: true, encoding: "utf8" });
    assert.deepEqual(
      left.filter((path) => path.endsWith("auth.json")),
      [],
    );
  });

  it("proposes one changed line in one pull request, however often it runs, and nothing once that is merged", async () => {
    cpSync("examples/desktops", at("fleet"), { recursive: true });
    write("bin/gh", `#!/bin/sh\ncase $2 in list) cat ../opened ;; create) echo "$4" >>../opened ;; esac\n`);
    write("opened", "");
    const env = { PATH: `${at("bin")}:${process.env["PATH"] ?? ""}`, GITHUB_ACTOR: "builder" };
    const inFleet = async (script: string): Promise<string> =>
      (await execa("bash", ["-ec", script], { cwd: at("fleet"), env })).stdout;
    await inFleet(`grep -rl ghcr.io/example/shop . | xargs sed -i s,ghcr.io/example/shop,${registry}/example/shop,
      git init -qb main; git add .; git -c user.name=a -c user.email=a@example.com commit -qm first
      git clone -q --bare . ../origin; git remote add origin ../origin`);
    const set = `node "${resolve("cli/isthmus.js")}" image --config .`;
    await assert.rejects(inFleet(`${set} ${registry}/example/shop:2`), /is not for everybody: it answers 401/);
    const deliver = `${set} ${image}; "${resolve("tools/ci/propose-image.sh")}" ${image}`;
    await inFleet(`${deliver}; git reset -q --hard HEAD^; ${deliver}`);
    assert.match(await inFleet(deliver), /The stack files have .* already/);
    const branch = `image/${registry.replace(/\W/g, "-")}-example-shop`;
    assert.equal(readFileSync(at("opened"), "utf8"), `${branch}\n`);
    const added = await inFleet(`git -C ../origin diff main ${branch} | grep '^+ '`);
    assert.equal(added.replace(/^\+ +/, ""), `image: ${image}`);
  });
});
