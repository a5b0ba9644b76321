import { declare } from "../lib/command/declare.ts";
import { config, file, site } from "../lib/command/shared.ts";

export const command = declare({
  name: "measure",
  summary: "asks machines for the sizes that the stack file leaves out",
  notes:
    "It writes architecture, cores, memory and system disk into the site's stack file, and changes no value that is there. " +
    "A machine whose sizes are all stated is not contacted.",
  arguments: { site },
  options: { config, identity: file("the SSH private key (default: the SSH agent)") },
  examples: ["measure site-a", "measure site-a --identity ~/.ssh/homelab"],
  finding: "the stack file does not say how to reach a machine, or a machine does not run a 64-bit Linux",
  needs: ["stack files", "network"],
  run: async (given) => (await import("./run/measure.ts")).measureSite(given),
});
