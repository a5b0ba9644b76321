import { familyOf, isUnknown, parseAddress } from "@isthmus/core";
import { kubernetesKind, recordAt, siteType, textAt, type PolicyResource, type Props } from "../resource.ts";
import type { StackView } from "../stack-view.ts";
import { nodesOf, placeOf } from "../walk.ts";
import { inputsOf } from "./inputs.ts";

/** Somebody who is spoken to. */
export interface Peer {
  readonly at: string;
  /** `http://10.0.20.30:9000`, without user, password and path: another machine that is spoken to in the open. */
  readonly open?: string | undefined;
  /** Only the deployment knows who it is. */
  readonly unknown?: true | undefined;
}

/** Keys of what says where somebody is. */
const places = /(endpoint|url|uri|address|addr|server|host)s?$/i;

/** As a whole value, or after the sign or quote by which a text gives it to something: not in the middle of a sentence. */
const inTheOpen =
  /(?:^|[=,"'`]|:\s)\s*((?:http|ws|ftp|ldap|mqtt|amqp):\/\/)(?:[^\s/@"'`,]*@)?(\[[0-9a-fA-F:]+\]|[A-Za-z0-9][\w.-]*)(:\d+)?/g;

/** Names of vocabularies look like addresses, and nobody goes there. */
const vocabularies = ["www.w3.org", "json-schema.org", "schemas.xmlsoap.org", "purl.org", "ns.adobe.com"];

/** Whom a resource has somebody speak to. */
export function peersOf(resource: PolicyResource, stack: StackView): readonly Peer[] {
  const isUnread = kubernetesKind(resource) === "Secret" && isUnknown(resource.props["data"]);
  const peers = nodesOf(contentOf(resource))
    .filter(({ value }) => typeof value === "string" && (value.includes("://") || isUnknown(value)))
    .filter(({ keys }) => keys[0] !== "metadata" || keys[1] === "annotations")
    .flatMap((node): Peer[] => {
      const at = placeOf(node);
      if (isUnknown(node.value)) return places.test(at) ? [{ at, unknown: true }] : [];
      if (stack.once(encryptedByOverlay).has(String(node.value))) return [{ at }];
      const found = [...String(node.value).matchAll(inTheOpen)]
        .filter(([, , host = ""]) => !vocabularies.includes(host) && !isNear(host, stack))
        .map(([, scheme = "", host = "", port = ""]) => ({ at, open: `${scheme}${host}${port}` }));
      return found.length === 0 ? [{ at }] : found;
    });
  return isUnread ? [...peers, { at: "data", unknown: true }] : peers;
}

/** What Secrets hold, as it is meant. */
function contentOf(resource: PolicyResource): Props {
  if (kubernetesKind(resource) !== "Secret") return inputsOf(resource);
  const data = Object.entries(recordAt(resource.props, "data")).map(([key, text]) => [
    key,
    typeof text === "string" && !isUnknown(text) ? Buffer.from(text, "base64").toString() : text,
  ]);
  return { data: Object.fromEntries(data) as Props, stringData: resource.props["stringData"] };
}

/** The machine itself, or something in the cluster, by one of the names that pods have for it. */
function isNear(host: string, stack: StackView): boolean {
  const name = host.replace(/^\[|\]$/g, "");
  if (familyOf(name) !== undefined) return ["loopback", "unspecified"].includes(parseAddress(name).range());
  const labels = name.split(".");
  const [, second = "", third] = labels;
  return (
    labels.length === 1 ||
    /\.localhost$|\.svc(\.cluster\.local)?$/.test(name) ||
    (third === undefined && stack.once(namespaces).has(second))
  );
}

const encryptedByOverlay = (stack: StackView): ReadonlySet<string> =>
  new Set(
    [...stack.all()]
      .filter(({ type }) => type === siteType)
      .flatMap(({ props }) => textAt(props, "encryptedWitnessUrl") ?? []),
  );

const namespaces = (stack: StackView): ReadonlySet<string> =>
  new Set(
    [...stack.all()].flatMap(({ props }) =>
      [textAt(props, "metadata", "namespace"), textAt(props, "namespace")].filter((name) => name !== undefined),
    ),
  );
