import { UserError } from "@isthmus/core";
import { comparePublishedChecksum, examine } from "@isthmus/proxmox/client";
import { connect } from "../proxmox/connect.ts";
import type { Check, DoctorFinding } from "./check.ts";

/** Asks each Proxmox whether it has, and allows, all that the site's VMs need. */
export const proxmox: Check = {
  name: "proxmox",
  ask: async ({ model, sites }) => {
    const [findings, fine, missing]: [DoctorFinding[], string[], string[]] = [[], [], []];
    for (const plan of sites.flatMap(({ machines }) => machines.virtual ?? [])) {
      const unasked = (error: unknown): never[] => {
        if (!(error instanceof UserError)) throw error;
        missing.push(`${plan.site}: ${error.message}`);
        return [];
      };
      const connected = await connect({ config: model.sources.directory, site: plan.site }, plan).catch(unasked);
      const [image] = plan.images;
      if (connected.length === 0 || image === undefined) continue;
      const found = await Promise.all(connected.map((one) => examine(one).catch(unasked)));
      const checksum = await comparePublishedChecksum(image);
      findings.push(
        ...[...found.flat(), ...(checksum ?? [])].map((one) => ({ ...one, what: `${plan.site}: ${one.what}` })),
      );
      const unchecked = checksum === undefined ? " (no published checksum was found beside the image)" : "";
      fine.push(`${plan.site} is ready for its VMs${unchecked}`);
    }
    return {
      fine: fine.join("; ") || "no site has VMs",
      findings,
      ...(missing.length === 0 ? {} : { missing: missing.join("\n    ") }),
    };
  },
};
