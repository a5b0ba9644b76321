import { addressBits, cidrRange, contains, hostCidr } from "@isthmus/core";
import { asText, listAt, mapAt, type Json, type KubernetesObject } from "./kubernetes.ts";
import { manifestsOf } from "./k3s-objects.ts";
import { selects } from "../../../policy/subjects/selects.ts";
import type { RenderedSite } from "./site.ts";

type Labels = Readonly<Record<string, string>>;

/** Who connects: a pod of a namespace, or an address that no pod has. */
export type Caller =
  { readonly pod: { readonly namespace: string; readonly labels: Labels } } | { readonly address: string };

/** A port of pods. */
export interface Called {
  readonly namespace: string;
  readonly labels: Labels;
  readonly port: number;
  /** By which its containers know the port. */
  readonly names: readonly string[];
  readonly protocol: string;
}

/** Every NetworkPolicy of a site: ours, those of charts, and those that k3s applies. */
export function policiesAt(site: RenderedSite): readonly KubernetesObject[] {
  const ofCharts = site.releases.flatMap(({ facts: { whole = [], namespace } }) =>
    whole.map((object) => ({ ...object, metadata: { namespace, ...object.metadata } })),
  );
  return [...site.objects, ...ofCharts, ...manifestsOf(site.plan)].filter(({ kind }) => kind === "NetworkPolicy");
}

/** Whether policies let a caller in. They add up; a pod that none selects is open. https://kubernetes.io/docs/concepts/services-networking/network-policies/ */
export function isLetIn(policies: readonly KubernetesObject[], caller: Caller, called: Called): boolean {
  const held = policies.filter(
    (policy) =>
      policy.metadata.namespace === called.namespace && selects(mapAt(policy, "spec", "podSelector"), called.labels),
  );
  return (
    held.length === 0 ||
    held.some((policy) => listAt(policy, "spec", "ingress").some((rule) => lets(rule, caller, called)))
  );
}

function lets(rule: Json, caller: Caller, called: Called): boolean {
  const ports = listAt(rule, "ports");
  const peers = listAt(rule, "from");
  return (
    (ports.length === 0 || ports.some((port) => isPort(port, called))) &&
    (peers.length === 0 || peers.some((peer) => isPeer(peer, caller, called.namespace)))
  );
}

function isPort({ protocol = "TCP", port, endPort }: Json, called: Called): boolean {
  if (protocol !== called.protocol) return false;
  if (port === undefined) return true;
  if (typeof port === "string") return called.names.includes(port);
  return Number(port) <= called.port && called.port <= Number(endPort ?? port);
}

function isPeer(peer: Json, caller: Caller, own: string): boolean {
  if ("address" in caller) {
    const { cidr, except } = mapAt(peer, "ipBlock");
    // Of single addresses there are hundreds: they are compared as they stand.
    const isIn = (block: unknown): boolean =>
      asText(block).endsWith(`/${String(addressBits(asText(block)))}`)
        ? block === hostCidr(caller.address)
        : contains(cidrRange(asText(block)), caller.address);
    return cidr !== undefined && isIn(cidr) && !(Array.isArray(except) && except.some(isIn));
  }
  if ("ipBlock" in peer) return false;
  const { namespace, labels } = caller.pod;
  const isOfNamespace =
    "namespaceSelector" in peer
      ? selects(mapAt(peer, "namespaceSelector"), { "kubernetes.io/metadata.name": namespace })
      : namespace === own;
  return isOfNamespace && selects(mapAt(peer, "podSelector"), labels);
}
