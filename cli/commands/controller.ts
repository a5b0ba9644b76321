import { declare, type Group } from "../lib/command/declare.ts";
import { flag, required, text } from "../lib/command/option.ts";
import { config, confirm, site } from "../lib/command/shared.ts";

const file = required(text("path", "the backup; whoever has it is the controller", { completes: "files" }));

const backup = declare({
  name: "backup",
  summary: "writes the controller's identity, networks and members to a file",
  arguments: { file },
  options: { config },
  examples: ["controller backup controller.tgz"],
  finding: "no node of the fleet is the controller",
  needs: ["stack files", "Pulumi CLI", "passphrase", "hosts"],
  run: async (given) => (await import("./run/controller.ts")).backUp(given),
});

const move = declare({
  name: "move",
  summary: "moves the controller to another node",
  notes: "Run it before you change overlay.controller. An interrupted move continues when it is run again.",
  arguments: { site, node: required(text("node", "the node of that site that takes it over")) },
  options: { config, backup: file, lost: flag("the present one is gone for good: use the backup as it is"), confirm },
  examples: ["controller move site-b pi-4 --backup controller.tgz"],
  finding: "it was not confirmed, or the node cannot take it",
  needs: ["stack files", "Pulumi CLI", "passphrase", "hosts"],
  run: async (given) => (await import("./run/controller.ts")).move(given),
});

export const command: Group = {
  name: "controller",
  summary: "backs up the ZeroTier controller, or moves it to another node",
  commands: [backup, move],
};
