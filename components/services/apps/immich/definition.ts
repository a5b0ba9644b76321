import { quote, shapes, type Finding, type ServiceContext } from "@isthmus/core";
import { z } from "zod";
import { nameOf, type Process } from "../common/app.ts";
import { grantRule } from "../common/check.ts";
import { defineApp } from "../common/define.ts";
import * as keys from "../common/shapes.ts";
import { images } from "../pins.ts";

const schema = z.strictObject({
  library: keys.volumeKey("100Gi", "photos and videos"),
  ...keys.resourceKeys("1Gi", "500m"),
  machineLearning: z
    .strictObject({
      ...keys.resourceKeys("2Gi", "500m"),
      size: shapes.bytes.default("10Gi").describe("The size of the volume for downloaded models. Default: 10Gi."),
    })
    .prefault({})
    .describe("The process that recognises faces and indexes photos for search."),
  cacheDatabase: z.int().min(0).max(15).default(0).describe("The cache's database for its queues. Default: 0."),
  ...keys.timeZoneKey,
  ...keys.storingAppKeys,
  route: keys.routeAfterSetUp,
});

type Context = ServiceContext<z.output<typeof schema>>;

/** Only a superuser may create them, and each comes after the one it needs: https://docs.immich.app/administration/postgres-standalone */
const extensions = ["vector", "vchord", "cube", "earthdistance"];

/**
 * Users and folders: https://github.com/immich-app/immich/blob/0425fd90/docker/docker-compose.rootless.yml
 * Ports, probes and caches: https://github.com/immich-app/immich-charts/tree/086caa9e/charts/immich
 */
export const immich = defineApp<Context["args"]>({
  name: "immich",
  summary: "Immich keeps photos and videos: its server and machine learning, with a database and a cache of the site.",
  schema,
  volumes: ({ library, machineLearning: { size } }) => ({
    library: { ...library, at: ["library"] },
    models: { size, disposable: "models are downloaded again when they are missing", at: ["machineLearning"] },
  }),
  claims: ({ instance, args }) => ({
    database: { postgres: { database: instance.replaceAll("-", "_"), extensions } },
    cache: { cache: { databases: [args.cacheDatabase] } },
  }),
  check: cacheWithTls,
  processes: (context) => [server(context), machineLearning(context)],
  afterwards: ({ instance }) => [`open ${instance} right away and register its admin: the first visitor can do that`],
});

const server = (context: Context): Process => ({
  name: "main",
  image: keys.atVersion(images.immich, context.args),
  user: 1000,
  writable: true,
  resources: context.args,
  sizedAt: [],
  ports: { http: { port: 2283 } },
  health: "/api/server/ping",
  usesClaims: true,
  environment: {
    ...connections(context),
    IMMICH_MACHINE_LEARNING_URL: `http://${nameOf(context, machineLearning(context))}:3003`,
    TZ: context.args.timeZone,
  },
  mounts: { library: "/data" },
});

/** https://github.com/immich-app/immich/blob/055036cb/server/src/repositories/config.repository.ts */
function connections({ instance, needs }: Context): Process["environment"] {
  const { tls, ca } = needs.granted("postgres", `${instance}-database`);
  const { user, password } = needs.granted("cache", `${instance}-cache`);
  const database = (key: string) => ({ claim: "database", key });
  const cache = (key: string) => ({ claim: "cache", key });
  return {
    DB_HOSTNAME: database("host"),
    DB_PORT: database("port"),
    DB_DATABASE_NAME: database("database"),
    DB_USERNAME: database("username"),
    DB_PASSWORD: database("password"),
    DB_VECTOR_EXTENSION: "vectorchord",
    ...(tls && { DB_SSL_MODE: "verify-full" }),
    ...(ca !== undefined && { NODE_EXTRA_CA_CERTS: "/bindings/database/ca.crt" }),
    REDIS_HOSTNAME: cache("host"),
    REDIS_PORT: cache("port"),
    REDIS_DBINDEX: cache("database"),
    ...(user !== undefined && { REDIS_USERNAME: cache("username") }),
    ...(password !== undefined && { REDIS_PASSWORD: cache("password") }),
  };
}

const machineLearning = ({ args }: Context): Process => ({
  name: "machine-learning",
  // It must have the server's version, so there is one pin for both.
  image: keys.atVersion(images.immich, args).replace("/immich-server:", "/immich-machine-learning:"),
  user: 1000,
  writable: true,
  resources: args.machineLearning,
  sizedAt: ["machineLearning"],
  ports: { http: { port: 3003 } },
  health: "/ping",
  environment: { HF_XET_CACHE: "/cache/huggingface-xet", MPLCONFIGDIR: "/cache/matplotlib-config" },
  mounts: { models: "/cache" },
  scratch: ["/.cache", "/.config"],
});

function cacheWithTls({ instance, needs, from }: Context): Finding[] {
  const { tls, host } = needs.granted("cache", `${instance}-cache`);
  if (!tls) return [];
  const problem = `the cache at ${quote(host)} requires TLS, and Immich has no variable that turns it on`;
  const fix = "turn off tls at that cache, or add a second one without TLS and choose it with `use.cache`";
  return [{ rule: grantRule.id, at: from, problem, fix }];
}
