import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const script = readFileSync(new URL("./snapshot-name.sh", import.meta.url), "utf8");

/** What is written on a server that has these folders in k3s' `db`. */
function written(variables: Readonly<Record<string, string>>, ...folders: readonly string[]): string {
  const data = mkdtempSync(join(tmpdir(), "isthmus-snapshot-name-"));
  try {
    for (const folder of folders) mkdirSync(join(data, "server/db", folder), { recursive: true });
    const env = { PATH: process.env["PATH"], K3S_DATA: data, K3S_ETC: data, OLDER_TOKENS: "", ...variables };
    const text = `set -euo pipefail\nput() { printf %s "$3"; }\n${script}\nname_snapshots`;
    return execFileSync("bash", ["--norc", "-c", text], { env, encoding: "utf8" });
  } finally {
    rmSync(data, { recursive: true });
  }
}

describe("the name of scheduled snapshots", () => {
  const first = { SERVER_TOKEN: "first" };

  it("is another in a cluster that is made anew, whatever the old one left on the disk", () => {
    const anew = written({ SERVER_TOKEN: "another" }, "snapshots", "etcd-before-restore");
    assert.match(anew, /^etcd-snapshot-name: etcd-snapshot-[0-9a-f]{8}\n$/);
    assert.notEqual(anew, written(first));
  });

  it("is the same on a server that joins after rotations, or is new in a restore", () => {
    assert.equal(written({ SERVER_TOKEN: "second", OLDER_TOKENS: "first" }), written(first));
    assert.equal(written({ SERVER_TOKEN: "third", OLDER_TOKENS: "second\nfirst" }), written(first));
    assert.equal(written({ ...first, ATTEMPT: "1" }), written(first));
  });

  it("is left alone on a member, also when that joins again after a restore", () => {
    assert.equal(written(first, "etcd"), "");
    assert.equal(written({ ...first, RESTORE: "1" }, "etcd-before-restore"), "");
  });
});
