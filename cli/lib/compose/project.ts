import { readFileSync } from "node:fs";
import { UserError, withoutRandom } from "@isthmus/core";
import { execaSync } from "execa";
import { z } from "zod";
import { MissingError } from "../command-line.ts";

/** Compose writes `$` as `$$`, so that its output can be read again. */
const text = z.string().transform((value) => value.replaceAll("$$", "$"));
const words = z.array(text).nullish();

const mount = z.object({
  type: z.string(),
  source: text.optional(),
  target: text,
  read_only: z.boolean().optional(),
  volume: z.object({ subpath: text.optional() }).optional(),
});

/** The keys that are read. All others are kept, so that they can be reported. */
export const containerShape = z.looseObject({
  image: z.string().optional(),
  entrypoint: words,
  command: words,
  user: z.string().optional(),
  read_only: z.boolean().optional(),
  environment: z.record(z.string(), text.nullable()).default({}),
  ports: z
    .array(
      z.object({
        target: z.int(),
        published: z.string().optional(),
        protocol: z.string().default("tcp"),
        host_ip: z.string().optional(),
      }),
    )
    .default([]),
  expose: z.array(z.string()).default([]),
  volumes: z.array(mount).default([]),
  tmpfs: z.array(z.string()).default([]),
  devices: z.array(z.object({ source: z.string(), target: z.string() })).default([]),
  depends_on: z.record(z.string(), z.unknown()).default({}),
  network_mode: z.string().optional(),
  networks: z.record(z.string(), z.unknown()).default({}),
  mem_limit: z.coerce.number().optional(),
  healthcheck: z.object({ test: words, disable: z.boolean().optional() }).optional(),
});

const projectShape = z.object({
  name: z.string(),
  services: z.record(z.string(), containerShape),
  volumes: z.record(z.string(), z.object({ name: z.string(), driver_opts: z.unknown().optional() })).default({}),
});

/** A Compose project in its canonical form: variables, env files, `extends` and `include` are resolved. */
export type Project = z.output<typeof projectShape>;
export type Container = z.output<typeof containerShape>;
export type Mount = z.output<typeof mount>;

/** Compose itself reads the file; a JSON file is taken to be its output from another machine. */
export function readProject(file: string): Project {
  const canonical = file.endsWith(".json") ? readFileSync(file, "utf8") : askCompose(file);
  try {
    return projectShape.parse(JSON.parse(canonical));
  } catch (error) {
    // A syntax error would quote the file, which holds passwords.
    const detail = error instanceof z.ZodError ? `:\n${z.prettifyError(error)}` : "";
    throw new UserError(`${file} is not what a current \`docker compose config --format json\` prints${detail}`);
  }
}

function askCompose(file: string): string {
  const [program, ...first] =
    [["docker", "compose"], ["docker-compose"]].find(
      ([name = "", ...rest]) => !execaSync(name, [...rest, "version"], { reject: false }).failed,
    ) ?? [];
  if (program === undefined)
    throw new MissingError(
      "Docker Compose is not installed. Install it, or run `docker compose config --format json > compose.json` on the Docker host and import that file.",
    );
  const ran = execaSync(program, [...first, "--file", file, "config", "--format", "json"], { reject: false });
  // A variable without a value would silently become an empty password or path.
  if (ran.failed || ran.stderr.includes("variable is not set"))
    throw new UserError(`Compose cannot resolve ${file}; is its .env file beside it?\n${withoutRandom(ran.stderr)}`);
  return ran.stdout;
}
