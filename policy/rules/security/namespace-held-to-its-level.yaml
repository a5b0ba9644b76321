with: [service]
good:
  - apiVersion: v1
    kind: Namespace
    metadata: { name: web, labels: { pod-security.kubernetes.io/enforce: restricted } }
  - apiVersion: v1
    kind: Namespace
    metadata: { name: photos, labels: { pod-security.kubernetes.io/enforce: baseline } }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: photos, namespace: photos }
    spec: { template: { spec: { containers: [{ name: web, image: "docker.io/example/photos:1.2.3" }] } } }
bad:
  - set: { /1/metadata/labels/pod-security.kubernetes.io~1enforce: baseline }
    says: Namespace web admits pods of the level baseline, and what runs in it needs restricted
  - set: { /2/metadata/labels/pod-security.kubernetes.io~1enforce: privileged }
    says: Namespace photos admits pods of the level privileged, and what runs in it needs baseline
fine:
  - set: { /0/footprint/podSecurity: privileged, /1/metadata/labels/pod-security.kubernetes.io~1enforce: privileged }
    because: its service states that it needs it
  - set: { /2/metadata/labels: null }
    because: the cluster has a level for those that say nothing
edges:
  not-seen:
    a release whose pods nobody knows:
      { /+: { type: "kubernetes:helm.sh/v3:Release", name: photos, props: { namespace: photos } } }
    no pods: { /3/spec: {} }
  pass:
    a release of another namespace:
      { /+: { type: "kubernetes:helm.sh/v3:Release", name: other, props: { namespace: other } } }
    the widest of two objects:
      {
        /2/metadata/labels/pod-security.kubernetes.io~1enforce: privileged,
        /3/spec/template/spec/hostPID: true,
        /+: { apiVersion: v1, kind: Pod, metadata: { namespace: photos }, spec: { containers: [{ image: a }] } },
      }
  fail:
    privileged pods in a ConfigMap:
      {
        /2/metadata/labels/pod-security.kubernetes.io~1enforce: privileged,
        /+:
          {
            apiVersion: v1,
            kind: ConfigMap,
            metadata: { namespace: photos },
            data: { hostPID: true, containers: [{ image: a }] },
          },
      }
    a namespace that is called otherwise than its resource: { /2/metadata/name: web }
