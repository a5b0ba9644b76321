import { subject } from "../../resource.ts";
import { defineRule, fail, notApplicable, pass, unknown, type Outcome } from "../../rule.ts";
import { peersOf } from "../../subjects/urls.ts";

export const connectionOverTls = defineRule({
  id: "connection-over-tls",
  summary: "Other machines, such as object stores and Vault, are spoken to over TLS.",
  severity: "high",
  enforcement: "mandatory",
  fix: "Write `https://` in the manifest, in `services.NAME.values` or in the program, and give the client the CA of the other side: with `http://`, keys and data pass every machine between the two as plain text. Names inside the cluster, such as `http://loki.loki.svc`, are let through.",
  docs: "https://developer.hashicorp.com/vault/docs/concepts/production-hardening",
  scope: "stack",
  searches: "anywhere",
  applies: () => true,
  check: (resource, { stack }) => {
    const found = peersOf(resource, stack).map(({ at, open, unknown: isOpen }): Outcome => {
      if (isOpen) return unknown(at);
      if (open === undefined) return pass;
      const problem = `${subject(resource)}: ${at} leads to another machine without encryption: ${open}`;
      return fail(problem, `Write \`${open.replace("://", "s://")}\` there.`, { part: at });
    });
    return found.length === 0 ? [notApplicable("it speaks to nobody")] : found;
  },
});
