import {
  fullName,
  generated,
  quote,
  servingCertificate,
  type Claimed,
  type DatabaseGrant,
  type Finding,
  type ObjectPlan,
} from "@isthmus/core";
import { defineRule } from "../rules.ts";
import type { CnpgContext } from "./schema.ts";

const clusterMissingRule = defineRule({
  id: "database-cluster-missing",
  severity: "high",
  summary: "Databases that services claim have a cluster that they are made in.",
  fix: "Add a cluster to `clusters`.",
  docs: "docs/reference/services/cloudnative-pg.md",
});

const databaseTwiceRule = defineRule({
  id: "database-twice",
  severity: "critical",
  summary: "Each database has one owner.",
  fix: "Set `database` to a name that is not taken.",
  docs: "docs/reference/services/cloudnative-pg.md",
});

/** The operator reads a Secret again when it changes, if it has this label: https://cloudnative-pg.io/documentation/1.30/certificates/ */
const readAgain = { "cnpg.io/reload": "true" } as const;

/** What services claim is made in the first cluster that is declared. */
export const clusterOfClaims = ({ args }: Pick<CnpgContext, "args">): string | undefined =>
  Object.keys(args.clusters)[0];

/** The Secret of a database's owner, and the password in it. */
const secretOf = ({ instance }: Pick<CnpgContext, "instance">, { ask }: Claimed<"postgres">): string =>
  `${instance}-db-${ask.database.replaceAll("_", "-")}`;

export function grantDatabase(context: CnpgContext, claim: Claimed<"postgres">): DatabaseGrant {
  const { database } = claim.ask;
  const service = `${clusterOfClaims(context) ?? ""}-rw`;
  return {
    host: fullName({ service, namespace: context.namespace }),
    port: 5432,
    database,
    user: database,
    password: generated(secretOf(context, claim), "password"),
    tls: true,
    ca: context.needs.get("certificates").ca,
  };
}

export const databasePasswords = (context: CnpgContext): readonly string[] =>
  context.claimed("postgres").map((claim) => secretOf(context, claim));

export function checkDatabases(context: CnpgContext): Finding[] {
  const claims = context.claimed("postgres");
  const [first] = claims;
  if (first !== undefined && clusterOfClaims(context) === undefined) {
    const problem = `${first.by.instance} claims the database ${quote(first.ask.database)}, and ${context.instance} has no cluster to make it in`;
    const fix = `add \`services.${context.instance}.clusters.main: {}\``;
    return [{ rule: clusterMissingRule.id, at: context.from, problem, fix }];
  }
  const taken = Object.values(context.args.clusters)
    .slice(0, 1)
    .map(({ database }) => ({ database, owner: "the cluster itself" }));
  return claims.flatMap(({ ask: { database }, from }, index) => {
    const earlier = [
      ...taken,
      ...claims.slice(0, index).map(({ ask, by }) => ({ database: ask.database, owner: by.instance })),
    ].find((other) => other.database === database);
    if (earlier === undefined) return [];
    const problem = `the database ${quote(database)} is also that of ${earlier.owner}`;
    return [{ rule: databaseTwiceRule.id, at: from, problem, fix: "set `database` to a name that is not taken" }];
  });
}

/** Each with an owner who may do everything in it and nothing elsewhere. Taking a claim away deletes neither. */
export function databaseObjects(context: CnpgContext): ObjectPlan[] {
  const cluster = clusterOfClaims(context);
  if (cluster === undefined) return [];
  return context.claimed("postgres").flatMap((claim) => databaseOf(context, claim, cluster));
}

function databaseOf(context: CnpgContext, claim: Claimed<"postgres">, cluster: string): ObjectPlan[] {
  const { namespace } = context;
  const { database, extensions } = claim.ask;
  const name = secretOf(context, claim);
  const { from } = claim;
  return [
    {
      id: `owner-secret-${database}`,
      from,
      manifest: {
        apiVersion: "v1",
        kind: "Secret",
        metadata: { name, namespace, labels: readAgain },
        type: "kubernetes.io/basic-auth",
        stringData: { username: database, password: generated(name, "password") },
      },
    },
    {
      id: `owner-${database}`,
      from,
      after: [`object/cluster-${cluster}`, `object/owner-secret-${database}`],
      manifest: {
        apiVersion: "postgresql.cnpg.io/v1",
        kind: "DatabaseRole",
        metadata: { name, namespace },
        spec: { cluster: { name: cluster }, name: database, login: true, passwordSecret: { name } },
      },
    },
    {
      id: `database-${database}`,
      from,
      after: [`object/owner-${database}`],
      manifest: {
        apiVersion: "postgresql.cnpg.io/v1",
        kind: "Database",
        metadata: { name, namespace },
        spec: {
          cluster: { name: cluster },
          name: database,
          owner: database,
          ...(extensions.length === 0 ? {} : { extensions: extensions.map((extension) => ({ name: extension })) }),
        },
      },
    },
  ];
}

/** Where others connect, servers show a certificate of the site's own CA, which others know. */
export function serverCertificate(context: CnpgContext): ObjectPlan[] {
  const cluster = clusterOfClaims(context);
  if (cluster === undefined || context.claimed("postgres").length === 0) return [];
  const { namespace } = context;
  const plan = servingCertificate(context, {
    id: "server-certificate",
    name: `${cluster}-serving`,
    servers: ["rw", "ro", "r"].map((suffix) => ({ service: `${cluster}-${suffix}`, namespace })),
    dnsNames: [],
    ipAddresses: [],
  });
  const spec = plan.manifest["spec"] as object;
  return [{ ...plan, manifest: { ...plan.manifest, spec: { ...spec, secretTemplate: { labels: readAgain } } } }];
}

/** The same as part of a cluster's own specification. */
export function certificatesOf(context: CnpgContext, cluster: string) {
  if (cluster !== clusterOfClaims(context) || context.claimed("postgres").length === 0) return {};
  const name = `${cluster}-serving`;
  return { certificates: { serverTLSSecret: name, serverCASecret: name } };
}
