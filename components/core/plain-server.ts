import { confined } from "./confined.ts";
import { hashOf } from "./data-hash.ts";
import type { ObjectPlan, Values } from "./plan.ts";
import type { ServiceContext } from "./service.ts";

/** A program that needs no chart: one unprivileged container that reaches the API server only if it has an account. */
export interface PlainServer {
  /** Its name in the footprint. */
  readonly workload: string;
  /** Of its objects. */
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations?: Values;
  /** Its ServiceAccount. Default: it gets no token. */
  readonly account?: string;
  /** The numeric user that it runs as. */
  readonly user: number;
  /** Without name, resources and security context. */
  readonly container: Values;
  /** Files by name, mounted in /config; a change restarts the pods. Nothing secret. */
  readonly config?: Readonly<Record<string, string>>;
  /** Secrets by the folder that each is mounted in, below /secrets. */
  readonly secrets?: Readonly<Record<string, string>>;
  /** Where it may write, and how much. Lost with the pod. */
  readonly scratch?: { readonly path: string; readonly size: string };
  readonly after?: readonly string[];
}

const pod = "spec.template.spec";

const places = {
  rollout: "spec.strategy",
  replicas: "spec.replicas",
  tolerations: `${pod}.tolerations`,
  priority: `${pod}.priorityClassName`,
  affinity: `${pod}.affinity`,
  limits: `${pod}.containers.0.resources.limits`,
  requests: `${pod}.containers.0.resources.requests`,
};

/** Its ConfigMap, if any, and its Deployment, whose id is the workload's name. */
export function plainServer(
  { namespace, from }: Pick<ServiceContext<unknown>, "namespace" | "from">,
  server: PlainServer,
): ObjectPlan[] {
  const { workload, name, labels, config, after = [] } = server;
  const metadata = { name, namespace, labels };
  const maps =
    config === undefined
      ? []
      : [{ id: `${workload}-config`, from, manifest: { apiVersion: "v1", kind: "ConfigMap", metadata, data: config } }];
  const annotations = { ...server.annotations, ...(config && { "isthmus.dev/config": hashOf(config).slice(0, 12) }) };
  const spec = {
    selector: { matchLabels: labels },
    template: { metadata: { labels, annotations }, spec: podOf(server) },
  };
  return [
    ...maps,
    {
      id: workload,
      from,
      after: [...after, ...maps.map(({ id }) => `object/${id}`)],
      pods: { [workload]: places },
      manifest: { apiVersion: "apps/v1", kind: "Deployment", metadata, spec },
    },
  ];
}

function podOf({ workload, name, account, user, container, config, secrets = {}, scratch }: PlainServer): Values {
  const mounted = [
    ...(config === undefined ? [] : [{ mountPath: "/config", volume: { name: "config", configMap: { name } } }]),
    ...Object.entries(secrets).map(([folder, secretName]) => ({
      mountPath: `/secrets/${folder}`,
      volume: { name: folder, secret: { secretName } },
    })),
    ...(scratch === undefined
      ? []
      : [{ mountPath: scratch.path, volume: { name: "scratch", emptyDir: { sizeLimit: scratch.size } } }]),
  ];
  const volumeMounts = mounted.map(({ mountPath, volume }) => ({ name: volume.name, mountPath }));
  return {
    ...(account === undefined ? { automountServiceAccountToken: false } : { serviceAccountName: account }),
    enableServiceLinks: false,
    securityContext: {
      seccompProfile: { type: "RuntimeDefault" },
      runAsNonRoot: true,
      runAsUser: user,
      runAsGroup: user,
    },
    containers: [{ name: workload, ...container, securityContext: confined, volumeMounts }],
    volumes: mounted.map(({ volume }) => volume),
  };
}
