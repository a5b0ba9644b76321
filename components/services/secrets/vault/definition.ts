import {
  below,
  checkRestoreTest,
  defineService,
  entryAddresses,
  entryClaim,
  entryUses,
  keptApart,
  servingCertificate,
  together,
  type Footprint,
  type ObjectPlan,
  type ServiceContext,
  type Workload,
} from "@isthmus/core";
import { auditSteps } from "./audit.ts";
import { dashboard, metricAlerts, metricsPort, scrape, serverLabels } from "./metrics.ts";
import { addressOf, vaultMembers, vaultNames } from "./names.ts";
import { pathSteps } from "./paths.ts";
import { pkiSteps } from "./pki.ts";
import { vaultSchema, type VaultArgs } from "./schema.ts";
import { keeper } from "./keeper.ts";
import { vaultRelease } from "./release.ts";
import { alertsOfRestoreTest, restoreTest, restoreTestPods } from "./restore-test.ts";
import { loginAccounts, loginStep, vaultSetUp } from "./set-up.ts";
import { snapshotBackup, snapshotObjects, snapshotPods } from "./snapshots.ts";
import { signOnClaims, signOnSecret, signOnSteps, signOnUses } from "./sign-on.ts";
import { checkVoters, votersBySite } from "./voters.ts";
import { alerts } from "./alerts.ts";
import { chartNotes } from "./chart-notes.ts";

/**
 * A follower looks every 5 to 10 s whether its leader was silent for 5 s, and so may take 15 s; then one is elected, and opens what it keeps.
 * https://github.com/hashicorp/raft/blob/v1.7.3/raft.go (runFollower); 13.5 s were seen of OpenBao.
 */
const voters = { kind: "majority", election: "20s" } as const;

type Context = ServiceContext<VaultArgs>;

/** What a person keeps to unseal it, where a person does that: so many keys, of which so many are needed. */
const keys = { shares: 5, threshold: 3 } as const;

/** Secrets behind a seal, which opens with a key of the cluster or of a person. Facts: https://developer.hashicorp.com/vault/docs/platform/k8s/helm */
export const vault = defineService<VaultArgs>({
  name: "vault",
  summary: "Vault, or OpenBao, keeps secrets in a Raft cluster of the site, whose servers open by themselves.",
  priority: "critical",
  schema: vaultSchema,
  requires: () => ["volumes", "certificates"],
  wants: () => ["backupStore"],
  claims: ({ instance, args, from }) => [
    entryClaim(args.reach, {
      id: instance,
      hostName: args.hostName,
      // What its own client asks for with VAULT_SRV_LOOKUP, whatever the scheme:
      // https://github.com/hashicorp/vault/blob/v1.20.4/api/client.go (`NewRequest`)
      srv: { name: "_http._tcp", port: 8200 },
      from: below(from, "reach"),
    }),
    ...signOnClaims({ instance, args, from }),
  ],
  provides: ["secrets"],
  check: (context) => [
    ...checkVoters(context),
    ...checkRestoreTest(context, { test: context.args.snapshots.test, at: below(context.from, "snapshots", "test") }),
  ],
  offers: ({ args, needs }) => ({ secrets: { address: addressOf(args), ca: needs.get("certificates").ca } }),
  grants: ({ args, needs }) => ({
    secrets: ({ id, ask: { path } }) => ({
      address: addressOf(args),
      ca: needs.get("certificates").ca,
      path,
      role: id,
    }),
  }),
  footprint,
  privileges: (context) => ({
    permissions: [
      {
        subject: vaultNames(context).full,
        in: context.namespace,
        may: ["write workloads"],
        why: "each server labels its own pod with what it is: active, sealed, initialised",
      },
    ],
  }),
  alerts: (instance) => [...alerts, ...metricAlerts, ...alertsOfRestoreTest(instance)],
  dashboard,
  scrape,
  chartNotes,
  charts: (context) => [vaultRelease(context)],
  objects: (context) => [
    certificate(context),
    ...loginAccounts(context),
    ...signOnSecret(context),
    ...snapshotObjects(context),
    ...restoreTest(context),
  ],
  exports: ({ args, needs }) => ({ secretStore: { address: addressOf(args), ca: needs.get("certificates").ca } }),
  setUp: vaultSetUp,
  afterwards,
});

function footprint(context: Context): Footprint {
  return {
    workloads: [servers(context)],
    podSecurity: "restricted",
    // The chart has no value to leave it out; it runs when somebody calls `helm test`.
    hooks: [
      { name: `${vaultNames(context).full}-server-test`, controller: "Pod", requests: { memory: "0Mi", cpu: "0" } },
      ...snapshotPods(context),
      ...restoreTestPods(context),
    ],
  };
}

