import { entryService, fullName, without, type ReleasePlan, type ServiceContext } from "@isthmus/core";
import { auditStanzas } from "./audit.ts";
import { keeper, keeperContainer, keysVolume } from "./keeper.ts";
import { metricsPort, metricsStanzas } from "./metrics.ts";
import { vaultMembers, vaultNames } from "./names.ts";
import { containerSecurity, podSecurity, tlsFolder } from "./pods.ts";
import { products } from "./product.ts";
import type { VaultArgs } from "./schema.ts";

type Context = ServiceContext<VaultArgs>;

export function vaultRelease(context: Context): ReleasePlan {
  const { namespace, args } = context;
  return {
    name: vaultNames(context).release,
    namespace,
    chart: products[args.product].chart,
    timeout: "10m",
    doesNotWait: "a Vault that nobody has initialised and unsealed is never ready",
    after: ["object/certificate"],
    values: {
      global: { tlsDisable: false },
      injector: { enabled: false },
      csi: { enabled: false },
      server: server(context),
      // The only way in from outside; behind it is whoever leads.
      ui: {
        ...userInterface(context),
        externalPort: 8200,
        ...products[args.product].values.ui,
        publishNotReadyAddresses: false,
      },
    },
    pods: {
      server: {
        replicas: "server.ha.replicas",
        requests: { at: "server.resources.requests", as: without(keeper.requests) },
        limits: { at: "server.resources.limits", as: without(keeper.limits) },
        affinity: "server.affinity",
        tolerations: "server.tolerations",
        priority: "server.priorityClassName",
        storageSize: "server.dataStorage.size",
        storageClass: "server.dataStorage.storageClass",
      },
    },
  };
}

function userInterface({ instance, args, needs }: Context) {
  const { type, annotations, ...service } = entryService(args.reach, instance, needs);
  return {
    enabled: true,
    serviceType: type,
    annotations,
    ...("nodePort" in service ? { serviceNodePort: service.nodePort } : {}),
  };
}

function server(context: Context) {
  const { args, needs } = context;
  const { tls } = vaultNames(context);
  const { podName, values } = products[args.product];
  const ownName = fullName(vaultMembers(context), `$(${podName})`);
  return {
    // With other settings pods are other pods, too: the servers are restarted with them.
    ...values.server,
    dataStorage: { enabled: true, ...values.data },
    auditStorage: {
      enabled: true,
      size: args.auditSize,
      storageClass: needs.get("volumes").storageClass,
      ...values.audit,
    },
    extraEnvironmentVars: { VAULT_CACERT: `${tlsFolder}/ca.crt` },
    volumes: [{ name: "tls", secret: { secretName: tls, defaultMode: 0o440 } }, ...keysVolume(context)],
    volumeMounts: [{ name: "tls", mountPath: tlsFolder, readOnly: true }],
    extraPorts: [{ name: "metrics", containerPort: metricsPort }],
    shareProcessNamespace: true,
    extraContainers: [keeperContainer(args)],
    // The next server is stopped when the last one is ready, and it is ready when it is open. Where a person opens it, none is stopped
    // by a change alone: see `afterwards`, and the alert.
    updateStrategyType: args.unseal === "cluster" ? "RollingUpdate" : "OnDelete",
    statefulSet: { securityContext: { pod: podSecurity, container: containerSecurity } },
    ha: {
      enabled: true,
      // Each server by its own name, which its certificate holds.
      apiAddr: `https://${ownName}:8200`,
      clusterAddr: `https://${ownName}:8201`,
      raft: { enabled: true, setNodeId: true, config: vaultConfig(context) },
      // The chart's budget spares a minority: of fewer than three servers nobody, and no drain would ever end.
      disruptionBudget: { enabled: (vaultMembers(context).pods ?? []).length > 2 },
    },
  };
}

/** https://developer.hashicorp.com/vault/docs/configuration */
function vaultConfig(context: Context): string {
  const members = vaultMembers(context);
  const joins = (members.pods ?? []).map((pod) =>
    [
      "  retry_join {",
      `    leader_api_addr = "https://${fullName(members, pod)}:8200"`,
      `    leader_ca_cert_file = "${tlsFolder}/ca.crt"`,
      "  }",
    ].join("\n"),
  );
  return `ui = true
# Raft keeps its data in mapped files; locking them into memory would take all of it.
disable_mlock = true

listener "tcp" {
  address = "[::]:8200"
  cluster_address = "[::]:8201"
  tls_cert_file = "${tlsFolder}/tls.crt"
  tls_key_file = "${tlsFolder}/tls.key"
}

${metricsStanzas}

storage "raft" {
  path = "/vault/data"
${joins.join("\n")}
}

service_registration "kubernetes" {}
${auditStanzas(context.args)}`;
}
