import type { Finding } from "@isthmus/core";
import { parseDocument } from "yaml";

/** A value for a site's file that comes from another tool's settings. */
interface Setting {
  /** What the other tool calls it. */
  readonly from: string;
  /** Its key below `isthmus:site`. */
  readonly key: readonly string[];
  readonly value: unknown;
}

/** A setting of another tool that is not carried over. Its value is not told: it may be a secret. */
export interface LeftOut {
  readonly from: string;
  readonly why: string;
}

/** What becomes of one setting of another tool. */
export type Proposal = Setting | LeftOut;

/**
 * Adds settings to the text of a valid site's file, so that it stays valid: one that causes a finding is left out, for that reason.
 * @param findingsOf what is wrong with a text of that file
 */
export function carryOver(
  text: string,
  proposals: readonly Proposal[],
  findingsOf: (text: string) => readonly Finding[],
): { readonly text: string; readonly leftOut: readonly LeftOut[] } {
  const settings = proposals.filter((one) => "key" in one);
  const leftOut = proposals.filter((one) => "why" in one);
  // Some are valid only together, such as networks of pods and services that have changed places.
  const whole = settings.reduce(withSetting, text);
  if (whole === text || findingsOf(whole).length === 0) return { text: whole, leftOut };
  let valid = text;
  for (const setting of settings) {
    const tried = withSetting(valid, setting);
    const findings = findingsOf(tried).map(({ problem, fix }) => `${problem}; ${fix}`);
    if (findings.length === 0) valid = tried;
    else leftOut.push({ from: setting.from, why: `as \`${setting.key.join(".")}\`: ${findings.join(". ")}` });
  }
  return { text: valid, leftOut };
}

function withSetting(text: string, { key, value }: Setting): string {
  const document = parseDocument(text);
  document.setIn(["config", "isthmus:site", ...key], value);
  return document.toString({ lineWidth: 0 });
}

/** One line for each reason, with all that was left out for it. */
export function describeLeftOut(leftOut: readonly LeftOut[]): readonly string[] {
  return [...new Set(leftOut.map(({ why }) => why))].map((why) => {
    const names = new Set(leftOut.filter((one) => one.why === why).map(({ from }) => from));
    return `  ${[...names].join(", ")}: ${why}`;
  });
}
