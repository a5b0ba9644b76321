import assert from "node:assert/strict";
import { evaluate } from "./evaluate.ts";
import { compliant, deployment, site, spoiled } from "./fixtures/resources.ts";
import { exceptionsInOrder } from "./rules/safety/exceptions-in-order.ts";
import { containerNotPrivileged } from "./rules/security/container-not-privileged.ts";
import { imageHasVersion } from "./rules/security/image-has-version.ts";
import { viewOf } from "./stack-view.ts";

const today = "2026-12-24";
const container = (index: number) => ["props", "spec", "template", "spec", "containers", index];
const front = { name: "front", image: "front:1", securityContext: { privileged: true } };
const privileged = spoiled(deployment, container(0), front);

const exception = {
  rule: "container-not-privileged",
  resource: "Deployment web/web",
  reason: "it flashes the firmware of the Zigbee stick",
  until: "2027-06-30",
};

function judge(change: object, target = privileged) {
  const from = "Pulumi.site-a.yaml#/exceptions/0";
  const excepting = spoiled(site, ["props", "exceptions"], [{ ...exception, ...change, from }]);
  const resources = compliant.map((one) => (one === site ? excepting : one === deployment ? target : one));
  const { failures, rules } = evaluate(resources, { rules: [containerNotPrivileged, exceptionsInOrder], today });
  assert.ok(failures.every((failure) => failure.rule !== exceptionsInOrder.id || failure.from === from));
  return { said: failures.map(({ message }) => message), excepted: rules[0]?.counts.excepted };
}

describe("an exception", () => {
  const violation = "Deployment web/web: container front is privileged: it can do on its node whatever root can";
  const about = "the exception from container-not-privileged for Deployment web/web";

  it("accepts what it names, also by its part", () => {
    assert.deepEqual(judge({}), { said: [], excepted: 1 });
    assert.deepEqual(judge({ part: "container front" }), { said: [], excepted: 1 });
  });

  it("counts through its last day", () => {
    assert.deepEqual(judge({ until: today }).said, []);
    assert.deepEqual(judge({ until: "2026-12-23" }).said, [violation, `${about} ended on 2026-12-23`]);
  });

  it("counts for the very same words alone, and tells what it may have meant", () => {
    for (const resource of ["Deployment web/we", "Deployment web/*", "deployment web/web"]) {
      const { said } = judge({ resource });
      assert.deepEqual(said, [
        violation,
        `the exception from container-not-privileged for ${resource} excepts nothing`,
      ]);
    }
    assert.deepEqual(judge({ part: "container back" }).said, [violation, `${about}, container back, excepts nothing`]);
  });

  it("names a rule, says why, and ends within a year", () => {
    assert.deepEqual(judge({ rule: "no-privileged" }).said, [
      violation,
      "the exception from no-privileged for Deployment web/web names no rule",
    ]);
    assert.deepEqual(judge({ reason: "TODO look at it" }).said, [`${about} postpones the reason: "TODO look at it"`]);
    assert.deepEqual(judge({ until: "2099-01-01" }).said, [`${about} lasts until 2099-01-01`]);
  });

  it("is removed once nothing violates the rule", () => {
    assert.deepEqual(judge({}, deployment).said, [`${about} excepts nothing`]);
  });

  it("covers one violation", () => {
    const two = spoiled(privileged, container(1), { ...front, name: "back" });
    assert.deepEqual(judge({}, two).said, [`${about} covers 2 violations: container front, container back`]);
    assert.equal(judge({ part: "container back" }, two).said.length, 1);
  });

  it("says how to mend it", () => {
    const fixOf = (change: object, target = privileged) => {
      const config = { "whole-pack": { exceptions: [{ ...exception, ...change }] } };
      const rules = [containerNotPrivileged, imageHasVersion, exceptionsInOrder];
      return evaluate([target], { rules, config, today }).failures.find(({ rule }) => rule === exceptionsInOrder.id)
        ?.fix;
    };
    const remove = "Remove it from `exceptions`:";
    const two = spoiled(privileged, container(1), { ...front, name: "back" });
    assert.deepEqual(
      [
        fixOf({ rule: "container-privileged" }),
        fixOf({ reason: "needed" }),
        fixOf({ until: "2026-12-23" }),
        fixOf({ until: "2027-12-25" }),
        fixOf({ until: "2027-12-26" }),
        fixOf({}, deployment),
        fixOf({}, spoiled(deployment, [...container(0), "image"], "nginx")),
        fixOf({ resource: "Deployment web/wep" }),
        fixOf({ part: "container back" }),
        fixOf({}, two),
      ],
      [
        "Did you mean `container-not-privileged`?",
        "Say in `reason` why nothing is harmed by it.",
        "Fix the violation and remove the exception, or review it and set a later `until`.",
        undefined,
        "Set `until` to a day within the next 366 days.",
        `${remove} nothing violates the rule.`,
        `${remove} nothing violates the rule.`,
        `${remove} what violates the rule is "Deployment web/web".`,
        `${remove} no such part of Deployment web/web violates the rule.`,
        "Name the one that is meant with `part`; another one needs an exception of its own.",
      ],
    );
  });

  it("is judged by exceptions-in-order, which looks at no resource", () => {
    const context = { settings: {}, stack: viewOf(new Map()) };
    const { id, scope } = exceptionsInOrder;
    const said = [id, scope, exceptionsInOrder.applies(site), exceptionsInOrder.check(site, context)];
    assert.deepEqual(said, ["exceptions-in-order", "stack", false, []]);
  });

  it("is not judged while that rule is disabled", () => {
    const config = { "whole-pack": { exceptions: [exception] }, [exceptionsInOrder.id]: "disabled" };
    assert.deepEqual(evaluate([], { rules: [exceptionsInOrder], config, today }).failures, []);
  });

  it("has no reason that puts the decision off", () => {
    for (const word of ["TBD", "fixme", "xxx", "n/a", "later", "placeholder", "temporary"])
      assert.match(judge({ reason: `the stick needs it (${word})` }).said.join(), /postpones the reason/);
  });
});
