/** A stand-in for Proxmox' API on the loopback interface, with TLS, tokens, permissions, tasks and locks. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { ApiSettings } from "@isthmus/proxmox";
import { deviations, passes, published } from "./published.ts";
import { filled, permissionOf, Refused, routes, type Given } from "./routes.ts";
import { World } from "./world.ts";

const selfSigned = "req -x509 -newkey ed25519 -nodes -subj /CN=pve -addext subjectAltName=IP:127.0.0.1 -keyout -";

export class FakeProxmox {
  world = new World();
  /** Key and certificate. */
  pem = "";
  asked: string[] = [];
  /** Runs before each answer: it may wait, or throw a `Refused`. */
  beforeAnswer: ((route: string) => unknown) | undefined;
  /** Closes a connection just as a second request is sent on it, as any server may. */
  closesKeptConnections = false;
  readonly #deviations: string[] = [];
  readonly #used = new WeakSet<object>();
  readonly #server = createServer((request, response) => {
    if (this.closesKeptConnections && this.#used.has(request.socket)) return void request.socket.destroy();
    this.#used.add(request.socket);
    this.#answer(request).then(
      (data) => response.end(JSON.stringify({ data })),
      (error: unknown) =>
        response.writeHead(error instanceof Refused ? error.status : 500, (error as Error).message).end(),
    );
  });

  /** Call it in a `describe`: each test gets a new world, and the suite fails on what deviates from the published schema. */
  constructor() {
    before(async () => {
      this.pem = execFileSync("openssl", selfSigned.split(" "), { encoding: "utf8", stdio: "pipe" });
      this.#server.setSecureContext({ key: this.pem, cert: this.pem });
      await once(this.#server.listen(0, "127.0.0.1"), "listening");
    });
    beforeEach(() => {
      [this.world, this.asked, this.beforeAnswer] = [new World(), [], undefined];
      this.closesKeptConnections = false;
    });
    after(() => {
      this.#server.close().closeAllConnections();
      assert.deepEqual([...new Set(this.#deviations)], []);
    });
  }

  get settings(): ApiSettings {
    return {
      endpoint: `https://127.0.0.1:${(this.#server.address() as AddressInfo).port}`,
      token: { id: "isthmus@pve!isthmus", secret: "proxmoxToken" },
      acceptAnyCertificate: { because: "it runs on the loopback interface" },
    };
  }

  async #answer(request: IncomingMessage): Promise<unknown> {
    const { world } = this;
    if (request.headers.authorization !== `PVEAPIToken=isthmus@pve!isthmus=${world.token}`)
      throw new Refused(401, "Authentication failed!");
    const { route, given } = await routed(request);
    this.asked.push(route);
    await this.beforeAnswer?.(route);
    const needed = permissionOf(route);
    const allowed = needed === undefined || world.allows(filled(needed[0], given), needed[1]);
    const method = published?.get(route);
    if (published !== undefined) {
      this.#deviations.push(...deviations(given, method?.parameters, route));
      if (allowed !== passes(method?.permissions.check, world, given))
        this.#deviations.push(`${route}: other permissions`);
    }
    if (!allowed) throw new Refused(403, `Permission check failed (${filled(needed.join(", "), given)})`);
    const data = routes[route]?.(world, given);
    if (method !== undefined) this.#deviations.push(...deviations(data, method.returns, `${route} answer`));
    return data;
  }
}

async function routed(request: IncomingMessage): Promise<{ route: string; given: Given }> {
  const { pathname, searchParams } = new URL(request.url ?? "", "https://pve");
  const form = new URLSearchParams(await text(request));
  for (const route of Object.keys(routes)) {
    const pattern = route.replace(" ", " /api2/json").replaceAll(/\{(\w+)\}/g, "(?<$1>[^/]+)");
    const found = new RegExp(`^${pattern}$`).exec(`${request.method ?? ""} ${decodeURIComponent(pathname)}`);
    if (found !== null) return { route, given: { ...Object.fromEntries([...searchParams, ...form]), ...found.groups } };
  }
  throw new Refused(501, "not implemented");
}
