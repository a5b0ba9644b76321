import { declare, type Group } from "../lib/command/declare.ts";
import { flag, preset, several, wholeNumber } from "../lib/command/option.ts";
import { config } from "../lib/command/shared.ts";

const json = flag("print one JSON document");
const check = flag("fail if a target is missed");
const rounds = preset(wholeNumber("count", "how often each is measured, alternating; the best result counts", 1), 3);

const preview = declare({
  name: "preview",
  summary: "measures plan and preview of fleets of several sizes",
  arguments: {},
  options: {
    config,
    nodes: preset(several(wholeNumber("counts", "machines of each fleet", 1)), [6, 60, 300, 1000]),
    rounds,
    json,
  },
  examples: ["bench preview --nodes 6,60 --rounds 1"],
  finding: "a preview failed",
  needs: ["stack files"],
  run: async (given) => (await import("./run/bench.ts")).preview(given),
});

const policy = declare({
  name: "policy",
  summary: "measures what the policies add to a preview (Linux)",
  arguments: {},
  options: {
    nodes: preset(several(wholeNumber("counts", "machines of each fleet", 1)), [6, 300, 1000]),
    rounds,
    quick: flag("measure only the preview in process, which needs no Pulumi CLI"),
    json,
    check,
  },
  examples: ["bench policy --nodes 6 --check"],
  finding: "with --check: the target was missed",
  needs: ["Pulumi CLI"],
  run: async (given) => (await import("./run/bench.ts")).policy(given),
});

const bootstrap = declare({
  name: "bootstrap",
  summary: "measures how fast clusters come up, compared with the simplest script",
  arguments: {},
  options: { rounds, json, check },
  examples: ["bench bootstrap --rounds 1 --check"],
  finding: "with --check: a target was missed",
  needs: ["root", "Pulumi CLI"],
  run: async (given) => (await import("./run/bench.ts")).bootstrap(given),
});

export const command: Group = {
  name: "bench",
  summary: "measures what Isthmus costs",
  commands: [preview, policy, bootstrap],
};
