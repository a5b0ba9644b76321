import { parseImage } from "@isthmus/core";
import { holdsData, leftovers, named } from "./leftovers.ts";
import { deviceOf, repositoryOf, toName, toSecretName, type Move, type Source } from "./move.ts";

interface ReadyMade {
  readonly service: string;
  /** Repositories of its images. */
  readonly images: RegExp;
  /** Images of an earlier product, whose versions mean nothing here. */
  readonly former?: string;
  /** Other containers that it replaces. */
  readonly parts?: RegExp;
  /** Its volumes, by where the container mounts them. */
  readonly volumes: Readonly<Record<string, string>>;
  /** The variables that `settings` carries over. */
  readonly reads?: readonly string[];
  readonly password?: string;
  readonly needsAddress?: true;
  readonly settings: (source: Source, password: string) => object;
  readonly note?: string;
}

const timeZone = ({ container }: Source) => ({ timeZone: container.environment["TZ"] ?? undefined });

const withAdmin = {
  password: "any new password; the accounts in the copied data stay as they are",
  settings: (_: Source, password: string) => ({ admin: { email: "admin@example.com", password } }),
};

/** In the order in which they move: from the least risk to the most. */
export const readyMade: readonly ReadyMade[] = [
  {
    service: "beszel",
    images: /^henrygd\/(beszel\/)?beszel$/,
    parts: /\/beszel-agent$/,
    volumes: { "/beszel_data": "data" },
    ...withAdmin,
    note: "The hub gets a new key, and deletes each system, with its history, that matches no node and no entry of `systems` by name and address.",
  },
  {
    service: "filebrowser",
    images: /^(filebrowser|gtstef|gtsteffaniak)\/filebrowser$/,
    former: "filebrowser/filebrowser",
    volumes: { "/srv": "files" },
    password: "the password of the user admin",
    settings: (_, password) => ({ password }),
    note: "It becomes FileBrowser Quantum. Files are copied; create users and shares again.",
  },
  {
    service: "nginx-proxy-manager",
    images: /^jc21\/nginx-proxy-manager$/,
    volumes: { "/data": "data", "/etc/letsencrypt": "certificates" },
    needsAddress: true,
    ...withAdmin,
    note: "Proxy hosts that point at container names need addresses instead. Only its SQLite database is copied, no external one.",
  },
  {
    service: "pihole",
    images: /^pi-?hole\/pihole$/,
    volumes: {},
    reads: ["TZ", "FTLCONF_dns_upstreams", "FTLCONF_webserver_api_password"],
    password: "the password of its web interface",
    needsAddress: true,
    settings: (source, password) => ({
      password,
      // The image's own default.
      upstreams: (source.container.environment["FTLCONF_dns_upstreams"] ?? "8.8.8.8;8.8.4.4").trim().split(/[;\n]/),
      ...timeZone(source),
    }),
    note: "Copy `upstreams`, `blocklists`, `allow` and `deny` from its web interface. Groups, local records and DHCP are not carried over.",
  },
  {
    service: "immich",
    images: /^immich-app\/immich-server$/,
    parts: /^immich-app\/immich-machine-learning$/,
    volumes: { "/data": "library", "/usr/src/app/upload": "library" },
    reads: ["TZ", "DB_HOSTNAME", "DB_USERNAME", "DB_PASSWORD", "DB_DATABASE_NAME", "REDIS_HOSTNAME"],
    settings: timeZone,
    note: "Its database must already use VectorChord. Let its job queues run empty first; they are not copied.",
  },
  {
    service: "home-assistant",
    images: /^home-?assistant\/home-assistant$/,
    volumes: { "/config": "config" },
    reads: ["TZ"],
    settings: (source) => ({
      device: deviceOf(source),
      discovery: source.container.network_mode === "host" || undefined,
      ...timeZone(source),
    }),
    note: "If configuration.yaml has an `http` section, add the cluster's pod network to its `trusted_proxies`.",
  },
];

/** A container as a service of the catalogue. */
export function asReadyMade(app: ReadyMade, source: Source): Move {
  const { name, container, project, zone } = source;
  const namesakes = Object.values(project.services).filter((one) => app.images.test(repositoryOf(one)));
  const instance = namesakes.length === 1 ? app.service : toName(name);
  const password = toSecretName(instance, "password");
  const { tag = "" } = parseImage(container.image ?? "");
  const isFormer = repositoryOf(container) === app.former;
  const version = !isFormer && /^v?\d+\.\d+\.\d+/.test(tag) ? tag : undefined;
  const mounts = container.volumes.filter((mount) => mount.target in app.volumes && holdsData(source, mount));
  const parts = Object.entries(project.services).filter(([, one]) => app.parts?.test(repositoryOf(one)));
  const { servers = [], database } = app.service === "immich" ? serversOfImmich(source) : {};
  const unpinned = version === undefined && !isFormer;
  return {
    instance,
    namespace: instance,
    containers: [name, ...parts.map(([part]) => part), ...servers],
    settings: {
      service: instance === app.service ? undefined : app.service,
      version,
      ...app.settings(source, password),
      route: zone === undefined ? undefined : { host: `${instance}.${zone}` },
      address: app.needsAddress || zone === undefined ? source.takeAddress() : undefined,
    },
    secrets: app.password === undefined ? {} : { [password]: app.password },
    copies: Object.fromEntries(mounts.map((mount) => [app.volumes[mount.target] ?? "", mount])),
    database,
    notes: [
      ...(unpinned ? ["Set `version` to the one that runs today: an older one may not read its data."] : []),
      ...replaced(app, source),
      ...leftovers(source, mounts),
    ],
  };
}

function replaced({ note, reads = [], service }: ReadyMade, { container }: Source): string[] {
  const keys = [
    ...Object.keys(container.environment).filter((name) => !reads.includes(name)),
    ...(["command", "entrypoint", "user", "mem_limit"] as const).filter((key) => container[key]),
    ...(container.devices.length > 0 && service !== "home-assistant" ? ["devices"] : []),
  ];
  return [note ?? [], keys.length === 0 ? [] : `The catalogue's own settings replace: ${named(keys)}.`].flat();
}

/** By Immich's own defaults. A server that another container uses too is not replaced. */
function serversOfImmich({ container, project }: Source): { servers?: string[]; database?: Move["database"] } {
  const value = (name: string, usual: string): string => container.environment[name] ?? usual;
  const all = Object.entries(project.services);
  const find = (host: string) => all.find(([name, one]) => name === host || one["container_name"] === host)?.[0];
  const [postgres, redis] = [find(value("DB_HOSTNAME", "database")), find(value("REDIS_HOSTNAME", "redis"))];
  const others = all.filter(([, one]) => !repositoryOf(one).startsWith("immich-app/"));
  const login = { user: value("DB_USERNAME", "postgres"), name: value("DB_DATABASE_NAME", "immich") };
  return {
    servers: [postgres ?? [], redis ?? []].flat().filter((name) => !others.some(([, one]) => name in one.depends_on)),
    database: postgres === undefined ? undefined : { container: postgres, ...login },
  };
}
