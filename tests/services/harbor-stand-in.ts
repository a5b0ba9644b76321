import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { Ajv, type ValidateFunction } from "ajv";
import api from "./harbor-api.json" with { type: "json" };
import { Replication } from "./harbor-replication.ts";

type Json = Readonly<Record<string, unknown>>;
interface Answer {
  readonly status: number;
  readonly body?: unknown;
}

/** What Harbor's API says of its requests. */
const shapes = new Ajv({ strict: false }).addSchema({
  $id: "api",
  definitions: Object.fromEntries(Object.entries(api.definitions).map(([name, schema]) => [name, strictly(schema)])),
});

/** A key that is not there is a mistake; `type: object` alone is anything, in the Go code that is made of it, too. */
function strictly(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(strictly);
  if (typeof schema !== "object" || schema === null) return schema;
  const own = Object.entries(schema);
  if (own.length === 1 && "type" in schema && schema.type === "object") return {};
  if ("$ref" in schema) return { $ref: `api#/definitions/${String(schema.$ref)}` };
  const closed = "properties" in schema && !("additionalProperties" in schema) ? { additionalProperties: false } : {};
  return {
    ...Object.fromEntries(
      own.map(([key, value]) => [
        key,
        key === "properties"
          ? Object.fromEntries(Object.entries(value as Json).map(([name, each]) => [name, strictly(each)]))
          : strictly(value),
      ]),
    ),
    ...closed,
  };
}

const name = /^[a-z0-9]+(?:[._-][a-z0-9]+)*$/;
/** `ValidateCronString` in src/common/utils/utils.go */
const isSchedule = (cron: unknown): boolean => /^0 \d{1,2} \d{1,2} \* \* \*$/.test(String(cron));

/**
 * Answers as Harbor 2.15.1 does, as far as our script asks: shapes by its published API (harbor-api.json), rules by the code that each names,
 * in https://github.com/goharbor/harbor/tree/v2.15.1/src.
 */
export class HarborStandIn {
  readonly projects = new Map<number, { name: string; registry?: number; metadata: Record<string, string> }>();
  readonly quotas = new Map<number, number>();
  readonly retentions = new Map<number, Json>();
  readonly registries = new Map<number, Json>();
  readonly robots = new Map<number, Record<string, unknown>>();
  readonly replication = new Replication(this.registries);
  schedule: unknown;
  /** Registries that do not answer Harbor. */
  readonly away = new Set<string>();
  private next = 1;

  private constructor(
    private readonly password: string,
    readonly address: string,
    readonly close: () => void,
  ) {}

  static async start(password: string): Promise<HarborStandIn> {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const { port } = server.address() as AddressInfo;
    const stood = new HarborStandIn(password, `http://127.0.0.1:${port}`, () => {
      server.close();
    });
    server.on("request", (asked, answer) => {
      void stood.answer(asked).then(({ status, body }) => {
        answer.writeHead(status, { "content-type": "application/json" });
        answer.end(body === undefined ? "" : JSON.stringify(body));
      });
    });
    return stood;
  }

  private async answer(asked: IncomingMessage): Promise<Answer> {
    const body = await text(asked);
    const login = Buffer.from(`admin:${this.password}`).toString("base64");
    if (asked.headers.authorization !== `Basic ${login}`) return refused(401, "unauthorized");
    const url = new URL(asked.url ?? "", this.address);
    const path = url.pathname.replace("/api/v2.0", "");
    const [operation, stated] =
      Object.entries(api.operations).find(([key]) => {
        const [method, template = ""] = key.split(" ");
        return method === asked.method && new RegExp(`^${template.replaceAll(/\{\w+\}/g, "\\d+")}$`).test(path);
      }) ?? [];
    if (operation === undefined || stated === undefined)
      return refused(404, `${asked.method ?? ""} ${path}: no such operation`);
    const strange = [...url.searchParams.keys()].filter((key) => !("query" in stated) || !stated.query.includes(key));
    if (strange.length > 0) return refused(400, `${operation} has no ${strange.join(", ")}`);
    const sent = body === "" ? {} : (JSON.parse(body) as Json);
    if ("body" in stated) {
      const check = shapes.getSchema(`api#/definitions/${stated.body}`) as ValidateFunction;
      if (!check(sent)) return refused(422, `${operation}: ${shapes.errorsText(check.errors)}`);
    }
    const answer = this.done(operation, { id: Number(path.split("/").at(-1)), query: url.searchParams, sent });
    return stated.answers.includes(answer.status) || answer.status === 409
      ? answer
      : refused(500, `${operation} never answers ${answer.status}`);
  }

