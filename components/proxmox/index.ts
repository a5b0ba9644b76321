export { checkVms, macTwiceRule } from "./check.ts";
export { clustersOf, type ProxmoxCluster } from "./clusters.ts";
export { firstStartOf, outdatedNotice, type FirstStart } from "./first-start.ts";
export { spreadHost } from "./hosts.ts";
export { grantCommands, neededGrants, type Grant } from "./privileges.ts";
export { vmSchema } from "./vm-schema.ts";
export { hostKeyName, maskedUserData, renderMetaData, renderUserData } from "./cloud-init.ts";
export { planVms } from "./plan.ts";
export type { HostFile, ImagePlan, SiteVms, VmDisk, VmFirewallRule, VmNode, VmPlan, VmsPlan } from "./plan-types.ts";
export {
  hypervisorSchema,
  hypervisorsOf,
  proxmoxSchema,
  segmentShape,
  type ApiSettings,
  type ProxmoxSettings,
} from "./schema.ts";
export { segmentOf, type VmNetwork } from "./networks.ts";
export { replacementsOf, type BuiltVm, type Replacement } from "./replacement.ts";
export { useOfSnapshot } from "./restores.ts";
export { rules } from "./rules.ts";
