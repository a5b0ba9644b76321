import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { Ajv2020 } from "ajv/dist/2020.js";
import formats from "ajv-formats";
import { validateXML } from "xmllint-wasm";
import { evaluate } from "../evaluate.ts";
import { deployment, release, site, spoiled, stackWith } from "../fixtures/resources.ts";
import { etcdOnDistinctHosts } from "../rules/placement/etcd-on-distinct-hosts.ts";
import { storedDataBackedUp } from "../rules/safety/stored-data-backed-up.ts";
import { imageHasVersion } from "../rules/security/image-has-version.ts";
import { policyConfigurationRule, urlOf } from "../rule.ts";
import { folded } from "./folded.ts";
import { toGithub } from "./github.ts";
import type { Locate } from "./judged.ts";
import { toJunit } from "./junit.ts";
import { toMarkdown } from "./markdown.ts";
import { toSarif } from "./sarif.ts";
import { toText } from "./text.ts";

const latest = spoiled(deployment, ["props", "spec", "template", "spec", "containers", 0, "image"], "nginx");
const locate: Locate = (from) =>
  from === "Pulumi.site-a.yaml#/services/shop" ? { file: "Pulumi.site-a.yaml", line: 42 } : undefined;

/** The first result of a log with one run. */
const resultOf = (log: ReturnType<typeof toSarif>) => log.runs[0]?.results?.[0];

