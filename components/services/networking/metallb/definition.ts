import {
  taintsOf,
  defineService,
  poolMissingRule,
  type Claimed,
  type Finding,
  type Footprint,
  type ReleasePlan,
  type ServiceContext,
  type StatedHostAccess,
  type StatedPermissions,
  type Workload,
} from "@isthmus/core";
import { announcedPool, metallbSchema, unheardPools, unknownPools, type MetallbArgs } from "./pools.ts";
import { charts } from "../pins.ts";
import { defineRule } from "../rules.ts";
import { chartNotes } from "./chart-notes.ts";
import { alerts, dashboard, metricsKey, metricsKeyName, metricsPort, metricsSecret, scrape } from "./metrics.ts";

const addressMissingRule = defineRule({
  id: "address-missing",
  severity: "high",
  summary: "What is reached at an address of a pool names it.",
  fix: "Set both `pool` and `address`.",
  docs: "docs/reference/services/metallb.md",
});

type Context = ServiceContext<MetallbArgs>;

/** Services of type LoadBalancer get addresses of the site's pools, announced by ARP (layer 2). */
export const metallb = defineService<MetallbArgs>({
  name: "metallb",
  summary: "MetalLB hands out the site's addresses and announces each from one node at a time.",
  priority: "critical",
  schema: metallbSchema,
  requires: () => [],
  provides: ["loadBalancer"],
  check,
  // https://metallb.io/usage/#requesting-specific-ips (the prefix metallb.universe.tf is deprecated since 0.14.9)
  grants: () => ({
    loadBalancer: ({ ask: { address } }) =>
      // A claim without an address is refused, but the plan is made to its end first.
      address === undefined
        ? { annotations: {}, addresses: [] }
        : { annotations: { "metallb.io/loadBalancerIPs": address }, addresses: [address] },
  }),
  footprint,
  privileges: ({ instance, namespace }) => ({ permissions: permissions(instance, namespace), hostAccess }),
  generates: (context) => [metricsKey(context)],
  alerts: () => alerts,
  scrape,
  dashboard,
  chartNotes,
  charts: (context) => [release(context)],
  objects: (context) => [
    metricsSecret(context),
    ...Object.values(context.site.pools).flatMap((pool) => announcedPool(pool, context)),
  ],
});

function check({ args, site, from, claimed }: Context): Finding[] {
  const names = Object.keys(site.pools);
  if (names.length === 0) {
    const problem = "the site has no pools, so there are no addresses to hand out";
    return [{ rule: poolMissingRule.id, at: from, problem, fix: "add a range of addresses to `pools`" }];
  }
  return [
    ...unknownPools(args, site, from),
    ...unheardPools(args, site, from),
    ...withoutAddress(claimed("loadBalancer")),
  ];
}

/** MetalLB would choose one, and no name could be given to it beforehand. */
function withoutAddress(claims: readonly Claimed<"loadBalancer">[]): Finding[] {
  return claims
    .filter(({ ask }) => ask.address === undefined || ask.pool === undefined)
    .map(({ ask, by, from }) => ({
      rule: addressMissingRule.id,
      at: from,
      problem: `${by.instance} names ${ask.pool === undefined && ask.address !== undefined ? "no pool" : "no address"}, and metallb has pools to choose one from`,
      fix: "set both `pool` and `address`",
    }));
}

function footprint({ instance, site }: Context): Footprint {
  const common = {
    architectures: ["amd64", "arm64"],
    uses: [],
    restarts: { by: "itself", within: "2m" },
  } as const satisfies Partial<Workload>;
  const controller: Workload = {
    ...common,
    name: "controller",
    controller: "Deployment",
    members: { perSite: { [site.name]: 1 } },
    selector: podLabels(instance, "controller"),
    requests: { memory: "64Mi", cpu: "20m" },
    limits: { memory: "128Mi" },
    // It assigns new addresses; those assigned keep working without it.
    reads: { kind: "nothing" },
    writes: { kind: "any" },
    runsOn: { required: [], preferred: [], tolerations: [], spread: [] },
    reaches: [],
    admits: [
      { port: 9443, from: ["apiServer"] },
      { port: metricsPort, from: ["metrics"], labelled: { "app.kubernetes.io/name": "prometheus" } },
    ],
  };
  const speaker: Workload = {
    ...common,
    name: "speaker",
    controller: "DaemonSet",
    members: { perNode: true },
    selector: podLabels(instance, "speaker"),
    requests: { memory: "64Mi", cpu: "50m" },
    limits: { memory: "128Mi" },
    reads: { kind: "any" },
    writes: { kind: "nothing" },
    // On every node, tainted ones too: a Service with externalTrafficPolicy Local is announced only from nodes that run
    // one of its pods, and a pod that tolerates a taint would otherwise be behind an address that nobody announces.
    runsOn: { required: [], preferred: [], tolerations: taintsOf(site.topology.nodes), spread: [] },
    reaches: (["TCP", "UDP"] as const).map((protocol) => ({
      to: `${instance}/speaker`,
      port: 7946,
      protocol,
      tls: false,
      address: "perMember" as const,
    })),
  };
  // ARP needs raw sockets in the host's network, which only a privileged namespace admits.
  // Every pod is told the API server's address, and speakers find one another by those of their pods.
  return { workloads: [controller, speaker], podSecurity: "privileged", looksNamesUp: false };
}

