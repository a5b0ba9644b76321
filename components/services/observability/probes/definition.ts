import { defineService, opaqueSecret, type Claim, type ClaimContext, type Footprint } from "@isthmus/core";
import { alertsOf } from "./alerts.ts";
import { chartNotes } from "./chart-notes.ts";
import { dashboard } from "./dashboard.ts";
import { authorityOf, port, probesRelease } from "./release.ts";
import { check, isSignedBySite, peersOf, schema, type Args, type Context } from "./schema.ts";
import { targetOf } from "./targets.ts";

/** Asks from inside the cluster what people and the other sites want an answer of. */
export const probes = defineService<Args>({
  name: "probes",
  summary: "Blackbox exporter measures the way to the other sites' nodes, and whether pages answer.",
  priority: "high",
  schema,
  requires: (args) => (args.pages.length === 0 ? [] : ["certificates"]),
  claims,
  provides: [],
  check,
  footprint,
  chartNotes,
  charts: (context) => [probesRelease(context)],
  objects: (context) =>
    context.args.pages.some((page) => isSignedBySite(context, page))
      ? [
          opaqueSecret(context, {
            id: "authority",
            name: authorityOf(context),
            data: { "ca.crt": context.needs.get("certificates").ca },
          }),
        ]
      : [],
});

function claims(context: ClaimContext<Args>): Claim[] {
  const { instance, args, from } = context;
  const ask = { targets: [targetOf(context)], alerts: alertsOf(args), dashboards: { overview: dashboard } };
  return [{ capability: "metrics", id: instance, ask, from }];
}

function footprint(context: Context): Footprint {
  const { instance, site } = context;
  return {
    workloads: [
      {
        name: "exporter",
        controller: "Deployment",
        members: { perSite: { [site.name]: 1 } },
        selector: {
          "app.kubernetes.io/name": "prometheus-blackbox-exporter",
          "app.kubernetes.io/instance": instance,
        },
        requests: { memory: "24Mi", cpu: "10m" },
        limits: { memory: "96Mi" },
        architectures: ["amd64", "arm64"],
        uses: [],
        reads: { kind: "any" },
        writes: { kind: "nothing" },
        restarts: { by: "itself", within: "2m" },
        runsOn: { required: [], preferred: [], tolerations: [], spread: [] },
        reaches: [],
        admits: [{ port, from: ["metrics"] }],
      },
    ],
    podSecurity: "restricted",
    connectsTo: peersOf(context).map(({ name }) => name),
  };
}
