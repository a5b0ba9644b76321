import { below, type Service, type SourcePath } from "@isthmus/core";
import { usualSettings } from "./instance-schema.ts";
import type { ConfiguredService } from "./configured-service.ts";
import type { SiteSettings } from "./site-schema.ts";

/** What k3s itself runs at a site, as services like others: all that is not disabled, and that stands in no stack file. */
export function partsOfK3s(
  catalogue: readonly Service[],
  services: readonly ConfiguredService[],
  { kubernetes, from }: { readonly kubernetes: SiteSettings["kubernetes"]; readonly from: SourcePath },
): ConfiguredService[] {
  const disabled: readonly string[] = kubernetes.disable;
  const hasCni = services.some(({ service }) => service.provides.includes("cni"));
  return catalogue
    .filter(({ broughtByK3s }) => broughtByK3s !== undefined && !disabled.includes(broughtByK3s.disabledBy ?? ""))
    .filter(({ broughtByK3s }) => broughtByK3s?.notWith?.flannel !== kubernetes.flannel)
    .filter(({ provides }) => !(hasCni && provides.includes("cni")))
    .filter(({ broughtByK3s }) => broughtByK3s?.optIn !== true)
    .filter((service) => !services.some((other) => other.service === service))
    .map((service) => ({
      ...usualSettings,
      service,
      instance: service.name,
      namespace: "kube-system",
      args: service.schema.parse({}),
      files: {},
      from: below(from, "kubernetes"),
    }));
}
