import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import process from "node:process";
import type { Alert, ClaimOf } from "@isthmus/core";
import { probes } from "@isthmus/observability";
import { stringify } from "yaml";
import { alertsFire, type Series } from "../kits/alerts/promtool.ts";
import { run, until } from "../kits/lab/command.ts";
import { renderService } from "../kits/proofs/chart-values.ts";
import { contextOf, siteFacts } from "../kits/proofs/site-facts.ts";
import { afterwards } from "./afterwards.ts";
import { Authority } from "./certificates.ts";
import { asNobody, giveAll, workFolder } from "./process.ts";
import { packagesMissing, requireAll, rootMissing } from "./programs.ts";

const programs = {
  "prometheus-blackbox-exporter": "prometheus-blackbox-exporter",
  promtool: "prometheus",
  openssl: "openssl",
  curl: "curl",
  ip: "iproute2",
};

const pages = {
  wiki: "https://127.0.0.1:8443/",
  healthy: "http://127.0.0.1:9115/-/healthy",
  missing: "https://127.0.0.1:8443/by-nobody-we-know",
};
/** Another site with a node that answers and one that does not: nobody else is in the tests' own network. */
const peer = {
  name: "site-b",
  domain: "site-b.home.arpa",
  nodes: [
    { name: "on", address: "127.0.0.2" },
    { name: "off", address: "10.255.0.1" },
  ],
};
const context = contextOf(probes, {
  args: { pages: [{ url: pages.wiki, certificate: "site" }, { url: pages.healthy }, { url: pages.missing }] },
  site: siteFacts({ peers: [peer] }),
});
const claimed = probes.claims?.(context)[0]?.ask as ClaimOf<"metrics">;
const rules = claimed.alerts.map(({ severity, summary, description, runbook, ...alert }): Alert => ({
  ...alert,
  labels: { severity },
  annotations: { summary, description, runbook_url: runbook as Alert["annotations"]["runbook_url"] },
}));

