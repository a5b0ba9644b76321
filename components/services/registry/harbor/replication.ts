import {
  asJson,
  below,
  entryClaim,
  entryPort,
  entryService,
  fromPeer,
  generated,
  opaqueSecret,
  quote,
  unknownPeerRule,
  whenLinked,
  type Claim,
  type ClaimContext,
  type Finding,
  type ObjectPlan,
  type Reference,
  type SiteExports,
} from "@isthmus/core";
import { gateObjects } from "./gate.ts";
import { claimed, secretsOf } from "./names.ts";
import { loginOf, passwordName, passwordOf, replicator } from "./robots.ts";
import { sourceSite, type Args, type Context } from "./schema.ts";
import { labelsOf, minutesBetweenCopies } from "./workloads.ts";

// A replica pulls from its source: docs/decisions/0045-replicas-of-harbor-pull.md.

/** Of the registry endpoint and of the replication policy, in the replica. */
const sourceName = "isthmus-source";

export function replicationClaims({ instance, args: { replication }, from }: ClaimContext<Args>): Claim[] {
  if (replication === undefined) return [];
  const { reach, hostName } = replication;
  const id = claimed({ instance }).replication;
  return [
    entryClaim(reach, {
      id,
      hostName,
      srv: { name: "_https._tcp", port: 443 },
      from: below(from, "replication", "reach"),
    }),
  ];
}

export function replicationExports(context: Context): Partial<SiteExports> {
  const { replication } = context.args;
  if (replication === undefined) return {};
  return {
    registry: {
      endpoint: `https://${replication.hostName}:${entryPort(replication.reach, 443)}`,
      ca: context.needs.get("certificates").ca,
      password: passwordOf(context, replicator),
      fingerprint: generated(passwordName(context, replicator), "fingerprint"),
    },
  };
}

export function checkSource({ args: { follows }, site, from }: Context): Finding[] {
  const others = site.peers.map(({ name }) => name);
  if (follows === undefined || others.includes(follows.site)) return [];
  const fix = others.length === 0 ? "remove `follows`" : `write ${others.map((name) => `\`${name}\``).join(" or ")}`;
  return [
    {
      rule: unknownPeerRule.id,
      at: below(from, "follows", "site"),
      problem: `${quote(follows.site)} is not another site of the fleet`,
      fix,
    },
  ];
}

export const replicationObjects = (context: Context): ObjectPlan[] => [...entrance(context), ...sourceSecret(context)];

function entrance(context: Context): ObjectPlan[] {
  const { namespace, args, needs, from } = context;
  if (args.replication === undefined) return [];
  const name = claimed(context).replication;
  const { type, annotations, ...entry } = entryService(args.replication.reach, name, needs);
  const spec = {
    type,
    selector: labelsOf(context, "gate"),
    ports: [{ name: "https", port: 443, targetPort: 8443, ...entry }],
  };
  const manifest = { apiVersion: "v1", kind: "Service", metadata: { name, namespace, annotations }, spec };
  return [...gateObjects(context), { id: "replication", after: ["object/gate"], from, manifest }];
}

/** The requests that create and update the endpoint. It exists once the other site is linked. */
function sourceSecret(context: Context): ObjectPlan[] {
  const site = sourceSite(context.args);
  if (site === undefined) return [];
  const endpoint = {
    name: sourceName,
    url: fromPeer(site, "registry.endpoint"),
    ca_certificate: fromPeer(site, "registry.ca"),
    insecure: false,
  };
  const login = { access_key: loginOf(replicator), access_secret: fromPeer(site, "registry.password") };
  const data = {
    create: asJson({ ...endpoint, type: "harbor", credential: { type: "basic", ...login } }),
    update: asJson({ ...endpoint, credential_type: "basic", ...login }),
  };
  return [opaqueSecret(context, { id: "source", name: secretsOf(context).source, data })];
}

/** The set-up runs again when one of these appears or changes. */
export function sourceChanges({ args }: Context): Reference[] {
  const site = sourceSite(args);
  return site === undefined
    ? []
    : ["endpoint", "ca", "fingerprint"].map((key) => whenLinked(site, fromPeer(site, `registry.${key}`)));
}

/** As set-up.sh reads them. Without a policy, it stops copying. */
export function replicationParameters(context: Context) {
  const projects = Object.keys(context.args.projects);
  const policy = {
    name: sourceName,
    enabled: true,
    filters: [{ type: "name", value: `{${projects.join(",")}}/**` }],
    trigger: { type: "scheduled", trigger_settings: { cron: `0 */${minutesBetweenCopies} * * * *` } },
    override: true,
    single_active_replication: true,
  };
  const copies = sourceSite(context.args) !== undefined;
  return { SOURCE: sourceName, SOURCE_SECRET: secretsOf(context).source, POLICY: copies ? JSON.stringify(policy) : "" };
}
