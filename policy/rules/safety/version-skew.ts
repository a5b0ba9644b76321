import { clusterType, subject } from "../../resource.ts";
import { defineRule, fail, notApplicable, unknown, type Outcome } from "../../rule.ts";
import type { StackView } from "../../stack-view.ts";
import { minorOf, versionBrought, type BroughtVersion } from "../../subjects/k3s-versions.ts";

export const versionSkew = defineRule({
  id: "version-skew",
  summary:
    "Servers are upgraded one minor version at a time, and no agent is newer than they are, or three minor versions older.",
  severity: "high",
  enforcement: "advisory",
  fix: "Set `kubernetes.version` to the next minor version, wait until all servers run it, and let the agents follow.",
  docs: "https://kubernetes.io/releases/version-skew-policy/",
  scope: "stack",
  applies: (resource) => versionBrought(resource) !== undefined,
  check: (resource, { stack }) => {
    const own = versionBrought(resource);
    if (own?.isUnknown) return [unknown(own.key)];
    const servers = stack.once(minorsOfServers);
    const minor = minorOf(own?.version);
    if (own === undefined || minor === undefined || servers.length === 0) return [notApplicable("it names no version")];
    const [oldest, newest] = [Math.min(...servers), Math.max(...servers)];
    const bring = `${subject(resource)} brings ${own.version} to ${own.of}s`;
    if (own.of === "server") return minor - oldest > 1 ? [tooFar(`${bring}, and others run 1.${oldest}`, own)] : [];
    if (minor > oldest) return [tooFar(`${bring}, and a server runs 1.${oldest}: it may not know what they ask`, own)];
    return newest - minor > 3
      ? [tooFar(`${bring}, and servers run 1.${newest}: they no longer talk to those`, own)]
      : [];
  },
});

const tooFar = (problem: string, { key }: BroughtVersion): Outcome =>
  fail(problem, `Set \`${key}\` to a version between theirs.`, { part: key });

/** Minor versions that servers of the stack are to run. */
const minorsOfServers = (stack: StackView): readonly number[] =>
  [...[clusterType, "command:remote:Command"].flatMap(stack.ofType), ...stack.ofKind("Plan")]
    .map(versionBrought)
    .flatMap((found) => (found?.of === "server" ? (minorOf(found.version) ?? []) : []));
