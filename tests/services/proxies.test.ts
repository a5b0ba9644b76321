/** The two proxies that narrow a port, as the real nginx runs them. Behind each, a server notes what gets through. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { createServer, type RequestListener, type Server } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { join } from "node:path";
import { getAt } from "@isthmus/core";
import { execa } from "execa";
import { listAt, type Json } from "../../cli/lib/charts/kubernetes.ts";
import type { SitePlan } from "../../plan/plans.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { until } from "../kits/lab/command.ts";
import { PodLab } from "../kits/pods/lab.ts";
import type { Pod, PodSpec } from "../kits/pods/pod.ts";
import { afterwards } from "./afterwards.ts";
import { Authority } from "./certificates.ts";
import { objectOf, project, siteOf } from "./default-stacks.ts";
import { heldIn } from "./held.ts";
import { packagesMissing, requireAll, rootMissing } from "./programs.ts";

const programs = { nginx: "nginx-core", bwrap: "bubblewrap", openssl: "openssl", ip: "iproute2", curl: "curl" };

async function status(...args: readonly string[]): Promise<string> {
  const quiet = ["-s", "-o", "/dev/null", "-w", "%{http_code}", "--path-as-is"];
  return (await execa("curl", [...quiet, ...args], { reject: false, extendEnv: false })).stdout;
}

describe("proxies in front of ports that serve too much", function () {
  const later = afterwards(this);
  let lab: PodLab;
  let usr: string;
  const arrived: string[] = [];
  const note: RequestListener = ({ method, url, headers }, answer) => {
    arrived.push([method, url, headers.authorization].filter(Boolean).join(" "));
    answer.end();
  };

  before(async function () {
    requireAll(this, [...rootMissing(), ...packagesMissing(programs)]);
    lab = await PodLab.create();
    later(() => lab.remove());
    lab.resolve(lab.ownAddress, ["harbor.harbor.svc.cluster.local"]);
    usr = await lab.image("nginx", { programs: { "bin/nginx": '#!/bin/sh\nexec /usr/sbin/nginx "$@"\n' } });
  });

  async function listen(server: Server, port: number): Promise<void> {
    await new Promise<void>((resolve) => server.listen(port, lab.ownAddress, resolve));
    later(() => server.close());
  }

  async function started(site: SitePlan, name: string, more: PodSpec["held"] = {}): Promise<Pod> {
    const { metadata, spec } = objectOf(site, "Deployment", name);
    const namespace = metadata.namespace ?? "";
    const held = { ...heldIn(site, namespace, { generated: () => "drawn" }), ...more };
    const pod = await lab.pod({ name, namespace, usr, held, spec: getAt(spec, "template.spec") as Json });
    await pod.start();
    return pod;
  }

  const answers = (pod: Pod, ask: () => Promise<string>) =>
    until("nginx answers", async () => (await ask()) !== "000").catch(() => assert.fail(pod.said));

  it("lets Prometheus get Longhorn's metrics, and nothing of its API", async () => {
    const site = siteOf("site-a");
    const [told] = listAt(objectOf(site, "PodMonitor", "longhorn"), "spec", "podMetricsEndpoints");
    await listen(createServer(note), 9500);
    const pod = await started(site, "monitoring-scrape-proxy");
    const proxy = ["--proxy", `http://${pod.address}:${new URL(String(told?.["proxyUrl"])).port}`];
    const ask = (path: string, ...more: string[]) => status(...proxy, ...more, `http://${lab.ownAddress}:9500${path}`);
    await answers(pod, () => ask("/"));

    assert.equal(await ask(String(told?.["path"])), "200");
    assert.equal(await ask("/v1/volumes/../../metrics?action=detach", "-u", "a:b"), "200");
    assert.equal(await ask("/metrics", "-X", "DELETE"), "403");
    for (const path of ["/v1/volumes", "/metrics/../v1/volumes", "/metrics%2f..%2fv1"])
      assert.equal(await ask(path), "403", path);
    assert.equal(await ask("/v1/volumes", "--proxytunnel"), "000");
    assert.deepEqual(arrived.splice(0), ["GET /metrics", "GET /metrics"]);
  });

  it("lets only the replica through to Harbor, and only to read", async () => {
    const [site] = fleetOrRefuse(join(project, "config/fixtures/valid/replica-and-telemetry")).sites;
    assert.ok(site);
    const authority = new Authority(join(lab.folder, "authority"));
    const ca = join(lab.folder, "ca.crt");
    writeFileSync(ca, authority.certificate);
    const issued = (name: string) => authority.issue(objectOf(site, "Certificate", name));
    const { "tls.crt": cert, "tls.key": key } = issued("harbor-tls");
    await listen(createTlsServer({ cert, key }, note), 443);
    const pod = await started(site, "harbor-replication", {
      "Secret/harbor-replication-tls": issued("harbor-replication-tls"),
    });
    const host = "images.home.home.arpa:8443";
    const ask = (path: string, ...more: string[]) =>
      status("--cacert", ca, "--resolve", `${host}:${pod.address}`, ...more, `https://${host}${path}`);
    await answers(pod, () => ask("/"));

    const replica = "robot$isthmus_replica:Hb1drawn";
    const strangers = [[], ["-u", `${replica}x`], ["-u", "admin:Hb1drawn"], ["-H", "Authorization: Bearer any"]];
    for (const login of strangers) assert.equal(await ask("/v2/public/a/manifests/1", ...login), "401");
    for (const method of ["PUT", "POST", "DELETE"])
      assert.equal(await ask("/v2/a", "-u", replica, "-X", method), "405");
    assert.equal(await ask("/service/token", "-u", replica), "404");
    assert.deepEqual(arrived, []);

    // As Harbor's client does it: the password goes out only after a challenge that names a scheme.
    assert.equal(await ask("/v2/", "--anyauth", "-u", replica), "200");
    assert.equal(await ask("/api/v2.0/projects/apps/repositories/a%252Fb/artifacts?page=2", "-u", replica), "200");
    const login = `Basic ${btoa(replica)}`;
    assert.deepEqual(arrived, [
      `GET /v2/ ${login}`,
      `GET /api/v2.0/projects/apps/repositories/a%252Fb/artifacts?page=2 ${login}`,
    ]);
  });
});
