import {
  confined,
  generated,
  hashOf,
  toMebibytes,
  without,
  type Manifest,
  type ObjectPlan,
  type PodPlaces,
} from "@isthmus/core";
import { images } from "../pins.ts";
import type { Args, Context } from "./schema.ts";
import { passwords, usersSecretName } from "./users.ts";

export const exporter = { requests: { memory: "24Mi", cpu: "5m" }, limits: { memory: "64Mi" } } as const;

export const labelsOf = (instance: string) => ({
  "app.kubernetes.io/name": "valkey",
  "app.kubernetes.io/instance": instance,
});

export const tlsName = (instance: string): string => `${instance}-tls`;

const socket = "/run/valkey/valkey.sock";

/** The rest is for clients' buffers and for what the allocator cannot give back. Facts: https://valkey.io/topics/memory-optimization */
const entriesShare = 0.75;

function serverSettings({ memory, whenFull, tls }: Args): readonly string[] {
  return [
    ...(tls
      ? [
          ...["--port", "0", "--tls-port", "6379", "--tls-auth-clients", "no"],
          ...["--tls-cert-file", "/tls/tls.crt", "--tls-key-file", "/tls/tls.key"],
          // Certificates are renewed while it runs.
          ...["--tls-auto-reload-interval", "3600"],
        ]
      : ["--port", "6379"]),
    ...["--unixsocket", socket, "--aclfile", "/users/users.acl"],
    ...["--maxmemory", `${Math.floor(toMebibytes(memory) * entriesShare)}mb`],
    ...["--maxmemory-policy", whenFull === "forget" ? "allkeys-lru" : "noeviction"],
    // Nothing is kept: what it holds may be lost at any time.
    ...["--save", "", "--appendonly", "no"],
  ];
}

const template = "spec.template.spec";

const serverPlaces: PodPlaces = {
  replicas: "spec.replicas",
  requests: { at: `${template}.containers.0.resources.requests`, as: without(exporter.requests) },
  limits: { at: `${template}.containers.0.resources.limits`, as: without(exporter.limits) },
  affinity: `${template}.affinity`,
  tolerations: `${template}.tolerations`,
  priority: `${template}.priorityClassName`,
};

export function serverObjects(context: Context): ObjectPlan[] {
  const { instance, namespace, args, from } = context;
  const service: Manifest = {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: instance, namespace },
    spec: { selector: labelsOf(instance), ports: [{ name: "redis", port: 6379, targetPort: "redis" }] },
  };
  return [
    {
      id: "server",
      from,
      after: ["object/users", ...(args.tls ? ["object/certificate"] : [])],
      pods: { server: serverPlaces },
      manifest: deployment(context),
    },
    { id: "service", after: ["object/server"], manifest: service, from },
  ];
}

/** The server reads its users when it starts: other ones, or another password, are another pod. */
function users(context: Context) {
  const prints = passwords(context).map((name) => [`isthmus.dev/${name}`, generated(name, "fingerprint")]);
  const rights = context.claimed("cache").map(({ id, ask }) => [id, ask]);
  return { ...Object.fromEntries(prints), "isthmus.dev/users": hashOf(rights).slice(0, 12) } as Readonly<
    Record<string, unknown>
  >;
}

function deployment(context: Context): Manifest {
  const { instance, namespace } = context;
  const labels = labelsOf(instance);
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: instance, namespace, labels },
    spec: {
      selector: { matchLabels: labels },
      // Two at once would answer differently.
      strategy: { type: "Recreate" },
      template: {
        metadata: {
          labels,
          annotations: { "prometheus.io/scrape": "true", "prometheus.io/port": "9121", ...users(context) },
        },
        spec: podOf(context),
      },
    },
  };
}

function podOf({ instance, args }: Context) {
  const run = { name: "run", mountPath: "/run/valkey" };
  const secretName = usersSecretName(instance);
  return {
    automountServiceAccountToken: false,
    // The user is that of Valkey's image.
    securityContext: {
      runAsNonRoot: true,
      runAsUser: 999,
      runAsGroup: 999,
      fsGroup: 999,
      seccompProfile: { type: "RuntimeDefault" },
    },
    containers: [
      {
        name: "valkey",
        image: images.valkey,
        command: ["valkey-server"],
        args: [...serverSettings(args)],
        ports: [{ name: "redis", containerPort: 6379 }],
        readinessProbe: { tcpSocket: { port: "redis" } },
        resources: {},
        securityContext: confined,
        volumeMounts: [
          run,
          { name: "users", mountPath: "/users", readOnly: true },
          ...(args.tls ? [{ name: "tls", mountPath: "/tls", readOnly: true }] : []),
        ],
      },
      {
        name: "exporter",
        image: images.redisExporter,
        env: [
          { name: "REDIS_ADDR", value: `unix://${socket}` },
          { name: "REDIS_USER", value: "exporter" },
          { name: "REDIS_PASSWORD", valueFrom: { secretKeyRef: { name: secretName, key: "exporter" } } },
        ],
        ports: [{ name: "metrics", containerPort: 9121 }],
        readinessProbe: { tcpSocket: { port: "metrics" } },
        resources: exporter,
        securityContext: confined,
        volumeMounts: [{ ...run, readOnly: true }],
      },
    ],
    volumes: [
      { name: "run", emptyDir: { sizeLimit: "16Mi" } },
      {
        name: "users",
        secret: { secretName, defaultMode: 0o440, items: [{ key: "users.acl", path: "users.acl" }] },
      },
      ...(args.tls ? [{ name: "tls", secret: { secretName: tlsName(instance), defaultMode: 0o440 } }] : []),
    ],
  };
}
