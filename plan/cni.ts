import type { CniOffer } from "@isthmus/core";
import type { ServicePlan } from "./service-plans.ts";

/** The service that gives a site's pods their network, with what it says of it. Absent: an adopted cluster has one that is not known. */
export function cniOf(
  services: readonly ServicePlan[],
): { readonly service: ServicePlan; readonly offer: CniOffer } | undefined {
  const service = services.find(({ offers }) => offers.cni !== undefined);
  return service?.offers.cni === undefined ? undefined : { service, offer: service.offers.cni };
}

/** The same where it takes the place of flannel, which is part of k3s itself. */
export function installedCniOf(services: readonly ServicePlan[]): ReturnType<typeof cniOf> {
  const cni = cniOf(services);
  return cni?.offer.builtIn === true ? undefined : cni;
}
