import { subject } from "../../resource.ts";
import { defineRule, fail, notApplicable, pass, unknown, type Outcome } from "../../rule.ts";
import { verificationsOf } from "../../subjects/verification.ts";

export const certificatesVerified = defineRule({
  id: "certificates-verified",
  summary:
    "No client takes a certificate without looking who signed it: neither providers nor programs in the cluster.",
  severity: "high",
  enforcement: "mandatory",
  fix: "Remove the switch (`insecureSkipVerify`, `skipTlsVerify`) from the manifest or from `services.NAME.values`, and give the client the CA that signed the other side's certificate: whoever stands between the two can otherwise read and change everything.",
  docs: "https://developer.hashicorp.com/vault/docs/concepts/production-hardening",
  scope: "stack",
  searches: "anywhere",
  applies: () => true,
  check: (resource, { stack }) => {
    const found = verificationsOf(resource, stack).map(({ at, is }): Outcome => {
      if (is === "unknown") return unknown(at);
      if (is === "on") return pass;
      const problem = `${subject(resource)}: ${at} takes any certificate, also that of whoever stands in between`;
      return fail(problem, `Remove \`${at}\`, and name the CA of the other side.`, { part: at });
    });
    return found.length === 0 ? [notApplicable("it says nothing of certificates")] : found;
  },
});
