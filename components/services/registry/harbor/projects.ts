import { toMebibytes, type Bytes } from "@isthmus/core";
import { sourceSite, type Args } from "./schema.ts";
import { upstreams } from "./upstreams.ts";

/** https://github.com/goharbor/harbor/blob/v2.15.1/src/pkg/retention/policy/models.go: WithNDaysSinceLastPull is one of its own making. */
const rule = (template: "latestPushedK" | "nDaysSinceLastPull", number: number) => ({
  action: "retain",
  template,
  params: { [template]: number },
  tag_selectors: [{ kind: "doublestar", decoration: "matches", pattern: "**" }],
  scope_selectors: { repository: [{ kind: "doublestar", decoration: "repoMatches", pattern: "**" }] },
});

/** What one rule keeps another does not take away. None: everything stays. */
function rulesOf({ newest, pulledWithin }: { newest?: number | undefined; pulledWithin?: string | undefined }): string {
  return JSON.stringify([
    ...(newest === undefined ? [] : [rule("latestPushedK", newest)]),
    ...(pulledWithin === undefined ? [] : [rule("nDaysSinceLastPull", Number.parseInt(pulledWithin))]),
  ]);
}

/** -1: as much as there is room. */
const inBytes = (quota: Bytes | undefined): number => (quota === undefined ? -1 : toMebibytes(quota) * 2 ** 20);

/** Four words each, as set-up.sh reads them. */
export const projectWords = (args: Args): string[] =>
  Object.entries(args.projects).flatMap(([name, { public: isPublic, quota, keep = {} }]) => [
    name,
    String(isPublic),
    String(inBytes(quota)),
    // A replica does not know when images were pushed or pulled at its source.
    rulesOf(sourceSite(args) === undefined ? keep : {}),
  ]);

/** Five words each. Nodes pull without a login, where only the site's own networks reach it. */
export const cacheWords = ({ caches, keepCached, exposure }: Args): string[] =>
  caches.flatMap((name) => [
    name,
    upstreams[name].type,
    upstreams[name].url,
    String(exposure === "private"),
    rulesOf({ pulledWithin: keepCached }),
  ]);
