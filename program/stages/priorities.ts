import type * as pulumi from "@pulumi/pulumi";
import { priorityClassesOf } from "../../plan/priorities.ts";
import type { ServicePlan } from "../../plan/service-plans.ts";
import { kubernetesObject, type ObjectArgs } from "../objects.ts";
import { priorityResourceName } from "../registered-as.ts";

interface Around {
  readonly parent: pulumi.Resource;
  readonly provider: pulumi.ProviderResource;
  readonly after: pulumi.Resource;
}

/**
 * The PriorityClasses of a site, one after the other, so that they add no ways through the dependencies.
 * @returns what pods wait for: the API server refuses one whose class is not there
 */
export function buildPriorityClasses(
  services: readonly ServicePlan[],
  { parent, provider, after }: Around,
): pulumi.Resource {
  return priorityClassesOf(services).reduce(
    (before, manifest) =>
      kubernetesObject(priorityResourceName(manifest), manifest as ObjectArgs, {
        parent,
        provider,
        dependsOn: [before],
      }),
    after,
  );
}
