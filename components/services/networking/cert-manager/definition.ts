import {
  below,
  defineService,
  generated,
  quote,
  type Finding,
  type Footprint,
  type PodPlaces,
  type ReleasePlan,
  type ServiceContext,
  type Workload,
} from "@isthmus/core";
import { certManagerPermissions } from "./privileges.ts";
import { charts } from "../pins.ts";
import { defineRule } from "../rules.ts";

import { isPrivateZone, statedServer } from "../zones/schema.ts";
import {
  caName,
  internalCa,
  internalIssuer,
  publicAuthority,
  publicIssuer,
  publicZones,
  resolvers,
} from "./issuers.ts";
import { schema, type Args } from "./schema.ts";
import { alerts } from "./alerts.ts";
import { dashboard } from "./dashboard.ts";
import { chartNotes } from "./chart-notes.ts";

const publicZonePrivateRule = defineRule({
  id: "public-zone-private",
  severity: "high",
  summary: "Public certificates are asked for names in public zones.",
  fix: "Name only zones that you own, in `acme.cloudflare.zones` for example.",
  docs: "docs/reference/services/cert-manager.md",
});

type Context = ServiceContext<Args>;

/** Issues and renews certificates: of the site's own CA, and of a public one where `acme` is set. */
export const certManager = defineService<Args>({
  name: "cert-manager",
  summary: "cert-manager issues and renews certificates, from the site's own CA and from Let's Encrypt.",
  priority: "high",
  schema,
  requires: ({ acme }) => (acme === undefined || (statedServer(acme) ?? acme.http01) !== undefined ? [] : ["dnsZones"]),
  provides: ["certificates"],
  offers: (context) => {
    const { acme } = context.args;
    return {
      certificates: {
        internalIssuer,
        keysIn: context.namespace,
        ca: generated(caName(context.instance), "certificate"),
        ...(acme && { publicIssuer, publicZones: publicZones(context)?.zones ?? [] }),
        ...(acme?.http01 && { http01: acme.http01 }),
      },
    };
  },
  check,
  footprint,
  privileges: ({ instance, namespace }) => ({ permissions: certManagerPermissions(instance, namespace) }),
  generates: ({ instance, site }) => [
    { name: caName(instance), kind: "certificateAuthority", commonName: `Isthmus ${site.name} internal CA` },
  ],
  alerts: () => alerts,
  dashboard,
  chartNotes,
  charts: (context) => [release(context)],
  objects: (context) => [
    ...internalCa(context),
    ...(context.args.acme === undefined ? [] : publicAuthority(context, context.args.acme)),
  ],
  afterwards: ({ instance, namespace, site }) => [
    `Trust the CA of ${site.name} on your devices: kubectl -n ${namespace} get secret ${caName(instance)} -o jsonpath='{.data.tls\\.crt}' | base64 -d`,
  ],
});

function check(context: Context): Finding[] {
  const { args } = context;
  const { kind = "cloudflare", zones = [] } = (args.acme && statedServer(args.acme)) ?? {};
  return [...privateZones(context, kind, zones), ...privateZones(context, "http01", args.acme?.http01?.zones ?? [])];
}

function privateZones({ from }: Context, kind: string, zones: readonly string[]): Finding[] {
  return zones
    .map((zone, index) => ({ zone, at: below(from, "acme", kind, "zones", index) }))
    .filter(({ zone }) => isPrivateZone(zone))
    .map(({ zone, at }) => ({
      rule: publicZonePrivateRule.id,
      at,
      problem: `the zone ${quote(zone)} is for private use: no public CA issues certificates for names in it`,
      fix: `${zones.length === 1 ? "remove `acme`" : "remove it from `zones`"}, or name a zone that you own${kind === "cloudflare" ? " at Cloudflare" : ""}: names in private zones have certificates of the site's own CA`,
    }));
}

