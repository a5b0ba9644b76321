with: [site, service]
good:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: orders, namespace: web }
    spec: { resources: { requests: { storage: 10Gi } } }
    $parent: service
bad:
  - set: { /1/footprint/workloads: [] }
    says: "PersistentVolumeClaim web/orders claims a volume that no footprint states: nothing says what backs it up"
edges:
  fail:
    a claim of no service: { /2/$parent: 0 }
    a StatefulSet of no service: { /2/$parent: 0, /2/kind: StatefulSet, /2/spec: { volumeClaimTemplates: [{}] } }
  not-applicable:
    a StatefulSet without claims: { /2/kind: StatefulSet }
  unknown:
    a StatefulSet whose claims are not known: { /2/kind: StatefulSet, /2/spec: { volumeClaimTemplates: (unknown) } }
  not-seen:
    a program without footprints: { /1: null, /0: null }
    a release whose objects nobody knows: { /+: { type: "kubernetes:helm.sh/v3:Release", name: shop, props: {} } }
