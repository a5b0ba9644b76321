import { isUnknown, revealed, unique } from "@isthmus/core";
import { recordsAt, serviceType, subject, textAt, textsAt, type PolicyResource } from "../../resource.ts";
import { defineRule, fail, unknown, type Outcome } from "../../rule.ts";
import { serviceOf, type StackView } from "../../stack-view.ts";
import { unknownPart } from "../../unknown-parts.ts";
import { nodesOf, placeOf, type Node } from "../../walk.ts";

/** Settings that take the way in away that needs no login provider, and their value when they leave it. */
const waysIn: Readonly<Record<string, { readonly open: boolean; readonly way: string }>> = {
  // https://argo-cd.readthedocs.io/en/stable/operator-manual/user-management/
  "admin.enabled": { open: true, way: "the account admin of Argo CD" },
  // https://grafana.com/docs/grafana/latest/setup-grafana/configure-access/configure-authentication/grafana/
  disable_login_form: { open: false, way: "Grafana's own login form" },
  GF_AUTH_DISABLE_LOGIN_FORM: { open: false, way: "Grafana's own login form" },
};

export const repairWithoutLogin = defineRule({
  id: "repair-without-login",
  summary: "What one looks into when logins fail lets somebody in without the login provider that runs beside it.",
  severity: "medium",
  enforcement: "advisory",
  fix: "Leave the tool's own administrator enabled, with a password that is kept where the cluster is not needed; `kubectl` with a server's k3s.yaml gets in, too.",
  docs: "https://argo-cd.readthedocs.io/en/stable/operator-manual/user-management/",
  scope: "stack",
  searches: "anywhere",
  applies: (resource) =>
    resource.type.startsWith("kubernetes:") &&
    (settingsIn(resource).length > 0 || unknownPart(resource, "anywhere") !== undefined),
  check: (resource, { stack }) =>
    settingsIn(resource).flatMap(({ node, open, way }): readonly Outcome[] => {
      const at = placeOf(node);
      if (isUnknown(node.value)) return [unknown(at)];
      if (String(node.value) === String(open)) return [];
      return providersBeside(resource, stack).map((provider) => {
        const problem = `${subject(resource)} lets people in by ${provider} alone: when that is down, nobody sees here why`;
        return fail(problem, `Set \`${at}\` to \`${String(open)}\`: ${way} needs no login provider.`, { part: at });
      });
    }),
});

function settingsIn({ props }: PolicyResource) {
  return nodesOf(props).flatMap((node) => {
    const name = nameOf(node);
    const known = Object.hasOwn(waysIn, name) ? waysIn[name] : undefined;
    return known === undefined ? [] : [{ node, ...known }];
  });
}

/** A variable is called by the name beside its value. */
function nameOf({ keys, holder }: Node): string {
  const key = keys.at(-1) ?? "";
  const name = revealed(holder?.["name"]);
  return key === "value" && typeof name === "string" ? name : key;
}

/** Services of the same stack at which those who log in to this one are asked who they are. */
function providersBeside(resource: PolicyResource, stack: StackView): readonly string[] {
  const own = serviceOf(resource, stack);
  const beside = [...stack.all()].filter((one) => one === resource || (own && serviceOf(one, stack) === own));
  const hosts = beside.flatMap(({ props }) => nodesOf(props).flatMap(issuerIn));
  const others = stack
    .ofType(serviceType)
    .filter((one) => one !== own && namesOf(one).some((name) => hosts.includes(name)));
  return unique(others.map(({ name, props }) => textAt(props, "instance") ?? name));
}

/** The host of an OpenID Connect issuer, as programs, Argo CD's Dex and Secrets of Service Binding call it. */
function issuerIn({ keys, value }: Node): readonly string[] {
  const isIssuer = /^(issuer|auth_url|uri|GF_AUTH_GENERIC_OAUTH_AUTH_URL)$/.test(keys.at(-1) ?? "");
  return isIssuer && typeof value === "string" && URL.canParse(value) ? [new URL(value).hostname] : [];
}

const namesOf = ({ props }: PolicyResource): readonly string[] =>
  recordsAt(props, "claims").flatMap(({ ask }) => [
    ...["host", "hostName"].flatMap((key) => textAt(ask, key) ?? []),
    ...textsAt(ask, "aliases"),
  ]);
