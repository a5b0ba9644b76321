/** The controls of https://kubernetes.io/docs/concepts/security/pod-security-standards/, one at a time. */
import assert from "node:assert/strict";
import type { Props } from "../resource.ts";
import { podSecurityLevel } from "./pod-security.ts";

const confined = {
  allowPrivilegeEscalation: false,
  runAsNonRoot: true,
  seccompProfile: { type: "RuntimeDefault" },
  capabilities: { drop: ["ALL"] },
};
const container = (context: Props = {}, more: Props = {}) => ({
  securityContext: { ...confined, ...context },
  ...more,
});
/** A pod with one container that is in order, and another one. */
const beside = (context?: Props, more?: Props) => ({ containers: [container(), container(context, more)] });
const pod = (said: Props) => ({ ...beside(), ...said });
const sysctl = (name: string) => pod({ securityContext: { sysctls: [{ name }] } });
const volume = (kind: string) =>
  pod({
    volumes: [
      { name: "tmp", emptyDir: {} },
      { name: "data", [kind]: {} },
    ],
  });
const adding = (...add: readonly string[]) => beside({ capabilities: { drop: ["ALL"], add } });

const levels: Readonly<Record<string, readonly Props[]>> = {
  restricted: [
    beside(),
    beside({ runAsUser: 1000, procMount: "Default", seccompProfile: { type: "Localhost" } }),
    beside({}, { ports: [{ containerPort: 80 }, { hostPort: 0 }] }),
    adding("NET_BIND_SERVICE"),
    {
      securityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } },
      ...beside({ runAsNonRoot: undefined, seccompProfile: undefined }),
    },
    ...["configMap", "csi", "downwardAPI", "ephemeral", "image", "persistentVolumeClaim", "projected", "secret"].map(
      volume,
    ),
    ...["", "container_t", "container_init_t", "container_kvm_t", "container_engine_t"].map((type) =>
      beside({ seLinuxOptions: { type } }),
    ),
    sysctl("kernel.shm_rmid_forced"),
    ...["ip_local_port_range", "ip_unprivileged_port_start", "ip_local_reserved_ports", "ping_group_range"].map(
      (name) => sysctl(`net.ipv4.${name}`),
    ),
    ...["syncookies", "keepalive_time", "fin_timeout", "keepalive_intvl", "keepalive_probes"].map((name) =>
      sysctl(`net.ipv4.tcp_${name}`),
    ),
  ],
  baseline: [
    volume("nfs"),
    pod({ securityContext: { runAsUser: 0 } }),
    beside({ runAsUser: 0 }),
    beside({ allowPrivilegeEscalation: undefined }),
    beside({ runAsNonRoot: undefined }),
    { securityContext: { runAsNonRoot: true }, ...beside({ runAsNonRoot: false }) },
    beside({ seccompProfile: undefined }),
    beside({ capabilities: undefined }),
    beside({ capabilities: { drop: ["NET_RAW"] } }),
    adding("NET_BIND_SERVICE", "CHOWN"),
    pod({ initContainers: [{}] }),
    pod({ ephemeralContainers: [{}] }),
  ],
  privileged: [
    ...["hostNetwork", "hostPID", "hostIPC"].map((key) => pod({ [key]: true })),
    volume("hostPath"),
    sysctl("kernel.msgmax"),
    beside({ privileged: true }),
    beside({ procMount: "Unmasked" }),
    beside({}, { ports: [{ containerPort: 80 }, { hostPort: 80 }] }),
    adding("NET_RAW"),
  ],
};

describe("the strictest level of Pod Security that admits a pod", () => {
  for (const [level, pods] of Object.entries(levels)) {
    it(`is ${level}`, () => {
      for (const spec of pods) assert.equal(podSecurityLevel(spec), level, JSON.stringify(spec));
    });
  }
});
