// Pure: no Pulumi. The component is in `@isthmus/firewall/components`.
export type { Addresses, FirewallPlan, NodeFirewall } from "./plan.ts";
export { confirming, firewallScript, trialParameters } from "./script.ts";
export { alwaysOpen, noRules, rulesText } from "./rules.ts";
export { firewallSettings, managedFrom, type FirewallSettings } from "./settings.ts";
