/** Fresh installations are prepared over real SSH, and judged by the programs that read what was written. */
import assert from "node:assert/strict";

import { scripts } from "../../../components/k3s/scripts/scripts.ts";
import { until, type Host } from "../../kits/lab/hosts.ts";
import { loginMethods, prepared, refused, runScript, useLab } from "../../kits/systems/preparing.ts";
import { fileTimes, install, kit, printed } from "../../kits/systems/systems.ts";

const asked = {
  packages: ["htop"],
  modules: ["dm_crypt"],
  sysctls: { "vm.max_map_count": 262144 },
  timeServers: ["clock.home.arpa"],
};

async function assertPrepared(host: Host): Promise<void> {
  const expected = {
    "uname -n": host.name,
    "grep -ow memory /sys/fs/cgroup/cgroup.controllers; getconf PAGESIZE": "memory\n4096",
    "tail -n +2 /proc/swaps": "",
    "ls /sys/module | xargs": "br_netfilter dm_crypt iscsi_tcp overlay",
    "sysctl -n vm.max_map_count fs.inotify.max_user_instances fs.inotify.max_user_watches | xargs":
      "262144 512 1048576",
    "systemctl is-active iscsid": "active",
    "systemctl is-active chrony systemd-timesyncd | sort | xargs": "active inactive",
    "{ dpkg-query -W htop || pacman -Q htop; } | grep -o htop": "htop",
  };
  for (const [command, output] of Object.entries(expected)) assert.equal(await printed(host, command), output, command);
  assert.equal(await loginMethods(host), "publickey");
}

