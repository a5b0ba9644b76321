import { getAt, unique, type Manifest } from "@isthmus/core";
import type { DnsRecord } from "./dns-record.ts";
import type { ServicePlan } from "./service-plans.ts";

/** Gives the fleet's names to the pods that answer for them. They are part of the pod, so a new name rolls out like any other change. */
export function withServedNames(services: readonly ServicePlan[], records: readonly DnsRecord[]): ServicePlan[] {
  return services.map((service) => ({
    ...service,
    objects: service.objects.map(({ namesIn, ...object }) =>
      namesIn === undefined ? object : { ...object, manifest: withVariable(object.manifest, namesIn, hosts(records)) },
    ),
  }));
}

const hosts = (records: readonly DnsRecord[]): string =>
  unique(records.filter(({ type }) => type !== "SRV").map(({ name, value }) => `${value} ${name}`))
    .toSorted()
    .join("\n");

function withVariable(manifest: Manifest, name: string, value: string): Manifest {
  const copy = structuredClone(manifest);
  const container = getAt(copy, "spec.template.spec.containers.0") as { env?: readonly object[] };
  container.env = [...(container.env ?? []), { name, value }];
  return copy;
}