describe("the way to another site and to pages, by the real Blackbox exporter", function () {
  const later = afterwards(this);
  const network = `isthmus-probes-${String(process.pid)}`;
  const within = (...command: readonly string[]): string =>
    execFileSync("ip", ["netns", "exec", network, ...command], { encoding: "utf8" });
  const begin = (program: string, ...args: readonly string[]): void => {
    const [command, rest] = asNobody(program, args);
    const child = spawn("ip", ["netns", "exec", network, command, ...rest], { stdio: "ignore" });
    later(() => child.kill("SIGKILL"));
  };
  /** Everything that was measured, as the monitor labels it. */
  const measured: Record<string, string> = {};
  const seriesOf = (name: string, labels: Readonly<Record<string, string>>, value: string): Series => {
    const found = Object.keys(measured).find(
      (one) =>
        one.startsWith(`${name}{`) && Object.entries(labels).every(([key, is]) => one.includes(`${key}="${is}"`)),
    );
    assert.ok(found !== undefined, `the exporter gave no ${name} of ${JSON.stringify(labels)}`);
    return { [found]: value };
  };

  before(async function () {
    requireAll(this, [...rootMissing(), ...packagesMissing(programs)]);
    const folder = workFolder("probes");
    later(() => {
      folder.remove();
    });
    const { config, podSecurityContext } = renderService(probes, context).releases[0]!.values as {
      readonly config: object;
      readonly podSecurityContext: { readonly sysctls: readonly { readonly name: string; readonly value: string }[] };
    };
    execFileSync("ip", ["netns", "add", network]);
    later(() => execFileSync("ip", ["netns", "delete", network]));
    within("ip", "link", "set", "lo", "up");
    for (const { name, value } of podSecurityContext.sysctls) within("sysctl", "-qw", `${name}=${value}`);

    const authority = new Authority(join(folder.path, "authority"));
    const { "tls.crt": certificate, "tls.key": key } = authority.issueFor([], ["127.0.0.1"]);
    writeFileSync(join(folder.path, "tls.pem"), `${certificate}\n${key}`);
    const file = join(folder.path, "blackbox.yaml");
    writeFileSync(file, stringify(config).replaceAll("/authority/", `${folder.path}/authority/`));
    giveAll(folder.path);
    begin("openssl", "s_server", "-accept", "8443", "-www", "-cert", join(folder.path, "tls.pem"));
    begin("prometheus-blackbox-exporter", `--config.file=${file}`);
    const asked = ["netns", "exec", network, "curl", "-sf", pages.healthy];
    await until("it answers", async () =>
      run("ip", asked).then(
        () => true,
        () => false,
      ),
    );

    for (const { parameters, labels } of claimed.targets[0]?.asks ?? []) {
      const address = `http://127.0.0.1:${String(claimed.targets[0]?.port)}${claimed.targets[0]?.path ?? ""}?${String(new URLSearchParams(parameters))}`;
      const added = Object.entries(labels).map(([name, value]) => `${name}="${value}"`);
      for (const line of within("curl", "-sf", address).split("\n")) {
        const [, name, own, value] = /^(\w+)(?:\{(.*)\})? (\S+)$/.exec(line) ?? [];
        if (name === undefined || value === undefined) continue;
        measured[`${name}{${[...added, ...(own === undefined ? [] : [own])].join(",")}}`] = value;
      }
    }
  });

  it("is told from what does not answer, without a capability and with the site's own authority", () => {
    const success = Object.entries(measured).filter(([name]) => name.startsWith("probe_success"));
    assert.deepEqual(Object.fromEntries(success), {
      'probe_success{probe="link",peer="site-b",node="on"}': "1",
      'probe_success{probe="link",peer="site-b",node="off"}': "0",
      [`probe_success{probe="page",page="${pages.wiki}"}`]: "1",
      [`probe_success{probe="page",page="${pages.healthy}"}`]: "1",
      [`probe_success{probe="page",page="${pages.missing}"}`]: "0",
    });
  });

  it("alerts where no node of a site answers, and not where one is off", () => {
    const of = (node: string, values: string) => seriesOf("probe_success", { node }, values);
    alertsFire({ rules }, { ...of("on", "1x20 0x10"), ...of("off", "0x30") }, [
      { alert: "SiteSilent", at: "20m", labels: [] },
      { alert: "SiteSilent", at: "27m", labels: [{ peer: "site-b" }] },
    ]);
  });

  it("alerts where the link loses packets or is slow, not where it is gone", () => {
    const loses = seriesOf("probe_success", { node: "on" }, "1 1 1 1 0 1 1 1 1 0 ".repeat(6));
    alertsFire({ rules }, loses, [{ alert: "LinkLosesPackets", at: "45m", labels: [{ peer: "site-b" }] }]);
    alertsFire({ rules }, seriesOf("probe_success", { node: "on" }, "0x60"), [
      { alert: "LinkLosesPackets", at: "45m", labels: [] },
    ]);
    const takes = (seconds: string) => seriesOf("probe_icmp_duration_seconds", { node: "on", phase: "rtt" }, seconds);
    alertsFire({ rules }, takes("0.3x60"), [{ alert: "LinkSlow", at: "45m", labels: [{ peer: "site-b" }] }]);
    alertsFire({ rules }, takes("0.1x60"), [{ alert: "LinkSlow", at: "45m", labels: [] }]);
  });

  it("alerts where a page is down, and before its certificate ends", () => {
    const { wiki, missing } = pages;
    alertsFire({ rules }, seriesOf("probe_success", { page: missing }, "0x10"), [
      { alert: "PageDown", at: "7m", labels: [{ probe: "page", page: missing }] },
    ]);
    const ends = (days: number) =>
      seriesOf("probe_ssl_earliest_cert_expiry", { page: wiki }, `${String(days * 86_400)}x90`);
    const labels = [{ probe: "page", page: wiki }];
    alertsFire({ rules }, ends(13), [{ alert: "PageCertificateEnds", at: "70m", labels }]);
    alertsFire({ rules }, ends(15), [{ alert: "PageCertificateEnds", at: "70m", labels: [] }]);
  });
});
