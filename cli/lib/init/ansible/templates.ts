import type { Variables } from "./groups.ts";
import { vaultHeader } from "./hosts.ts";

/** Stands in a text for what only a run of Ansible knows. */
export const unknown = "\uFFFD";

const innermostBlock = /\{%-?\s*(if|for)\b(?:(?!\{%-?\s*(?:if|for)\b).)*?\{%-?\s*end\1\s*-?%\}/s;

/**
 * A variable as text, with the variables filled in that it names plainly, as in `{{ name }}`. Every other expression, and all that a
 * condition or a loop encloses, is {@link unknown}. Undefined if it is not set, or is a list or a map.
 */
export function textOf(variables: Variables, name: string, within: readonly string[] = []): string | undefined {
  const value = variables[name];
  if (typeof value === "number" || typeof value === "boolean") return String(value);
  if (typeof value !== "string") return undefined;
  if (value.startsWith(vaultHeader) || within.includes(name)) return unknown;
  let text = value.replace(/\{#.*?#\}/gs, "");
  while (innermostBlock.test(text)) text = text.replace(innermostBlock, unknown);
  return text.replace(
    /\{[{%]\s*(.*?)\s*[%}]\}/gs,
    (_, named: string) => textOf(variables, named, [...within, name]) ?? unknown,
  );
}

/** The same, if all of it is known. */
export function knownText(variables: Variables, name: string): string | undefined {
  const text = textOf(variables, name);
  return text?.includes(unknown) ? undefined : text;
}
