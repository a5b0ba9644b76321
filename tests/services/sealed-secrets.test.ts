import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Manifest } from "@isthmus/core";
import { foreignSeals } from "../../program/sealed-secrets.ts";
import { afterwards } from "./afterwards.ts";
import { installedFolder, installMissing } from "./installed.ts";
import { workFolder } from "./process.ts";
import { requireAll } from "./programs.ts";

describe("what the real kubeseal has sealed", function () {
  const later = afterwards(this);
  let folder = "";

  before(function () {
    requireAll(this, installMissing("kubeseal"));
    const work = workFolder("seals");
    later(() => {
      work.remove();
    });
    folder = work.path;
    for (const name of ["first", "second"]) {
      const request = `req -x509 -newkey rsa:2048 -nodes -subj /CN=${name} -keyout ${name}.key -out ${name}.crt`;
      execFileSync("openssl", request.split(" "), { cwd: folder, stdio: "ignore" });
    }
  });

  function seal(scope: string): Manifest {
    const metadata = { name: "login", namespace: "shop" };
    const input = JSON.stringify({ apiVersion: "v1", kind: "Secret", metadata, stringData: { password: "secret" } });
    const options = ["--cert", join(folder, "second.crt"), "--scope", scope];
    const printed = execFileSync(join(installedFolder("kubeseal"), "bin/kubeseal"), options, { input });
    return JSON.parse(printed.toString()) as Manifest;
  }
  const warnings = (manifest: Manifest, keys = ["first", "second"]) =>
    foreignSeals([{ manifest, from: "apps/shop.yaml#/0" }], {
      site: "home",
      pems: keys.map((name) => readFileSync(join(folder, `${name}.key`), "utf8")),
    });

  it("is told where it was sealed for another cluster", () => {
    assert.match(
      warnings(seal("strict"), ["first"]).join(),
      /^apps\/shop.yaml: no key of home opens password of the SealedSecret shop\/login,/,
    );
  });

  it("opens with any key of the site, as far as its scope lets it move", () => {
    const opensAfter = (scope: string) => {
      const sealed = seal(scope);
      return [{}, { name: "other" }, { namespace: "other" }].map(
        (moved) => warnings({ ...sealed, metadata: { ...sealed.metadata, ...moved } }).length === 0,
      );
    };
    assert.deepEqual(["strict", "namespace-wide", "cluster-wide"].map(opensAfter), [
      [true, false, false],
      [true, true, false],
      [true, true, true],
    ]);
  });
});