/** The chart's parts: what they are called in labels and values, and what each needs. */
const parts = [
  {
    name: "controller",
    labels: { "app.kubernetes.io/name": "cert-manager", "app.kubernetes.io/component": "controller" },
    values: "",
    requests: { memory: "96Mi", cpu: "20m" },
    limits: { memory: "256Mi" },
    // Replicas elect a leader. What was issued stays valid without any of them.
    writes: { kind: "primary", failover: "2m" },
  },
  {
    name: "webhook",
    labels: { "app.kubernetes.io/name": "webhook", "app.kubernetes.io/component": "webhook" },
    values: "webhook.",
    requests: { memory: "48Mi", cpu: "10m" },
    limits: { memory: "128Mi" },
    writes: { kind: "any" },
    webhookPort: 10250,
  },
  {
    name: "cainjector",
    labels: { "app.kubernetes.io/name": "cainjector", "app.kubernetes.io/component": "cainjector" },
    values: "cainjector.",
    requests: { memory: "96Mi", cpu: "10m" },
    limits: { memory: "256Mi" },
    writes: { kind: "primary", failover: "2m" },
  },
] as const;

type Part = (typeof parts)[number];

const startupCheck = { requests: { memory: "32Mi", cpu: "10m" }, limits: { memory: "64Mi" } } as const;

function footprint({ instance, args, site }: Context): Footprint {
  const workload = ({ name, labels, requests, limits, writes, ...part }: Part): Workload => ({
    name,
    controller: "Deployment",
    members: { perSite: { [site.name]: args.replicas } },
    selector: { ...labels, "app.kubernetes.io/instance": instance },
    requests,
    limits,
    architectures: ["amd64", "arm64"],
    uses: [],
    reads: { kind: "nothing" },
    writes,
    restarts: { by: "itself", within: "2m" },
    runsOn: { required: [], preferred: [], tolerations: [], spread: [{ over: "host", required: false }] },
    reaches: [],
    ...(name === "controller" && args.acme !== undefined
      ? { undoneOffline: ["public certificates are not renewed"] }
      : {}),
    admits: [
      { port: 9402, from: ["metrics"] },
      ...("webhookPort" in part ? [{ port: part.webhookPort, from: ["apiServer"] } as const] : []),
    ],
  });
  const hooks = [{ name: `${instance}-startupapicheck`, controller: "Job", requests: startupCheck.requests }] as const;
  return { workloads: parts.map(workload), podSecurity: "restricted", hooks };
}

function release({ instance, namespace, args }: Context): ReleasePlan {
  const disruption = {
    podDisruptionBudget: args.replicas > 1 ? { enabled: true, maxUnavailable: 1 } : { enabled: false },
  };
  return {
    name: instance,
    namespace,
    chart: charts.certManager,
    timeout: "10m",
    webhook: {
      // https://github.com/cert-manager/cert-manager/blob/v1.21.1/internal/apis/certmanager/validation/issuer.go
      refused: {
        apiVersion: "cert-manager.io/v1",
        kind: "ClusterIssuer",
        metadata: { name: "isthmus-probe" },
        spec: {},
      },
      because: "at least one issuer must be configured",
    },
    values: {
      // `keep`: removing the release must not remove every certificate of the site with the definitions.
      crds: { enabled: true, keep: true },
      fullnameOverride: instance,
      // Where a ClusterIssuer looks for its Secrets.
      clusterResourceNamespace: namespace,
      global: { leaderElection: { namespace } },
      ...disruption,
      ...resolvers(args),
      webhook: disruption,
      cainjector: disruption,
      // A job after the first installation: `up` goes on to the issuers only when the API takes them.
      startupapicheck: {
        enabled: true,
        resources: startupCheck,
      },
    },
    pods: Object.fromEntries(parts.map(({ name, values }) => [name, placesUnder(values)])),
  };
}

function placesUnder(path: Part["values"]): PodPlaces {
  return {
    replicas: `${path}replicaCount`,
    requests: `${path}resources.requests`,
    limits: `${path}resources.limits`,
    affinity: `${path}affinity`,
    tolerations: `${path}tolerations`,
    priority: path === "" ? "global.priorityClassName" : { byChart: "it has one value for all of its parts" },
  };
}
