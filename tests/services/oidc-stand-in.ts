import { createSign, generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer, type Server } from "node:https";
import { text } from "node:stream/consumers";

interface Settings {
  readonly issuer: string;
  readonly clientId: string;
  readonly clientSecret: string;
}

const encoded = (data: object): string => Buffer.from(JSON.stringify(data)).toString("base64url");

/** As much of OpenID Connect as a client needs for a login: https://openid.net/specs/openid-connect-core-1_0.html#CodeFlowAuth */
export class OidcStandIn {
  readonly #keys = generateKeyPairSync("rsa", { modulusLength: 2048 });
  readonly #codes = new Map<string, object>();
  readonly #server: Server;

  constructor(
    private readonly settings: Settings,
    tls: { readonly cert: string; readonly key: string },
  ) {
    this.#server = createServer(tls, (request, response) => {
      void text(request).then((body) => {
        const url = new URL(request.url ?? "", settings.issuer).href;
        const answer = this.answer(url, new URLSearchParams(body), request.headers.authorization);
        response.writeHead(answer === undefined ? 400 : 200, { "content-type": "application/json" });
        response.end(JSON.stringify(answer ?? { error: "invalid_request" }));
      });
    });
  }

  async listen(address: string): Promise<void> {
    await once(this.#server.listen(Number(new URL(this.settings.issuer).port), address), "listening");
  }

  close(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  /** The code that a person's browser brings back after logging in. */
  codeFor(name: string, groups: readonly string[]): string {
    const code = randomUUID();
    this.#codes.set(code, { sub: name, preferred_username: name, groups });
    return code;
  }

  private answer(url: string, form: URLSearchParams, authorization: string | undefined): object | undefined {
    const { issuer, clientId, clientSecret } = this.settings;
    if (url === `${issuer}.well-known/openid-configuration`) {
      const endpoints = { authorization_endpoint: `${issuer}authorize`, token_endpoint: `${issuer}token` };
      return { issuer, ...endpoints, jwks_uri: `${issuer}keys`, response_types_supported: ["code"] };
    }
    if (url === `${issuer}keys`)
      return { keys: [{ ...this.#keys.publicKey.export({ format: "jwk" }), kid: "one", alg: "RS256", use: "sig" }] };
    const person = this.#codes.get(form.get("code") ?? "");
    const isClient = authorization === `Basic ${btoa(`${clientId}:${clientSecret}`)}`;
    if (url !== `${issuer}token` || person === undefined || !isClient) return undefined;
    const now = Math.floor(Date.now() / 1000);
    const claims = { ...person, iss: issuer, aud: clientId, iat: now, exp: now + 3600 };
    const body = `${encoded({ alg: "RS256", typ: "JWT", kid: "one" })}.${encoded(claims)}`;
    const token = `${body}.${createSign("RSA-SHA256").update(body).sign(this.#keys.privateKey, "base64url")}`;
    return { token_type: "Bearer", access_token: token, id_token: token, expires_in: 3600 };
  }
}
