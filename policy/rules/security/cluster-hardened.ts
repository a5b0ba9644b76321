import { below, isUnknown } from "@isthmus/core";
import { clusterType, listAt, recordAt, subject } from "../../resource.ts";
import { defineRule, fail, unknown, type Outcome } from "../../rule.ts";
import { sourceOf } from "../../stack-view.ts";

export const clusterHardened = defineRule({
  id: "cluster-hardened",
  summary:
    "A k3s cluster keeps to the CIS profile, and holds pods to a Pod Security level wherever a namespace says nothing.",
  severity: "high",
  enforcement: "mandatory",
  fix: "Take the key out of `kubernetes.hardening` in the stack file: its defaults are k3s' hardening guide. A namespace that needs more has a label of its own.",
  docs: "https://docs.k3s.io/security/hardening-guide",
  scope: "resource",
  searches: ["settings.hardening"],
  applies: ({ type }) => type === clusterType,
  check: (resource, { stack }) => {
    const hardening = recordAt(resource.props, "settings", "hardening");
    const site = sourceOf(resource, stack);
    const wrong = (key: string, problem: string): Outcome => {
      const from = site === undefined ? undefined : below(site, "kubernetes", "hardening", key);
      return fail(`${subject(resource)} ${problem}`, `Remove \`kubernetes.hardening.${key}\`.`, { part: key, from });
    };
    const { cis, podSecurity, privilegedNamespaces } = hardening;
    const open = Object.entries({ cis, podSecurity, privilegedNamespaces }).find(([, value]) => isUnknown(value));
    if (open !== undefined) return [unknown(`settings.hardening.${open[0]}`)];
    return [
      ...(cis === false ? [wrong("cis", "runs without the CIS profile: no audit log, no limits of events")] : []),
      ...(podSecurity === "privileged"
        ? [wrong("podSecurity", "admits any pod in a namespace that says nothing: whoever may create one has a node")]
        : []),
      ...listAt(hardening, "privilegedNamespaces").map((name) =>
        wrong("privilegedNamespaces", `admits any pod in the namespace ${String(name)}, whatever its label says`),
      ),
    ];
  },
});
