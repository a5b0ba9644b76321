with: [site, service]
bad:
  - set: { /1/footprint/workloads/1/stores/backup/to: nowhere }
    says: 'shop/orders: the backup of orders goes to "nowhere", and that is no site, service or address that is known here'
  - set: { /1/footprint/workloads/1/stores/backup/at: site-a }
    says: "shop/orders: the backup of orders stands at site-a, where the data are: what takes the site takes both"
  - set: { /0/controlPlane/backup/at: site-a }
    says: "site-a/kubernetes: the backup of the cluster's state stands at site-a, where the data are: what takes the site takes both"
fine:
  - set: { /1/footprint/workloads/1/stores/backup/to: "https://s3.example.org/backups" }
    because: it is outside of all sites
  - set: { /1/footprint/workloads/1/stores/backup/to: snapshots of the shop }
    because: nobody says where that service stands
edges:
  fail:
    its own site among other words: { /1/footprint/workloads/1/stores/backup/to: the MinIO of Site-A }
    a site that is not known: { /1/footprint/workloads/1/stores/backup/to: site-c }
  pass:
    the other site among other words:
      { /1/footprint/workloads/1/stores/backup/to: "the MinIO of Site-B, copied from site-a" }
    an address without a domain: { /1/footprint/workloads/1/stores/backup/to: "s3://backups" }
    no backup is said: { /1/footprint/workloads/1/stores/backup: null }
    a backup that goes nowhere by choice:
      { /1/footprint/workloads/1/stores/backup: { none: it is made again, to: site-a } }
  unknown:
    a backup that is not known: { /1/footprint/workloads/1/stores/backup: (unknown) }
    a place that is not known: { /1/footprint/workloads/1/stores/backup/to: (unknown) }
    a store that is not known: { /1/footprint/workloads/1/stores: (unknown) }
    further stores that are not known: { /1/footprint/workloads/1/storesAlso: (unknown) }
    workloads that are not known: { /1/footprint/workloads: (unknown) }
    a footprint that is not known: { /1/footprint: (unknown) }
    a control plane that is not known: { /0/controlPlane: (unknown) }
  not-applicable:
    nothing is stored: { /1/footprint/workloads: [], /0/controlPlane: null }
