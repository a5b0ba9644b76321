// Pure: no Pulumi. The component is in `@isthmus/overlay/components`.
export { overlayKey, planJoin, type JoinPlan } from "./join.ts";
export { overlayMembers, type OverlayMembers } from "./member.ts";
export { pinnedRelease, tailscaleVersion, zerotierVersion } from "./pins.ts";
export { overlayProviders, providerOf } from "./providers.ts";
export type { OverlayReach, ReachedSite } from "./reach.ts";
export { overlayCidr, overlaySchema, type OverlaySettings } from "./schema.ts";
export { tailscalePolicy } from "./tailscale/policy.ts";
export { identitiesIn, planController, type ControllerPlan } from "./zerotier/controller.ts";
export { zerotierRules } from "./zerotier/rules.ts";
