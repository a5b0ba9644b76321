import { isUnknown } from "@isthmus/core";
import { podRule } from "../../pod-rules.ts";
import { recordAt } from "../../resource.ts";
import { fail, unknown, type Outcome } from "../../rule.ts";
import { looseningIn } from "../../subjects/pod-security.ts";
import type { Container, Pod } from "../../subjects/pods.ts";
import { ownSetting } from "../../subjects/security-context.ts";
import { firstUnknown } from "../../walk.ts";
import { podAnnotations } from "../../unknown-parts.ts";

/** The way before `appArmorProfile`, which still counts. */
const appArmor = "container.apparmor.security.beta.kubernetes.io/";

export const podConfined = podRule({
  id: "pod-confined",
  summary:
    "No pod switches off what confines every container: seccomp, AppArmor, SELinux, masked paths, safe kernel settings.",
  severity: "high",
  enforcement: "mandatory",
  fix: "Take the setting out: the default profile of `seccompProfile` and `appArmorProfile` lets nearly every program work, and a `Localhost` profile of your own the others.",
  docs: "https://kubernetes.io/docs/concepts/security/pod-security-standards/#baseline",
  searches: podAnnotations,
  reads: ["securityContext"],
  check: (pod) => [...judged(pod), ...pod.containers.flatMap(judged), ...byAnnotation(pod)],
});

function judged(one: Pod | Container): readonly Outcome[] {
  const { what, at, spec } = one;
  // A privileged container has none of it anyway; `container-not-privileged` judges that.
  if (ownSetting(one, "privileged").value === true) return [];
  const context = recordAt(spec, "securityContext");
  const found = looseningIn(context).map((said) => {
    const part = "part" in one ? `${one.part}: ${said}` : said;
    const problem = `${what} says ${said}, and so is confined less than every other container`;
    return fail(problem, `Remove \`${at}.securityContext.${said.split(":")[0] ?? ""}\`.`, { part });
  });
  const open = firstUnknown(`${at}.securityContext`, spec["securityContext"]);
  return found.length === 0 && open !== undefined ? [unknown(open)] : found;
}

const byAnnotation = ({ what, annotations }: Pod): readonly Outcome[] =>
  Object.entries(annotations)
    .filter(([key, value]) => key.startsWith(appArmor) && (value === "unconfined" || isUnknown(value)))
    .map(([key, value]) => {
      if (isUnknown(value)) return unknown(`the annotation ${key}`);
      const part = `container ${key.slice(appArmor.length)}`;
      const problem = `${what}: ${part} is not confined by AppArmor, by an annotation of its pods`;
      return fail(problem, `Remove the annotation \`${key}\`.`, { part });
    });
