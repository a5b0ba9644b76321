import { isUnknown, onceEach, revealed } from "@isthmus/core";
import { clusterType, kubernetesKind, recordAt, recordsAt, textAt, type PolicyResource } from "../resource.ts";
import { firstUnknown, nodesOf } from "../walk.ts";

/** The version of k3s that a resource brings to nodes. */
export interface BroughtVersion {
  /** `v1.34.3+k3s1`; absent: whichever is the newest of a channel. */
  readonly version: string | undefined;
  readonly isUnknown: boolean;
  readonly of: "server" | "agent";
  /** Where it is said: `INSTALL_K3S_VERSION`. */
  readonly key: string;
}

/** Of a cluster of Isthmus, a plan of k3s' upgrade controller, or a command that runs k3s' installer. */
export const versionBrought = onceEach((resource: PolicyResource): BroughtVersion | undefined => {
  const { type, props } = resource;
  if (type === clusterType) return brought(versionIn(props["settings"]), "server", "kubernetes.version");
  if (type.startsWith("kubernetes:upgrade.cattle.io/") && kubernetesKind(resource) === "Plan") return planned(resource);
  return type.startsWith("command:") ? installed(resource) : undefined;
});

const brought = (version: unknown, of: BroughtVersion["of"], key: string): BroughtVersion => ({
  version: typeof version === "string" && version !== "" ? version : undefined,
  isUnknown: isUnknown(version),
  of,
  key,
});

const versionIn = (holder: unknown): unknown => (isUnknown(holder) ? holder : recordAt(holder)["version"]);

function planned(plan: PolicyResource): BroughtVersion {
  const { spec } = plan.props;
  const open = firstUnknown("spec.nodeSelector", recordAt(spec)["nodeSelector"]);
  if (open !== undefined) return notKnown(open);
  return brought(versionIn(spec), isForServers(plan) ? "server" : "agent", "spec.version");
}

const notKnown = (key: string): BroughtVersion => ({ version: undefined, isUnknown: true, of: "server", key });

/** https://docs.k3s.io/upgrades/automated: one plan for servers, one for agents, told apart by the label of the control plane. */
const isForServers = ({ props }: PolicyResource): boolean =>
  recordsAt(props, "spec", "nodeSelector", "matchExpressions").some(
    (one) =>
      textAt(one, "key")?.startsWith("node-role.kubernetes.io/") === true &&
      ["In", "Exists"].includes(textAt(one, "operator") ?? ""),
  );

/** https://docs.k3s.io/reference/env-variables */
function installed({ props }: PolicyResource): BroughtVersion | undefined {
  const open = ["create", "update"].find((key) => isUnknown(revealed(props[key])));
  if (open !== undefined) return notKnown(open);
  const texts = nodesOf(props)
    .map(({ value }) => value)
    .filter((value) => typeof value === "string");
  const environment = recordAt(props, "environment");
  const whole = texts.join("\n");
  if (!/\bget\.k3s\.io\b/.test(whole) && !("INSTALL_K3S_VERSION" in environment)) return undefined;
  const [, written] = /INSTALL_K3S_VERSION=["']?([^\s"']+)/.exec(whole) ?? [];
  const isAgent = /\bK3S_URL=/.test(whole) || "K3S_URL" in environment;
  return brought(environment["INSTALL_K3S_VERSION"] ?? written, isAgent ? "agent" : "server", "INSTALL_K3S_VERSION");
}

/** The number of a minor version: 34 of `v1.34.3+k3s1`. */
export const minorOf = (version = ""): number | undefined => {
  const [, minor] = /^v?1\.(\d+)\./.exec(version) ?? [];
  return minor === undefined ? undefined : Number(minor);
};