describe("preparing existing machines", function () {
  this.timeout(240_000);
  const systems = ["raspberry-pi-os", "ubuntu", "arch"] as const;
  const lab = useLab([...systems, "pi"]);

  for (const system of systems) {
    it(`reports on ${system} without a change, prepares it for good, and then finds nothing to do`, async () => {
      const host = await install(lab.host(system), system);
      const fresh = await fileTimes(host);
      assert.match(await prepared(host, { ...asked, reportOnly: true }), /^differs: would turn off swap$/m);
      assert.deepEqual([await fileTimes(host), await loginMethods(host)], [fresh, "publickey,password"]);

      await prepared(host, asked);
      await assertPrepared(host);
      assert.equal(await printed(host, "wc -l </var/log/boots"), system === "raspberry-pi-os" ? "2" : "1");
      await host.powerCycle();
      await assertPrepared(host);
      const done = await fileTimes(host);
      assert.deepEqual([await prepared(host, asked), await fileTimes(host)], ["", done]);
    });
  }

  it("writes what apt and systemd read as it is meant", async () => {
    const pi = lab.host("raspberry-pi-os");
    await pi.put("/etc/apt/apt.conf.d/50unattended-upgrades", 'Unattended-Upgrade::Automatic-Reboot "true";\n');
    const apt = "apt-config shell A APT::Periodic::Unattended-Upgrade B Unattended-Upgrade::Automatic-Reboot";
    assert.equal(await printed(pi, apt), "A='1'\nB='false'");
    assert.match(await printed(pi, "systemd-analyze cat-config systemd/timesyncd.conf"), /^NTP=clock.home.arpa$/m);
  });

  it("names a package, module or sysctl that does not exist, and keeps it from the next boot", async () => {
    const host = lab.host("ubuntu");
    assert.match(await refused(host, { packages: ["hpot"] }), /^hpot could not be installed \(E: Unable to locate/);
    assert.match(await refused(lab.host("arch"), { packages: ["hpot"] }), /target not found: hpot/);
    assert.match(await refused(host, { modules: ["hpot"] }), /cannot load the module hpot$/);
    assert.match(await refused(host, { sysctls: { "net.hpot": 1 } }), /does not accept net.hpot=1/);
    await host.ok("! grep -r hpot /etc/modules-load.d /etc/sysctl.d");
  });

  it("holds the machine to what is declared of it", async () => {
    const host = lab.host("ubuntu");
    assert.match(await refused(host, { parameters: { ARCHITECTURE: "riscv" } }), /but is declared as riscv$/);
    assert.match(await prepared(host, { parameters: { MEMORY_MIB: 2 ** 30 } }), /^warning: .*machine.memory`$/m);
  });

  it("sends apt, pacman, curl and the unit of k3s through a proxy, until it is removed", async () => {
    const [proxy, ubuntu, arch] = [lab.host("raspberry-pi-os"), lab.host("ubuntu"), lab.host("arch")];
    // Only the proxy knows the mirrors' names.
    await proxy.ok(`printf '${ubuntu.address} apt.test\\n${arch.address} pacman.test\\n' >>/etc/hosts
      printf 'Port 3128\\nLogFile "/tmp/proxy.log"\\n' >/tmp/proxy.conf; tinyproxy -c /tmp/proxy.conf >/dev/null 2>&1`);
    await ubuntu.ok(`${kit}/publish.sh 1 jq; sed -i 's,file:[^ ]*,http://apt.test,' /etc/apt/sources.list`);
    await arch.ok(`${kit}/publish.sh 1 jq; pacman -Syy; sed -i.file 's,file:.*,http://pacman.test,' /etc/pacman.conf`);
    const httpProxy = { url: `http://${proxy.address}:3128` };
    for (const host of [ubuntu, arch]) {
      await host.ok("echo silent >/root/.curlrc; setsid -f python3 -m http.server -d /srv/packages 80 >/dev/null 2>&1");
      await until("the mirror answers", async () => (await host.run("curl localhost")).code === 0);
      assert.match(await prepared(host, { httpProxy, packages: ["jq"] }), /^changed: install jq$/m);
      await host.ok("curl -f apt.test/Packages && curl -f localhost");
    }
    await ubuntu.put(
      "/etc/systemd/system/k3s.service",
      "[Service]\nType=oneshot\nExecStart=/usr/bin/curl -qf apt.test\n",
    );
    await ubuntu.ok("systemctl start k3s");
    assert.match(await prepared(ubuntu), /^warning: needs a reboot/m);
    assert.equal(
      await printed(ubuntu, "! systemctl start k3s && ! apt-config dump | grep 3128 && cat /root/.curlrc"),
      "silent",
    );
  });

  it("updates Arch with pacman, through that proxy, and sees that a new kernel needs a reboot", async () => {
    const host = lab.host("arch");
    const node = { NODE: host.name, ROLE: "agent" };
    const look = async (): Promise<string> => (await runScript(host, scripts.osUpdates, node)).stdout;
    await host.ok(`${kit}/publish.sh 2 htop linux; touch /var/lib/pacman/db.lck`);
    assert.match(await look(), /"packages": \["htop","linux"\], "rebootRequired": false/);
    assert.equal((await host.run("pacman -Qu")).stdout, "", "looking leaves the system's database alone");
    assert.match((await runScript(host, scripts.updateOs, node)).stderr, /because: .*unable to lock database/);
    await host.ok("touch -d 2001-01-01 /var/lib/pacman/db.lck");
    assert.match((await runScript(host, scripts.updateOs, node)).stderr, /packages set up: 2/);
    assert.match(await look(), /"failure": "", "packages": \[\], "rebootRequired": true/);
  });

  it("reboots no Pi that may not come back, may not be rebooted or is a node, and none twice", async () => {
    const host = await install(lab.host("pi"), "raspberry-pi-os");
    await host.ok("echo 'LABEL=gone /mnt ext4 defaults 0 2' >>/etc/fstab; systemctl disable ssh");
    await host.ok("mount -t tmpfs none /sys/fs && cd /sys/fs && mkdir -p btrfs/a && echo 16384 >btrfs/a/sectorsize");
    assert.match(await refused(host), /sectors above 4 KiB.*\n.*sshd would not start after it\n.*requires \/mnt/);
    await host.ok("umount /sys/fs");
    await host.ok(
      "sed -i /gone/d /etc/fstab; systemctl enable ssh; echo '[Service]' >/etc/systemd/system/k3s-agent.service",
    );
    assert.match(await prepared(host), /^warning: needs a reboot: npx isthmus update-os/m);
    await host.ok("rm /etc/systemd/system/k3s-agent.service /run/reboot-required; [ $(uname -n) = raspberrypi ]");
    assert.match(await refused(host, { reboot: false }), /needs a reboot to get the memory cgroup and 4 KiB pages/);
    await host.ok("touch /boot/another-disk-boots");
    assert.equal(await refused(host), "the kernel still lacks the memory cgroup after a reboot");
    assert.equal(await printed(host, "wc -l </var/log/boots"), "2");
  });
});
