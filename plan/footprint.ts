import { controlPlaneOf, placedService, type FleetFootprint, type PlacedService } from "@isthmus/availability";
import { below, siteOfStore, type Backup, type ControlPlaneFacts, type Duration } from "@isthmus/core";
import { localPathClass } from "@isthmus/k3s";
import { imagesFrom } from "./cold-start/pulls.ts";
import { answeringIn, providersAt, type Answering } from "./cold-start/stand-ins.ts";
import { errandsOf, errandsOfCluster, errandsWithout } from "./errands.ts";
import { outsideBuckets } from "./outside-buckets.ts";
import type { SitePlan } from "./plans.ts";
import { seenFailures } from "./seen-failures.ts";
import type { ServicePlan } from "./service-plans.ts";

/** What availability is derived from: the services of all sites, and the control plane of each. */
export function footprintOf(sites: readonly SitePlan[]): FleetFootprint {
  const answering = answeringIn(sites);
  return {
    topology: { sites: sites.map(({ facts }) => facts.topology) },
    seen: seenFailures,
    services: sites.flatMap((plan) => [
      {
        ...controlPlaneOf(plan.facts.topology, below(plan.site.from, "kubernetes"), controlPlaneFacts(plan)),
        errands: errandsOfCluster(plan),
      },
      ...plan.services
        .filter(({ footprint }) => footprint.workloads.length > 0)
        .map((service) => {
          const placed = placedAmong(service, plan, answering);
          return { ...placed, errands: [...errandsOf(service, plan, sites), ...errandsWithout(placed)] };
        }),
    ]),
    notStated: sites.flatMap(({ facts, services }) =>
      services.flatMap(({ instance, footprint: { notStated: why } }) =>
        why === undefined ? [] : [{ service: `${facts.name}/${instance}`, why }],
      ),
    ),
  };
}

/** A service where it stands, with those that it has its images from, and those that are behind what is said to stand outside. */
function placedAmong(service: ServicePlan, plan: SitePlan, answering: Answering): PlacedService {
  const placed = placedService(service, plan.facts.topology);
  const providerOf = providersAt(plan, answering);
  const outside = plan.services.filter((one) => one.service === "external").map(({ instance }) => instance);
  const behind = Object.entries(service.providers).filter(([, provider]) => outside.includes(provider));
  return {
    ...placed,
    providers: {
      ...placed.providers,
      ...Object.fromEntries(behind.map(([capability, provider]) => [capability, providerOf(provider)])),
    },
    keptOutside: outsideBuckets(service, plan),
    imagesFrom: imagesFrom(service, plan, answering).filter((one) => one.service !== placed.id),
  };
}

/** What is said of a site's control plane beside its nodes. */
export const controlPlaneFacts = ({
  site,
  facts,
  services,
}: Pick<SitePlan, "site" | "facts" | "services">): ControlPlaneFacts => ({
  backup: etcdBackup({ site, facts, services }),
  storageClasses: [
    ...(facts.kubernetes.localStorage ? [localPathClass(facts.topology)] : []),
    ...services.flatMap(({ footprint: { workloads, storageClasses = [] } }) =>
      workloads.length === 0 ? storageClasses : [],
    ),
  ],
});

/** Snapshots count as a backup where they leave the servers. */
function etcdBackup({
  site,
  facts: { name, kubernetes },
  services,
}: Pick<SitePlan, "site" | "facts" | "services">): Backup {
  const { snapshots } = site.kubernetes;
  const { pauseMinutes } = kubernetes.snapshots;
  if (snapshots.s3 === undefined || !Number.isFinite(pauseMinutes))
    return {
      none: "snapshots of etcd stay on the servers' own disks: kubernetes.snapshots.s3 is not set",
      lacking: true,
    };
  const { bucket, endpoint } = snapshots.s3;
  const [restoredEvery] = services.flatMap(({ footprint }) => footprint.restoresEtcdEvery ?? []);
  return {
    by: "k3s' snapshots of etcd",
    to: `the bucket ${bucket} at ${endpoint}`,
    ...siteOfStore(snapshots.s3, name),
    every: roundDuration(pauseMinutes),
    ...(restoredEvery === undefined ? {} : { restoredEvery }),
  };
}

const roundDuration = (minutes: number): Duration => (minutes % 60 === 0 ? `${minutes / 60}h` : `${minutes}m`);
