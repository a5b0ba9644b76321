import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";

const main = "refs/heads/main";
const merge = "refs/pull/7/merge";

/** `at`: the ref whose workflow it is; `ref`: the ref that it runs for. */
function admits(workflow: string, at = main, ref = at): boolean {
  const env = {
    GITHUB_REPOSITORY: "home/lab",
    GITHUB_REF: ref,
    GITHUB_REF_PROTECTED: String(ref === main),
    GITHUB_WORKFLOW_REF: `${workflow}@${at}`,
  };
  return spawnSync("tools/ci/admit-job.sh", { env: { PATH: process.env["PATH"] ?? "", ...env } }).status === 0;
}

describe("the runner's own check of a job", () => {
  it("takes the workflows of the protected branch that are meant for it, and no other", () => {
    const own = (name: string): string => `home/lab/.github/workflows/${name}`;
    for (const name of ["deploy.yml", "drift.yml", "update-os.yml", "operations.yml"]) {
      assert.equal(admits(own(name)), true, name);
      assert.equal(admits(own(name), merge), false, `${name} of a pull request`);
      assert.equal(admits(own(name), merge, main), false, `${name} of another branch`);
    }
    assert.equal(admits(own("preview.yml")), false);
    assert.equal(admits(own("x/deploy.yml")), false);
    assert.equal(admits("other/lab/.github/workflows/deploy.yml"), false);
  });
});
