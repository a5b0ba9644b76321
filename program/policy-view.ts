import { toldOfCluster } from "@isthmus/k3s";
import { clusterType, serviceType, siteType, type PolicyResource, type Props } from "../policy/resource.ts";
import type { SitePlan } from "../plan/plans.ts";
import { priorityClassesOf } from "../plan/priorities.ts";
import { isRegistered, type ServicePlan } from "../plan/service-plans.ts";
import { serviceArgs, siteArgs } from "./component-args.ts";
import { declaredManifest } from "./declared.ts";
import { writtenByUs } from "./field-manager.ts";
import type { ObjectArgs } from "./objects.ts";
import { readable } from "./readable.ts";
import { priorityResourceName, registeredAs } from "./registered-as.ts";
import { resolve } from "./resolve.ts";

/** As Pulumi.yaml names it. */
const project = "isthmus";

/**
 * A site's plan as policies see resources, before any is registered: everything that one of the pack's rules looks at, named as
 * `buildSite` names it. As if every other site were up, since what waits for one comes with the next run.
 */
export function policyView(plan: SitePlan): readonly PolicyResource[] {
  const { name } = plan.facts;
  const site = named(name, { type: siteType, name, props: { ...siteArgs(plan) } });
  const cluster = named(
    name,
    {
      type: clusterType,
      name: `${name}-k3s`,
      props: { ...toldOfCluster(plan.cluster, plan.preparation.programs) },
    },
    site,
  );
  const services = plan.services.filter(isRegistered);
  const components = new Map(services.map((service) => [service.instance, componentOf(service, site)]));
  const classes = priorityClassesOf(services).map((manifest) => {
    const props = { ...manifest, metadata: writtenByUs({ name: manifest.metadata.name }) };
    const type = `kubernetes:${manifest.apiVersion}:${manifest.kind}`;
    return named(name, { type, name: priorityResourceName(manifest), props }, site);
  });
  return [site, cluster, ...classes, ...services.flatMap((service) => ofService(service, name, components))];
}

interface Registered {
  readonly type: string;
  readonly name: string;
  readonly props: Props;
}

/** A URN has the types of all parents: https://www.pulumi.com/docs/iac/concepts/resources/names/#urns */
function named(stack: string, { type, name, props }: Registered, parent?: PolicyResource): PolicyResource {
  const above = parent === undefined ? "" : `${parent.urn.split("::")[2] ?? ""}$`;
  const urn = `urn:pulumi:${stack}::${project}::${above}${type}::${name}`;
  return { type, name, urn, ...(parent === undefined ? {} : { parent: parent.urn }), props };
}

function componentOf(plan: ServicePlan, site: PolicyResource): PolicyResource {
  const props = { ...serviceArgs(plan, site.name) };
  return named(site.name, { type: serviceType, name: plan.instance, props }, site);
}

function ofService(
  plan: ServicePlan,
  stack: string,
  components: ReadonlyMap<string, PolicyResource>,
): PolicyResource[] {
  const { instance } = plan;
  const component = components.get(instance);
  if (component === undefined) throw new Error(`${instance} has no component`);
  const releases = plan.releases.map((release) =>
    named(
      stack,
      {
        type: "kubernetes:helm.sh/v3:Release",
        name: `${instance}-${release.name}`,
        props: {
          name: release.name,
          namespace: release.namespace,
          chart: release.chart.name,
          version: release.chart.version,
          values: resolve(release.values, readable),
        },
      },
      component,
    ),
  );
  const objects = plan.objects.map((object) => {
    const { manifest, holdsData } = object;
    const { owner, name } = registeredAs(plan, object);
    const type = `kubernetes:${manifest.apiVersion === "v1" ? "core/v1" : manifest.apiVersion}:${manifest.kind}`;
    const resolved = resolve(declaredManifest(object), readable) as ObjectArgs;
    const props = { ...resolved, metadata: writtenByUs(resolved.metadata) };
    const options = { protect: holdsData, ignoreChanges: [] };
    return { ...named(stack, { type, name, props }, components.get(owner)), options };
  });
  return [component, ...releases, ...objects];
}
