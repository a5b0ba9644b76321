/** Machines that join a ZeroTier network whose controller is one of them, over a stand-in for its daemon: tests/kits/overlay/zerotier-one.py. */
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, statSync, truncateSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { overlaySchema, planController, planJoin, type OverlaySettings } from "@isthmus/overlay";
import { renderCommand, renderInput, type Parameters, type Script } from "@isthmus/remote/script";
import { backUpController, moveController, type Move } from "../../../cli/lib/controller/move.ts";
import { controllerScript, identityScript, joinScripts } from "../../../components/overlay/scripts/scripts.ts";
import { inOrder } from "../../kits/in-order.ts";
import { createLab, requireHosts, until, type Lab } from "../../kits/lab/hosts.ts";
import { guest, realZerotier, rootFiles, startRoot, watchLayer2 } from "../../kits/overlay/real-zerotier.ts";
import { packZerotier, type ZerotierSource } from "../../kits/overlay/zerotier-packages.ts";

const addresses = { "home-1": "10.147.17.11", "cabin-1": "10.147.17.21" } as const;
type Name = keyof typeof addresses;
const settings = (more: object): OverlaySettings =>
  overlaySchema.parse({ provider: "zerotier", cidr: "10.147.17.0/24", ...more });
const own = settings({ controller: { site: "home", node: "home-1" } });
/** So many that their rules are longer than a form may be. */
const offered = Array.from({ length: 40 }, (_, at) => ({ at: "home", port: 30_010 + at, service: `service-${at}` }));
const joinedAs = (address: string): readonly string[] => ["state=joined", `address=${address}`, "mtu=2800", "expires="];

