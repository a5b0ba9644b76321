import type { Parameters } from "@isthmus/remote/script";
import type { HostNeeds, HostPlan } from "./host-plan.ts";
import { planProxy, proxyParameters } from "./proxy.ts";
import type { PrepareSettings } from "./settings.ts";
import { chronyDirectives, planTime, type TimePlan } from "./time.ts";

/** What a VM gets of `prepare`: its time servers and its proxy. The rest is cloud-init's work. */
export interface VmPreparation extends Pick<HostPlan, "proxy" | "reportOnly" | "generation">, TimePlan {
  readonly node: { readonly name: string };
}

export function planVmPreparation(
  name: string,
  settings: Omit<PrepareSettings, "serveTime">,
  { direct, time }: Omit<HostNeeds, "programs">,
): VmPreparation {
  const { reportOnly, generation } = settings;
  return { node: { name }, reportOnly, generation, ...planTime(name, settings, time), ...planProxy(settings, direct) };
}

/** The parameters of `prepare-vm.sh`. */
export const vmParameters = (plan: VmPreparation): Parameters => ({
  REPORT_ONLY: plan.reportOnly,
  TIME_SERVERS: plan.timeServers,
  SERVE_TIME: chronyDirectives(plan),
  ...proxyParameters(plan.proxy),
});
