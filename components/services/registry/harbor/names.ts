import type { Context } from "./schema.ts";

/** Ids of what it claims. */
export const claimed = ({ instance }: Pick<Context, "instance">) => ({
  replication: `${instance}-replication`,
  route: instance,
  login: `${instance}-login`,
  database: `${instance}-database`,
  cache: `${instance}-cache`,
  bucket: `${instance}-images`,
});

/** Of our Secrets; the chart has its own, which are called like its servers. */
export const secretsOf = ({ instance }: Pick<Context, "instance">) => ({
  keys: `${instance}-keys`,
  connections: `${instance}-connections`,
  bucket: `${instance}-bucket`,
  authorities: `${instance}-authorities`,
  tls: `${instance}-tls`,
  tokens: `${instance}-tokens`,
  source: `${instance}-source`,
  replicationTls: `${instance}-replication-tls`,
  login: `${instance}-login`,
  robots: `${instance}-robots`,
});

/** The chart's Service of each server. Whoever comes from outside comes to the one that is called like the instance. */
export const serversOf = ({ instance }: Pick<Context, "instance">): readonly string[] => [
  instance,
  ...["core", "jobservice", "portal", "registry", "trivy"].map((name) => `${instance}-${name}`),
];
