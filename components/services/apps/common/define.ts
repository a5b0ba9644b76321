import {
  below,
  defineService,
  onceEach,
  unique,
  type CapabilityName,
  type Claim,
  type ClaimContext,
  type Service,
  type ServiceContext,
} from "@isthmus/core";
import { backupAlerts } from "../backup/index.ts";
import { resticOf } from "../own/backup.ts";
import { claimsWritten } from "../own/definition.ts";
import { ownSchema, type OwnArgs } from "../own/schema.ts";
import { appAlerts } from "./alerts.ts";
import type { App, Process, Volume } from "./app.ts";
import { backupOf } from "./backup.ts";
import { checkApp } from "./check.ts";
import { withDevicePlugin } from "./device.ts";
import { footprintOf, levelOf, privilegesOf } from "./footprint.ts";
import { objectsOf } from "./objects.ts";
import type { CommonArgs } from "./shapes.ts";

type AsService<Args> = Pick<
  Service<Args>,
  "name" | "summary" | "schema" | "traits" | "check" | "generates" | "afterwards"
>;

/** What makes one app different from another. */
interface AppDefinition<Args> extends AsService<Args> {
  volumes?(args: Args): App["volumes"];
  /** Beside its route, address and volumes; written as `own` has them in a stack file. */
  claims?(context: ClaimContext<Args>): OwnArgs["claims"];
  processes(context: ServiceContext<Args>): readonly Process[];
  /** Clients keep their source addresses at its address. */
  readonly seesClients?: true;
  /** Each replica has its own sessions, so the route keeps a browser with one of them. */
  readonly sticky?: true;
}

const ownDefaults = ownSchema.parse({});

/** A service of the catalogue from the processes, volumes and claims of an app. */
export function defineApp<Args extends CommonArgs>(definition: AppDefinition<Args>): Service {
  const { name, summary, schema, traits } = definition;
  const app = onceEach((context: ServiceContext<Args>) => appOf(definition, context));
  return defineService<Args>({
    name,
    summary,
    schema,
    traits,
    requires: (args) => [
      ...unique(Object.values(definition.volumes?.(args) ?? {}).flatMap(storageFor)),
      ...(resticOf(args) ? ["backupStore" as const] : []),
    ],
    claims: (context) => claimsOf(definition, context),
    provides: [],
    check: (context) => [...checkApp(app(context)), ...(definition.check?.(context) ?? [])],
    footprint: (context) => footprintOf(app(context)),
    generates: (context) => [...(definition.generates?.(context) ?? []), ...(backupOf(app(context))?.generates ?? [])],
    privileges: (context) => privilegesOf(app(context)),
    alerts: (context) => {
      const restic = resticOf(context.args)?.restic;
      return [...appAlerts(context), ...(restic ? backupAlerts(context, restic) : [])];
    },
    watched: ({ instance, namespace }) => ({ namespace, names: `${instance}(-.+)?` }),
    charts: () => [],
    objects: (context) => objectsOf(app(context)),
    afterwards: (context) => definition.afterwards?.(context) ?? [],
  });
}

/** Folders are claimed instead. */
const storageFor = ({ folder, shared }: Volume): CapabilityName[] =>
  folder === undefined ? [shared === true ? "sharedVolumes" : "volumes"] : [];

function appOf<Args extends CommonArgs>(definition: AppDefinition<Args>, context: ServiceContext<Args>): App {
  const processes = definition.processes(context).flatMap((process) => withDevicePlugin(context, process));
  const claims = definition.claims?.(context) ?? {};
  return {
    ...context,
    processes,
    volumes: definition.volumes?.(context.args) ?? {},
    seesClients: definition.seesClients === true,
    own: { ...context, args: { ...ownDefaults, claims, backup: context.args.backup, podSecurity: levelOf(processes) } },
  };
}

function claimsOf<Args extends CommonArgs>(definition: AppDefinition<Args>, context: ClaimContext<Args>): Claim[] {
  const { instance, args, from } = context;
  const asOwn = { ...ownDefaults, claims: definition.claims?.(context) ?? {}, backup: args.backup };
  const written = claimsWritten({ ...context, args: asOwn });
  const claims = "claims" in args ? written : written.map((claim) => ({ ...claim, from }));
  for (const [name, { folder, at }] of Object.entries(definition.volumes?.(args) ?? {})) {
    if (folder !== undefined)
      claims.push({ capability: "localVolumes", id: `${instance}-${name}`, ask: { folder }, from: below(from, ...at) });
  }
  if (args.address !== undefined)
    claims.push({ capability: "loadBalancer", id: instance, ask: args.address, from: below(from, "address") });
  if (args.route !== undefined) {
    // Apps without that key all have a login.
    const { exposure, hasLogin = true, host, aliases } = args.route;
    const backend = { service: instance, port: "http", scheme: "http" as const, sticky: definition.sticky };
    const ask = { host, aliases, hasLogin, backend };
    claims.push({ capability: `ingress/${exposure}`, id: instance, ask, from: below(from, "route") });
  }
  return claims;
}