describe("reports", () => {
  const rules = [etcdOnDistinctHosts, imageHasVersion, storedDataBackedUp];
  const evaluation = evaluate(stackWith(latest), { rules });
  const judged = [{ stack: "site-a", evaluation }];
  const [failure] = evaluation.failures;
  assert.ok(failure !== undefined);
  const message =
    'Deployment web/web: image nginx has neither a tag nor a digest, which means "latest": a restart may bring another version, on each node another one';
  const fix = "Write the whole version, or the digest, at `spec.template.spec.containers[0].image`.";

  it("as text name file, line, path, rule and fix, then what each rule came to", () => {
    assert.deepEqual(toText(evaluation, locate).split("\n"), [
      `Pulumi.site-a.yaml:42: services.shop: error: ${message} [image-has-version]`,
      `    ${fix}`,
      "etcd-on-distinct-hosts  1 passed",
      "image-has-version       3 passed, 1 failed, 1 not seen, 4 not applicable",
      "stored-data-backed-up   3 passed",
    ]);
  });

  it("as text say what has no line, what is advice, what is not seen and what is off", () => {
    const config = { all: "disabled", "image-has-version": "advisory" };
    const orphan = { ...latest, parent: undefined };
    const some = evaluate([orphan, spoiled(release, ["props", "values"], {})], { rules, config });
    assert.equal(resultOf(toSarif([{ stack: "x", evaluation: some }], () => undefined))?.level, "warning");
    const text = toText(some, () => undefined);
    assert.ok(text.startsWith(`${latest.urn}: warning: ${message} [image-has-version]\n`), text);
    assert.match(text, /^image-has-version +1 passed, 1 failed, 1 not seen$/m);
    assert.match(text, /^stored-data-backed-up +disabled$/m);
    const lost = toText(evaluation, () => undefined);
    assert.ok(lost.startsWith("Pulumi.site-a.yaml#/services/shop: error: "), lost);
    const ofSite = evaluate([site, { ...latest, parent: site.urn }], { rules: [imageHasVersion] });
    const whole = toText(ofSite, () => ({ file: "Pulumi.site-a.yaml", line: 4 }));
    assert.ok(whole.startsWith("Pulumi.site-a.yaml:4: error: "), whole);
  });

  it("as SARIF keep to the standard, with file and line", () => {
    const log = toSarif(judged, locate);
    // The standard's own schema, as the makers of its tools publish it.
    const at = join(
      createRequire(import.meta.url).resolve("@microsoft/sarif-multitool-ts"),
      "../../assets/sarif-2.1.0.schema.json",
    );
    const ajv = formats.default(new Ajv2020({ strict: false, unicodeRegExp: false }));
    const validate = ajv.compile(JSON.parse(readFileSync(at, "utf8")) as object);
    const valid: unknown[] = [log, toSarif(judged, () => undefined)];
    for (const one of valid) assert.ok(validate(one), JSON.stringify(validate.errors));
    assert.ok(!validate({ ...log, runs: [{ tool: {} }] }));
    const result = resultOf(log);
    assert.equal(log.runs[0]?.tool.driver.rules?.[result?.ruleIndex ?? -1]?.id, "image-has-version");
    assert.deepEqual(result?.locations?.[0]?.physicalLocation, {
      artifactLocation: { uri: "Pulumi.site-a.yaml" },
      region: { startLine: 42 },
    });
    assert.deepEqual([result.level, result.message.text], ["error", `${message}. ${fix}`]);
  });

  it("as SARIF leave the line out where there is none, and keep fingerprints from run to run", () => {
    const result = resultOf(toSarif(judged, () => undefined));
    assert.deepEqual(result?.locations, [{ logicalLocations: [{ fullyQualifiedName: latest.urn, kind: "resource" }] }]);
    const again = resultOf(toSarif([{ stack: "site-a", evaluation: evaluate(stackWith(latest), { rules }) }], locate));
    assert.deepEqual(again?.partialFingerprints, result.partialFingerprints);
  });

  it("as JUnit keep to the schema that Jenkins reads, with a suite for each stack", async () => {
    const xml = toJunit([...judged, { stack: "<site> & b", evaluation }], locate);
    const schemas = join(
      dirname(createRequire(import.meta.url).resolve("mocha-junit-reporter/package.json")),
      "test/resources",
    );
    const schema = readFileSync(join(schemas, "jenkins-junit.xsd"), "utf8");
    const { valid, errors } = await validateXML({ xml, schema });
    assert.ok(valid, errors.map(({ message: said }) => said).join("\n"));
    assert.match(xml, /<testsuite name="&lt;site&gt; &amp; b" tests="3" failures="1" skipped="0">/);
    assert.match(xml, /<failure type="mandatory">Pulumi\.site-a\.yaml:42: services\.shop: error: Deployment web\/web/);
  });

  it("for GitHub put each violation beside its line, with nothing in it that ends the command", () => {
    assert.equal(
      toGithub(judged, locate),
      `::error file=Pulumi.site-a.yaml,line=42,title=image-has-version::${message}%0A${fix}`,
    );
    const odd = { ...evaluation, failures: [{ ...failure, message: "100 %\n::error::forged" }] };
    assert.equal(
      toGithub([{ stack: "x", evaluation: odd }], () => ({ file: "a:b,c.yaml", line: 1 })),
      `::error file=a%3Ab%2Cc.yaml,line=1,title=image-has-version::100 %25%0A::error::forged%0A${fix}`,
    );
  });

  it("of advice name the first violation of each rule, and how many others there are", () => {
    const other = { ...failure, rule: policyConfigurationRule.id };
    assert.deepEqual(folded([failure, other, { ...failure, message: "x" }, failure]), [
      { ...failure, message: `${message} (and 2 more: npx isthmus policy)` },
      other,
    ]);
  });

  it("as Markdown begin with the verdict, and let no text of a stack file become HTML or call somebody", () => {
    const [verdict, listed] = toMarkdown(judged, locate).split("\n\n");
    assert.equal(verdict, "**site-a**: 1 violation that stops its deployment");
    assert.equal(listed, `- Pulumi.site-a.yaml:42: services.shop: error: ${message} [image-has-version]<br>${fix}`);
    const odd = { ...failure, message: "<img src=x> @everybody `<a>`" };
    const many = { ...evaluation, failures: Array.from({ length: 60 }, () => odd) };
    const text = toMarkdown([{ stack: "x", evaluation: many }], locate);
    assert.match(text, /error: &lt;img src=x> &#64;everybody `<a>` /);
    assert.match(text, /^- and 10 more$/m);
  });

  const levels = { "etcd-on-distinct-hosts": "disabled", "image-has-version": "advisory" };
  const twice = [
    { ...latest, parent: undefined },
    { ...latest, urn: "other", parent: undefined },
  ];
  /** Advice twice, a rule that is off, and one with nothing to check. */
  const advised = [{ stack: "x", evaluation: evaluate(twice, { rules, config: levels }) }];

  it("as SARIF describe the tool and each rule, with what GitHub sorts by", () => {
    const [run] = toSarif(advised, locate).runs;
    assert.deepEqual([run?.tool.driver.name, run?.automationDetails], ["isthmus-policy", { id: "isthmus-policy/x/" }]);
    const described = run?.tool.driver.rules ?? [];
    assert.deepEqual(
      described.map(({ defaultConfiguration: level, helpUri }) => [level?.enabled, level?.level, helpUri]),
      [
        [false, "warning", etcdOnDistinctHosts.docs],
        [true, "warning", imageHasVersion.docs],
        [true, "error", urlOf(storedDataBackedUp).url],
      ],
    );
    const bySeverity = (["low", "medium", "high", "critical"] as const).map((severity) => {
      const one = evaluate([], { rules: [{ ...imageHasVersion, severity, docs: "policy/README.md" }] });
      const [rule] = toSarif([{ stack: "x", evaluation: one }], locate).runs[0]?.tool.driver.rules ?? [];
      assert.ok(rule !== undefined && !("helpUri" in rule));
      return rule.properties?.["security-severity"];
    });
    assert.deepEqual(bySeverity, ["2.0", "5.0", "8.0", "9.5"]);
    const prints = run?.results?.map(({ partialFingerprints }) => partialFingerprints?.["isthmus/v1"] ?? "") ?? [];
    assert.match(prints.join(), /^([0-9a-f]{64}),(?!\1)[0-9a-f]{64}$/);
  });

  it("as JUnit skip what is off or has nothing to check, and give each rule its own violations", () => {
    const told = `warning: ${message.replaceAll('"', "&quot;")} [image-has-version]\n    ${fix}`;
    const testcase = (name: string, inner: string) =>
      `    <testcase classname="isthmus-policy.x" name="${name}">\n      ${inner}\n    </testcase>`;
    assert.deepEqual(
      toJunit(advised, locate),
      [
        '<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>',
        '  <testsuite name="x" tests="3" failures="1" skipped="2">',
        testcase("etcd-on-distinct-hosts", "<skipped>disabled</skipped>"),
        testcase("image-has-version", `<failure type="advisory">${latest.urn}: ${told}\nother: ${told}</failure>`),
        testcase("stored-data-backed-up", "<skipped>nothing to check</skipped>"),
        "  </testsuite>\n</testsuites>\n",
      ].join("\n"),
    );
  });

  it("for GitHub name the resource or the key where there is no line", () => {
    const rest = `${message}%0A${fix}`;
    assert.deepEqual(toGithub(advised, locate).split("\n"), [
      `::warning title=image-has-version::${latest.urn}: ${rest}`,
      `::warning title=image-has-version::other: ${rest}`,
    ]);
    const returning = { ...evaluation, failures: [{ ...failure, message: "a\rb" }] };
    assert.equal(
      toGithub([{ stack: "x", evaluation: returning }], () => undefined),
      `::error title=image-has-version::Pulumi.site-a.yaml#/services/shop: a%0Db%0A${fix}`,
    );
  });

  it("as Markdown list what stops a deployment before advice, and end with every rule", () => {
    const advice = { ...failure, enforcement: "advisory", message: "a & b |\nc", fix: "d" } as const;
    const mixed = { ...evaluation, failures: [advice, failure, failure] };
    const clean = evaluate([], { rules: rules.slice(0, 2) });
    const stacks = [
      { stack: "a", evaluation: mixed },
      { stack: "b", evaluation: clean },
    ];
    const parts = toMarkdown(stacks, locate).split("\n\n");
    const place = "- Pulumi.site-a.yaml:42: services.shop";
    const error = `${place}: error: ${message} [image-has-version]<br>${fix}`;
    assert.deepEqual(parts.slice(0, 2), [
      "**a**: 2 violations that stop its deployment",
      [error, error, `${place}: warning: a &amp; b &#124; c [image-has-version]<br>d`].join("\n"),
    ]);
    assert.deepEqual(parts.slice(5), [
      "**b**: no policy stops its deployment",
      "<details><summary>All policies</summary>",
      "| policy | answers |\n| --- | --- |\n| etcd-on-distinct-hosts | nothing to check |\n| image-has-version | nothing to check |",
      "</details>",
    ]);
  });
});
