import { inUrl, joined, opaqueSecret, type ObjectPlan } from "@isthmus/core";
import { loginGrant } from "./login.ts";
import { claimed, secretsOf } from "./names.ts";
import type { Context } from "./schema.ts";

/** Numbers of the cache's databases: https://github.com/goharbor/harbor-helm/blob/v1.19.1/values.yaml (`redis.external`) */
const database = { core: 0, jobservice: 1, registry: 2, trivy: 5 } as const;

export const databasesInCache = (withTrivy: boolean): number[] => [
  database.core,
  database.jobservice,
  database.registry,
  ...(withTrivy ? [database.trivy] : []),
];

export const grantsOf = (context: Context) => {
  const { needs } = context;
  const ids = claimed(context);
  return {
    database: needs.granted("postgres", ids.database),
    cache: needs.granted("cache", ids.cache),
    bucket: needs.granted("objectStore", ids.bucket),
  };
};

/**
 * How its servers log in elsewhere. The chart would write the cache's password into ConfigMaps, which more may read than Secrets: so it is told
 * of a cache without one, and each server is told the whole URL by its environment.
 */
export function connectionsSecret(context: Context): ObjectPlan {
  const { database: postgres, cache } = grantsOf(context);
  const login = cache.password === undefined ? [] : [inUrl(cache.user ?? ""), ":", inUrl(cache.password), "@"];
  const url = (number: number, options = "") =>
    joined(cache.tls ? "rediss://" : "redis://", ...login, `${cache.host}:${cache.port}/${number}${options}`);
  return opaqueSecret(context, {
    id: "connections",
    name: secretsOf(context).connections,
    data: {
      password: postgres.password,
      "cache-password": cache.password ?? "",
      "cache-of-core": url(database.core, "?idle_timeout_seconds=30"),
      "cache-of-jobservice": url(database.jobservice),
      "cache-of-registry": url(database.registry, "?idle_timeout_seconds=30"),
      ...(context.args.trivy ? { "cache-of-trivy": url(database.trivy, "?idle_timeout_seconds=30") } : {}),
    },
  });
}

/** As the registry reads them: all of it is its environment. */
export function bucketSecret(context: Context): ObjectPlan {
  const { accessKey, secretKey } = grantsOf(context).bucket;
  const data = { REGISTRY_STORAGE_S3_ACCESSKEY: accessKey, REGISTRY_STORAGE_S3_SECRETKEY: secretKey };
  return opaqueSecret(context, { id: "bucket", name: secretsOf(context).bucket, data });
}

/** Whose certificates its servers trust beside the public ones: the site's own CA, and those of what it was granted. */
export function authoritiesSecret(context: Context): ObjectPlan {
  const { database: postgres, cache, bucket } = grantsOf(context);
  const all = [context.needs.get("certificates").ca, postgres.ca, cache.ca, bucket.ca, loginGrant(context)?.ca];
  const each = all.filter((ca, index) => ca !== undefined && isFirst(all, index));
  const data = { "ca.crt": joined(...each.flatMap((ca) => [ca, "\n"])) };
  return opaqueSecret(context, { id: "authorities", name: secretsOf(context).authorities, data });
}

/** One is often that of several. */
const isFirst = (all: readonly unknown[], index: number): boolean =>
  all.findIndex((ca) => JSON.stringify(ca) === JSON.stringify(all[index])) === index;

/** What each server's environment has of that Secret. */
export function environmentFrom(context: Context) {
  const from = (name: string, key: string) => ({
    name,
    valueFrom: { secretKeyRef: { name: secretsOf(context).connections, key } },
  });
  return {
    // https://github.com/goharbor/harbor/blob/v2.15.1/src/core/main.go, src/lib/redis/client.go
    core: [from("_REDIS_URL_CORE", "cache-of-core"), from("_REDIS_URL_REG", "cache-of-registry")],
    // https://github.com/goharbor/harbor/blob/v2.15.1/src/jobservice/config/config.go
    jobservice: [from("JOB_SERVICE_POOL_REDIS_URL", "cache-of-jobservice")],
    // https://distribution.github.io/distribution/about/configuration/#override-specific-configuration-options
    registry: [from("REGISTRY_REDIS_PASSWORD", "cache-password")],
    // https://github.com/goharbor/harbor/blob/v2.15.1/src/cmd/exporter/main.go
    exporter: [from("HARBOR_REDIS_URL", "cache-of-jobservice")],
    trivy: ["SCANNER_REDIS_URL", "SCANNER_STORE_REDIS_URL", "SCANNER_JOB_QUEUE_REDIS_URL"].map((name) =>
      from(name, "cache-of-trivy"),
    ),
  };
}
