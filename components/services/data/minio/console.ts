import {
  below,
  fullName,
  opaqueSecret,
  passwordMarks,
  type Admission,
  type Claim,
  type ClaimContext,
  type LoginGrant,
  type ObjectPlan,
  type ServiceContext,
  type Use,
} from "@isthmus/core";
import { minioNames, storeService } from "./objects.ts";
import type { MinioArgs } from "./schema.ts";

// MinIO's web console, where people log in with their account of the site: docs/decisions/0059-logins-of-harbor-and-minio.md.

type Context = ServiceContext<MinioArgs>;

const port = 9001;
const policy = "isthmus-people";
const loginId = (instance: string): string => `${instance}-login`;
const redirectUri = (hostName: string): string => `https://${hostName}/oauth_callback`;

const granted = ({ instance, args, needs }: Context): LoginGrant | undefined =>
  args.login === undefined ? undefined : needs.granted("identity", loginId(instance));

export function consoleClaims({ instance, namespace, args: { login }, from }: ClaimContext<MinioArgs>): Claim[] {
  if (login === undefined) return [];
  const verify = { serverName: fullName(storeService({ instance, namespace })), caSecret: minioNames(instance).tls };
  const backend = { service: `${instance}-console`, port, scheme: "https", verify } as const;
  return [
    {
      capability: "ingress/private",
      id: `${instance}-console`,
      ask: { host: login.hostName, hasLogin: true, backend },
      from: below(from, "login", "hostName"),
    },
    {
      capability: "identity",
      id: loginId(instance),
      ask: { redirectUris: [redirectUri(login.hostName)] },
      from: below(from, "login"),
    },
  ];
}

export const consoleUses = ({ login }: MinioArgs): readonly Use[] =>
  login === undefined ? [] : [{ capability: "identity", to: [], without: "only root logs in to its console" }];

export const consoleAdmits = ({ login }: MinioArgs): readonly Admission[] =>
  login === undefined ? [] : [{ port, from: ["ingress/private"] }];

export function loginSecret(context: Context): ObjectPlan[] {
  const grant = granted(context);
  if (grant === undefined) return [];
  return [
    opaqueSecret(context, { id: "login", name: loginId(context.instance), data: { secret: grant.clientSecret } }),
  ];
}

/** The CA of the provider, for the servers' trusted certificates. */
export function loginAuthority(context: Context): Readonly<Record<string, unknown>> {
  const ca = granted(context)?.ca;
  return ca === undefined ? {} : { "login.crt": ca };
}

/** Parts of the chart's values. */
export function consoleValues(context: Context) {
  const [{ login }, grant] = [context.args, granted(context)];
  if (login === undefined || grant === undefined) return { environment: { MINIO_BROWSER: "off" } };
  return {
    environment: {
      MINIO_BROWSER_REDIRECT_URL: `https://${login.hostName}`,
      MINIO_IDENTITY_OPENID_ROLE_POLICY: policy,
    },
    marks: passwordMarks(grant.clientSecret),
    oidc: {
      enabled: true,
      configUrl: `${grant.issuer.replace(/\/$/, "")}/.well-known/openid-configuration`,
      clientId: grant.clientId,
      existingClientSecretName: loginId(context.instance),
      existingClientSecretKey: "secret",
      scopes: "openid,profile,email",
      redirectUri: redirectUri(login.hostName),
      displayName: "Your account",
    },
  };
}

/**
 * Everybody who logs in gets this policy, and it allows something only to the stated groups. MinIO could also take names of groups for names
 * of policies, but then a group that happens to be called `readwrite` would have every bucket.
 */
export function peoplePolicies({ login }: MinioArgs) {
  if (login === undefined) return [];
  // The chart writes the text between braces.
  const conditions = [{ "ForAnyValue:StringEquals": `"jwt:groups": ${JSON.stringify(login.admins)}` }];
  const statements = [
    { actions: ["admin:*"], conditions },
    { actions: ["s3:*"], resources: ["arn:aws:s3:::*"], conditions },
  ];
  return [{ name: policy, statements }];
}

export function consoleSteps({ instance, namespace, args: { login } }: Context): string[] {
  if (login === undefined) return [];
  const password = `kubectl -n ${namespace} get secret ${minioNames(instance).root} -o jsonpath='{.data.rootPassword}' | base64 -d`;
  return [`MinIO: https://${login.hostName}, with your account; if that fails, user root, password: ${password}`];
}
