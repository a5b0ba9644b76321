with: [site, service]
bad:
  - set: { /1/footprint/workloads/1/stores/backup: null }
    says: "shop/orders stores orders, and nothing says what backs it up"
  - set: { /1/footprint/workloads/1/stores/backup/by: " " }
    says: "shop/orders: the backup of orders does not say: by"
  - set: { /1/footprint/workloads/1/stores/backup/to: "", /1/footprint/workloads/1/stores/backup/every: "" }
    says: "shop/orders: the backup of orders does not say: to, every"
  - set: { /1/footprint/workloads/1/stores/backup/every: often }
    says: 'shop/orders: the backup of orders is made every "often", which is not a span of time'
  - set: { /1/footprint/workloads/1/stores/backup/every: 3650d }
    says: "shop/orders: the backup of orders is made every 3650 d: what is written in between is lost"
  - set: { /1/footprint/workloads/1/storesAlso: [{ what: a log, size: 5Gi }] }
    says: "shop/orders stores a log, and nothing says what backs it up"
  - set: { /1/footprint/workloads/2/stores/backup/none: no need }
    says: 'shop/cache stores sessions without a backup and gives no reason: "no need"'
  - set: { /1/footprint/workloads/2/stores/backup/none: not backed up for now }
    says: 'shop/cache stores sessions without a backup and postpones the reason: "not backed up for now"'
  - set: { /0/controlPlane/backup: { none: "" } }
    says: "site-a/kubernetes stores the cluster's state without a backup and does not say why"
fine:
  - set: { /1/footprint/workloads/2/stores/backup/none: the todoist export is elsewhere }
    because: it says what is not lost
  - set: { /1/footprint/workloads/2/stores: null }
    because: nothing is stored then
edges:
  pass:
    every 31 days: { /1/footprint/workloads/1/stores/backup/every: 31d }
    a reason of three words: { /1/footprint/workloads/2/stores/backup/none: made again daily }
  fail:
    without a word of who and when: { /1/footprint/workloads/1/stores/backup: { to: site-b } }
    a reason that is a number: { /1/footprint/workloads/2/stores/backup/none: 7 }
    a reason of blanks: { /1/footprint/workloads/2/stores/backup/none: "  " }
    a reason of letters and numbers: { /1/footprint/workloads/2/stores/backup/none: a b c 12 34 56 }
    the same word three times: { /1/footprint/workloads/2/stores/backup/none: "Cache, cache, CACHE" }
