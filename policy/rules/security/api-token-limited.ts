import { isUnknown } from "@isthmus/core";
import { subject } from "../../resource.ts";
import { defineRule, fail, notApplicable, pass, unknown, type Outcome } from "../../rule.ts";
import { entriesOf, mayEnterElsewhere } from "../../subjects/almighty.ts";

export const apiTokenLimited = defineRule({
  id: "api-token-limited",
  summary: "Tokens for the APIs of others may do what they are for, and not everything.",
  severity: "high",
  enforcement: "mandatory",
  fix: "Proxmox: make a user of its own with a role that has the privileges that are needed, and set `proxmox.api.token` to a token of it. Cloudflare: make an API token for the zone, and name it in `apiTokenSecretRef`.",
  docs: "https://pve.proxmox.com/wiki/User_Management#_privileges",
  scope: "resource",
  searches: ["spec.acme.solvers.*.dns01"],
  applies: mayEnterElsewhere,
  check: (resource) => {
    const found = entriesOf(resource).map(({ at, value, is }): Outcome => {
      if (isUnknown(value)) return unknown(at);
      if (is === undefined) return pass;
      const fix = "Make a token with the privileges that are needed, and set `apiToken` or `apiTokenSecretRef` to it.";
      return fail(`${subject(resource)}: ${at} is ${is}`, fix, { part: at });
    });
    return found.length === 0 ? [notApplicable("it names no token")] : found;
  },
});
