import {
  defineService,
  podFragment,
  type ClaimContext,
  type ObjectPlan,
  type Values,
  type Workload,
} from "@isthmus/core";
import type { z } from "zod";
import { acmeFlags, acmeSecret, acmeSettings, acmeValues, certificateStore } from "./acme.ts";
import { check } from "./checks.ts";
import { dashboard } from "./dashboard.ts";
import { entryMiddlewares } from "./middlewares.ts";
import { classOf } from "./names.ts";
import { claims, grants, offers, serviceValues } from "./reach.ts";
import { routeObjects, tlsOptions } from "./routes.ts";
import { settings, type Context } from "./schema.ts";
import { proxy } from "./workloads.ts";

const schema = settings
  .pick({
    pool: true,
    address: true,
    replicas: true,
    rateLimit: true,
    authentication: true,
    allowedSources: true,
  })
  .extend({
    acme: acmeSettings
      .optional()
      .describe(
        "Traefik itself orders certificates, by DNS-01, for Ingress and IngressRoute objects that name the resolver `letsencrypt`. It keeps them on a volume, and needs `replicas: 1`. Default: off; cert-manager issues certificates for any number of replicas.",
      ),
  })
  .refine(({ acme, replicas }) => acme === undefined || replicas === 1, {
    path: ["replicas"],
    error: "`1` while `acme` is set: Traefik keeps its certificates in a file that two pods cannot share",
  });

type Args = z.infer<typeof schema>;
type Bundled = Context & { readonly args: Args };

/** Never public: it is the default IngressClass, so any chart's Ingress would be on the internet. */
const asTraefik = <Given extends ClaimContext<Args>>(context: Given) =>
  ({ ...context, bundled: true, args: { ...context.args, exposure: "private", plainIngress: true } }) as const;

/** The Traefik that k3s installs, configured by a HelmChartConfig: https://docs.k3s.io/networking/networking-services */
export const k3sTraefik = defineService<Args>({
  name: "k3s-traefik",
  summary: "The Traefik that comes with k3s serves the site's private routes over TLS.",
  priority: "system",
  schema,
  broughtByK3s: { disabledBy: "traefik", optIn: true },
  requires: ({ acme }) => (acme === undefined ? ["certificates"] : ["certificates", "volumes"]),
  claims: (context) => claims(asTraefik(context)),
  provides: ["ingress/private"],
  notAdvised: ["ingress/private"],
  check: (context) => check(asTraefik(context)),
  offers: (context) => offers(asTraefik(context)),
  grants: (context) => grants(asTraefik(context)),
  footprint: (context) => ({ workloads: [workload(asTraefik(context))], podSecurity: "privileged" }),
  dashboard,
  watched: () => ({ namespace: "kube-system", names: "traefik" }),
  charts: () => [],
  objects: (context) => [secrets, config, tlsOptions, routeObjects].flatMap((make) => make(asTraefik(context))),
});

function workload(context: Bundled): Workload {
  // The chart labels its pods with release and namespace.
  const pods = proxy({ ...context, instance: "traefik-kube-system" });
  if (context.args.acme === undefined) return pods;
  return {
    ...pods,
    uses: [...pods.uses, { capability: "volumes", to: ["start"] }],
    stores: certificateStore(context.needs),
  };
}

const secrets = (context: Bundled): ObjectPlan[] =>
  context.args.acme === undefined ? [] : [acmeSecret(context, context.args.acme)];

/** The chart's version comes with that of k3s, and its keys for entry points differ between versions: Traefik's own flags do not. */
function values(context: Bundled): Values {
  const { acme } = context.args;
  const pods = podFragment(workload(context), context.site.name);
  const { replicas, requests, limits, affinity, tolerations, rollout } = pods;
  return {
    ...(acme === undefined ? {} : acmeValues(pods)),
    deployment: { replicas },
    resources: { requests, limits },
    affinity,
    tolerations,
    updateStrategy: rollout,
    podDisruptionBudget: { enabled: context.args.replicas > 1, maxUnavailable: 1 },
    service: serviceValues(context),
    providers: { kubernetesIngress: { ingressClass: classOf(context) } },
    additionalArguments: [
      "--entryPoints.web.http.redirections.entryPoint.to=:443",
      "--entryPoints.web.http.redirections.entryPoint.scheme=https",
      "--entryPoints.websecure.asDefault=true",
      `--entryPoints.websecure.http.middlewares=${entryMiddlewares(context).join(",")}`,
      ...(acme === undefined ? [] : acmeFlags(acme)),
    ],
  };
}

function config(context: Bundled): ObjectPlan {
  const fixed = { byChart: "k3s installs it with the placement that the service itself states" };
  const stored = context.args.acme === undefined ? {} : { storageSize: fixed, storageClass: fixed };
  return {
    id: "config",
    after: secrets(context).map(({ id }) => `object/${id}`),
    from: context.from,
    pods: {
      traefik: {
        replicas: fixed,
        requests: fixed,
        limits: fixed,
        affinity: fixed,
        tolerations: fixed,
        rollout: fixed,
        ...stored,
      },
    },
    manifest: {
      apiVersion: "helm.cattle.io/v1",
      kind: "HelmChartConfig",
      metadata: { name: "traefik", namespace: "kube-system" },
      spec: { valuesContent: JSON.stringify(values(context), undefined, 2) },
    },
  };
}
