import assert from "node:assert/strict";
import { getAt } from "@isthmus/core";
import { parse } from "yaml";
import { siteRoot, unmeasuredIn, withSizes } from "./stack-file.ts";

const hostKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl";
const text = `config:
  isthmus:site:
    ssh: { user: pi, jumpHost: { address: gate.example.com, hostKey: ${hostKey} } }
    nodes:
      vm: { address: 10.0.0.1, vm: { id: 100 } }
      pi: { address: 10.0.0.2,   machine: { board: raspberry-pi-400, hostKey: ${hostKey} } } # in the shed
      pc:
        address: 10.0.0.3
        machine:
          # Half of it is for games.
          memory: 16Gi
          address: pc.example.com
          user: me
          hostKey: ${hostKey}
`;
const unmeasured = (of: string) => unmeasuredIn(getAt(parse(of), siteRoot.join(".")), "Pulumi.home.yaml");

describe("a stack file that leaves sizes out", () => {
  it("says whom to ask for what", () => {
    const proxy = { host: "gate.example.com", port: 22, user: "pi", hostKey };
    assert.deepEqual(unmeasured(text), [
      { host: { ...proxy, name: "pi", host: "10.0.0.2", proxy }, missing: ["disk"] },
      {
        host: { ...proxy, name: "pc", host: "pc.example.com", user: "me", proxy },
        missing: ["architecture", "cores", "disk"],
      },
    ]);
    assert.throws(() => unmeasured(text.replace("user: me", "port: ssh")), /nodes\.pc\.machine\.port/);
  });

  it("gets them in either style of YAML, keeps all else, and then lacks nothing", () => {
    const done = withSizes(withSizes(text, "pi", ["disk: 59Gi"]), "pc", [
      "architecture: amd64",
      "cores: 8",
      "disk: 900Gi",
    ]);
    assert.deepEqual(unmeasured(done), []);
    assert.equal(done.replace("disk: 59Gi, ", "").replaceAll(/^ +(architecture|cores|disk): .*\n/gm, ""), text);
  });

  it("is not edited through an alias, which would change another machine", () => {
    const shared = `${text.replace("machine: {", "machine: &pi {")}      twin: { address: 10.0.0.4, machine: *pi }\n`;
    assert.throws(() => withSizes(shared, "twin", ["disk: 59Gi"]), /comes from a YAML alias/);
  });
});
