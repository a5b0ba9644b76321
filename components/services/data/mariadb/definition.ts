import {
  below,
  checkRestoreTest,
  defineService,
  refuseNfs,
  restoreTestAlerts,
  servingCertificate,
  together,
  type Footprint,
  type Generated,
  type Workload,
} from "@isthmus/core";
import { dashboard } from "./dashboard.ts";
import { alerts } from "./alerts.ts";
import { checkDatabases, grantDatabase, ownersPasswords, ownersSecret } from "./databases.ts";
import { dumpObjects, dumpPods, dumpsAccount, dumpsBackup } from "./dumps.ts";
import { lostVolume } from "./lost-volume.ts";
import { mariadbNames, serverOf } from "./names.ts";
import { exporter, keeper, labelsOf, serverObjects } from "./pods.ts";
import { restoreTest, restoreTestPods } from "./restore-test.ts";
import { schema, testOf, type Args, type Context } from "./schema.ts";

/**
 * One server with a database for each claim. Nobody administers it from outside of its pod. Facts: https://mariadb.com/docs/server
 */
export const mariadb = defineService<Args>({
  name: "mariadb",
  summary: "MariaDB serves MySQL databases, each with an owner of its own, and dumps them every day.",
  priority: "critical",
  schema,
  requires: () => ["volumes", "certificates"],
  wants: () => ["backupStore"],
  provides: ["mysql"],
  check: (context) => [
    ...checkDatabases(context),
    ...checkRestoreTest(context, { test: testOf(context.args), at: below(context.from, "backup", "test") }),
    ...refuseNfs(context.needs, [
      {
        of: `the data of ${context.instance}`,
        at: context.from,
        // https://dev.mysql.com/doc/refman/8.4/en/disk-issues.html#disk-issues-nfs
        why: "locks of a server that died may stay there, and writes may arrive out of order",
      },
    ]),
  ],
  grants: (context) => ({ mysql: (claim) => grantDatabase(context, claim) }),
  generates: (context) => [
    ...[...ownersPasswords(context), dumpsAccount(context)].flatMap((name): Generated[] =>
      name === undefined ? [] : [{ name, kind: "password", length: 32 }],
    ),
    ...(lostVolume(context)?.generates ?? []),
  ],
  footprint: (context): Footprint => ({
    workloads: [server(context)],
    podSecurity: "restricted",
    hooks: [...dumpPods(context), ...restoreTestPods(context)],
  }),
  dashboard,
  alerts: ({ instance, namespace, args }) => {
    const [test, job] = [testOf(args), { instance, namespace, name: mariadbNames(instance).test }];
    return [...alerts, ...(test === undefined ? [] : restoreTestAlerts(job, { of: instance, ...test }))];
  },
  charts: () => [],
  objects: (context) => [
    servingCertificate(context, {
      name: mariadbNames(context.instance).tls,
      servers: [serverOf(context)],
      dnsNames: [],
      ipAddresses: [],
    }),
    ownersSecret(context),
    ...serverObjects(context),
    ...dumpObjects(context),
    ...restoreTest(context),
  ],
  afterwards: ({ instance, namespace }) => [
    `kubectl -n ${namespace} exec -it ${mariadbNames(instance).full}-0 -c mariadb -- mariadb   # whenever you want to administer it: there is no other way, and no password`,
  ],
});

function server(context: Context): Workload {
  const { instance, args, needs, site, from } = context;
  const volumes = needs.get("volumes");
  const main = { memory: args.memory, cpu: args.cpu };
  return {
    name: "server",
    controller: "StatefulSet",
    members: { perSite: { [site.name]: 1 } },
    selector: labelsOf(instance),
    requests: together(main, keeper.requests, exporter.requests),
    sizedBy: [below(from, "memory"), below(from, "cpu")],
    limits: { memory: together(main, { ...keeper.limits, cpu: "0" }, { ...exporter.limits, cpu: "0" }).memory },
    architectures: ["amd64", "arm64"],
    uses: [
      { capability: "volumes", to: ["start", "read", "write"] },
      { capability: "certificates", to: ["start"] },
    ],
    reads: { kind: "any" },
    writes: { kind: "any" },
    restarts: { by: "itself", within: "2m" },
    runsOn: { required: [], preferred: [], tolerations: [], spread: [] },
    stores: {
      what: "all databases",
      size: args.size,
      sizedBy: [below(from, "size")],
      // Dumps are whole; copies of a volume that is written would only take room beside them.
      storageClass: volumes.withoutBackup ?? volumes.storageClass,
      moves: volumes.moves,
      freedFromDeadNode: volumes.freedFromDeadNode,
      backup: dumpsBackup(context),
    },
    reaches: [],
    admits: [
      { port: 3306, from: ["mysql"] },
      { port: 9104, from: ["metrics"] },
    ],
  };
}
