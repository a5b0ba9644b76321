import { declare, type Group } from "../lib/command/declare.ts";
import { required, text } from "../lib/command/option.ts";
import { config, file, newFolder } from "../lib/command/shared.ts";

const compose = declare({
  name: "compose",
  summary: "proposes services for a Compose file, with a runbook",
  notes:
    "It writes a copy of the site's stack file with the new services, a runbook, and the scripts that copy the data. " +
    "Your own stack files stay as they are.",
  arguments: {
    file: required(file("the Compose file, or the output of `docker compose config --format json` as a .json file")),
    into: { ...text("site", "the site to move to; default: the first one"), completes: "sites" },
  },
  options: { config, to: newFolder("a new folder to write to; default: migration") },
  examples: ["import compose compose.yaml", "import compose compose.json site-b --to ../migration"],
  finding: "the file cannot be read, or the proposal needs changes before it can be deployed",
  needs: ["stack files", "Compose"],
  run: async (given) => (await import("./run/import.ts")).importCompose(given),
});

export const command: Group = {
  name: "import",
  summary: "proposes services for what runs elsewhere today",
  commands: [compose],
};
