import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, get, type IncomingMessage } from "node:http";
import type { RequestOptions } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { getAt } from "@isthmus/core";
import type { KubernetesObject } from "../../cli/lib/charts/kubernetes.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { startCluster, type Cluster } from "../kits/control-plane/cluster.ts";
import { withGateway } from "../kits/control-plane/crds.ts";
import { login, TraefikLab } from "../kits/traefik/lab.ts";
import { afterwards } from "../services/afterwards.ts";
import { ask } from "../services/ask.ts";
import { installMissing } from "../services/installed.ts";
import { requireAll } from "../services/programs.ts";
import { requireAllParts, root } from "./default-stacks.ts";

const services = fleetOrRefuse(join(root, "config/fixtures/valid/ways-in")).sites.flatMap((site) => site.services);

const hostsOf = {
  public: ["shop.example.org", "stock.example.org"],
  tunnel: ["blog.example.com", "ingress.example.com", ...(withGateway ? ["route.apps.example.com"] : [])],
  private: ["office.home.home.arpa", "ingress.home.arpa", ...(withGateway ? ["route.apps.home.arpa"] : [])],
  admin: ["drafts.home.home.arpa"],
  "k3s-traefik": ["weather.cabin.home.arpa"],
} as const;

/** Echoes the headers; at /verify it is a login service that knows one session. */
const backend = createServer(({ url, headers }, response) => {
  if (url === "/verify") response.writeHead(headers.cookie === "session" ? 200 : 401, { "Remote-User": "ada" });
  response.end(JSON.stringify(headers));
});

/** As cert-manager makes it of the issuer's solver: https://github.com/cert-manager/cert-manager/blob/v1.21.1/pkg/issuer/acme/http/ingress.go */
function challenge(name: string, labels: Record<string, string>): KubernetesObject {
  const issuer = services.flatMap(({ objects }) => objects).find(({ id }) => id === "issuer-public");
  const solver = getAt(issuer, "manifest.spec.acme.solvers.1.http01.ingress");
  const annotations = {
    "kubernetes.io/ingress.class": String(getAt(solver, "class")),
    ...(getAt(solver, "ingressTemplate.metadata.annotations") as object),
  };
  const paths = [
    {
      path: `/.well-known/acme-challenge/${name}`,
      pathType: "Exact",
      backend: { service: { name: "whoami", port: { number: 80 } } },
    },
  ];
  const spec = { rules: [{ host: "stock.example.org", http: { paths } }] };
  return {
    apiVersion: "networking.k8s.io/v1",
    kind: "Ingress",
    metadata: { name, namespace: "shop", labels, annotations },
    spec,
  };
}

