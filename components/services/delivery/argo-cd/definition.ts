import { below, defineService, fullName, type Claim, type ClaimContext } from "@isthmus/core";
import { alerts } from "./alerts.ts";
import { dashboard } from "./dashboard.ts";
import { cacheSecret } from "./cache.ts";
import { chartNotes } from "./chart-notes.ts";
import { loginClaims, loginSecrets } from "./login.ts";
import { claimed, known, serversOf } from "./names.ts";
import { argoCdPrivileges } from "./privileges.ts";
import { project } from "./project.ts";
import { argoCdRelease } from "./release.ts";
import { layers, repositorySecrets } from "./repositories.ts";
import { schema, type Args, type Context } from "./schema.ts";
import { certificates, generatedKeys, passwordSecret, settingsSecret } from "./secrets.ts";
import { workloads } from "./workloads.ts";

/** What a Git repository holds, in the cluster. Facts: https://argo-cd.readthedocs.io/en/stable/operator-manual/architecture/ */
export const argoCd = defineService<Args>({
  name: "argo-cd",
  summary: "Argo CD brings what your Git repositories hold into the cluster, beside what Isthmus manages.",
  schema,
  requires: () => ["certificates"],
  provides: [],
  claims,
  generates: generatedKeys,
  footprint: (context) => ({ workloads: workloads(context), podSecurity: "restricted" }),
  privileges: argoCdPrivileges,
  alerts: () => alerts,
  dashboard,
  chartNotes,
  charts: (context) => [argoCdRelease(context)],
  objects: (context) => [
    settingsSecret(context),
    passwordSecret(context),
    cacheSecret(context),
    ...certificates(context),
    ...loginSecrets(context),
    ...repositorySecrets(context),
    project(context),
    ...layers(context),
  ],
  afterwards,
});

function claims(context: ClaimContext<Args>): Claim[] {
  const { instance, namespace, args, from } = context;
  const ids = claimed({ instance });
  const service = serversOf({ instance }).server;
  return [
    {
      capability: `ingress/${args.exposure}`,
      id: ids.route,
      ask: {
        host: args.hostName,
        hasLogin: true,
        backend: {
          service,
          port: 443,
          scheme: "https",
          verify: { serverName: fullName({ service, namespace }), caSecret: known.serverTls },
        },
      },
      from: below(from, "hostName"),
    },
    { capability: "cache", id: ids.cache, ask: { databases: [0] }, from },
    ...loginClaims(context),
  ];
}

function afterwards({ namespace, args }: Context): string[] {
  const password = `kubectl -n ${namespace} get secret ${known.firstPassword} -o jsonpath='{.data.password}' | base64 -d`;
  return [`Argo CD: https://${args.hostName}, user admin, password: ${password}`];
}
