with: [site, service]
bad:
  - set: { /1/footprint/workloads/2/stores/backup/lacking: true }
    says: "shop/cache stores sessions, and nobody decided that it may be lost: people log in again"
  - set: { /0/controlPlane/backup: { none: snapshots stay on the servers, lacking: true } }
    says: "site-a/kubernetes stores the cluster's state, and nobody decided that it may be lost: snapshots stay on the servers"
edges:
  pass:
    no backup is said, which another rule says: { /1/footprint/workloads/1/stores/backup: null }
  fail:
    a store without a name:
      {
        /1/footprint/workloads/1/stores: { backup: { lacking: true } },
        /1/footprint/workloads/1/name: null,
        /1/instance: store,
      }
