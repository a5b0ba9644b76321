/** The policies in the server of Pulumi's SDK, asked as the engine asks them; `tests/engine/policy.test.ts` has the engine itself. */
import assert from "node:assert/strict";
import type { Policies } from "@pulumi/policy";
import * as sdk from "@pulumi/policy/server.js";
import { z } from "zod";
import { unknownMark } from "@isthmus/core";
import { dayOf } from "./evaluate.ts";
import { deployment, rateLimit, release, service, site, spoiled } from "./fixtures/resources.ts";
import { policiesFor } from "./policies.ts";
import type { PolicyResource } from "./resource.ts";
import { fail, type Rule } from "./rule.ts";
import { dataProtected } from "./rules/safety/data-protected.ts";
import { exceptionsInOrder } from "./rules/safety/exceptions-in-order.ts";
import { imageFromAllowedRegistry } from "./rules/security/image-from-allowed-registry.ts";
import { imageHasVersion } from "./rules/security/image-has-version.ts";
import { namespaceDeniesByDefault } from "./rules/security/namespace-denies-by-default.ts";

interface Diagnostic {
  readonly policyname: string;
  readonly message: string;
  readonly urn: string;
  readonly enforcementlevel: number;
}
type Reply = (error: unknown, response?: { toObject(): { diagnosticsList: Diagnostic[] } }) => void;
type Rpc = (...pack: [string, string, string, Policies]) => (call: { request: object }, reply: Reply) => void;
/** The SDK exports them for tests like these; its types leave them out. */
const server = sdk as unknown as Record<"makeAnalyzeRpcFun" | "makeAnalyzeStackRpcFun", Rpc>;

/** A resource as the engine's request has it. */
function requestFor({ type, name, urn, parent, props, options }: PolicyResource, decoded: () => void) {
  const toJavaScript = () => {
    decoded();
    return props;
  };
  const getters = (values: object) => new Proxy(values, { get: (_, key) => (): unknown => Reflect.get(values, key) });
  return getters({
    ...{ getType: type, getName: name, getUrn: urn, getProperties: { toJavaScript }, getDependenciesList: [] },
    getOptions: getters({ getParent: parent, getProtect: options?.protect ?? false, getIgnorechangesList: [] }),
  });
}

/** What the engine is told of each resource and then of the stack, and how often the SDK decoded a resource for it. */
async function run(policies: Policies, resources: readonly PolicyResource[], left = resources) {
  let decodings = 0;
  const request = (resource: PolicyResource) => requestFor(resource, () => (decodings += 1));
  const told: Diagnostic[] = [];
  const ask = (rpc: Rpc, asked: object) =>
    new Promise((resolve, reject) => {
      rpc(
        "isthmus",
        "1.0.0",
        "advisory",
        policies,
      )({ request: asked }, (error, response) => {
        if (response === undefined) reject(new Error(JSON.stringify(error)));
        else resolve(told.push(...response.toObject().diagnosticsList));
      });
    });
  for (const resource of resources) await ask(server.makeAnalyzeRpcFun, request(resource));
  await ask(server.makeAnalyzeStackRpcFun, { getResourcesList: () => left.map(request) });
  return { told, said: told.map(({ policyname, urn }) => `${policyname} ${urn}`.trim()), decodings };
}

const pack = (...rules: readonly Rule[]) => policiesFor(import.meta.dirname, [exceptionsInOrder, ...rules]);
const withImage = (image: string) =>
  spoiled(deployment, ["props", "spec", "template", "spec", "containers", 0, "image"], image);
const latest = withImage("nginx:latest");

