import { declare } from "../lib/command/declare.ts";
import { flag, preset, several, text, wholeNumber } from "../lib/command/option.ts";
import { config, site } from "../lib/command/shared.ts";

export const command = declare({
  name: "power-cycle",
  summary: "restarts VMs that have pending changes, one at a time",
  notes:
    "Cores, memory and PCI devices take effect when Proxmox restarts a VM. Each node is drained first, and a server goes down only while etcd keeps its majority. An interrupted run continues when it is run again.",
  arguments: { site },
  options: {
    config,
    dryRun: flag("only show what each VM has pending"),
    only: several(text("node", "only these VMs")),
    wait: preset(wholeNumber("seconds", "how long a VM may take to stop, and to start"), 600),
  },
  examples: ["power-cycle site-a --dry-run", "power-cycle site-a --only k3s-a-agent-1"],
  finding: "a VM was left as it is: a step failed, or it was refused",
  needs: ["stack files", "Pulumi CLI", "passphrase", "hosts"],
  run: async (given) => (await import("./run/power-cycle.ts")).cycle(given),
});
