/** Seconds since 1970. A day means its end in UTC; a time needs its zone, because guessing could restore the wrong day. */
export function readTime(typed: string): number {
  const [, day, time = "T23:59:59Z"] =
    /^(\d{4}-\d\d-\d\d)(T\d\d:\d\d(?::\d\d)?(?:Z|[+-]\d\d:\d\d))?$/.exec(typed) ?? [];
  const moment = Date.parse(`${day ?? ""}${time}`);
  // Date takes 30 February for a day in March.
  if (day !== undefined && moment >= 0 && new Date(day).toISOString().startsWith(day)) return moment / 1000;
  throw new Error("It has to be a day such as 2026-11-30, or a time with its zone such as 2026-11-30T14:00+01:00.");
}
