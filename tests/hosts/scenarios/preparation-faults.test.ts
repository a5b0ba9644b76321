/** A preparation that is interrupted in every step (with ISTHMUS_FULL: at every write) ends as one that is not. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import process from "node:process";

import { hostScripts } from "@isthmus/hosts";
import type { Host } from "../../kits/lab/hosts.ts";
import { loginMethods, prepare, prepared, refused, useLab, type Asked } from "../../kits/systems/preparing.ts";
import { install, kit, printed } from "../../kits/systems/systems.ts";
import { allStepsOf } from "./steps.ts";

const everywhere = process.env["ISTHMUS_FULL"] === "1";
const faults = ["reboot", "disconnect"];

const outcome = async (host: Host) => ({
  logins: await printed(host, "true").then(() => loginMethods(host)),
  state: await printed(
    host,
    `find /etc /boot /var/lib/isthmus ! -type d '(' -path '*isthmus*' -o -path '/boot/*' -o -name fstab -o -name sshd_config ')' \
      ! -name '*.log' ! -name 'hosts.*' | sort | xargs tail -n +1
    cat /proc/swaps /root/.curlrc; getconf PAGESIZE; dpkg -l; findmnt -no UUID /data; ls /etc/systemd/system/*.wants`,
  ),
});

describe("a preparation that is interrupted", function () {
  this.timeout(everywhere ? 1_800_000 : 300_000);
  const lab = useLab(["calm", ...faults]);
  const uuid = randomUUID();
  const freshPi = async (host: Host): Promise<Asked> => {
    await install(host, "raspberry-pi-os");
    const data = [{ uuid, mountPath: "/data", formatIfBlank: await lab.disks.plug(host) }];
    return { data, timeServers: ["clock.test"], httpProxy: { url: "http://proxy.test:3128" } };
  };

  it("converges after a reboot, and after a lost connection, in the middle of every step", async () => {
    const calm = lab.host("calm");
    await prepared(calm, await freshPi(calm));
    const expected = await outcome(calm);
    const strike = async (fault: string): Promise<void> => {
      const host = lab.host(fault);
      const asked = await freshPi(host);
      await host.ok(
        `echo ${fault} ${everywhere ? "everywhere" : ""} >/etc/test-fault; ln -s ${kit}/faulty-sync.sh /usr/local/sbin/sync`,
      );
      let result = await prepare(host, asked);
      while (result.status === 255) result = await prepare(host, asked);
      assert.equal(result.status, 0, result.stderr);
      assert.deepEqual(await outcome(host), expected, fault);
      const struck = await printed(host, "cat /var/log/struck");
      const spared = allStepsOf(hostScripts.prepare).filter((step) => !struck.includes(step));
      // The first step writes nothing, and a reboot after the last edit makes the last step needless.
      assert.deepEqual(spared, ["check the host", ...(everywhere && fault === "reboot" ? ["reboot if needed"] : [])]);
    };
    await Promise.all(faults.map(strike));
  });

  it("finishes a package and a file system that a reboot left half made", async () => {
    const host = lab.host("calm");
    const disk = { uuid: randomUUID(), mountPath: "/second", formatIfBlank: await lab.disks.plug(host) };
    await host.put(
      "/usr/local/sbin/mkfs.ext4",
      '#!/bin/sh\nrm $0; echo half >"$4"; systemctl reboot; sleep 60\n',
      0o755,
    );
    await host.ok("touch /etc/reboot-in-dpkg; : >/var/log/boots");
    await prepared(host, { packages: ["htop"], data: [disk] });
    const found = await printed(host, "wc -l </var/log/boots; dpkg -s htop | grep Status; findmnt -no FSTYPE /second");
    assert.equal(found, "2\nStatus: install ok installed\next4");
  });

  it("gets back in by itself where sshd does not come up with the new settings", async () => {
    const host = lab.host("calm");
    await prepared(host, { hardenSsh: false });
    const broken =
      "[Service]\nRestart=no\nExecStart=\nExecStart=/bin/sh -c '[ ! -e /etc/ssh/sshd_config.d/00-isthmus.conf ] || exec sleep 600; exec /usr/sbin/sshd -D'\n";
    await host.put("/etc/systemd/system/ssh.service.d/broken.conf", broken);
    assert.match(
      await refused(host, { parameters: { TRIAL_SECONDS: 5 } }),
      /^no new SSH connection came within 5 seconds/,
    );
    assert.equal(await loginMethods(host), "publickey,password");
  });

  it("does not turn off passwords where sshd requires one", async () => {
    const host = lab.host("calm");
    await host.ok("echo AuthenticationMethods publickey,password >>/etc/ssh/sshd_config");
    assert.match(await refused(host), /^sshd would not start with passwords turned off/);
  });
});
