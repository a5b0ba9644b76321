import { declare } from "../lib/command/declare.ts";
import { config, sites } from "../lib/command/shared.ts";

export const command = declare({
  name: "doctor",
  summary: "checks, before anything is built, that what sites need is there",
  notes:
    "It asks chart repositories and each Proxmox, and changes nothing. For a site with VMs it reads the API token from the site's secrets.",
  arguments: { sites },
  options: { config },
  examples: ["doctor", "doctor site-a"],
  finding: "something that a site needs is not in order",
  needs: ["stack files", "network"],
  run: async (given) => (await import("./run/doctor.ts")).doctor(given),
});
