import { declare } from "../lib/command/declare.ts";
import { flag, oneOf, preset, text } from "../lib/command/option.ts";
import { formats } from "../lib/policy/formats.ts";
import { config, file, sites } from "../lib/command/shared.ts";

export const command = declare({
  name: "policy",
  summary: "checks what would be deployed against the policies, and explains every rule",
  notes: "Preview and Pulumi's engine give the same answers. It needs no Pulumi CLI, no credentials and no network.",
  arguments: { sites },
  options: {
    config,
    list: flag("list every rule that a finding can name, of stack files and of policies"),
    explain: text("rule", "explain one rule"),
    format: preset(oneOf("format", "how to print the result", formats), "text"),
    from: {
      ...file(
        "judge what `pulumi stack export` or `pulumi preview --json --show-sames` wrote, or the events of a preview, not the stack files",
      ),
      excludes: ["list", "explain"],
    },
  },
  examples: [
    "policy",
    "policy site-a --format markdown",
    "policy --format sarif > policy.sarif",
    "policy --from state.json",
    "policy --list",
    "policy --explain public-route-authenticated",
  ],
  finding: "the stack files are not in order, or a mandatory policy is violated",
  needs: [],
  run: async (given) => (await import("./run/policy.ts")).policy(given),
});
