import type { ObjectPlan } from "./plan.ts";
import type { ServiceContext } from "./service.ts";

type Owner = Pick<ServiceContext<unknown>, "namespace" | "from">;

/** A rule of a Role or ClusterRole. */
export interface RbacRule {
  readonly apiGroups: readonly string[];
  readonly resources: readonly string[];
  readonly verbs: readonly string[];
  readonly resourceNames?: readonly string[];
}

/** Verbs and resources are separated by spaces; `group` is empty for the core API. */
export const allow = (verbs: string, resources: string, group = ""): RbacRule => ({
  apiGroups: [group],
  resources: resources.split(" "),
  verbs: verbs.split(" "),
});

interface Account {
  readonly name: string;
  /** What it may do everywhere. Default: nothing. */
  readonly cluster?: readonly RbacRule[] | undefined;
  /** What it may do in single namespaces, by their names. */
  readonly namespaces: Readonly<Record<string, readonly RbacRule[]>>;
}

const apiGroup = "rbac.authorization.k8s.io";

/** A ServiceAccount with its roles and bindings, one after the other. The account comes last, as `object/account-NAME`. */
export function accountObjects({ namespace, from }: Owner, { name, cluster, namespaces }: Account): ObjectPlan[] {
  const granted = (kind: "Role" | "ClusterRole", rules: readonly RbacRule[], where?: string) => {
    const metadata = { name: `isthmus-${name}`, ...(where === undefined ? {} : { namespace: where }) };
    const common = { apiVersion: `${apiGroup}/v1`, metadata };
    const bound = {
      roleRef: { apiGroup, kind, name: metadata.name },
      subjects: [{ kind: "ServiceAccount", name, namespace }],
    };
    const id = where === undefined ? name : `${name}-in-${where}`;
    return [
      { id: `role-${id}`, manifest: { ...common, kind, rules } },
      { id: `binding-${id}`, manifest: { ...common, kind: `${kind}Binding`, ...bound } },
    ];
  };
  const all = [
    ...(cluster === undefined ? [] : granted("ClusterRole", cluster)),
    ...Object.entries(namespaces).flatMap(([where, rules]) => granted("Role", rules, where)),
    { id: `account-${name}`, manifest: { apiVersion: "v1", kind: "ServiceAccount", metadata: { name, namespace } } },
  ];
  return all.map((one, index) => ({
    ...one,
    from,
    after: all
      .slice(0, index)
      .slice(-1)
      .map(({ id }) => `object/${id}`),
  }));
}
