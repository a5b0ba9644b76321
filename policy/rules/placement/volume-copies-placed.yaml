with: [site, service]
good:
  - apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: { name: longhorn-twice }
    provisioner: driver.longhorn.io
    parameters: { numberOfReplicas: "2" }
bad:
  - set: { /1/footprint/storageClasses/0/copies: 4 }
    says: "the StorageClass replicated keeps 4 copies of each volume, each on a host of its own, and site-a has 3 for them"
  - set: { /2/parameters/numberOfReplicas: "4" }
    says: "the StorageClass longhorn-twice keeps 4 copies of each volume, each on a node of its own, and site-a has 3 for them"
fine:
  - set: { /1/footprint/storageClasses/0/copies: 3 }
    because: each agent is on a host of its own
edges:
  not-applicable:
    no nodes: { /0: null }
  fail:
    two of the nodes on one host: { /1/footprint/storageClasses/0/copies: 3, /0/topology/nodes/4/host: pve-a-1 }
    a class that is on two nodes only:
      {
        /1/footprint/storageClasses/0/copies: 3,
        /1/footprint/storageClasses/0/places: [{ node: k3s-a-agent-1, path: /a }, { node: k3s-a-agent-2, path: /a }],
      }
  pass:
    the same for a class that only keeps copies on distinct nodes:
      { /2/parameters/numberOfReplicas: "3", /0/topology/nodes/4/host: pve-a-1 }
    the object of a class that a footprint states: { /2/metadata/name: replicated, /2/parameters/numberOfReplicas: "4" }
    a class without copies: { /2/parameters: null }
    a class that may use the tainted node:
      {
        /1/footprint/storageClasses/0/copies: 4,
        /1/footprint/storageClasses/0/tolerations: [{ key: app-type, value: db, effect: NoSchedule }],
      }
    an object in a stack with two sites:
      {
        /2/parameters/numberOfReplicas: "4",
        /+:
          {
            type: "isthmus:core:Site",
            name: site-b,
            props: { site: site-b, from: "#", topology: { name: site-b, hosts: [], nodes: [] } },
          },
      }
  unknown:
    nodes that are not known: { /0/topology: (unknown) }
