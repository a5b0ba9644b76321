import { parseImage, type ReleasePlan, type Values } from "@isthmus/core";
import { charts, images } from "../pins.ts";
import { answersChallenges, solverLabel } from "./challenges.ts";
import { gatewayProvider, gatewayValues } from "./gateway.ts";
import { entryMiddlewares } from "./middlewares.ts";
import { isBalanced, serviceValues } from "./reach.ts";
import { namespacesOf } from "./routes.ts";
import { servesIngress, guardsUnclaimed, type Context, type TraefikArgs } from "./schema.ts";

/** Otherwise it reads Secrets only where its claimed routes lead. */
export const watchesCluster = (args: TraefikArgs): boolean => args.exposure === "private" || guardsUnclaimed(args);

const otherNamespaces = (context: Context): readonly string[] =>
  namespacesOf(context).filter((one) => one !== context.namespace);

/**
 * The release brings Traefik's CRDs (the chart's `crds/`), whichever instance comes first: Helm creates those that are
 * absent, leaves alone those that exist, and removes none with a release. So two instances need no order between them,
 * and one may leave. (An owner would need an order across instances, or be the one that a site happens not to have.)
 * What Helm does not do is upgrade them: see the README.
 */
export function release(context: Context): ReleasePlan {
  const { instance, namespace, args } = context;
  return {
    name: instance,
    namespace,
    chart: charts.traefik,
    timeout: "10m",
    ...(watchesCluster(args) ? {} : { alsoIn: otherNamespaces(context) }),
    values: values(context),
    pods: {
      traefik: {
        ...(args.daemonSet === true ? {} : { replicas: "deployment.replicas" }),
        requests: "resources.requests",
        limits: "resources.limits",
        affinity: "affinity",
        tolerations: "tolerations",
        priority: "priorityClassName",
        rollout: "updateStrategy",
      },
    },
  };
}

function values(context: Context): Values {
  const { instance, args } = context;
  const { daemonSet = false, replicas } = args;
  return {
    fullnameOverride: instance,
    instanceLabelOverride: instance,
    image: imageValues(images.traefik),
    rbac: { namespaced: !watchesCluster(args) },
    deployment: { enabled: true, kind: daemonSet ? "DaemonSet" : "Deployment" },
    podDisruptionBudget: !daemonSet && replicas > 1 ? { enabled: true, maxUnavailable: 1 } : { enabled: false },
    ingressClass: servesIngress(args) ? { enabled: true, isDefaultClass: false, name: instance } : { enabled: false },
    providers: providers(context),
    ...gatewayValues(context),
    core: { strictTLSOptions: true },
    api: { dashboard: false },
    global: { checkNewVersion: false, sendAnonymousUsage: false },
    accessLog: { enabled: true, format: "json" },
    ports: ports(context),
    service: serviceValues(context),
  };
}

function providers(context: Context): Values {
  const { instance, namespace, args } = context;
  // Its own too: the TLSOption of all is there.
  const watched = watchesCluster(args) ? {} : { namespaces: [namespace, ...otherNamespaces(context)] };
  const ofClass = { enabled: true, ...watched, ingressClass: instance };
  const ingress = { ...ofClass, allowExternalNameServices: false };
  const solvers = answersChallenges(context)
    ? { ...ingress, labelSelector: `${solverLabel}=true` }
    : { enabled: false };
  return {
    kubernetesCRD: {
      ...ofClass,
      allowCrossNamespace: false,
      allowExternalNameServices: false,
      // Every instance sees the TLSOption "default" of the others; two of them would cancel each other out.
      defaultTLSResourcesNamespace: namespace,
    },
    kubernetesIngress: servesIngress(args) ? { ...ingress, ...statusOfIngress(context) } : solvers,
    ...gatewayProvider(context),
  };
}

/** Pulumi and Argo CD wait until an Ingress has an address, and only a load balancer's Service has one to copy. */
const statusOfIngress = ({ instance, namespace, args }: Context): Values =>
  isBalanced(args)
    ? {}
    : { publishedService: { enabled: false }, ingressEndpoint: { hostname: `${instance}.${namespace}.svc` } };

function ports(context: Context): Values {
  const { args, site } = context;
  const middlewares = entryMiddlewares(context);
  return {
    web: {
      http: { redirections: { entryPoint: { to: "websecure", scheme: "https", permanent: true } } },
      ...(answersChallenges(context) ? { allowACMEByPass: true } : {}),
      ...(isBalanced(args) ? {} : { expose: { default: false } }),
    },
    websecure: {
      http: { tls: { enabled: true }, ...(middlewares.length === 0 ? {} : { middlewares }) },
      // A route that names no entry point would be on the unprotected ones, too.
      ...(guardsUnclaimed(args) || answersChallenges(context) ? { asDefault: true } : {}),
      ...(args.overlay && { nodePort: args.overlay.port }),
      // Of all pods, its NetworkPolicy admits only those of its own namespace: cloudflared.
      ...(args.tunnel && { forwardedHeaders: { trustedIPs: [site.kubernetes.podCidr] } }),
    },
  };
}

/** An image as the chart takes it: the registry by itself. */
function imageValues(image: string) {
  const { name, tag } = parseImage(image);
  const [registry, ...repository] = name.split("/");
  return { registry, repository: repository.join("/"), tag };
}
