import type { PodPlaces, ReleasePlan, Values } from "@isthmus/core";
import { charts } from "../pins.ts";
import { poolsOf } from "./pools.ts";

interface Settings {
  readonly namespace: string;
  readonly podCidr: string;
  readonly mtu: number | undefined;
}

/** Calico's CRDs and its operator. The names are fixed: a release of another name would uninstall these, and every pod's address with them. */
export function releases(settings: Settings): readonly ReleasePlan[] {
  const common = { namespace: settings.namespace, timeout: "10m" } as const;
  return [
    { ...common, name: "calico-crds", chart: charts.calicoCrds, values: {}, pods: {} },
    { ...common, name: "calico", chart: charts.calico, values: values(settings), pods, starts },
  ];
}

/** The operator runs the version of Calico that its chart has: https://github.com/tigera/operator/blob/v1.42.3/config/calico_versions.yml */
const starts = ["cni", "kube-controllers", "node", "typha"].map(
  (name) => `quay.io/calico/${name}:${charts.calico.version}`,
);

/**
 * Felix' default, 0xffff0000, includes the bits by which Tailscale routes packets (0x00ff0000): https://github.com/tailscale/tailscale/issues/591.
 * Felix wants eight bits. The highest is left out as the CRD declares an int32; 0x2000 to 0x8000 are those of portmap and kube-proxy.
 */
const markMask = 0x7f_00_10_00;

function values(settings: Settings): Values {
  const off = { enabled: false };
  return {
    // The other chart owns them.
    manageCRDs: false,
    priorityClassName: "system-cluster-critical",
    apiServer: off,
    goldmane: off,
    whisker: off,
    defaultFelixConfiguration: { enabled: true, iptablesMarkMask: markMask, usageReportingEnabled: false },
    installation: {
      cni: { type: "Calico" },
      calicoNetwork: network(settings),
      // Both are for policies on HTTP with Istio.
      flexVolumePath: "None",
      kubeletVolumePluginPath: "None",
      calicoNodeDaemonSet: withContainer("calico-node"),
      typhaDeployment: withContainer("calico-typha"),
      calicoKubeControllersDeployment: withContainer("calico-kube-controllers"),
    },
  };
}

/** https://docs.tigera.io/calico/latest/reference/installation/api#caliconetworkspec */
function network({ podCidr, mtu }: Settings): Values {
  const { nodes, pods: ofPods } = poolsOf(podCidr);
  const pool = { encapsulation: "VXLAN", natOutgoing: "Enabled", nodeSelector: "all()" };
  return {
    bgp: "Disabled",
    // As k3s' kube-proxy.
    linuxDataplane: "Iptables",
    // ServiceLB's pods forward packets: https://docs.k3s.io/networking/basic-network-options#custom-cni
    containerIPForwarding: "Enabled",
    // The default is the first interface that Calico finds, which may be that of the overlay between the sites.
    nodeAddressAutodetectionV4: { kubernetes: "NodeInternalIP" },
    ...(mtu === undefined ? {} : { mtu }),
    ipPools: [
      { name: "pods", cidr: ofPods, blockSize: 26, allowedUses: ["Workload"], ...pool },
      // As Calico's own tests have it: https://github.com/projectcalico/calico/blob/v3.32.1/felix/fv/vxlan_test.go ("a separate tunnel address pool")
      { name: "nodes", cidr: nodes, blockSize: 32, allowedUses: ["Tunnel"], ...pool },
    ],
  };
}

const withContainer = (name: string): Values => ({ spec: { template: { spec: { containers: [{ name }] } } } });

const affinity = { byChart: "it has to start on the first server, before there is any other node" };

function operated(override: string): PodPlaces {
  const pod = `installation.${override}.spec.template.spec`;
  return {
    requests: `${pod}.containers.0.resources.requests`,
    limits: `${pod}.containers.0.resources.limits`,
    tolerations: `${pod}.tolerations`,
    affinity,
  };
}

const pods: ReleasePlan["pods"] = {
  operator: {
    replicas: { byChart: "the chart runs one operator" },
    requests: "resources.requests",
    limits: "resources.limits",
    tolerations: "tolerations",
    affinity,
  },
  node: { ...operated("calicoNodeDaemonSet"), tolerations: { byChart: "it runs on every node, whatever its taints" } },
  typha: { ...operated("typhaDeployment"), replicas: { byChart: "the operator scales it by the number of nodes" } },
  "kube-controllers": {
    ...operated("calicoKubeControllersDeployment"),
    replicas: { byChart: "the operator runs one" },
  },
};
