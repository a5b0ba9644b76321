import { readFileSync } from "node:fs";
import { confined, without, type Manifest, type ObjectPlan, type PodPlaces } from "@isthmus/core";
import { images } from "../pins.ts";
import { dumpsAccount } from "./dumps.ts";
import { lostVolume } from "./lost-volume.ts";
import { mariadbNames } from "./names.ts";
import type { Context } from "./schema.ts";
import { podSecurity } from "./security.ts";
import { serverSettings, socket } from "./settings.ts";

const script = (name: string): string => readFileSync(new URL(`scripts/${name}.sh`, import.meta.url), "utf8");

/** The container that makes what is claimed: a shell, and a client for a moment. Restores run there, too. */
export const keeper = { requests: { memory: "16Mi", cpu: "5m" }, limits: { memory: "128Mi" } } as const;
export const exporter = { requests: { memory: "24Mi", cpu: "5m" }, limits: { memory: "64Mi" } } as const;

export const labelsOf = (instance: string) => ({
  "app.kubernetes.io/name": "mariadb",
  "app.kubernetes.io/instance": instance,
});

const template = "spec.template.spec";

const serverPlaces: PodPlaces = {
  replicas: "spec.replicas",
  requests: {
    at: `${template}.containers.0.resources.requests`,
    as: without(keeper.requests, exporter.requests),
  },
  limits: { at: `${template}.containers.0.resources.limits`, as: without(keeper.limits, exporter.limits) },
  affinity: `${template}.affinity`,
  tolerations: `${template}.tolerations`,
  priority: `${template}.priorityClassName`,
  storageSize: "spec.volumeClaimTemplates.0.spec.resources.requests.storage",
  storageClass: "spec.volumeClaimTemplates.0.spec.storageClassName",
};

export function serverObjects(context: Context): ObjectPlan[] {
  const { instance, namespace, from } = context;
  const names = mariadbNames(instance);
  const service: Manifest = {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: instance, namespace },
    spec: { selector: labelsOf(instance), ports: [{ name: "mysql", port: 3306, targetPort: "mysql" }] },
  };
  const restore: Manifest = {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: names.restore, namespace },
    data: { "restore.sh": script("restore") },
  };
  const account = dumpsAccount(context);
  const lost = lostVolume(context);
  return [
    { id: "restore", manifest: restore, from },
    ...(lost?.objects ?? []),
    {
      id: "server",
      from,
      after: [
        "object/certificate",
        "object/owners",
        "object/restore",
        ...(account === undefined ? [] : ["object/dumps-account"]),
        ...(lost?.after ?? []),
      ],
      pods: { server: serverPlaces },
      manifest: statefulSet(context),
    },
    // It is there once it leads somewhere.
    { id: "service", after: ["object/server"], manifest: service, from },
  ];
}

function statefulSet(context: Context): Manifest {
  const { instance, namespace } = context;
  const labels = labelsOf(instance);
  const name = mariadbNames(instance).full;
  return {
    apiVersion: "apps/v1",
    kind: "StatefulSet",
    metadata: { name, namespace, labels },
    spec: {
      serviceName: instance,
      selector: { matchLabels: labels },
      template: {
        metadata: {
          labels,
          // Prometheus finds pods by these annotations.
          annotations: { "prometheus.io/scrape": "true", "prometheus.io/port": "9104" },
        },
        spec: podOf(context),
      },
      volumeClaimTemplates: [
        {
          apiVersion: "v1",
          kind: "PersistentVolumeClaim",
          metadata: { name: "data" },
          spec: { accessModes: ["ReadWriteOnce"], resources: { requests: {} } },
        },
      ],
    },
  };
}

function podOf(context: Context) {
  const { instance, args } = context;
  const names = mariadbNames(instance);
  const account = dumpsAccount(context);
  const lost = lostVolume(context);
  const data = { name: "data", mountPath: "/data" };
  const run = { name: "run", mountPath: "/run/mysqld" };
  const tls = { name: "tls", mountPath: "/tls", readOnly: true };
  return {
    automountServiceAccountToken: false,
    securityContext: podSecurity,
    // It writes what it has in memory before it ends.
    terminationGracePeriodSeconds: 120,
    ...(lost && { initContainers: [lost.initContainer] }),
    containers: [
      {
        name: "mariadb",
        image: images.mariadb,
        command: ["/bin/bash", "-c", script("start"), "start"],
        args: [...serverSettings(args.memory)],
        ...(lost && { env: [{ name: "FETCHES_DUMPS", value: "true" }] }),
        ports: [{ name: "mysql", containerPort: 3306 }],
        readinessProbe: {
          exec: { command: ["mariadb-admin", "--no-defaults", `--socket=${socket}`, "ping"] },
          timeoutSeconds: 5,
        },
        resources: {},
        securityContext: confined,
        volumeMounts: [data, run, tls],
      },
      {
        name: "keeper",
        image: images.mariadb,
        command: ["/bin/bash", "-c", script("keeper"), "keeper"],
        resources: keeper,
        securityContext: confined,
        volumeMounts: [
          data,
          run,
          tls,
          { name: "scratch", mountPath: "/tmp" },
          { name: "owners", mountPath: "/owners", readOnly: true },
          { name: "restore", mountPath: "/restore", readOnly: true },
          ...(account === undefined ? [] : [{ name: "dumps", mountPath: "/dumps", readOnly: true }]),
        ],
      },
      {
        name: "exporter",
        image: images.mysqldExporter,
        // The account is that of the user who asks, and has no rights: what is left needs none.
        args: [
          ...[`--mysqld.address=unix://${socket}`, "--mysqld.username=nobody"],
          ...["slave_status", "info_schema.innodb_cmp", "info_schema.innodb_cmpmem"].map(
            (one) => `--no-collect.${one}`,
          ),
        ],
        ports: [{ name: "metrics", containerPort: 9104 }],
        readinessProbe: { tcpSocket: { port: "metrics" } },
        resources: exporter,
        securityContext: { ...confined, runAsUser: 65_534 },
        volumeMounts: [{ ...run, readOnly: true }],
      },
    ],
    volumes: [
      { name: "run", emptyDir: { sizeLimit: "16Mi" } },
      { name: "scratch", emptyDir: { sizeLimit: "16Mi" } },
      { name: "tls", secret: { secretName: names.tls, defaultMode: 0o440 } },
      { name: "owners", secret: { secretName: names.owners, defaultMode: 0o440 } },
      { name: "restore", configMap: { name: names.restore, defaultMode: 0o555 } },
      ...(account === undefined ? [] : [{ name: "dumps", secret: { secretName: account, defaultMode: 0o440 } }]),
      ...(lost?.volumes ?? []),
    ],
  };
}
