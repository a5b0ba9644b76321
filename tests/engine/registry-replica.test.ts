import assert from "node:assert/strict";
import { disposing, must, needsPulumi } from "../kits/engine/harness.ts";
import { Homelab } from "../kits/engine/homelab.ts";

describe("a replica of Harbor that is deployed before its source", function () {
  this.timeout(900_000);
  let cabin: Homelab;
  before(needsPulumi);
  after(disposing(() => cabin.fleet));

  it("is set up again once the source exists, with its address, CA and login", async () => {
    const secrets = ["sshKey", "nasKey", "nasSecret"];
    cabin = new Homelab("config/fixtures/valid/replica-and-telemetry", "cabin");
    await cabin.init(secrets);
    must(await cabin.up());
    assert.throws(() => cabin.entriesOf("harbor", "harbor-source"), /there is no Secret/);

    await cabin.init([...secrets, "proxmoxMetricsToken"], "home");
    must(await cabin.pulumi("up", "--stack", "home", "--yes", "--skip-preview"));
    const changed = must(await cabin.up())
      .done.filter(({ op }) => op !== "same")
      .map(({ urn }) => urn)
      .join("\n");
    assert.match(changed, /set-up-harbor/);
    assert.doesNotMatch(changed, /Release::harbor/);
    const source = JSON.parse(cabin.entriesOf("harbor", "harbor-source")["update"]!) as Record<string, string>;
    assert.equal(source["url"], "https://images.home.home.arpa:30050");
    assert.match(source["ca_certificate"]!, /^-----BEGIN CERTIFICATE/);
    assert.match(source["access_secret"]!, /^Hb1.{32}$/);
    assert.doesNotMatch(
      must(await cabin.pulumi("stack", "export", "--stack", "cabin")).stdout,
      new RegExp(source["access_secret"]!),
    );
  });
});
