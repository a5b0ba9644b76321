import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { UserError } from "@isthmus/core";
import { evaluate } from "./evaluate.ts";
import {
  compliant,
  deployment,
  ingressRoute,
  release,
  service,
  site,
  spoiled,
  stackWith,
} from "./fixtures/resources.ts";
import { etcdOnDistinctHosts } from "./rules/placement/etcd-on-distinct-hosts.ts";
import { storedDataBackedUp } from "./rules/safety/stored-data-backed-up.ts";
import { imageHasVersion } from "./rules/security/image-has-version.ts";
import { fromEngine } from "./engine-file.ts";

const counts = { pass: 0, fail: 0, excepted: 0, notSeen: 0, notApplicable: 0, unknown: 0 };
/** Enough of them to see each kind of answer. */
const some = [etcdOnDistinctHosts, imageHasVersion, storedDataBackedUp];
const latest = spoiled(deployment, ["props", "spec", "template", "spec", "containers", 0, "image"], "nginx:latest");

describe("evaluate", () => {
  it("counts the answers of each rule", () => {
    const { rules, failures, blocked } = evaluate(compliant, { rules: some });
    assert.deepEqual(Object.fromEntries(rules.map((rule) => [rule.rule, rule.counts])), {
      "etcd-on-distinct-hosts": { ...counts, pass: 1 },
      "image-has-version": { ...counts, pass: 4, notSeen: 1, notApplicable: 4 },
      "stored-data-backed-up": { ...counts, pass: 3 },
    });
    assert.deepEqual([failures, blocked], [[], false]);
  });

  it("counts apart what nobody sees here", () => {
    const { rules } = evaluate(stackWith(spoiled(release, ["props", "values"], {})));
    assert.deepEqual(rules.find((rule) => rule.rule === "image-has-version")?.counts, {
      ...counts,
      pass: 2,
      notSeen: 1,
      notApplicable: 4,
    });
  });

  it("lists a violation with the nearest place in the stack files", () => {
    assert.deepEqual(evaluate(stackWith(latest)).failures, [
      {
        rule: "image-has-version",
        severity: "high",
        enforcement: "mandatory",
        message:
          'Deployment web/web: image nginx has the tag "latest": a restart may bring another version, on each node another one',
        fix: "Write the whole version, or the digest, at `spec.template.spec.containers[0].image`.",
        urn: latest.urn,
        from: "Pulumi.site-a.yaml#/services/shop",
      },
    ]);
    assert.equal(evaluate(stackWith(latest)).blocked, true);
    const [orphan] = evaluate([{ ...latest, parent: undefined }]).failures;
    assert.ok(orphan !== undefined && !("from" in orphan));
    const [ofSite] = evaluate([{ ...latest, parent: site.urn }, site], { rules: some }).failures;
    assert.equal(ofSite?.from, "Pulumi.site-a.yaml#");
  });

  it("survives parents in a circle", () => {
    const one = { ...service, props: {}, parent: latest.urn };
    assert.equal(evaluate([{ ...latest, parent: one.urn }, one]).failures[0]?.from, undefined);
  });

  it("goes by the configuration: levels, all, settings", () => {
    const stack = stackWith(latest);
    const level = (config: unknown) => {
      const { failures, blocked } = evaluate(stack, { config });
      return [failures.map((failure) => failure.enforcement), blocked];
    };
    assert.deepEqual(level({ "image-has-version": "advisory" }), [["advisory"], false]);
    assert.deepEqual(level({ "image-has-version": "disabled" }), [[], false]);
    assert.deepEqual(level({ all: "advisory" }), [["advisory"], false]);
    assert.deepEqual(level({ all: "disabled", "image-has-version": "mandatory" }), [["mandatory"], true]);
    const allowed = { enforcementLevel: "mandatory", registries: ["docker.io/example", "ghcr.io", "quay.io"] };
    assert.deepEqual(level({ all: "disabled", "image-from-allowed-registry": allowed }), [["mandatory"], true]);
  });

  it("says everything that is wrong with a configuration, with the place and the fix", () => {
    const config = {
      "image-has-versions": "advisory",
      "image-from-allowed-registry": { registries: "ghcr.io", tags: [] },
      "stored-data-backed-up": "sometimes",
    };
    assert.throws(
      () => evaluate([], { config, configFile: "policy.json" }),
      (error: unknown) => {
        assert.ok(error instanceof UserError);
        assert.deepEqual(
          error.findings.map(({ at, problem }) => `${at} ${problem}`),
          [
            'policy.json#/image-has-versions there is no rule "image-has-versions"',
            'policy.json#/image-from-allowed-registry/registries Invalid input: expected array, received string; it says "ghcr.io"',
            'policy.json#/image-from-allowed-registry Unrecognized key: "tags"; it says {"registries":"ghcr.io","tags":[]}',
            'policy.json#/stored-data-backed-up "sometimes" is not a valid setting for a rule',
          ],
        );
        assert.equal(error.findings[0]?.fix, "Did you mean `image-has-version`?");
        return true;
      },
    );
    assert.throws(() => evaluate([], { config: ["x"] }), /the configuration of the policies has mistakes/);
  });

  it("says what is wrong with the configuration as a whole, and with what all rules share", () => {
    const findingsOf = (config: unknown) => {
      try {
        evaluate([], { rules: some, config });
      } catch (error) {
        if (error instanceof UserError) return error.findings.map(({ at, problem, fix }) => `${at} ${problem}. ${fix}`);
      }
      return [];
    };
    assert.deepEqual(findingsOf(7), ['policy-config.json# 7 is not a map of rules. Write {"<rule>": "advisory"}.']);
    assert.deepEqual(findingsOf({ all: 7, "whole-pack": { publicClasses: [7], other: 1 } }), [
      "policy-config.json#/all 7 is not a valid setting for a rule. Write `advisory`, `mandatory`, `disabled`, or a map with `enforcementLevel`.",
      "policy-config.json#/whole-pack/publicClasses/0 Invalid input: expected string, received number; it says 7. Write `0` as described in policy/README.md.",
      'policy-config.json#/whole-pack Unrecognized key: "other"; it says {"publicClasses":[7],"other":1}. Write `settings` as described in policy/README.md.',
    ]);
  });

  it("takes time in proportion to the resources @slow", () => {
    const many = (count: number) =>
      Array.from({ length: count }, (_, index) => ({ ...ingressRoute, urn: `${ingressRoute.urn}-${index}` }));
    const time = (count: number) => {
      const stack = [...compliant, ...many(count)];
      const started = process.hrtime.bigint();
      evaluate(stack);
      return Number(process.hrtime.bigint() - started) / 1e6;
    };
    time(200);
    const [small, large] = [Math.min(time(500), time(500), time(500)), Math.min(time(2000), time(2000))];
    assert.ok(large < 4 * small * 3, `500 take ${small} ms, 2,000 take ${large} ms`);
  });

  it("loads nothing of Pulumi, so that preview stays fast @slow", () => {
    const script =
      'import { createRequire } from "node:module"; await import("./index.ts");' +
      "console.log(JSON.stringify(Object.keys(createRequire(import.meta.url).cache).filter((file) => file.includes('@pulumi'))));";
    const args = ["--import", "tsx", "--input-type=module", "-e", script];
    const run = spawnSync(process.execPath, args, { cwd: import.meta.dirname, encoding: "utf8" });
    assert.equal(run.stdout.trim(), "[]", run.stderr);
  });
});

