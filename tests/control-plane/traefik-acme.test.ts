/** k3s' Traefik orders a certificate from Pebble, Let's Encrypt's server for tests, and proves the name in a real BIND. With `--full` alone. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { getAt } from "@isthmus/core";
import type { ServicePlan } from "../../plan/service-plans.ts";
import { startCluster, type Cluster } from "../kits/control-plane/cluster.ts";
import { Programs } from "../kits/control-plane/processes.ts";
import { fleetWith } from "../kits/fleets/edited.ts";
import { inOrder } from "../kits/in-order.ts";
import { until } from "../kits/lab/command.ts";
import { login, TraefikLab } from "../kits/traefik/lab.ts";
import { afterwards } from "../services/afterwards.ts";
import { ask } from "../services/ask.ts";
import { installMissing } from "../services/installed.ts";
import { programsMissing, requireAll } from "../services/programs.ts";
import { requireAllParts } from "./default-stacks.ts";

const host = "weather.example.com";
const tsigKey = Buffer.from("a key of thirty-two characters..").toString("base64");
/** Fixed, as they are part of the flags that are kept of the chart. */
const servers = { address: "127.0.0.1", dns: 15_353, acme: 14_000, management: 15_000 } as const;

const acme = {
  email: "me@example.com",
  server: `https://${servers.address}:${servers.acme}/dir`,
  nameservers: [`${servers.address}:${servers.dns}`],
  rfc2136: { server: servers.address, port: servers.dns, key: { name: "cabin", secret: "tsigKey" } },
};

const ingress = {
  apiVersion: "networking.k8s.io/v1",
  kind: "Ingress",
  metadata: {
    name: "by-acme",
    namespace: "weather",
    annotations: { "traefik.ingress.kubernetes.io/router.tls.certresolver": "letsencrypt" },
  },
  spec: {
    ingressClassName: "traefik",
    rules: [
      {
        host,
        http: {
          paths: [{ path: "/", pathType: "Prefix", backend: { service: { name: "whoami", port: { number: 80 } } } }],
        },
      },
    ],
  },
};

const whenFull = process.env["ISTHMUS_FULL"] === "1" ? describe : (): void => undefined;

whenFull("ACME in the pod of k3s' Traefik", function () {
  this.timeout(600_000);
  inOrder(this);
  const undo = afterwards(this);
  let lab: TraefikLab;
  let cluster: Cluster;
  let programs: Programs;
  let service: ServicePlan;
  let root: string;

  before(async function () {
    const debian = { named: "apt-get install bind9", pebble: "apt-get install pebble" };
    requireAll(this, [...installMissing("traefik"), ...programsMissing(debian)]);
    const edit = {
      replace: "k3s-traefik: {",
      with: `with-acme: { service: k3s-traefik, acme: ${JSON.stringify(acme)},`,
    };
    const { services } = fleetWith("ways-in", [{ file: "Pulumi.cabin.yaml", ...edit }]).sites.find(
      ({ facts }) => facts.name === "cabin",
    )!;
    service = services.find(({ instance }) => instance === "with-acme")!;
    const backend = createServer((_, response) => response.end());
    await once(backend.listen(0, "127.0.0.1"), "listening");
    undo(() => backend.close());
    cluster = await startCluster(requireAllParts(this), { serviceCidr: "10.43.0.0/16" });
    undo(() => cluster.stop());
    lab = new TraefikLab(cluster, (backend.address() as AddressInfo).port);
    await lab.deploy(services);
    await cluster.api.apply(ingress);
    programs = new Programs();
    undo(() => programs.stop());
    startBind(programs);
    root = await startPebble(programs, lab);
  });

  /** Starts Traefik with the variables of the planned Secret, and waits until it shows a certificate from Pebble. */
  async function serves(): Promise<void> {
    const data = getAt(
      service.objects.find(({ id }) => id === "acme"),
      "manifest.stringData",
    ) as object;
    const variables = Object.entries(data).map(
      ([name, value]) => [name, typeof value === "string" ? value : tsigKey] as const,
    );
    const trusted = { LEGO_CA_CERTIFICATES: join(programs.folder, "ca.crt") };
    // It would look for its proof at port 53 of the zone's name servers. Pebble still checks it.
    const flags = ["--certificatesResolvers.letsencrypt.acme.dnsChallenge.propagation.disableANSChecks=true"];
    const traefik = await lab.start(service, { environment: { ...Object.fromEntries(variables), ...trusted }, flags });
    const visit = { host: lab.address, port: 8443, servername: host, headers: { host }, auth: login, ca: root };
    try {
      await until(host, async () => (await ask(visit, undefined)).status === 200, { timeoutMs: 120_000, everyMs: 500 });
    } catch (error) {
      throw new Error(traefik.said().slice(0, 5000), { cause: error });
    } finally {
      await traefik.stop();
    }
  }

  it("gets a certificate for an Ingress that names the resolver", async () => {
    await serves();
    assert.match(programs.said("named"), /adding an RR at '_acme-challenge\.weather\.example\.com' TXT/);
  });

  it("has it from its volume after a restart, while the certificate authority is away", async () => {
    await programs.end("pebble");
    await serves();
  });
});

function startBind(programs: Programs): void {
  const { folder } = programs;
  const records = ["$TTL 60", "@ SOA ns hostmaster ( 1 3600 600 604800 60 )", "@ NS ns", `ns A ${servers.address}`];
  writeFileSync(join(folder, "zone"), `${records.join("\n")}\n`);
  const settings = [
    `options { directory "${folder}"; pid-file none; session-keyfile none; dnssec-validation no; recursion no;`,
    `listen-on port ${servers.dns} { ${servers.address}; }; listen-on-v6 { none; }; }; controls {};`,
    `key "cabin" { algorithm hmac-sha256; secret "${tsigKey}"; };`,
    `zone "example.com" { type primary; file "zone"; update-policy { grant cabin zonesub TXT; }; };`,
  ];
  writeFileSync(join(folder, "named.conf"), settings.join("\n"));
  programs.start("named", "named", ["-g", "-c", join(folder, "named.conf")]);
}

/** @returns the root of the certificates that it issues */
async function startPebble(programs: Programs, { authority }: TraefikLab): Promise<string> {
  const { address } = servers;
  for (const [name, text] of Object.entries(authority.issueFor([], [address])))
    writeFileSync(join(programs.folder, name), text);
  const pebble = {
    listenAddress: `${address}:${servers.acme}`,
    managementListenAddress: `${address}:${servers.management}`,
    certificate: "tls.crt",
    privateKey: "tls.key",
  };
  writeFileSync(join(programs.folder, "pebble.json"), JSON.stringify({ pebble }));
  // By default it waits and refuses requests at random.
  const steady = ["PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0"];
  programs.start("pebble", "env", [
    ...steady,
    "pebble",
    "-config",
    "pebble.json",
    "-dnsserver",
    `${address}:${servers.dns}`,
  ]);
  const root = () =>
    ask({ host: address, port: servers.management, path: "/roots/0", ca: authority.certificate }, undefined);
  await until("Pebble answers", async () => (await root()).status === 200);
  return (await root()).text;
}
