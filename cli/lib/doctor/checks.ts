import { chartRepositories } from "./chart-repositories.ts";
import type { Check } from "./check.ts";
import { proxmox } from "./proxmox.ts";

/** All checks, in the order in which they are told. */
export const checks: readonly Check[] = [chartRepositories, proxmox];
