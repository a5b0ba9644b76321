import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";

const script = readFileSync(new URL("scripts/keeper.sh", import.meta.url), "utf8");
const openServer = /^open_server\(\) \{$.*?^\}$/ms.exec(script)?.[0] ?? "";

/**
 * The keys that a sealed server is given in one round, if it answers `refusal` to the first.
 * "Vault is not initialized" is `ErrNotInit` of https://github.com/openbao/openbao/blob/v2.6.2/vault/core.go.
 */
function keysGiven(refusal: string): readonly string[] {
  const vault = `vault() { [ "$1" = write ] || return 2; key=$(cat); echo "$key" >&3; [ "$key" != first ] || echo "$REFUSAL" >&2; }`;
  const round = `${vault}\n${openServer}\nkeys=/dev/stdin said=''\nprintf 'first\\nsecond\\n' | open_server 3>&1 >/dev/null || true`;
  const env = { ...process.env, REFUSAL: refusal };
  return execFileSync("sh", ["-c", round], { env, encoding: "utf8" }).trim().split("\n");
}

describe("the container beside a Vault server", () => {
  it("tries the next key after a wrong one", () => {
    assert.deepEqual(keysGiven("* cipher: message authentication failed"), ["first", "second"]);
  });

  it("gives no second key to a server that has not found the others yet: it might join with that one, and wait for ever", () => {
    assert.deepEqual(keysGiven("* Vault is not initialized"), ["first"]);
  });
});
