import {
  accountObjects,
  alertsWithRunbook,
  allow,
  defineService,
  plainServer,
  singlePod,
  taintsOf,
  wholeNamespace,
  type ObjectPlan,
  type Privileges,
  type Workload,
} from "@isthmus/core";
import { images } from "../pins.ts";
import { group, jobAccount, planKind, plans } from "./plans.ts";
import { schema, type Args, type Context } from "./schema.ts";

/** Where a site has it, Isthmus' own scripts replace no k3s: docs/decisions/0049-upgrades-and-chaos.md. */
export const systemUpgradeController = defineService<Args>({
  name: "system-upgrade-controller",
  summary: "system-upgrade-controller upgrades k3s from inside the cluster, in place of `pulumi up`.",
  schema,
  traits: { upgradesK3s: true },
  requires: () => [],
  provides: [],
  // Its jobs replace a file of their node.
  footprint: (context) => ({ workloads: [workload(context)], podSecurity: "privileged" }),
  privileges,
  alerts: ({ namespace }) =>
    alertsWithRunbook("upgrades.md#when-it-is-stuck", [
      {
        alert: "UpgradeStuck",
        expr: `max by (job_name) (kube_job_status_active{namespace="${namespace}",job_name=~"apply-k3s-.+"}) > 0`,
        for: "2h",
        severity: "warning",
        summary: "The upgrade job {{ $labels.job_name }} has not finished in two hours",
      },
    ]),
  watched: wholeNamespace,
  charts: () => [],
  objects: (context) => [planKind(context), ...accounts(context), ...controller(context), ...plans(context)],
});

/** A drain leaves pods with the first of them alone. */
const labelsOf = ({ instance }: Context) => ({ [`${group}/controller`]: instance, "app.kubernetes.io/name": instance });

const workload = (context: Context): Workload => ({
  ...singlePod(context.site.name),
  name: "controller",
  // It has to find a node while the only agent is cordoned: nobody else would uncordon that.
  runsOn: { required: [], preferred: [], tolerations: taintsOf(context.site.topology.nodes), spread: [] },
  selector: labelsOf(context),
  requests: { memory: "48Mi", cpu: "10m" },
  limits: { memory: "192Mi" },
});

function privileges(context: Context): Privileges {
  return {
    permissions: [
      {
        subject: context.instance,
        in: "cluster",
        may: ["write nodes", "write CustomResourceDefinitions"],
        why: "it labels the nodes that it has upgraded, and fills in the CRD of its Plans",
      },
      {
        subject: context.instance,
        in: context.namespace,
        may: ["write workloads", "read Secrets"],
        why: "it starts a privileged job on each node, and watches Secrets that a Plan could name",
      },
      { subject: jobAccount(context), in: "cluster", may: ["write nodes"], why: "a job cordons and drains its node" },
    ],
  };
}

/** Less than manifests/clusterrole.yaml of v0.20.1 grants: the jobs have an account of their own, and there is no leader election. */
function accounts(context: Context): ObjectPlan[] {
  const { instance, namespace } = context;
  const kinds = (verbs: string) => allow(verbs, "customresourcedefinitions", "apiextensions.k8s.io");
  return [
    ...accountObjects(context, {
      name: instance,
      cluster: [
        allow("get list watch update", "nodes"),
        allow("get list watch", "namespaces"),
        allow("get create patch update", "events"),
        allow("get list watch", "jobs", "batch"),
        allow("get list watch create patch update delete", "plans plans/status", group),
        kinds("get list"),
        { ...kinds("update"), resourceNames: [`plans.${group}`] },
      ],
      namespaces: {
        [namespace]: [
          allow("create delete deletecollection patch update", "jobs", "batch"),
          allow("get list watch", "secrets"),
        ],
      },
    }),
    ...accountObjects(context, {
      name: jobAccount(context),
      cluster: [
        allow("get list watch patch", "nodes"),
        allow("get list", "pods"),
        allow("create", "pods/eviction"),
        allow("get", "daemonsets", "apps"),
      ],
      namespaces: { [namespace]: [allow("get", "plans", group)] },
    }),
  ];
}

function controller(context: Context): ObjectPlan[] {
  const { instance, namespace, site } = context;
  const settings = {
    CONTROLLER_NAME: instance,
    CONTROLLER_NAMESPACE: namespace,
    // A job is tried again after each failure, and its pod also ends when k3s restarts below it.
    JOB_BACKOFF_LIMIT: "99",
    JOB_KUBECTL_IMAGE: `registry.k8s.io/kubectl:${site.kubernetes.version.replace(/\+.*/, "")}`,
  };
  const env = Object.entries(settings).map(([name, value]) => ({ name: `SYSTEM_UPGRADE_${name}`, value }));
  return plainServer(context, {
    workload: "controller",
    name: instance,
    labels: labelsOf(context),
    account: instance,
    user: 65_534,
    container: { image: images.systemUpgradeController, env },
    scratch: { path: "/tmp", size: "16Mi" },
    after: ["object/plan-kind", `object/account-${instance}`, `object/account-${jobAccount(context)}`],
  });
}