describe("the real Traefik, with the planned routes in a real API server", function () {
  const undo = afterwards(this);
  let cluster: Cluster;
  let lab: TraefikLab;
  let clients = 0;

  before(async function () {
    requireAll(this, installMissing("traefik"));
    cluster = await startCluster(requireAllParts(this), { serviceCidr: "10.43.0.0/16" });
    undo(() => cluster.stop());
    await once(backend.listen(0, "127.0.0.1"), "listening");
    undo(() => backend.close());
    lab = new TraefikLab(cluster, (backend.address() as AddressInfo).port);
    await lab.deploy(services);
    await cluster.api.apply(challenge("unlabelled", {}));
    await cluster.api.apply(challenge("token", { "acme.cert-manager.io/http01-solver": "true" }));
  });

  /** By default a new client of the site's network, with every login. */
  function visit(
    host: string,
    { headers, ...options }: Omit<RequestOptions, "headers"> & { headers?: Record<string, string> } = {},
  ) {
    const client = `127.0.20.${(clients++ % 250) + 1}`;
    const tls = { host: lab.address, port: 8443, servername: host, ca: lab.authority.certificate, timeout: 20_000 };
    return ask(
      {
        ...tls,
        localAddress: client,
        auth: login,
        headers: { host, cookie: "session", "x-forwarded-for": client, ...headers },
        ...options,
      },
      undefined,
    );
  }
  const status = async (...args: Parameters<typeof visit>) => (await visit(...args)).status;

  async function plain(host: string, path: string): Promise<IncomingMessage> {
    const [response] = (await once(
      get({ host: lab.address, port: 8000, path, headers: { host }, agent: false }),
      "response",
    )) as [IncomingMessage];
    return response.resume();
  }

  /** The statuses of 30 requests at once. */
  const burst = async (one: (index: number) => Promise<number>) =>
    new Set(await Promise.all(Array.from({ length: 30 }, (_, index) => one(index))));

  /** Runs an instance for a suite, and checks what holds for all of them. */
  function running(instance: keyof typeof hostsOf, from: { localAddress?: string } = {}) {
    const own: readonly string[] = hostsOf[instance];
    const [first] = hostsOf[instance];
    let traefik: Awaited<ReturnType<TraefikLab["start"]>> | undefined;
    async function eventually(what: string, holds: () => Promise<boolean>): Promise<void> {
      const deadline = Date.now() + 60_000;
      while (!(await holds())) {
        assert.ok(Date.now() < deadline, `${what}:\n${traefik?.said().slice(0, 5000) ?? ""}`);
        await sleep(200);
      }
    }
    before(async () => {
      traefik = await lab.start(services.find((one) => one.instance === instance)!);
      for (const host of own) await eventually(host, async () => (await status(host, from)) === 200);
    });
    after(() => traefik?.stop());

    it("serves no name of another instance, by SNI or by the Host header", async () => {
      for (const host of Object.values(hostsOf)
        .flat()
        .filter((one) => !own.includes(one))) {
        assert.match((await visit(host, { ...from, rejectUnauthorized: false })).text, /unrecognized name/, host);
        assert.equal(await status(host, { ...from, servername: first }), 404, host);
      }
    });

    it("redirects to HTTPS, sends HSTS and refuses weak ciphers", async () => {
      for (const host of own) {
        assert.equal((await plain(host, "/a")).headers.location, `https://${host}/a`);
        assert.equal((await visit(host, from)).headers["strict-transport-security"], "max-age=31536000");
        assert.match(
          (await visit(host, { maxVersion: "TLSv1.2", ciphers: "ECDHE-ECDSA-AES128-SHA" })).text,
          /handshake failure/,
        );
      }
    });
    return eventually;
  }

  describe("public", () => {
    const eventually = running("public");

    it("asks the login service, unless the application has a login", async () => {
      assert.equal(await status("stock.example.org", { headers: { cookie: "forged" } }), 401);
      assert.equal(await status("shop.example.org", { headers: { cookie: "forged" } }), 200);
    });

    it("tells the application who logged in, and nothing that the client claims", async () => {
      const forged = { "remote-user": "mallory", remote_groups: "mallory", "x-authentik-username": "mallory" };
      const { text } = await visit("stock.example.org", { headers: forged });
      assert.match(text, /"remote-user":"ada"/);
      assert.doesNotMatch(text, /mallory/);
    });

    it("limits each client by its address, whatever it forwards", async () => {
      assert.deepEqual(
        await burst(() => status("shop.example.org", { localAddress: "127.9.9.9" })),
        new Set([200, 429]),
      );
      assert.deepEqual(await burst(() => status("shop.example.org")), new Set([200]));
    });

    it("answers HTTP-01 challenges without a login, and serves no other Ingress", async () => {
      const answer = async (name: string) =>
        (await plain("stock.example.org", `/.well-known/acme-challenge/${name}`)).statusCode;
      await eventually("the challenge", async () => (await answer("token")) === 200);
      assert.equal(await answer("unlabelled"), 404);
    });
  });

  describe("behind a tunnel", () => {
    const connector = { localAddress: "127.42.0.7" };
    const eventually = running("tunnel", connector);

    for (const host of hostsOf.tunnel) {
      it(`limits by the address that Cloudflare appended, and asks for a password over HTTPS only: ${host}`, async () => {
        const forging = (index: number) => ({
          ...connector,
          headers: { "x-forwarded-for": `192.0.2.${index}, 203.0.113.1` },
        });
        assert.ok((await burst((index) => status(host, forging(index)))).has(429));
        assert.deepEqual(await burst(() => status(host, connector)), new Set([200]));
        assert.equal(await status(host, { ...connector, auth: null }), 401);
        assert.equal(await status(host, { ...connector, auth: null, headers: { "x-forwarded-proto": "http" } }), 301);
      });
    }

    it("gives an Ingress the address that deployments wait for", async () => {
      const ingress = () => cluster.api.get("/apis/networking.k8s.io/v1/namespaces/blog/ingresses/tunnel");
      await eventually("its status", async () => getAt(await ingress(), "status.loadBalancer.ingress.0") !== undefined);
    });
  });

  describe("private", () => {
    running("private");

    for (const host of hostsOf.private) {
      it(`turns away other networks and wrong passwords: ${host}`, async () => {
        assert.equal(await status(host, { localAddress: "127.0.30.1" }), 403);
        assert.equal(await status(host, { auth: "ada:guess" }), 401);
      });
    }

    it("keeps the password from the application of a claimed route", async () => {
      assert.doesNotMatch((await visit("office.home.home.arpa")).text, /authorization/);
    });
  });

  describe("on the overlay", () => {
    running("admin");

    it("has no way in but the node port that the firewall confines", async () => {
      const { spec } = await cluster.api.get("/api/v1/namespaces/admin/services/admin");
      assert.deepEqual(
        ["type", "ports.length", "ports.0.nodePort"].map((path) => getAt(spec, path)),
        ["NodePort", 1, 30043],
      );
    });
  });

  describe("as k3s brings it", () => {
    running("k3s-traefik");

    it("asks for a password", async () => {
      assert.equal(await status("weather.cabin.home.arpa", { auth: null }), 401);
    });
  });
});
