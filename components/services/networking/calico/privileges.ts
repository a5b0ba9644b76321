import type { Privileges } from "@isthmus/core";

/** The chart's operator, and the pods that it creates: https://github.com/tigera/operator/tree/v1.42.3/pkg/render (node.go, typha.go) */
export const privileges = (namespace: string): Privileges => ({
  permissions: [
    {
      subject: "tigera-operator",
      in: "cluster",
      may: ["write workloads", "write namespaces", "write RBAC", "escalate", "bind", "write nodes", "read Secrets"],
      why: "it creates Calico's namespace, pods and roles, labels nodes, and watches the certificates between them",
    },
    {
      subject: "tigera-operator",
      in: "cluster",
      may: ["write CustomResourceDefinitions", "write APIServices", "write admission"],
      why: "for parts of Calico that are turned off here; no value of the chart takes it away",
    },
    {
      subject: "tigera-operator",
      in: namespace,
      may: ["write Secrets"],
      why: "it issues the certificates by which nodes and Typha know each other",
    },
  ],
  hostAccess: [
    ...["operator", "tigera-operator-uninstall"].map((pods) => ({
      pods,
      has: ["hostNetwork" as const],
      why: "it runs while pods have no network",
    })),
    { pods: "operator", has: ["hostPath /var/lib/calico read-only"], why: "it reads the MTU that Calico found" },
    {
      pods: "node",
      has: [
        "hostNetwork",
        "privileged",
        "hostPath /etc/cni/net.d",
        "hostPath /opt/cni/bin",
        "hostPath /lib/modules read-only",
        "hostPath /proc read-only",
        "hostPath /run/xtables.lock",
        "hostPath /sys/fs",
        "hostPath /sys/fs/bpf",
        "hostPath /var/lib/calico",
        "hostPath /var/log/calico/cni",
        "hostPath /var/run/calico",
        "hostPath /var/run/nodeagent",
      ],
      why: "it installs the CNI plugin, and sets the node's routes and packet filter",
    },
    {
      pods: "typha",
      has: ["hostNetwork", "hostPort 5473"],
      why: "nodes learn from it how to set up the pods' network",
    },
  ],
});
