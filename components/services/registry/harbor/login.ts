import {
  asJson,
  below,
  hashOf,
  opaqueSecret,
  passwordMarks,
  type Claim,
  type ClaimContext,
  type LoginGrant,
  type ObjectPlan,
  type Use,
} from "@isthmus/core";
import { claimed, secretsOf } from "./names.ts";
import { loginOf } from "./robots.ts";
import type { Args, Context } from "./schema.ts";

// Names of settings: https://github.com/goharbor/harbor/blob/v2.15.1/src/lib/config/metadata/metadatalist.go

export function loginClaims({ instance, args, from }: ClaimContext<Args>): Claim[] {
  if (args.login === undefined) return [];
  const ask = { redirectUris: [`https://${args.hostName}/c/oidc/callback`] };
  return [{ capability: "identity", id: claimed({ instance }).login, ask, from: below(from, "login") }];
}

export const loginGrant = (context: Context): LoginGrant | undefined =>
  context.args.login === undefined ? undefined : context.needs.granted("identity", claimed(context).login);

export const loginUses = ({ login }: Args): readonly Use[] =>
  login === undefined ? [] : [{ capability: "identity", to: [], without: "only admin and robots log in there" }];

/** What core writes into its database at each start, and nobody can change in its pages. A provider that was set before is taken out. */
export const usualSettings = {
  robot_name_prefix: loginOf(""),
  oidc_endpoint: "",
  oidc_client_id: "",
  oidc_admin_group: "",
};

/** The same with a login. They hold the client's secret, so they cannot stand in the chart's values. */
export function loginSecret(context: Context): ObjectPlan[] {
  const grant = loginGrant(context);
  if (grant === undefined) return [];
  const settings = {
    ...usualSettings,
    auth_mode: "oidc_auth",
    oidc_name: "your account",
    oidc_endpoint: grant.issuer,
    oidc_client_id: grant.clientId,
    oidc_client_secret: grant.clientSecret,
    oidc_verify_cert: true,
    oidc_scope: "openid,profile,email",
    oidc_user_claim: "preferred_username",
    oidc_groups_claim: "groups",
    oidc_admin_group: context.args.login?.admins[0],
    oidc_auto_onboard: true,
    // Everybody with an account gets in, and could otherwise fill the bucket.
    project_creation_restriction: "adminonly",
  };
  return [opaqueSecret(context, { id: "login", name: secretsOf(context).login, data: { settings: asJson(settings) } })];
}

/** A variable of the container wins over the chart's, which comes by `envFrom`. */
export const loginEnvironment = (context: Context) =>
  loginSecret(context).map(({ manifest }) => ({
    name: "CONFIG_OVERWRITE_JSON",
    valueFrom: { secretKeyRef: { name: manifest.metadata.name, key: "settings" } },
  }));

/** Annotations of core, which restart it with other settings. */
export function loginMarks(context: Context) {
  const [secret] = loginSecret(context);
  if (secret === undefined) return {};
  // Policies take a whole hash for a secret, and refuse the release.
  return { "isthmus.dev/login": hashOf(secret.manifest).slice(0, 12), ...passwordMarks(secret) };
}
