import {
  below,
  defineService,
  quote,
  shapes,
  singlePod,
  unique,
  unknownServiceRule,
  wholeNamespace,
  type Finding,
  type ReleasePlan,
  type ServiceContext,
  type Workload,
} from "@isthmus/core";
import { z } from "zod";
import { charts } from "../pins.ts";

const schema = z.strictObject({
  namespaces: z
    .array(shapes.name)
    .min(1)
    .describe(
      "Namespaces of the site's services that it watches. It may read Secrets and change workloads there, and in no other service's.",
    ),
});

type Args = z.output<typeof schema>;
type Context = ServiceContext<Args>;

const port = 9090;

const check = ({ args, site, from }: Context): Finding[] =>
  args.namespaces.flatMap((name, index) =>
    site.namespaces.includes(name)
      ? []
      : {
          rule: unknownServiceRule.id,
          at: below(from, "namespaces", index),
          problem: `no service of ${site.name} has the namespace ${quote(name)}`,
          fix: `write one of: ${site.namespaces.join(", ")}`,
        },
  );

/** Acts on workloads that are annotated for it: https://github.com/stakater/Reloader/tree/v1.4.21 */
export const reloader = defineService<Args>({
  name: "reloader",
  summary: "Reloader restarts an application when a Secret or ConfigMap that it uses changes.",
  schema,
  requires: () => [],
  provides: [],
  check,
  footprint: (context) => ({ workloads: [controller(context)], podSecurity: "restricted" }),
  privileges: ({ instance, namespace, args }) => ({
    permissions: unique([namespace, ...args.namespaces]).map((where) => ({
      subject: instance,
      in: where,
      may: ["read Secrets", "write workloads"],
      why: "it watches Secrets, and restarts pods by changing their template",
    })),
  }),
  watched: wholeNamespace,
  charts: (context) => [release(context)],
  objects: () => [],
});

const controller = ({ instance, site }: Context): Workload => ({
  ...singlePod(site.name),
  name: "controller",
  selector: { app: instance, release: instance },
  requests: { memory: "48Mi", cpu: "10m" },
  limits: { memory: "192Mi" },
  admits: [{ port, from: ["metrics"] }],
});

const at = "reloader.deployment";

const release = ({ instance, namespace, args }: Context): ReleasePlan => ({
  name: instance,
  namespace,
  chart: charts.reloader,
  timeout: "5m",
  alsoIn: args.namespaces.filter((one) => one !== namespace),
  values: {
    fullnameOverride: instance,
    reloader: {
      watchGlobally: false,
      namespaces: args.namespaces,
      // Only this strategy compares a hash: with annotations, each start of Reloader could restart applications.
      reloadStrategy: "env-vars",
      // Pulumi replaces a Secret whose data changes.
      reloadOnCreate: true,
      readOnlyRootFileSystem: true,
      deployment: {
        containerSecurityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
        pod: { annotations: { "prometheus.io/scrape": "true", "prometheus.io/port": String(port) } },
      },
    },
  },
  pods: {
    controller: {
      replicas: `${at}.replicas`,
      requests: `${at}.resources.requests`,
      limits: `${at}.resources.limits`,
      affinity: `${at}.affinity`,
      tolerations: `${at}.tolerations`,
      priority: `${at}.priorityClassName`,
    },
  },
});
