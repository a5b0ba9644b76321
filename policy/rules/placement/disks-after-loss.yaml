with: [site, service]
bad:
  - set: { /1/footprint/workloads/1/stores/size: 80Gi }
    says: "the disks of site-a have no room for copies of volumes: 2 of 80 GiB of site-a/shop's orders"
  - set: { /1/footprint/workloads/1/stores/size: 50Gi, /1/footprint/workloads/2/stores/size: 40Gi }
    says: "the disks of site-a have no room for copies of volumes: 1 of 40 GiB of site-a/shop's cache"
edges:
  not-seen:
    a node whose disks nobody states: { /0/topology/nodes/3/disks: null, /0/topology/nodes/4/disks: null }
  not-applicable:
    a single host: { /0/topology/hosts: [pve-a-1] }
  fail:
    room now, and none without a host:
      {
        /1/footprint/workloads/1/stores/size: 45Gi,
        /1/footprint/workloads/2/stores/size: 20Gi,
        /0/topology/nodes/5/disks/0/size: 30Gi,
      }
    two volumes without room: { /1/footprint/workloads/1/stores/size: 80Gi, /1/footprint/workloads/2/stores/size: 80Gi }
  pass:
    a copy on every host: { /1/footprint/storageClasses/0/copies: 3 }
    two hosts: { /0/topology/hosts: [pve-a-1, pve-a-2] }
