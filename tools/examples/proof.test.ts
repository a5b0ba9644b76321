import assert from "node:assert/strict";
import { validFleet } from "../../config/cases.ts";
import { without, type ExampleFiles } from "./files.ts";
import { isTicked, unproven } from "./proof.ts";
import { doneRows, rowsSchema, type Rows } from "./rows.ts";

const files: ExampleFiles = new Map(
  [...validFleet("own-applications")].map(([path, bytes]) => [path, bytes.toString("utf8")]),
);

const service = (name: string) => `sites.home.services[?name=='${name}']`;
const whoami = { says: "an application", shows: service("whoami"), from: [{ home: "services.whoami" }] };
const rowsOf = (rows: object): Rows => rowsSchema.parse(rows);
const problems = (rows: object) => unproven(rowsOf(rows), files).map((problem) => problem.split("\n")[0]);

describe("the proof of an example's rows", function () {
  it("is given by a row that its lines carry, and by one that goes with what it needs", () => {
    const database = { says: "a database", shows: service("nas-db"), from: [{ home: "services.nas-db" }] };
    const paperless = { says: "documents", shows: service("paperless"), from: [{ home: "services.paperless" }] };
    assert.deepEqual(problems({ whoami, database, paperless: { ...paperless, needs: ["database"] } }), []);
    assert.deepEqual(problems({ database, paperless }), [
      "database: without its lines nothing can be deployed at all: 1 thing is wrong in the stack files:",
    ]);
  });

  it("lacks where a query finds nothing, or finds it without the lines, too", () => {
    assert.deepEqual(problems({ whoami: { ...whoami, shows: service("whoamI") } }), [
      "whoami: its query finds nothing",
    ]);
    assert.deepEqual(problems({ whoami: { ...whoami, shows: service("metallb") } }), [
      "whoami: it is there without its lines, too",
    ]);
  });

  it("lacks where another row goes with it and does not say so, or says so and stays", () => {
    const members = {
      says: "three members",
      shows: "sites.home.services[?name=='whoami'].workloads[] | [?members==`3`]",
      from: [{ "apps/whoami/whoami.yaml": "Deployment/whoami.spec.replicas" }],
    };
    assert.deepEqual(problems({ whoami, members }), [
      "whoami: members is gone with it, and does not say that it needs it",
    ]);
    assert.deepEqual(problems({ whoami, members: { ...members, needs: ["whoami"] } }), []);
    assert.deepEqual(problems({ members, whoami: { ...whoami, needs: ["members"] } }).slice(0, 1), [
      "members: whoami says that it needs it, and is there without it",
    ]);
  });
});

describe("a query", () => {
  const document = { some: [{ of: [] }, { of: [] }], none: [], text: "x", zero: 0 };
  const ticks = (shows: string) => isTicked({ shows }, document);

  it("finds what is there; not lists of empty lists, not what a function cannot take, and never a bare number", () => {
    assert.deepEqual(["text", "some", "length(some) == `2`"].map(ticks), [true, true, true]);
    assert.deepEqual(["none", "some[].of", "missing", "zero", "length(some)", "length(missing) == `0`"].map(ticks), [
      false,
      false,
      false,
      false,
      false,
      false,
    ]);
  });
});

describe("a row", () => {
  const wrong = (row: object) => rowsSchema.safeParse({ row }).error?.issues.length ?? 0;

  it("is done and says by which lines, or waits and says for what", () => {
    const { says, shows, from } = whoami;
    assert.equal(wrong(whoami), 0);
    assert.equal(wrong({ says, "waits-for": "a later version" }), 0);
    for (const row of [
      { says, shows },
      { says, from },
      { says },
      { says, from, "waits-for": "a later version" },
      { says, shows: "a[", from },
      { says, shows: "a[?!b.c]", from },
      { ...whoami, needs: ["nobody"] },
      { ...whoami, from: [{ home: "services.whoami", cabin: "services.whoami" }] },
    ])
      assert.ok(wrong(row) > 0, JSON.stringify(row));
  });
});

describe("lines of an example", () => {
  const gone = (file: string, ...lines: readonly object[]) =>
    without(files, doneRows(rowsOf({ row: { ...whoami, from: lines } })).get("row")?.from ?? []).get(file) ?? "";

  it("are keys of stack files, keys of an object, or a whole object", () => {
    assert.doesNotMatch(gone("Pulumi.home.yaml", { home: "services.whoami" }), /whoami/);
    assert.match(gone("Pulumi.yaml", { fleet: "domain", instead: "example.com" }), /domain: example\.com/);
    const manifests = "apps/whoami/whoami.yaml";
    assert.match(gone(manifests, { [manifests]: "Deployment/whoami.spec.replicas" }), /kind: Deployment/);
    assert.doesNotMatch(gone(manifests, { [manifests]: "Deployment/whoami.spec.replicas" }), /replicas/);
    assert.doesNotMatch(gone(manifests, { [manifests]: "Deployment/whoami" }), /Deployment/);
  });

  it("are keys with dots in them, too", () => {
    const label = "services.paperless.placement.preferred.kubernetes.io/hostname";
    assert.match(gone("Pulumi.home.yaml", { home: label }), /preferred: {}/);
  });

  it("have to be there", () => {
    assert.throws(
      () => gone("Pulumi.home.yaml", { home: "services.whoamI" }),
      /Pulumi\.home\.yaml has no services\.whoamI/,
    );
    assert.throws(() => gone("apps/a.yaml", { "apps/a.yaml": "Deployment/a" }), /there is no apps\/a\.yaml/);
  });
});
