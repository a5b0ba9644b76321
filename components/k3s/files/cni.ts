import { toYaml, type CniOffer, type ReleasePlan } from "@isthmus/core";
import type { K3sSettings } from "../settings/schema.ts";

/** A CNI that k3s installs in place of flannel. */
export interface InstalledCni extends CniOffer {
  readonly namespace: string;
  readonly releases: readonly Pick<ReleasePlan, "name" | "chart" | "values" | "timeout">[];
  /** `oci://registry/path` that has its charts. Default: their own repositories. */
  readonly chartMirror?: string | undefined;
}

/** What `fixed.sh` compares: a CNI that moves to another namespace would be installed a second time. */
export const cniIdentity = ({ name, namespace }: InstalledCni): string => `${name} (namespace ${namespace})`;

/** Its namespace, and a HelmChart for each release: https://docs.k3s.io/add-ons/helm. The first line is for `fixed.sh`. */
export function cniManifest(cni: InstalledCni, registries: K3sSettings["registries"]): string {
  const labels = Object.fromEntries(
    ["enforce", "audit", "warn"].map((mode) => [`pod-security.kubernetes.io/${mode}`, "privileged"]),
  );
  // k3s has its own, which the CIS profile exempts.
  const namespaces =
    cni.namespace === "kube-system"
      ? []
      : [{ apiVersion: "v1", kind: "Namespace", metadata: { name: cni.namespace, labels } }];
  const objects = [...namespaces, ...cni.releases.map((release) => helmChart(release, cni, registries))];
  return `# cni: ${cniIdentity(cni)}\n${objects.map((object) => toYaml(object)).join("---\n")}`;
}

function helmChart(
  { name, chart, values, timeout }: InstalledCni["releases"][number],
  { namespace, chartMirror }: InstalledCni,
  { authorities }: K3sSettings["registries"],
): object {
  const from = chartMirror === undefined ? chart.repository : `${chartMirror.replace(/\/+$/, "")}/${chart.name}`;
  const authority = new Map(Object.entries(authorities)).get(from.split("/")[2] ?? "");
  return {
    apiVersion: "helm.cattle.io/v1",
    kind: "HelmChart",
    metadata: { name, namespace: "kube-system" },
    spec: {
      ...(from.startsWith("oci://") ? { chart: from } : { chart: chart.name, repo: from }),
      ...(authority === undefined ? {} : { repoCA: authority }),
      version: chart.version,
      targetNamespace: namespace,
      // Helm runs in the network of a server that is not Ready.
      bootstrap: true,
      // The default answers a failed upgrade by uninstalling: every pod would lose its network.
      failurePolicy: "abort",
      timeout,
      valuesContent: toYaml(values),
    },
  };
}
