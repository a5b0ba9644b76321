import { isDeepStrictEqual } from "node:util";

const isCollection = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null;

/** Whether the configuration that the engine gives is what the stack file says. */
export function isAsWritten(given: unknown, written: unknown): boolean {
  if (typeof given === "string" && typeof written === "string") return given === written || isSameDay(given, written);
  if (!isCollection(given) || !isCollection(written)) return isDeepStrictEqual(given, written);
  return (
    Array.isArray(given) === Array.isArray(written) &&
    isDeepStrictEqual(Object.keys(given).sort(), Object.keys(written).sort()) &&
    Object.keys(written).every((key) => isAsWritten(given[key], written[key]))
  );
}

/** Pulumi reads a date without quotes as a timestamp, and hands it on with a time: `2026-11-21 00:00:00 +0000 UTC`. */
function isSameDay(given: string, written: string): boolean {
  const day = /^\d{4}-\d\d-\d\d(?=$|[Tt ]\d)/.exec(written)?.[0];
  return day !== undefined && new RegExp(`^${day}[T ]\\d`).test(given);
}