describe("machines that join a ZeroTier network", function () {
  this.timeout(120_000);
  inOrder(this);
  const folder = mkdtempSync(join(tmpdir(), "isthmus-zerotier-"));
  const ids = new Map<string, string>();
  let source: ZerotierSource;
  let lab: Lab;
  let network: string;

  before(async function () {
    requireHosts(this);
    source = packZerotier(folder);
    const roots = realZerotier === undefined ? [] : ["root"];
    lab = await createLab(["home-1", "cabin-1", ...roots], [...source.files, ...rootFiles]);
    for (const root of roots) await startRoot(lab.host(root), [lab.host("home-1"), lab.host("cabin-1")]);
  });
  after(async () => {
    await (lab as Lab | undefined)?.destroy();
    rmSync(folder, { recursive: true, force: true });
  });

  /** What a script prints, or why it failed. `from`: another source of packages, or one with another key. */
  async function run(
    host: string,
    { script, parameters, from = {} }: { script: Script; parameters: Parameters; from?: Partial<ZerotierSource> },
  ): Promise<readonly string[]> {
    const { key, url } = { ...source, ...from };
    const text = script.text.replace(/^MAKERS_KEY='[^']+'$/m, () => `MAKERS_KEY='${key}'`);
    const told = { ...parameters, SOURCE: url };
    const call = { script: { ...script, text }, host, parameters: told, secretNames: [], user: "root" };
    const { code, stdout, stderr } = await lab
      .host(host)
      .run(renderCommand(call), { stdin: renderInput(call, {}), timeoutMs: 100_000 });
    if (code === 0) return stdout.trim().split("\n");
    const lines = stderr.split("\n").map((line) => line.replace(`[${host}] `, ""));
    return lines.filter((line) => /^(because|to fix): /.test(line));
  }

  /** Joins as the stack file says, and keeps the id that the machine tells. */
  async function joined(name: Name, { overlay = own, id = network }: { overlay?: OverlaySettings; id?: string } = {}) {
    const node = { name, overlayAddress: addresses[name], routes: [] };
    const parameters = planJoin(overlay, [node], false)?.nodes[0]?.parameters ?? {};
    const [first = "", ...rest] = await run(name, {
      script: joinScripts.zerotier,
      parameters: { ...parameters, ...(id && { NETWORK: id }) },
    });
    if (!first.startsWith("id=")) return [first, ...rest];
    ids.set(name, first.slice(3));
    return rest;
  }

  /** The controller, told of everybody whose id is known. */
  async function controlled(host = "home-1", members: Readonly<Record<string, string>> = addresses, overlay = own) {
    const sites = Object.entries(members).map(([node, address]) => ({
      site: node.split("-")[0] ?? "",
      addresses: { [node]: address },
    }));
    const parameters = planController(overlay, sites, offered)?.parameters ?? {};
    const lines = Object.entries(members).flatMap(([node, address]) =>
      ids.has(node) ? [`${ids.get(node) ?? ""} ${address} ${node.split("-")[0] ?? ""}/${node}`] : [],
    );
    return run(host, { script: controllerScript, parameters: { ...parameters, NODE: host, MEMBERS: lines } });
  }

  const records = (): Promise<string> =>
    lab.host("home-1").ok("cd /var/lib/zerotier-one/controller.d && grep -r . | sort");

  it("get ZeroTier from its makers alone, and tell their id before there is a network", async () => {
    const stranger = readFileSync("components/overlay/scripts/zerotier-key.sh", "utf8").split("'")[1] ?? "";
    const call = { script: identityScript, parameters: planController(own, [], [])?.parameters ?? {} };
    const [away, unsigned] = await Promise.all([
      run("cabin-1", { ...call, from: { url: "http://127.0.0.1:1" } }),
      run("home-1", { ...call, from: { key: stranger } }),
    ]);
    assert.match(away.join("\n"), /^state=away\nnote=http:\/\/127\.0\.0\.1:1 does not answer \(/);
    assert.match(
      unsigned.join("\n"),
      /^because: the packages at file:\/srv\/zerotier are not signed by ZeroTier's makers/,
    );
    const [told, late] = await Promise.all([run("home-1", call), joined("cabin-1", { id: "" })]);
    assert.match(told.join("\n"), /^id=[0-9a-f]{10}$/);
    ids.set("home-1", told[0]?.slice(3) ?? "");
    assert.deepEqual(late, ["state=away", "note=its network is made by the first `pulumi up -s home`"]);
  });

  it("are let in by the controller on one of them, with the addresses that the stack files state", async () => {
    const cabin = ids.get("cabin-1") ?? "";
    ids.delete("cabin-1");
    const [made = ""] = await controlled();
    network = made.replace("network=", "");
    assert.equal(network.slice(0, 10), ids.get("home-1"));
    const [home, away] = await Promise.all([joined("home-1"), joined("cabin-1")]);
    assert.deepEqual(home, joinedAs("10.147.17.11"));
    assert.deepEqual(away, [
      "state=waits",
      "note=the controller on home-1 lets it in with the next `pulumi up -s home`",
    ]);
    assert.equal(ids.get("cabin-1"), cabin);
    assert.deepEqual(await controlled(), [made]);
    assert.deepEqual(await joined("cabin-1"), joinedAs("10.147.17.21"));
  });

  // The stand-in carries no packets.
  if (realZerotier !== undefined)
    it("reach the ports that the flow rules name, and no other", async () => {
      const ask = (port: number, tries: number): string =>
        `curl -sS --max-time 3 --retry ${tries} --retry-delay 1 --retry-all-errors http://${addresses["home-1"]}:${port}/`;
      for (const port of [30_049, 30_050]) {
        await lab.host("home-1").ok(`setsid -f python3 -m http.server ${port} </dev/null >/dev/null 2>&1`);
        await lab.host("home-1").ok(ask(port, 10));
      }
      await lab.host("cabin-1").ok(ask(30_049, 10));
      await assert.rejects(lab.host("cabin-1").ok(ask(30_050, 1)), /\(28\)/);
    });

  it("carry broadcasts, and bridge, only once that is asked for", async () => {
    const [home, cabin] = [lab.host("home-1"), lab.host("cabin-1")];
    const bridged = [{ site: "cabin", node: "cabin-1", ...guest }];
    const asking = settings({ controller: { site: "home", node: "home-1", broadcasts: [9], bridged } });
    const switchedOn = async () => (await records()).match(/"(activeBridge|enableBroadcast)": ?true/g)?.length ?? 0;
    const passing = realZerotier === undefined ? undefined : await watchLayer2(home, cabin);
    assert.equal(await switchedOn(), 0);
    if (passing !== undefined) assert.equal(await passing(), "");
    await controlled("home-1", addresses, asking);
    assert.equal(await switchedOn(), 2);
    if (passing !== undefined)
      await until("both pass", async () => (await passing()) === "guest broadcast", { timeoutMs: 90_000 });
    await controlled();
    assert.equal(await switchedOn(), 0);
  });

  it("are taken up by a second run, which changes nothing, also while the controller is away", async () => {
    const before = await records();
    await controlled();
    assert.equal(await records(), before);
    await lab.host("cabin-1").separateFrom([lab.host("home-1")]);
    assert.deepEqual(await joined("cabin-1"), joinedAs("10.147.17.21"));
    await lab.host("cabin-1").separateFrom([lab.host("home-1")], false);
  });

  it("are told of an address that is taken, and of a network of nobody", async () => {
    const member = `controller/network/${network}/member/0123456789`;
    const given = `{"authorized":true,"ipAssignments":["10.147.17.12"],"name":"phone"}`;
    const auth = `-H "X-ZT1-Auth: $(cat /var/lib/zerotier-one/authtoken.secret)"`;
    await lab.host("home-1").ok(`curl -sf ${auth} -d '${given}' http://127.0.0.1:9993/${member}`);
    const before = await records();
    assert.deepEqual(await controlled("home-1", { ...addresses, "home-1": "10.147.17.12" }), [
      "because: 10.147.17.12 is taken on the overlay by member 0123456789 (phone), whom a person let in",
      "to fix: set nodes.home-1.overlay to another address, or give that member another one at the controller on home-1",
    ]);
    assert.equal(await records(), before);
    const elsewhere = { overlay: settings({ network: `${network.slice(0, 10)}ffffff` }), id: "" };
    assert.deepEqual(await joined("cabin-1", elsewhere), [
      `because: the controller ${network.slice(0, 10)} has no network ${network.slice(0, 10)}ffffff`,
      "to fix: correct overlay.network in Pulumi.yaml",
    ]);
  });

  const file = join(folder, "controller.tgz");
  const end = (node: Name) => ({
    site: node.split("-")[0] ?? "",
    node,
    access: { hosts: { [node]: { ...lab.host(node).connection, name: node } }, servers: [], machines: {}, secrets: {} },
  });
  const move = (changes: Partial<Move> = {}): Promise<void> =>
    moveController({ from: end("home-1"), to: end("cabin-1"), file, say: () => undefined, ...changes });

  it("keep their controller where a backup is damaged, or the new machine controls a network itself", async () => {
    const before = await records();
    await assert.rejects(backUpController(end("cabin-1"), file), /cabin-1 controls no network/);
    await backUpController(end("home-1"), file);
    assert.equal(statSync(file).mode & 0o777, 0o600);
    truncateSync(file, statSync(file).size - 20);
    await assert.rejects(move({ from: undefined }), /the file is no whole backup of a controller/);
    const other = "/var/lib/zerotier-one/controller.d/network/0123456789abcdef.json";
    await lab.host("cabin-1").ok(`install -D /dev/null ${other}`);
    await assert.rejects(move(), /cabin-1 controls the network 0123456789abcdef/);
    await lab.host("cabin-1").ok(`rm ${other}`);
    assert.equal(await records(), before);
  });

  it("go on with a controller that was moved to another machine, by a run that was cut off and two more", async () => {
    const to = lab.host("cabin-1");
    const cutOff = (text: string): void => {
      if (text.startsWith("Starting")) throw new Error("cut off");
    };
    await assert.rejects(move({ say: cutOff }), /cut off/);
    await move();
    await move();
    assert.deepEqual(await controlled(), [
      "because: the controller has moved from home-1 to cabin-1",
      "to fix: set overlay.controller in Pulumi.yaml to { site: cabin, node: cabin-1 }",
    ]);

    const moved = settings({ controller: { site: "cabin", node: "cabin-1" } });
    // At its site first, which knows of the other what that told before.
    const former = ids.get("home-1") ?? "";
    const replaced = ids.get("cabin-1") ?? "";
    ids.set("cabin-1", former);
    ids.delete("home-1");
    assert.deepEqual(await controlled("cabin-1"), [`network=${network}`]);
    const member = `/var/lib/zerotier-one/controller.d/network/${network}/member/${replaced}.json`;
    assert.match(await to.ok(`cat ${member}`), /"authorized": ?false/, "who had its place is put out");
    assert.deepEqual(await joined("cabin-1", { overlay: moved }), joinedAs("10.147.17.21"));
    assert.equal((await joined("home-1", { overlay: moved }))[0], "state=waits");
    assert.notEqual(ids.get("home-1"), former);
    await controlled("cabin-1");
    assert.deepEqual(await joined("home-1", { overlay: moved }), joinedAs("10.147.17.11"));
  });
});