function permissions(instance: string, namespace: string): StatedPermissions[] {
  const controller = `${instance}-controller`;
  const speaker = `${instance}-speaker`;
  return [
    {
      subject: controller,
      in: "cluster",
      may: ["write admission", "write CustomResourceDefinitions"],
      why: "it writes the authority of its webhook's certificate into its own webhook's configuration and CRDs, by their names",
    },
    {
      subject: controller,
      in: namespace,
      may: ["read Secrets", "write Secrets"],
      why: "it makes the key by which speakers know each other, and the certificate of its webhook",
    },
    {
      subject: speaker,
      in: namespace,
      may: ["read Secrets"],
      why: "its configuration may name Secrets with passwords of BGP peers",
    },
    ...(
      [
        [controller, namespace],
        [speaker, "cluster"],
      ] as const
    ).map(([subject, where]) => ({
      subject,
      in: where,
      may: ["* verbs" as const],
      why: "it keeps the status objects of its own group",
    })),
  ];
}

const hostAccess: readonly StatedHostAccess[] = [
  {
    pods: "speaker",
    has: ["hostNetwork", "capability NET_RAW"],
    why: "it answers ARP for the addresses of Services on the nodes' own interfaces",
  },
  {
    pods: "speaker",
    has: ["hostPort 7946", "hostPort 9120"],
    why: "speakers find out which of them are alive, and Prometheus reads their metrics, at the nodes' addresses",
  },
];

function podLabels(instance: string, component: string): Record<string, string> {
  return {
    "app.kubernetes.io/name": "metallb",
    "app.kubernetes.io/instance": instance,
    "app.kubernetes.io/component": component,
  };
}

function release({ instance, namespace }: Context): ReleasePlan {
  const key = metricsKeyName({ instance });
  return {
    name: instance,
    namespace,
    chart: charts.metallb,
    timeout: "10m",
    after: ["object/metrics-key"],
    webhook: {
      // https://github.com/metallb/metallb/blob/v0.16.1/internal/config/config.go (ParseCIDR)
      refused: {
        apiVersion: "metallb.io/v1beta1",
        kind: "IPAddressPool",
        metadata: { name: "isthmus-probe", namespace },
        spec: { addresses: ["no-address"] },
      },
      because: "invalid CIDR",
    },
    values: {
      crds: { enabled: true, validationFailurePolicy: "Fail" },
      tls: { controllerMetricsTLSSecret: key, speakerMetricsTLSSecret: key },
      // BGP is not used; the chart would run FRR on every node for nothing.
      frrk8s: { enabled: false },
      speaker: {
        frr: { enabled: false },
        memberlist: { enabled: true },
        // Tolerations are those of the footprint and no others.
        tolerateMaster: false,
        // k3s labels no node to be left out (kubeadm does): where the label stands, a person meant it.
        ignoreExcludeLB: false,
      },
    },
    pods: {
      controller: {
        replicas: { byChart: "the chart runs exactly one controller: a second would only wait" },
        requests: "controller.resources.requests",
        limits: "controller.resources.limits",
        affinity: "controller.affinity",
        tolerations: "controller.tolerations",
        priority: "controller.priorityClassName",
      },
      speaker: {
        requests: "speaker.resources.requests",
        limits: "speaker.resources.limits",
        affinity: "speaker.affinity",
        tolerations: "speaker.tolerations",
        priority: "speaker.priorityClassName",
      },
    },
  };
}
