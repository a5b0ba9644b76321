/** A client of https://pve.proxmox.com/pve-docs/api-viewer/, for what the provider does not do. */
import { existsSync, readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request, type RequestOptions } from "node:https";
import { text } from "node:stream/consumers";
import { rootCertificates } from "node:tls";
import { MissingError, UserError } from "@isthmus/core";
import { z } from "zod";
import type { ApiSettings } from "../schema.ts";

export type Query = Readonly<Record<string, string | number>>;

export interface Call {
  readonly method: "GET" | "POST" | "DELETE";
  readonly path: string;
  readonly query?: Query;
}

/** Proxmox answered, with an error. */
export class ProxmoxRefusal extends UserError {
  constructor(
    readonly status: number,
    readonly reason: string,
    { method, path }: Call,
  ) {
    super(`Proxmox refused ${method} ${path} with ${status}: ${reason}`);
  }
}

const envelope = z
  .object({ data: z.unknown(), message: z.string(), errors: z.record(z.string(), z.string()) })
  .partial();

export class ProxmoxApi {
  readonly #authorization: string;
  readonly #authorities = trustedAuthorities();

  /** `token`: its value, with or without the id before it. */
  constructor(
    private readonly settings: ApiSettings,
    token: string,
    private readonly timeoutMs = 35_000,
  ) {
    const prefix = `${settings.token.id}=`;
    this.#authorization = `PVEAPIToken=${prefix}${token.trim().replace(prefix, "")}`;
  }

  async get<T>(path: string, shape: z.ZodType<T>, query: Query = {}): Promise<T> {
    return this.call({ method: "GET", path, query }, shape);
  }

  /** Throws a `ProxmoxRefusal`, or a `MissingError` if no Proxmox answers. */
  async call<T>(call: Call, shape: z.ZodType<T>): Promise<T> {
    const { endpoint } = this.settings;
    const { response, body } = await this.#send(call).catch((error: unknown) => {
      throw new MissingError(`${endpoint} ${whyUnreached(error)}`);
    });
    const { data, message = response.statusMessage ?? "", errors = {} } = unwrapped(body);
    if (response.statusCode !== 200)
      throw new ProxmoxRefusal(response.statusCode ?? 0, [message.trim(), ...Object.values(errors)].join(" "), call);
    const answer = shape.safeParse(data);
    if (answer.success) return answer.data;
    throw new MissingError(`${endpoint} does not answer ${call.path} as Proxmox VE does`);
  }

  async #send({ method, path, query = {} }: Call): Promise<{ response: IncomingMessage; body: string }> {
    const form = new URLSearchParams(
      Object.entries(query).map(([key, value]): [string, string] => [key, String(value)]),
    ).toString();
    const url = new URL(`${this.settings.endpoint.replace(/\/$/, "")}/api2/json${path}`);
    const posts = method === "POST";
    if (!posts) url.search = form;
    // pveproxy takes no chunked bodies.
    const content = posts ? { "Content-Type": "application/x-www-form-urlencoded", "Content-Length": form.length } : {};
    const options = {
      method,
      headers: { Authorization: this.#authorization, ...content },
      ca: this.#authorities,
      rejectUnauthorized: this.settings.acceptAnyCertificate === undefined,
      signal: AbortSignal.timeout(this.timeoutMs),
    };
    const response = await responseTo(url, options, posts ? form : undefined);
    return { response, body: await text(response) };
  }
}

/**
 * The server may close a kept connection just as a request is sent on it. A read is then sent again; a change, which must not be sent
 * twice, has a connection of its own. https://nodejs.org/docs/latest-v20.x/api/http.html#requestreusedsocket
 */
async function responseTo(url: URL, options: RequestOptions, body?: string): Promise<IncomingMessage> {
  const onItsOwn = { ...options, agent: false };
  const sent = request(url, options.method === "GET" ? options : onItsOwn);
  try {
    return await new Promise((resolve, reject) => sent.on("response", resolve).on("error", reject).end(body));
  } catch (error) {
    if (!sent.reusedSocket || (error as NodeJS.ErrnoException).code !== "ECONNRESET") throw error;
    return await responseTo(url, onItsOwn);
  }
}

/** Some errors have their reason in the status line, and no body. */
function unwrapped(body: string): z.output<typeof envelope> {
  try {
    return envelope.parse(JSON.parse(body));
  } catch {
    return {};
  }
}

function whyUnreached(error: unknown): string {
  const { code = "", message } = error as NodeJS.ErrnoException;
  if (code === "ABORT_ERR") return "does not answer in time";
  if (!/CERT|SIGNATURE/.test(code)) return `does not answer (${message || code})`;
  return `shows a certificate that is not trusted (${message}): see docs/guide/proxmox.md#4-certificate`;
}

/** Node.js reads neither SSL_CERT_FILE nor the system's store, which the provider trusts. */
function trustedAuthorities(): string[] {
  const files = [
    process.env["SSL_CERT_FILE"] ?? "",
    "/etc/ssl/certs/ca-certificates.crt",
    "/etc/pki/tls/certs/ca-bundle.crt",
  ];
  const file = files.find((one) => existsSync(one));
  return file === undefined ? [...rootCertificates] : [readFileSync(file, "utf8")];
}