function servers(context: Context): Workload {
  const { instance, args, needs, from } = context;
  const volumes = needs.get("volumes");
  const main = { memory: args.memory, cpu: "100m" } as const;
  return {
    name: "server",
    controller: "StatefulSet",
    members: { perSite: votersBySite(context) },
    selector: serverLabels(context),
    requests: together(main, keeper.requests),
    sizedBy: [below(from, "memory"), below(from, "voters")],
    limits: { memory: together(main, { memory: "512Mi", cpu: "0" }, { ...keeper.limits, cpu: "0" }).memory },
    architectures: ["amd64", "arm64"],
    uses: [
      { capability: "volumes", to: ["start", "read", "write"] },
      { capability: "certificates", to: ["start"] },
      // An address of its own is announced; assigning it anew is not needed.
      ...entryUses(args.reach).map((capability) => ({ capability, to: ["read"] }) as const),
      ...signOnUses(args),
    ],
    // Standbys answer nothing by themselves: they pass everything on to the leader.
    reads: voters,
    writes: voters,
    // Seen of OpenBao: it starts within 10 s, is opened 5 s later, and elects a leader as above.
    restarts:
      args.unseal === "cluster" ? { by: "itself", within: "1m" } : { by: "person", steps: unsealSteps(context) },
    tried: {
      as: "openbao",
      ...(args.product === "vault" && {
        but: "Vault's standbys do not answer reads themselves (https://developer.hashicorp.com/vault/docs/concepts/ha), and only Vault Enterprise has non-voters",
      }),
    },
    runsOn: keptApart({ byNode: true }),
    storesAlso: [
      {
        what: "a server's audit log",
        size: args.auditSize,
        sizedBy: [below(from, "auditSize")],
        storageClass: volumes.storageClass,
        moves: volumes.moves,
        freedFromDeadNode: volumes.freedFromDeadNode,
        backup: volumes.backup ?? {
          none: "nothing backs up the volumes of this site; ship the log elsewhere to keep it",
          lacking: true,
        },
      },
    ],
    stores: {
      what: "a server's Raft log and data",
      size: args.size,
      sizedBy: [below(from, "size")],
      storageClass: volumes.storageClass,
      moves: volumes.moves,
      freedFromDeadNode: volumes.freedFromDeadNode,
      backup: snapshotBackup(context) ??
        volumes.backup ?? {
          none:
            args.unseal === "cluster"
              ? "the site has no backup store, and nothing backs up its volumes"
              : "nothing backs up the volumes of this site, and a snapshot by Vault itself needs a token that only a person has",
          lacking: true,
        },
    },
    admits: [
      { port: 8200, from: ["anybody"] },
      { port: metricsPort, from: ["metrics"] },
    ],
    reaches: ([8200, 8201] as const).map((port) => ({
      to: `${instance}/server`,
      port,
      protocol: "TCP" as const,
      tls: true,
      address: "perMember" as const,
    })),
  };
}

const inPod = ({ namespace }: Context, pod: string): string => `kubectl -n ${namespace} exec -it ${pod} -- vault`;

function podsOf(context: Context): readonly string[] {
  return vaultMembers(context).pods ?? [];
}

function unsealSteps(context: Context): string[] {
  return podsOf(context).map(
    (pod) =>
      `${inPod(context, pod)} operator unseal   # ${keys.threshold} times, each time with a different key, which it asks for`,
  );
}

function afterwards(context: Context): string[] {
  const { args, namespace } = context;
  if (args.unseal === "cluster") return [loginStep(context), ...signOnSteps(args), ...pkiSteps(context)];
  const [first] = podsOf(context);
  if (first === undefined) return [];
  const own = inPod(context, first);
  return [
    `${own} operator init -key-shares=${keys.shares} -key-threshold=${keys.threshold}   # once; keep the keys and the root token away from this site`,
    ...unsealSteps(context),
    `${own} login   # with the root token`,
    ...auditSteps(args, own),
    ...pathSteps(context, own),
    `${own} operator raft snapshot save /vault/data/before-change.snap   # before every upgrade; copy it off with kubectl cp`,
    `kubectl -n ${namespace} delete pod POD   # after a change of Vault's version or settings, which reaches no pod that runs: one by one, the leader last, each unsealed before the next`,
  ];
}

function certificate(context: Context): ObjectPlan {
  const { namespace, args } = context;
  const { full, tls } = vaultNames(context);
  // What the chart calls its Services: https://github.com/hashicorp/vault-helm/tree/main/templates
  const shared = [full, `${full}-active`, `${full}-standby`, `${full}-ui`];
  return servingCertificate(context, {
    name: tls,
    servers: [...shared.map((service) => ({ service, namespace })), vaultMembers(context)],
    dnsNames: [args.hostName, "localhost"],
    ipAddresses: ["127.0.0.1", ...entryAddresses(args.reach)],
  });
}
