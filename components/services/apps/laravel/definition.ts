import { databaseName, secret, shapes, type ServiceContext } from "@isthmus/core";
import { z } from "zod";
import type { Process } from "../common/app.ts";
import { defineApp } from "../common/define.ts";
import { bypassesLogin, ofOwnImage, ownImageKeys } from "../common/own-image.ts";
import { pathShape, portShape, resourceKeys } from "../common/shapes.ts";

const schema = z
  .strictObject({
    ...ownImageKeys,
    key: shapes.secretName.describe("The secret of this stack with APP_KEY, from `php artisan key:generate --show`."),
    database: databaseName.describe("Its database on the site's MySQL or MariaDB server, such as shop."),
    root: pathShape.default("/app").describe("The folder of the image that holds artisan. Default: /app."),
    port: portShape.default(8000).describe("The port at which the image's own command serves HTTP. Default: 8000."),
    replicas: z.int().min(1).max(100).default(2).describe("How many web servers run. Default: 2."),
    workers: z.int().min(0).max(100).default(1).describe("How many queue workers run. Default: 1."),
    scheduler: z.boolean().default(true).describe("Whether the task scheduler runs. Default: true."),
    migrations: z
      .array(z.string().regex(/^[-\w:=/. ]+$/, "an artisan command such as migrate --force"))
      .default(["migrate --force"])
      .describe("Artisan commands that must succeed, in order, before pods are updated. Default: [migrate --force]."),
    uploads: z
      .strictObject({ size: shapes.bytes.describe("Its size, such as 100Gi.") })
      .optional()
      .describe("A volume from the site's shares for storage/app. Default: none, and files there go with their pod."),
    ...resourceKeys("256Mi", "250m"),
  })
  .refine(({ route, address }) => route?.hasLogin !== false || address === undefined, bypassesLogin)
  .refine(({ claims }) => !("database" in claims), {
    path: ["claims"],
    error: "claims with other names than database, which is the app's own",
  });

type Context = ServiceContext<z.output<typeof schema>>;

/** https://github.com/laravel/laravel/tree/v12.11.2: bootstrap/app.php, config/, .env.example */
export const laravel = defineApp<Context["args"]>({
  name: "laravel",
  summary: "A Laravel application from your image: web servers, queue workers, the scheduler, and migrations first.",
  schema,
  volumes: ({ uploads }) => (uploads === undefined ? {} : { uploads: { ...uploads, shared: true, at: ["uploads"] } }),
  claims: ({ args }) => ({ ...args.claims, database: { mysql: { database: args.database } } }),
  processes,
});

function processes(context: Context): Process[] {
  const { root, port, route, replicas, autoscaling, workers, scheduler, migrations } = context.args;
  const common = commonTo(context);
  const artisan = ["php", `${root}/artisan`];
  const web = { ports: { http: { port } }, health: "/up", healthHost: route?.host };
  const all: Process[] = [{ ...common, name: "main", replicas, autoscaling, ...web }];
  // A worker finishes its job on SIGTERM, and a job may take 60 seconds.
  if (workers > 0)
    all.push({ ...common, name: "queue", replicas: workers, command: [...artisan, "queue:work"], stopSeconds: 90 });
  if (scheduler) all.push({ ...common, name: "scheduler", singleton: true, command: [...artisan, "schedule:work"] });
  if (migrations.length > 0) {
    const script = migrations.map((command) => `"$@" ${command}`).join("\n");
    all.push({
      ...common,
      name: "migrate",
      replicas: "beforeRollout",
      // Network policies admit a new pod only after some seconds, and each retry would be a new pod.
      prepare: ["sleep", "15"],
      command: ["sh", "-ec", script, "sh", ...artisan],
    });
  }
  return all;
}

function commonTo({ instance, args, needs }: Context): Omit<Process, "name"> {
  const { tls, ca } = needs.granted("mysql", `${instance}-database`);
  const image = ofOwnImage(args);
  const authority = ca === undefined ? "/etc/ssl/certs/ca-certificates.crt" : "/bindings/database/ca.crt";
  const written = ["storage/framework/cache", "storage/framework/views", "storage/logs", "bootstrap/cache"];
  return {
    ...image,
    resources: args,
    sizedAt: [],
    // Where the image's web server writes is not known.
    writable: true,
    scratch: written.map((folder) => `${args.root}/${folder}`),
    mounts: { uploads: `${args.root}/storage/app` },
    environment: {
      APP_ENV: "production",
      APP_DEBUG: "false",
      APP_KEY: secret(args.key),
      ...(args.route && { APP_URL: `https://${args.route.host}` }),
      LOG_CHANNEL: "stderr",
      DB_CONNECTION: "mysql",
      DB_URL: { claim: "database", key: "uri" },
      ...(tls && { MYSQL_ATTR_SSL_CA: authority }),
      // All replicas must see the same sessions, locks and jobs.
      SESSION_DRIVER: "database",
      CACHE_STORE: "database",
      QUEUE_CONNECTION: "database",
      ...image.environment,
    },
  };
}