describe("the policies under Pulumi's SDK", () => {
  it("say what each rule is, and what can be set", () => {
    const [whole, registry, exceptions, ...others] = pack(imageFromAllowedRegistry);
    const { id, summary, severity, enforcement, fix, docs } = imageFromAllowedRegistry;
    const { configSchema, ...facts } = JSON.parse(JSON.stringify(registry)) as Policies[number];
    const stated = { name: id, description: summary, severity, enforcementLevel: enforcement, remediationSteps: fix };
    assert.deepEqual(facts, { ...stated, url: docs });
    assert.deepEqual(Object.keys(configSchema?.properties ?? {}), ["registries"]);
    assert.deepEqual(Object.keys(whole?.configSchema?.properties ?? {}), ["exceptions", "publicClasses", "charts"]);
    assert.match(`${whole?.name} ${whole?.enforcementLevel} ${whole?.description}`, /^whole-pack advisory Keeps /);
    assert.deepEqual([exceptions?.name, others], ["exceptions-in-order", []]);
  });

  it("tell a violation with its fix and its place, also after resources of which they had nothing to tell", async () => {
    const { told, said } = await run(pack(imageHasVersion), [site, service, latest]);
    assert.deepEqual(said, [`image-has-version ${latest.urn}`]);
    assert.match(told[0]?.message ?? "", /"latest".*\nWrite the whole .*`\.\nIt comes from \S+#\/services\/shop$/);
    const alone = await run(pack(imageHasVersion), [latest]);
    assert.match(alone.told[0]?.message ?? "", /\nWrite the whole .*`\.$/);
  });

  it("tell as advice what has no answer yet", async () => {
    const [{ told }, refused] = [
      await run(pack(imageHasVersion), [site, withImage(unknownMark)]),
      await run(pack(imageHasVersion), [latest]),
    ];
    assert.match(told.map(({ message }) => message).join(), /^cannot be answered yet: spec\S+image is known only when/);
    assert.deepEqual([told[0]?.enforcementlevel, refused.told[0]?.enforcementlevel], [0, 1]);
  });

  it("judge the stack by the inputs and options of what is left in it", async () => {
    const claim = { ...rateLimit, props: { kind: "PersistentVolumeClaim" } };
    const rules = [namespaceDeniesByDefault, dataProtected];
    const both = [`namespace-denies-by-default ${deployment.urn}`, `data-protected ${claim.urn}`];
    assert.deepEqual((await run(pack(...rules), [deployment, claim])).said, both);
    assert.deepEqual((await run(pack(...rules), [deployment, claim], [claim])).said, both.slice(1));
    const kept = { ...claim, options: { protect: true, ignoreChanges: [] } };
    assert.deepEqual((await run(pack(...rules), [kept])).said, []);
  });

  it("judge each stack that one process is shown", async () => {
    const policies = pack(dataProtected, namespaceDeniesByDefault);
    assert.deepEqual((await run(policies, [site])).said, []);
    assert.equal((await run(policies, [deployment])).said.length, 1);
  });

  it("give a rule about stacks its settings", async () => {
    const settings = z.strictObject({ word: z.string().default("usual") });
    const check: Rule["check"] = (_, context) =>
      settings.parse(context.settings).word === "usual" ? [] : [fail("", "")];
    const [, , policy] = pack(dataProtected, { ...dataProtected, settings, check });
    assert.equal((await run(pack(dataProtected, { ...dataProtected, settings, check }), [deployment])).decodings, 4);
    assert.deepEqual(Object.keys(policy?.configSchema?.properties ?? {}), ["word"]);
  });

  it("judge resources by themselves, and refuse to judge a stack, without whole-pack", async () => {
    const { told, said } = await run(pack(imageHasVersion, dataProtected).slice(1), [site, latest]);
    assert.deepEqual(said, [`image-has-version ${latest.urn}`, "data-protected"]);
    assert.match(told[1]?.message ?? "", /enable the policy whole-pack\.$/);
    const partly = await run(pack(dataProtected), [site], [site, release]);
    assert.deepEqual(partly.said, ["data-protected"]);
  });

  it("accept what the site excepts, and refuse an exception of nothing", async () => {
    const exception = { rule: imageHasVersion.id, resource: "Deployment web/web", reason: "it has no other tag" };
    const excepting = spoiled(
      site,
      ["props", "exceptions"],
      [{ ...exception, until: dayOf(new Date(Date.now() + 9e8)) }],
    );
    const policies = pack(imageHasVersion);
    assert.deepEqual((await run(policies, [excepting, latest])).said, []);
    const { told } = await run(policies, [excepting, deployment]);
    assert.match(told.map(({ message }) => message).join(), /excepts nothing/);
  });

  it("have each resource decoded three times, however many rules are silent", async () => {
    const rules = [imageHasVersion, imageFromAllowedRegistry, dataProtected, { ...dataProtected }];
    const many = Array.from({ length: 10 }, (_, index) => ({ ...rateLimit, urn: `${rateLimit.urn}-${index}` }));
    // For whole-pack, the first rule about stacks, and exceptions; the first resource also tells two rules their settings.
    assert.equal((await run(pack(...rules), many)).decodings, 3 * many.length + 2);
  });
});
