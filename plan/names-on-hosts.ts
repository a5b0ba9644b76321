import { familyOf, hostOfUrl, unique } from "@isthmus/core";
import type { SiteModel } from "../config/load.ts";
import { imagesOf } from "./cold-start/images.ts";
import type { DnsRecord } from "./dns-record.ts";
import type { ServicePlan } from "./service-plans.ts";

/**
 * Lines for the hosts files of a site's nodes: names of the fleet that k3s itself asks for. It takes images from registries and brings
 * snapshots to a store, and has to find both after a power cut, when a name server on the cluster has not started yet.
 */
export function namesOnHosts(
  { kubernetes }: Pick<SiteModel, "kubernetes">,
  services: readonly ServicePlan[],
  records: readonly DnsRecord[],
): string {
  const { registries, snapshots } = kubernetes;
  const asked = [
    ...Object.values(registries.mirrors).flat(),
    ...services.flatMap(imagesOf).flatMap(({ registry }) => registry ?? []),
    ...(snapshots.s3 === undefined ? [] : [snapshots.s3.endpoint]),
  ];
  const hosts = new Set(asked.map(hostIn));
  const known = records.filter(({ name, type }) => type !== "SRV" && hosts.has(name));
  return unique(known.map(({ value, name }) => `${value}\t${name}\n`)).join("");
}

/** The name in a URL, or in a host with its port; nothing of an address. */
function hostIn(written: string): string | undefined {
  const text = written.includes("://") ? written : `https://${written}`;
  const host = URL.canParse(text) ? hostOfUrl(text) : undefined;
  return host === undefined || familyOf(host) !== undefined ? undefined : host;
}
