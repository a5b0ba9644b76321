import {
  below,
  isReference,
  opaqueSecret,
  type Claim,
  type ObjectPlan,
  type Reference,
  type ServiceContext,
  type SetUp,
  type Use,
} from "@isthmus/core";
import { addressOf, vaultNames } from "./names.ts";
import type { VaultArgs } from "./schema.ts";

type Context = ServiceContext<VaultArgs>;

/** Not `oidc`, which a person may have enabled: that one is left alone. */
const mount = "isthmus-oidc";

const claimId = (instance: string): string => `${instance}-login`;
const granted = ({ instance, needs }: Context) => needs.granted("identity", claimId(instance));

/** Of the UI, and of `vault login` on a person's own machine: https://developer.hashicorp.com/vault/docs/auth/jwt#redirect-uris */
const redirectUris = (args: VaultArgs): string[] => [
  `${addressOf(args)}/ui/vault/auth/${mount}/oidc/callback`,
  "http://localhost:8250/oidc/callback",
];

export function signOnClaims({ instance, args, from }: Pick<Context, "instance" | "args" | "from">): Claim[] {
  if (args.login === undefined) return [];
  const ask = { redirectUris: redirectUris(args) };
  return [{ capability: "identity", id: claimId(instance), ask, from: below(from, "login") }];
}

export const signOnUses = ({ login }: VaultArgs): readonly Use[] =>
  login === undefined ? [] : [{ capability: "identity", to: [], without: "only people with kubectl log in there" }];

/** The script reads it from the cluster, as its parameters hold nothing secret. */
export function signOnSecret(context: Context): ObjectPlan[] {
  if (context.args.login === undefined) return [];
  const { clientSecret, ca = "" } = granted(context);
  const data = { secret: clientSecret, ca };
  return [opaqueSecret(context, { id: "login", name: vaultNames(context).signOn, data })];
}

/** Vault has its own copy of these, and must be told when one changes. */
export function signOnReads(context: Context): readonly Reference[] {
  if (context.args.login === undefined) return [];
  const { clientSecret, ca } = granted(context);
  return [clientSecret, ca].filter(isReference);
}

/** For `scripts/sign-on.sh`; without an issuer it removes the login. https://developer.hashicorp.com/vault/api-docs/auth/jwt */
export function signOnParameters(context: Context): SetUp["parameters"] {
  const { args } = context;
  if (args.login === undefined) return { OIDC_MOUNT: mount, OIDC_ISSUER: "" };
  const { issuer, clientId } = granted(context);
  const role = {
    role_type: "oidc",
    user_claim: "sub",
    oidc_scopes: ["profile"],
    bound_claims: { groups: args.login.admins },
    allowed_redirect_uris: redirectUris(args),
    token_policies: ["administrator"],
    // A renewal does not ask again which groups a person is in.
    token_ttl: "1h",
    token_max_ttl: "1h",
  };
  return {
    OIDC_MOUNT: mount,
    OIDC_ISSUER: issuer,
    OIDC_CLIENT: clientId,
    OIDC_SECRET: vaultNames(context).signOn,
    OIDC_ROLE: JSON.stringify(role),
  };
}

export const signOnSteps = (args: VaultArgs): string[] =>
  args.login === undefined
    ? []
    : [
        `vault login -address=${addressOf(args)} -method=oidc -path=${mount}   # with your account of the site; the UI offers it, too`,
      ];
