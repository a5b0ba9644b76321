with: [site, service]
bad:
  - set: { /1/footprint/workloads/1/runsOn/tolerations: [] }
    says: "pi-a-1 stands idle: the taint app-type=db:NoSchedule keeps everything away that is to run"
  - set: { /1/footprint/workloads/1/runsOn/required: [] }
    says: "site-a/shop's orders may run on pi-a-1, and elsewhere just as well"
  - set: { /1/footprint/workloads/0/runsOn/tolerations: [{ key: app-type, value: db, effect: NoSchedule }] }
    says: "site-a/shop's front may run on pi-a-1 beside what stores data there"
fine:
  - set: { /0/topology/nodes/6/taints: [], /1/footprint/workloads/1/runsOn/required: [] }
    because: nothing is reserved then
edges:
  not-applicable:
    a taint that is only a preference: { /0/topology/nodes/6/taints/0/effect: PreferNoSchedule }
  fail:
    idle nodes whose taint has no value:
      {
        /0/topology/nodes/4/taints: [{ key: gpu, effect: NoExecute }],
        /0/topology/nodes/5/taints: [{ key: gpu, effect: NoExecute }],
      }
  pass:
    what stores nothing has the node to itself: { /1/footprint/workloads/1/stores: null }
    what runs on every node:
      {
        /1/footprint/workloads/0/members: { perNode: true },
        /1/footprint/workloads/0/runsOn/tolerations: [{ key: app-type, value: db, effect: NoSchedule }],
      }
    what runs on the host itself:
      {
        /1/footprint/workloads/0/controller: host,
        /1/footprint/workloads/0/runsOn/tolerations: [{ key: app-type, value: db, effect: NoSchedule }],
      }
