import { declare } from "../lib/command/declare.ts";
import { flag } from "../lib/command/option.ts";
import { config, siteOrApplication } from "../lib/command/shared.ts";

export const command = declare({
  name: "backups",
  summary: "lists what a site stores, with its last good backup and restore test",
  notes: "Without --now it changes no data.",
  arguments: { target: siteOrApplication },
  options: {
    config,
    planned: { ...flag("only what the stack files say; needs no cluster"), excludes: ["now", "test"] },
    json: { ...flag("print one JSON document"), excludes: ["now", "test"] },
    now: flag("back up the application now"),
    accept: flag(
      "with --now: back up data that was refused as empty or foreign, and keep the previous backup for good",
    ),
    test: flag("run the application's restore test now"),
  },
  examples: [
    "backups site-a",
    "backups site-a --planned",
    "backups site-a/proxmox",
    "backups site-a/immich --now --test",
  ],
  finding: "a backup or restore test is missing, too old or failed",
  needs: ["stack files", "Pulumi CLI", "passphrase"],
  run: async ({ target, ...given }) => (await import("./run/backups.ts")).backups({ ...given, ...target }),
});
