import type { Finding } from "./finding.ts";
import { withoutRandom } from "./secret-shapes.ts";

/** A mistake by the user, or something that only they can fix. Printed without a stack trace. */
export class UserError extends Error {
  override readonly name = "UserError";
  readonly findings: readonly Finding[];

  constructor(message: string, findings: readonly Finding[] = []) {
    super(message);
    this.findings = findings;
  }
}

/** Something that is needed is not there, or not reached: a program, a host, the state. A command ends with 3. */
export class MissingError extends UserError {}

/** A value as it is quoted in a message: short, on one line, without what looks like a secret. */
export function quote(value: unknown): string {
  const text = value === undefined ? "nothing" : withoutRandom(JSON.stringify(value));
  return text.length > 80 ? `${text.slice(0, 77)}…` : text;
}
