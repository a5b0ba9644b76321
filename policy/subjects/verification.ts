import { isUnknown } from "@isthmus/core";
import { recordAt, textAt, type PolicyResource } from "../resource.ts";
import type { StackView } from "../stack-view.ts";
import { nodesOf, placeOf, type Node } from "../walk.ts";
import { inputsOf } from "./inputs.ts";
import { keyOf, wordsOf } from "./secret-keys.ts";

/** A switch by which a client looks at certificates, or does not. */
export interface Verification {
  readonly at: string;
  readonly is: "on" | "off" | "unknown";
}

/** The switches in a resource, whatever each program calls its own. */
export function verificationsOf(resource: PolicyResource, stack: StackView): readonly Verification[] {
  if (isStated(resource, stack)) return [];
  const leaves = nodesOf(inputsOf(resource)).filter(maySwitch);
  return leaves.flatMap((node): Verification[] => {
    const flag = typeof node.value === "string" ? /^--([a-z][\w-]*)(?:=(\w+))?$/i.exec(node.value) : null;
    if (isUnknown(node.value) && inList.test(node.keys.slice(-2).join("")))
      return [{ at: placeOf(node), is: "unknown" }];
    const off = meansOff(flag?.[1] ?? keyOf(node));
    const value = flag === null ? node.value : (flag[2] ?? true);
    if (off === undefined) return [];
    const at = placeOf(node);
    if (isUnknown(value)) return [{ at, is: "unknown" }];
    const said = /^(true|1|yes|on)$/i.test(String(value))
      ? true
      : /^(false|0|no|off)$/i.test(String(value))
        ? false
        : undefined;
    return said === undefined ? [] : [{ at, is: said === off ? "off" : "on" }];
  });
}

const isFlag = (value: unknown): boolean => typeof value === "string" && value.startsWith("--");
const maySwitch = (node: Node): boolean =>
  typeof node.value !== "object" &&
  (isUnknown(node.value) || isFlag(node.value) || meansOff(keyOf(node)) !== undefined);

/** An argument or a variable that may be such a switch. */
const inList = /(args|command|env)\[\d+\]$/i;

/** The value by which a switch of that name turns verification off: `insecureSkipVerify: true`, `verify_ssl: false`. */
function meansOff(name: string): boolean | undefined {
  if (!/insecure|verif|valid|unauthorized/i.test(name)) return undefined;
  const words = wordsOf(name);
  const says = (...some: readonly string[]): boolean => some.some((word) => words.includes(word));
  // A server's own: it speaks plain HTTP to the ingress before it.
  if (says("server", "port")) return undefined;
  // `allowInsecureImages` and `allowInsecureDefaults` switch off a chart's own checks of its values.
  if (says("insecure")) return /^allow insecure (images|defaults)$/.test(words.join(" ")) ? undefined : true;
  const isAboutTls = says("tls", "ssl", "cert", "certs", "certificate", "certificates");
  if (says("verify", "verification", "validate", "validation"))
    return says("skip", "no", "disable", "without") ? true : isAboutTls ? false : undefined;
  return words.join(" ") === "node tls reject unauthorized" ? false : undefined;
}

/** The stack file says why nobody can stand between this computer and Proxmox: `proxmox.api.acceptAnyCertificate`. */
function isStated({ props, parent }: PolicyResource, stack: StackView): boolean {
  const above = parent === undefined ? undefined : stack.find(parent);
  const endpoint = textAt(props, "endpoint");
  return endpoint !== undefined && endpoint in recordAt(above?.props, "acceptedUnverified");
}
