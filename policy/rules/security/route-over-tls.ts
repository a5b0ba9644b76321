import { fail, notApplicable } from "../../rule.ts";
import { routeRule } from "../../route-rules.ts";
import { encryptionOf } from "../../subjects/protection.ts";

export const routeOverTls = routeRule({
  id: "route-over-tls",
  summary: "Every route through an ingress is served over TLS, or sends whoever comes on to it.",
  severity: "high",
  enforcement: "mandatory",
  fix: "Claim the route in `services.NAME.claims`, and it gets a certificate. Without stack files, give it `tls` with the Secret of its certificate, or let its entry point send all requests on to HTTPS: at home, too, there are televisions, guests and light bulbs that can read along.",
  docs: "https://doc.traefik.io/traefik/reference/routing-configuration/kubernetes/crd/http/ingressroute/",
  searches: ["spec.tls.*.hosts"],
  check: (route, { stack }) => {
    if (encryptionOf(route, stack) !== "none") return [];
    if (route.isBare) return [notApplicable("what is spoken there is between its two ends")];
    const problem = `${route.what} is served over plain HTTP: whoever is on the way reads its passwords and sessions, and can change them`;
    return [fail(problem, "Add `spec.tls` with `secretName`.")];
  },
});
