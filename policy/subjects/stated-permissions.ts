import { onceEach, type Permission } from "@isthmus/core";
import { faultOfReason } from "../reason.ts";
import {
  kubernetesKind,
  listAt,
  namespaceOf,
  recordsAt,
  serviceType,
  textAt,
  type PolicyResource,
  type Props,
} from "../resource.ts";
import type { StackView } from "../stack-view.ts";
import { firstUnknown } from "../walk.ts";
import type { Grant } from "./grants.ts";
import { bindingFacts, roleFacts, type BindingFacts, type RoleFacts } from "./rbac.ts";

/** An object with its kind, which a program may leave to the type of the resource. */
const whole = (resource: PolicyResource): Props => ({ ...resource.props, kind: kubernetesKind(resource) });

export const roleOf = onceEach((role: PolicyResource): RoleFacts => roleFacts(whole(role), namespaceOf(role)));
export const bindingOf = (resource: PolicyResource): BindingFacts =>
  bindingFacts(whole(resource), namespaceOf(resource));

/** Every role of a stack. */
export const rolesIn = ({ ofKind }: StackView): readonly RoleFacts[] =>
  [...ofKind("Role"), ...ofKind("ClusterRole")].map(roleOf);

/** Every binding of a stack. */
export const bindingsIn = ({ ofKind }: StackView): readonly BindingFacts[] =>
  [...ofKind("RoleBinding"), ...ofKind("ClusterRoleBinding")].map(bindingOf);

/** What of a binding, or of its role, only the deployment will know. */
export function openIn(binding: PolicyResource, { ofKind }: StackView): string | undefined {
  const { kind, name } = bindingOf(binding).role;
  const role = ofKind(kind).find((one) => roleOf(one).name === name);
  const { roleRef, subjects } = binding.props;
  return (
    firstUnknown("roleRef", roleRef) ??
    firstUnknown("subjects", subjects) ??
    firstUnknown("rules", role?.props["rules"])
  );
}

/** A permission that a service states with the reason, for a subject as grants name it. */
export type StatedPermission = Pick<Grant, "subject" | "in" | "permission">;

/** Those of one service. */
export const permissionsStated = (privileges: unknown, namespace: string): readonly StatedPermission[] =>
  recordsAt(privileges, "permissions")
    .filter(({ why }) => faultOfReason(why) === undefined)
    .flatMap((one) => {
      const subject = textAt(one, "subject") ?? "";
      return listAt(one, "may").map((permission) => ({
        subject: /[ /]/.test(subject) ? subject : `${namespace}/${subject}`,
        in: textAt(one, "in") ?? "",
        permission: permission as Permission,
      }));
    });

const statedIn = ({ ofType }: StackView): readonly StatedPermission[] =>
  ofType(serviceType).flatMap(({ props }) => permissionsStated(props["privileges"], textAt(props, "namespace") ?? ""));

/** Grants that no service states, not even as a part of more. */
export function unstated(grants: readonly Grant[], stack: StackView): readonly Grant[] {
  const stated = stack.once(statedIn);
  return grants.filter(
    (grant) =>
      !stated.some(
        (one) =>
          one.subject === grant.subject &&
          ["cluster", grant.in].includes(one.in) &&
          ["everything", grant.permission].includes(one.permission),
      ),
  );
}
