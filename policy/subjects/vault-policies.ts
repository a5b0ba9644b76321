import { isUnknown } from "@isthmus/core";
import { isRecord, textsAt, type PolicyResource } from "../resource.ts";
import { nodesOf, placeOf, type Node } from "../walk.ts";
import { inputsOf } from "./inputs.ts";

/** What somebody may do at Vault. */
export interface Grant {
  readonly at: string;
  /** Where: `secret/data/web/*`; absent: only the deployment knows it. */
  readonly path: string | undefined;
  readonly capabilities: readonly string[];
}

const comment = /(#|\/\/).*$/gm;
const block = /\bpath\s+\\?"([^"\\]*)\\?"\s*\{([^}]*)\}/g;

/** The parts of Vault's policies wherever they stand, as HCL or as JSON: https://developer.hashicorp.com/vault/docs/concepts/policies */
export function grantsOf(resource: PolicyResource): readonly Grant[] {
  const nodes = nodesOf(inputsOf(resource));
  return (resource.type.startsWith("vault:") ? nodes : nodes.filter(hasCapabilities)).flatMap((node): Grant[] => {
    const { keys, value } = node;
    const at = placeOf(node);
    const key = keys.findLast((one) => !one.startsWith("[")) ?? "";
    if (isUnknown(value))
      return /^(policy|policies|tokenPolicies)$/.test(key) ? [{ at, path: undefined, capabilities: [] }] : [];
    if (isRecord(value) && "capabilities" in value && keys.includes("path"))
      return [{ at, path: key, capabilities: textsAt(value, "capabilities") }];
    // The policy `root` stands in no text: it may do everything.
    if (/policies$/i.test(key) && textsAt({ value }, "value").includes("root"))
      return [{ at, path: "*", capabilities: ["root"] }];
    if (typeof value !== "string") return [];
    return [...value.replaceAll(comment, "").matchAll(block)].map(([, path = "", inside = ""]) => ({
      at,
      path,
      capabilities: inside.match(/\b[a-z]+\b/g)?.filter((word) => word !== "capabilities") ?? [],
    }));
  });
}

const hasCapabilities = ({ value }: Node): boolean =>
  typeof value === "string" ? value.includes("capabilities") : isRecord(value) && "capabilities" in value;
