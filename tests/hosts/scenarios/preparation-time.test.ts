/** Nodes serve time at a site without internet: Debian's chrony, on hosts that cannot set the clock. */
import assert from "node:assert/strict";
import { join } from "node:path";

import {
  aptProxyFile,
  hostScripts,
  planVmPreparation,
  prepareSettings,
  vmParameters,
  type VmPreparation,
} from "@isthmus/hosts";
import { until } from "../../kits/lab/hosts.ts";
import { prepared, refused, runScript, useLab } from "../../kits/systems/preparing.ts";
import { fileTimes, install, kit, printed } from "../../kits/systems/systems.ts";
import { installedFolder, installMissing } from "../../services/installed.ts";
import { requireAll } from "../../services/programs.ts";

const chrony = () =>
  ["bin/chronyd", "bin/chronyc", "share/chrony/chrony.conf"].map((file) => ({
    from: join(installedFolder("chronyd"), file),
    to: join("/opt/chrony", file),
    mode: 0o755,
  }));

describe("nodes that serve time", function () {
  this.timeout(240_000);
  before(function () {
    requireAll(this, installMissing("chronyd"));
  });
  const lab = useLab(["ubuntu", "arch", "client"], chrony);
  const servers = () => [lab.host("ubuntu"), lab.host("arch")];
  // The servers are outside of it, so that they can stand in for strangers.
  const time = () => ({ servers: servers(), networks: [`${lab.host("client").address}/32`] });
  const sources = (host: string) => printed(lab.host(host), "/opt/chrony/bin/chronyc -n -c sources || true");

  before(async () => {
    const [ubuntu, , client] = await Promise.all([
      install(lab.host("ubuntu"), "ubuntu"),
      install(lab.host("arch"), "arch"),
      install(lab.host("client"), "ubuntu"),
    ]);
    const fresh = `systemctl disable --now chrony; rm -r /etc/systemd/system/chrony.service /etc/chrony; ${kit}/publish.sh 1 chrony; apt-get update`;
    await ubuntu.ok(`${fresh}; apt-get install systemd-timesyncd && systemctl enable --now systemd-timesyncd`);
    await client.ok(`${fresh}; apt-get install chrony`);
    await lab.host("arch").ok(`${kit}/publish.sh 1 chrony; pacman -Syy; systemctl enable --now systemd-timesyncd`);
  });

  it("do not get chrony where apt would remove more than systemd-timesyncd for it", async () => {
    const host = lab.host("ubuntu");
    const needsIt =
      "Package: needs-it\nStatus: install ok installed\nVersion: 1\nArchitecture: all\nDepends: systemd-timesyncd\n\n";
    await host.ok("cp /var/lib/dpkg/status /root/; cat >>/var/lib/dpkg/status", { stdin: needsIt });
    assert.match(await refused(host, { time: time() }), /^chrony could not be installed .*remove is disabled/);
    await host.ok("cp /root/status /var/lib/dpkg/");
  });

  it("get it in place of systemd-timesyncd, and then find nothing to do", async () => {
    const serve = servers().map(async (host) => {
      assert.match(await prepared(host, { time: time() }), /^changed: install chrony$/m);
      await host.ok("! systemctl is-enabled systemd-timesyncd");
      const done = await fileTimes(host);
      assert.deepEqual([await prepared(host, { time: time() }), await fileTimes(host)], ["", done]);
    });
    await Promise.all(serve);
  });

  it("are followed by the other machines, and answer nobody outside the site's networks", async () => {
    await prepared(lab.host("client"), { time: time() });
    const answering = servers().map(({ address }) => new RegExp(`^\\^,[*+-],${address},10,`, "m"));
    await until(
      "the client follows both",
      async () => sources("client").then((text) => answering.every((one) => one.test(text))),
      { timeoutMs: 60_000, everyMs: 500 },
    );
    assert.match(await sources("ubuntu"), new RegExp(`^\\^,\\?,${lab.host("arch").address},0,\\d+,0,`, "m"));
  });

  it("are followed by a VM, which also gets the proxy that cloud-init began with, and loses both when they are removed", async () => {
    const vm = lab.host("client");
    const plan = (settings: object, served?: ReturnType<typeof time>) =>
      planVmPreparation("client", prepareSettings.parse(settings), {
        direct: { except: [], nodes: [] },
        ...(served && { time: served }),
      });
    const run = async (one: VmPreparation) => {
      const { status, stdout, stderr } = await runScript(vm, hostScripts.prepareVm, vmParameters(one));
      assert.equal(status, 0, stderr);
      return stdout.replace(/^finished: .*\n/m, "");
    };
    const aptProxy = () => printed(vm, "apt-config shell URL Acquire::http::Proxy");
    const both = plan({ httpProxy: { url: "http://proxy.test:3128" } }, { ...time(), servers: [lab.host("arch")] });
    const { path, content } = aptProxyFile(both.proxy ?? assert.fail());
    await vm.put(path, content);
    assert.equal(await aptProxy(), "URL='http://proxy.test:3128'");

    assert.match(await run(both), /^changed: write \/etc\/isthmus\/proxy.env$/m);
    const only = new RegExp(`^\\^,[*+-],${lab.host("arch").address},10,`, "m");
    await until("the VM follows", async () => only.test(await sources("client")), { timeoutMs: 60_000, everyMs: 500 });
    assert.ok(!(await sources("client")).includes(`,${lab.host("ubuntu").address},`));
    assert.equal(await run(both), "");

    assert.match(await run(plan({})), /^changed: remove \/etc\/chrony\/sources.d\/isthmus.sources$/m);
    assert.equal(await aptProxy(), "");
  });

  it("stop when they are no longer named", async () => {
    const host = lab.host("arch");
    assert.match(await prepared(host), /^changed: remove \/etc\/chrony\/conf.d\/isthmus.conf$/m);
    await until("chrony is back", async () => (await host.run("/opt/chrony/bin/chronyc tracking")).code === 0);
    assert.equal(await printed(host, "ss -Hlun sport = :123"), "");
  });
});