  private done(operation: string, { id, query, sent }: { id: number; query: URLSearchParams; sent: Json }): Answer {
    // `parseKeywords` in lib/q/builder.go: key=value is exact.
    const [key = "", value = ""] = (query.get("q") ?? "").split("=");
    if (operation.includes("/replication/")) return this.replication.answer(operation, id, sent);
    switch (operation) {
      case "GET /users/current":
        return { status: 200, body: { username: "admin" } };
      case "GET /projects":
        return list(
          this.projects,
          ([, one]) => one.name === value,
          ([at, one]) => ({
            project_id: at,
            name: one.name,
            ...(one.registry === undefined ? {} : { registry_id: one.registry }),
            metadata: one.metadata,
          }),
        );
      case "POST /projects":
        return this.newProject(sent);
      case "PUT /projects/{project_name_or_id}": {
        const project = this.projects.get(id);
        const metadata = sent["metadata"] as Record<string, string>;
        // server/v2.0/handler/project.go, UpdateProject
        if (project === undefined || "retention_id" in metadata) return refused(400, "retention_id should be omitted");
        Object.assign(project.metadata, metadata);
        return { status: 200 };
      }
      case "GET /quotas":
        return list(
          this.quotas,
          ([at]) => String(at) === query.get("reference_id"),
          ([at, storage]) => ({ id: at, hard: { storage } }),
        );
      case "PUT /quotas/{id}":
        this.quotas.set(id, (sent["hard"] as { storage: number }).storage);
        return { status: 200 };
      case "POST /retentions":
      case "PUT /retentions/{id}":
      case "DELETE /retentions/{id}":
        return this.keep(operation, id, sent);
      case "GET /robots":
        return list(
          this.robots,
          ([, one]) => (key === "name" ? one["name"] === `robot$${value}` : one[key] === value),
          ([at, one]) => ({ id: at, ...one, secret: undefined }),
        );
      case "GET /registries":
        return list(
          this.registries,
          ([, one]) => one["name"] === value,
          ([at, one]) => ({ id: at, ...one }),
        );
      case "PUT /registries/{id}":
        if (this.away.has(String(sent["name"]))) return refused(500, "the registry is unhealthy");
        this.registries.set(id, sent);
        return { status: 200 };
      case "POST /registries":
        // `validate` in controller/registry/controller.go
        if (this.away.has(String(sent["name"]))) return refused(400, "the registry is unhealthy");
        if ([...this.registries.values()].some((one) => one["name"] === sent["name"]))
          return refused(409, "it is there");
        this.registries.set(this.next++, sent);
        return { status: 201 };
      case "PUT /system/gc/schedule":
        if (!isSchedule((sent["schedule"] as Json)["cron"])) return refused(400, "invalid cron string");
        this.schedule = sent;
        return { status: 200 };
      default:
        return this.ofRobot(operation, id, sent);
    }
  }

  /** CreateProject in server/v2.0/handler/project.go; names by pkg/project/manager.go. */
  private newProject(sent: Json): Answer {
    const called = String(sent["project_name"]);
    if (!name.test(called)) return refused(400, "project name is not in lower case or contains illegal characters");
    if ([...this.projects.values()].some((one) => one.name === called)) return refused(409, "it is there");
    const registry = sent["registry_id"] as number | undefined;
    if (registry !== undefined && !this.registries.has(registry)) return refused(400, "no such registry");
    const id = this.next++;
    const metadata = { ...(sent["metadata"] as Record<string, string>) };
    this.quotas.set(id, sent["storage_limit"] as number);
    this.projects.set(id, { name: called, metadata, ...(registry === undefined ? {} : { registry }) });
    if (registry !== undefined) {
      metadata["retention_id"] = String(this.next++);
      this.retentions.set(Number(metadata["retention_id"]), { rules: "of a cache that nobody set" });
    }
    return { status: 201 };
  }

  /** server/v2.0/handler/retention.go */
  private keep(operation: string, id: number, sent: Json): Answer {
    if (operation.startsWith("DELETE")) {
      for (const { metadata } of this.projects.values())
        if (metadata["retention_id"] === String(id)) delete metadata["retention_id"];
      return { status: this.retentions.delete(id) ? 200 : 500 };
    }
    const { settings } = sent["trigger"] as { settings: { cron: string } };
    if (!isSchedule(settings.cron)) return refused(400, "invalid cron string");
    const project = this.projects.get((sent["scope"] as { ref: number }).ref);
    const has = project?.metadata["retention_id"];
    if (project === undefined) return refused(400, "invalid Project id");
    if (operation.startsWith("PUT")) {
      if (has !== String(id)) return refused(403, "the retention policy id does not match");
      this.retentions.set(id, sent);
      return { status: 200 };
    }
    if (has !== undefined) return refused(400, "project already has retention policy");
    project.metadata["retention_id"] = String(this.next);
    this.retentions.set(this.next++, sent);
    return { status: 201 };
  }

  /** server/v2.0/handler/robot.go, and `IsValidSec` in controller/robot/controller.go */
  private ofRobot(operation: string, id: number, sent: Json): Answer {
    const robot = this.robots.get(id);
    if (operation.startsWith("POST")) {
      if (!name.test(String(sent["name"])))
        return refused(400, "robot name is not in lower case or contains illegal characters");
      const made = { ...sent, name: `robot$${String(sent["name"])}`, secret: "Harbor made this up 1" };
      this.robots.set(this.next, made);
      return { status: 201, body: { id: this.next++, name: made.name, secret: made.secret } };
    }
    if (robot === undefined) return refused(404, "no such robot");
    if (operation.startsWith("DELETE")) return { status: this.robots.delete(id) ? 200 : 500 };
    if (operation.startsWith("PUT")) {
      if (sent["name"] !== robot["name"] || sent["level"] !== robot["level"])
        return refused(400, "cannot update the level or name of robot");
      Object.assign(robot, sent);
      return { status: 200 };
    }
    const secret = String(sent["secret"]);
    if (![/^.{8,128}$/, /[a-z]/, /[A-Z]/, /\d/].every((rule) => rule.test(secret)))
      return refused(400, "the secret must be …");
    robot["secret"] = secret;
    return { status: 200, body: {} };
  }
}

const refused = (status: number, message: string): Answer => ({
  status,
  body: { errors: [{ code: "REFUSED", message }] },
});

function list<Each>(
  all: ReadonlyMap<number, Each>,
  matches: (one: readonly [number, Each]) => boolean,
  shown: (one: readonly [number, Each]) => unknown,
): Answer {
  return { status: 200, body: [...all].filter(matches).map(shown) };
}
