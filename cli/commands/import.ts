import { declare } from "../lib/command/declare.ts";
import { oneOf, required, text } from "../lib/command/option.ts";
import { config, file, newFolder } from "../lib/command/shared.ts";

export const command = declare({
  name: "import",
  summary: "proposes services for a Compose file, with a runbook",
  notes:
    "It writes a copy of the site's stack file with the new services, a runbook, and the scripts that copy the data. " +
    "Your own stack files stay as they are.",
  arguments: {
    kind: required(oneOf("kind", "what kind of file it is", ["compose"])),
    file: required(file("the Compose file, or the output of `docker compose config --format json` as a .json file")),
    into: { ...text("site", "the site to move to; default: the first one"), completes: "sites" },
  },
  options: { config, to: newFolder("a new folder to write to; default: migration") },
  examples: ["import compose compose.yaml", "import compose compose.json site-b --to ../migration"],
  finding: "the file cannot be read, or the proposal needs changes before it can be deployed",
  needs: ["stack files", "Compose"],
  run: async (given) => (await import("./run/import.ts")).importCompose(given),
});
