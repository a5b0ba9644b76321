import assert from "node:assert/strict";
import { textAt } from "../../cli/lib/charts/kubernetes.ts";
import type { Answer } from "./vault-api.ts";
import type { VaultLab } from "./vault-lab.ts";

const host = "https://vault-0.vault-internal.vault.svc.cluster.local:8200";
const provider = "identity/oidc/provider/site";

/** OpenBao's own OpenID Connect provider in the place of Authentik, with one person, who is in the group `admins`. */
export class LoginProvider {
  readonly issuer = `${host}/v1/${provider}`;

  private constructor(
    private readonly lab: VaultLab,
    private readonly person: string,
    readonly client: { readonly id: string; readonly secret: string },
  ) {}

  /** `person`: a token that administers; its entity is who logs in. */
  static async create(lab: VaultLab, person: string, redirectUris: readonly string[]): Promise<LoginProvider> {
    const { data } = await lab.as(person, "GET", "auth/token/lookup-self");
    const made = {
      "identity/group/name/admins": { member_entity_ids: [textAt({ data }, "data", "entity_id")] },
      "identity/oidc/scope/profile": { template: '{"groups": {{identity.entity.groups.names}}}' },
      "identity/oidc/client/vault": { redirect_uris: redirectUris, assignments: ["allow_all"] },
      [provider]: { issuer: host, allowed_client_ids: ["*"], scopes_supported: ["profile"] },
    };
    for (const [path, body] of Object.entries(made)) {
      const answer = await lab.as(person, "PUT", path, body);
      assert.ok([200, 204].includes(answer.status), `${path}: ${JSON.stringify(answer)}`);
    }
    const client = await lab.as(person, "GET", "identity/oidc/client/vault");
    const [id = "", secret = ""] = ["client_id", "client_secret"].map((key) => textAt(client, "data", key));
    return new LoginProvider(lab, person, { id, secret });
  }

  /** What a browser does: it asks Vault where to go, logs in there, and brings the code back. */
  async logIn(redirectUri: string): Promise<Answer> {
    const { lab } = this;
    const mount = /auth\/[^/]+/.exec(redirectUri)?.[0] ?? "";
    const sent = await lab.as("", "PUT", `${mount}/oidc/auth_url`, { redirect_uri: redirectUri });
    const url = textAt(sent, "data", "auth_url") ?? "";
    assert.notEqual(url, "", JSON.stringify(sent));
    const back = await lab.as(this.person, "GET", `${provider}/authorize${new URL(url).search}`);
    const query = new URLSearchParams({ code: textAt(back, "code") ?? "", state: textAt(back, "state") ?? "" });
    return await lab.as("", "GET", `${mount}/oidc/callback?${query.toString()}`);
  }
}
