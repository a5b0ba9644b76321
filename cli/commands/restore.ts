import { readTime } from "../lib/backups/time.ts";
import { declare } from "../lib/command/declare.ts";
import { flag, readAs, text } from "../lib/command/option.ts";
import { config, confirm, siteOrApplication } from "../lib/command/shared.ts";
import { UsageError } from "../lib/exit.ts";

export const command = declare({
  name: "restore",
  summary: "restores a site's etcd, or an application's data",
  notes:
    "An application's present data is backed up first. In a cluster, what was written after the snapshot is lost. If machines were replaced, run `pulumi up` first, so that the state has them; it may fail when they join.",
  arguments: { target: siteOrApplication },
  options: {
    config,
    snapshot: text("name", "its name, or: latest; required for a cluster"),
    at: {
      ...readAs("time", "an application's last backup up to this day or time; default: now", readTime),
      excludes: ["snapshot"],
    },
    discard: flag("do not back up the application's present data first"),
    untested: flag("do not test the application's snapshot first"),
    confirm,
    continue: text("restore", "continue an interrupted restore of a cluster, by the name that it printed"),
  },
  examples: ["restore site-a --snapshot latest", "restore site-a/immich --at 2026-11-30"],
  finding: "it was not confirmed, or a step failed: the output says how to continue",
  needs: ["stack files", "Pulumi CLI", "passphrase", "hosts"],
  run: async ({ target: { site, application }, ...given }) => {
    const { snapshot, at, discard, untested } = given;
    if (application !== undefined) {
      if (given.continue !== undefined)
        throw new UsageError("--continue is for a cluster: for an application, repeat the command.");
      return (await import("./run/restore-application.ts")).restoreApplication({ ...given, site }, application);
    }
    if (at !== undefined || discard || untested)
      throw new UsageError(`--at, --discard and --untested need an application: ${site}/NAME.`);
    if (snapshot === undefined)
      throw new UsageError(
        `Restoring the cluster of ${site} needs --snapshot. For an application, name it: ${site}/NAME.`,
      );
    return (await import("./run/restore.ts")).restore({ ...given, site, snapshot });
  },
});
