/** The witness's script over real SSH, with Debian's nginx, Pushgateway, Prometheus and Alertmanager. */
import assert from "node:assert/strict";

import { heartbeatUrl, hostScripts, planWitness, witnessParameters, witnessSchema } from "@isthmus/hosts";
import { alertmanagerConfig } from "../../../components/hosts/witness/configuration.ts";
import { until } from "../../kits/lab/hosts.ts";
import { loginMethods, runWithSecrets, useLab } from "../../kits/systems/preparing.ts";
import { fileTimes, install, kit, printed } from "../../kits/systems/systems.ts";
import { packagesMissing, requireAll } from "../../services/programs.ts";

const programs = ["nginx", "prometheus", "prometheus-alertmanager", "prometheus-pushgateway"];

/** Writes down what it is sent, a line each. */
const receiver = `
import http.server
class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode().strip()
        print(self.path, body, flush=True)
        self.send_response(200)
        self.end_headers()
http.server.HTTPServer(("", 8080), Handler).serve_forever()
`;

describe("the witness", function () {
  this.timeout(300_000);
  before(function () {
    requireAll(
      this,
      packagesMissing({ "prometheus-pushgateway": "prometheus-pushgateway", amtool: "prometheus-alertmanager" }),
    );
  });
  const lab = useLab(["witness", "home", "cabin"]);
  const witness = () => lab.host("witness");

  function setUp({ overlay = witness().address, base = `http://${lab.host("home").address}:8080` } = {}) {
    const urls = { discord: `${base}/discord-canary`, webhook: `${base}/webhook-canary` };
    const machine = { hostKey: witness().connection.hostKey };
    const settings = witnessSchema.parse({
      managedBy: "home",
      overlay,
      machine,
      alerts: { discord: "a", webhook: "b" },
    });
    const sites = ["home", "cabin"].map((name) => ({ name, addresses: [lab.host(name).address] }));
    const plan = { ...planWitness(settings, { sites, user: "root", from: "test#" }), silentSeconds: 4 };
    const secrets = { ALERTMANAGER_CONFIG: alertmanagerConfig(urls, "1s"), ALERT_URLS: Object.values(urls).join("\n") };
    return runWithSecrets(witness(), { script: hostScripts.witness, parameters: witnessParameters(plan) }, secrets);
  }
  const call = (from: string, site: string, method = "POST") =>
    lab
      .host(from)
      .ok(
        `curl -s -o /dev/null -w '%{http_code}' -X ${method} --json '{"version":"4"}' ${heartbeatUrl({ overlay: witness().address }, site)}`,
      );
  const heard = (pattern: RegExp) =>
    until(`a message like ${String(pattern)}`, async () => pattern.test(await lab.host("home").ok("cat /tmp/heard")), {
      timeoutMs: 200_000,
      everyMs: 300,
    });
  const alerting = async () => {
    const answer = await witness().ok("curl -s 127.0.0.1:19090/api/v1/alerts");
    const { alerts } = (JSON.parse(answer) as { data: { alerts: { labels: { site: string } }[] } }).data;
    return alerts.map(({ labels }) => labels.site).join();
  };

  before(async () => {
    await install(witness(), "ubuntu");
    await witness().ok(`${kit}/publish.sh 1 needrestart ${programs.join(" ")}`);
    await lab.host("home").put("/root/receiver.py", receiver);
    await lab.host("home").ok("setsid -f python3 /root/receiver.py >/tmp/heard 2>/dev/null");
    const calling = `while sleep 0.5; do [ -e /tmp/silent ] || curl -d "" ${witness().address}:9099/cabin; done`;
    await lab.host("cabin").ok(`setsid -f sh -c '${calling}' >/dev/null 2>&1`);
  });

  it("is refused off the overlay before anything changes, and with a secret that is no URL without showing it", async () => {
    const fresh = await fileTimes(witness());
    assert.match((await setUp({ overlay: "100.64.0.9" })).stderr, /because: this host does not have the address 100/);
    assert.equal(await fileTimes(witness()), fresh);
    const { stdout, stderr } = await setUp({ base: "ntfy.sh" });
    assert.match(stderr, /because: Alertmanager does not accept/);
    assert.doesNotMatch(stdout + stderr, /canary/);
  });

  it("is set up, sends a test alert, and then finds nothing to do", async () => {
    const { status, stderr } = await setUp();
    assert.equal(status, 0, stderr);
    await heard(/^\/discord-canary .*WitnessTest/m);
    const files = async () => (await fileTimes(witness())).replaceAll(/^\/var\/lib\/isthmus-witness.*\n?/gm, "");
    const done = await files();
    assert.deepEqual([(await setUp()).stdout, await files()], ["", done]);
    assert.equal(await loginMethods(witness()), "publickey");
  });

  it("opens one port, where a site can speak only for itself, and keeps its secrets from other users", async () => {
    const open = await printed(witness(), "ss -Hlntu | awk '$5 !~ /^127|:22$/ { print $5 }'");
    assert.equal(open, `${witness().address}:9099`);
    const answers = [
      call("home", "home"),
      call("home", "cabin"),
      call("home", "metrics"),
      call("home", "home", "DELETE"),
    ];
    assert.deepEqual(await Promise.all(answers), ["200", "403", "404", "405"]);
    await witness().ok("! setpriv --reuid 1 grep -rs canary /etc /var/lib/isthmus");
  });

  it("has units that systemd accepts, and rates as confined", async () => {
    const units = "/etc/systemd/system/isthmus-witness-*.service";
    assert.doesNotMatch(await witness().ok(`systemd-analyze verify ${units} 2>&1`), /isthmus-witness/);
    await witness().ok(`systemd-analyze security --offline=true --threshold=20 ${units}`);
  });

  it("tells of a site that stops calling", async () => {
    await until("only home, which has not been calling, is missed", async () => (await alerting()) === "home", {
      timeoutMs: 120_000,
    });
    // An alert that fires before that is sent again only after a minute.
    await until("Prometheus has found Alertmanager", async () =>
      (await witness().ok("curl -s 127.0.0.1:19090/api/v1/alertmanagers")).includes("19093"),
    );
    await lab.host("cabin").ok("touch /tmp/silent");
    await heard(/^\/webhook-canary .*"status":"firing".*cabin is silent/m);
    await heard(/^\/discord-canary .*cabin is silent/m);
  });

  it("goes on after a power cut, and hears that site again", async () => {
    await witness().powerCycle();
    await lab.host("cabin").ok("rm /tmp/silent");
    await until("only home is missed", async () => (await alerting().catch(() => "")) === "home", {
      timeoutMs: 120_000,
    });
  });
});
