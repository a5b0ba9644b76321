with: [site, service]
bad:
  - set: { /1/footprint/workloads/0/requests/memory: 7Gi, /1/footprint/workloads/2/requests/memory: 7Gi }
    says:
      [
        "site-a without pve-a-1 has no room for 1 of 1 members of site-a/shop's cache (the node that comes closest lacks 6.5 GiB of memory)",
        "site-a without pve-a-2 has no room for 1 of 1 members of site-a/shop's cache (the node that comes closest lacks 6.5 GiB of memory)",
        "site-a without pve-a-3 has no room for 1 of 1 members of site-a/shop's cache (the node that comes closest lacks 6.5 GiB of memory)",
      ]
  - set: { /1/footprint/workloads/0/requests/cpu: "4" }
    says: "site-a has no room for 2 of 2 members of site-a/shop's front (the node that comes closest lacks 0.15 cores)"
edges:
  not-applicable:
    no nodes: { /0/topology/nodes: [] }
    a single host: { /0/topology/hosts: [pve-a-1] }
  pass:
    members that wait for their own node:
      {
        /1/footprint/workloads/0/members/perSite/site-a: 3,
        /1/footprint/workloads/0/runsOn/spread: [{ over: node, required: true }],
      }
    an amount that is none:
      {
        /+:
          {
            apiVersion: apps/v1,
            kind: Deployment,
            metadata: { name: big },
            spec:
              {
                template:
                  {
                    spec:
                      {
                        containers:
                          [
                            { resources: { requests: { memory: about 99Gi } } },
                            { resources: { requests: { memory: 99Gi or so } } },
                          ],
                      },
                  },
              },
          },
      }
    two hosts: { /0/topology/hosts: [pve-a-1, pve-a-2] }
  fail:
    two workloads without room:
      { /1/footprint/workloads/0/requests/memory: 9Gi, /1/footprint/workloads/2/requests/memory: 9Gi }
    an object that asks for too much:
      {
        /+:
          {
            apiVersion: apps/v1,
            kind: Deployment,
            metadata: { name: big, namespace: big },
            spec: { template: { spec: { containers: [{ resources: { requests: { memory: 10.25Gi } } }] } } },
          },
      }
    an object whose limit is its request:
      {
        /+:
          {
            apiVersion: apps/v1,
            kind: Deployment,
            metadata: { name: big },
            spec: { template: { spec: { initContainers: [{ resources: { limits: { cpu: 16 } } }] } } },
          },
      }
    an object that asks in thousandths of a core:
      {
        /+:
          {
            apiVersion: apps/v1,
            kind: Deployment,
            metadata: { name: big },
            spec:
              { template: { spec: { containers: [{ resources: { requests: { cpu: 16000m, memory: "1024" } } }] } } },
          },
      }