describe("fromEngine", () => {
  it("reads what pulumi stack export writes", () => {
    const [pending, kept] = [{ ...latest, urn: "urn:x::old" }, latest];
    const resources = [
      { urn: service.urn, type: service.type, inputs: service.props, outputs: {} },
      { urn: kept.urn, type: kept.type, parent: service.urn, inputs: kept.props },
      { urn: pending.urn, type: pending.type, inputs: pending.props, delete: true },
      { urn: "urn:pulumi:a::b::pulumi:pulumi:Stack::b-a", type: "pulumi:pulumi:Stack" },
    ];
    const read = fromEngine({ version: 3, deployment: { resources } });
    assert.deepEqual(
      read.map((one) => one.name),
      ["shop", "web", "b-a"],
    );
    assert.equal(evaluate(read).failures[0]?.from, "Pulumi.site-a.yaml#/services/shop");
  });

  it("reads what pulumi preview writes, each resource once and with its options", () => {
    const [type, urn] = ["a:b:C", "urn:pulumi:a::b::a:b:C::it"];
    const told = { urn: `${urn}2`, type, parent: urn, protect: true, ignoreChanges: ["x"] };
    const steps = [{ newState: { urn, type } }, {}, { newState: { urn, type } }, { newState: told }];
    assert.deepEqual(fromEngine({ steps }), [
      { urn, type, name: "it", props: {}, options: { protect: false, ignoreChanges: [] } },
      { urn: told.urn, type, name: "it2", parent: urn, props: {}, options: { protect: true, ignoreChanges: ["x"] } },
    ]);
    assert.deepEqual(fromEngine({ deployment: {} }), []);
  });

  it("reads the events of a run that has ended, which tell no options", () => {
    const [type, urn] = ["a:b:C", "urn:pulumi:a::b::a:b:C::it"];
    const step = (state: unknown) => ({ resourcePreEvent: { metadata: { new: state } } });
    const events = [{ preludeEvent: {} }, step({ urn, type, parent: "", inputs: { a: 1 } }), step(null)];
    assert.deepEqual(fromEngine([...events, { summaryEvent: {} }]), [{ urn, type, name: "it", props: { a: 1 } }]);
    assert.throws(() => fromEngine(events), /up to its summary/);
  });

  it("says what is no state", () => {
    assert.throws(() => fromEngine({ resources: [] }), /neither the state of a stack .* nor a preview/);
  });
});
