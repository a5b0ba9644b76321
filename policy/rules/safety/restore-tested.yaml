good:
  - type: isthmus:core:Site
    name: home
    props:
      site: home
      controlPlane:
        backup: { by: snapshots, to: "https://s3.example.org/etcd", every: 6h, restoredEvery: 30d }
  - type: isthmus:core:Service
    name: shop
    props:
      site: home
      instance: shop
      footprint:
        workloads:
          - name: orders
            stores:
              what: orders
              backup: { by: pg_dump, to: "https://s3.example.org/orders", every: 1d, restoredEvery: 7d }
bad:
  - set: { /1/footprint/workloads/0/stores/backup/restoredEvery: null }
    says: "nothing restores the backups of shop/orders to see that they can be: whether they hold the data shows when these are lost"
  - set: { /0/controlPlane/backup/restoredEvery: 3650d }
    says: "nothing restores the backups of home/kubernetes to see that they can be: whether they hold the data shows when these are lost"
edges:
  pass:
    every half year: { /0/controlPlane/backup/restoredEvery: 183d }
    a service of another site: { /1/site: far, /1/footprint/workloads/0/stores/backup/restoredEvery: null }
  fail:
    both, and a day later:
      { /0/controlPlane/backup/restoredEvery: 184d, /1/footprint/workloads/0/stores/backup/restoredEvery: often }
  not-applicable:
    no backups: { /0/controlPlane/backup: { none: it is made again }, /1/footprint/workloads/0/stores/backup: null }
