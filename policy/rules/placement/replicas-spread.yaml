with: [site, service]
good:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec:
      replicas: 2
      template:
        metadata: { labels: { app: web } }
        spec:
          containers: [{ name: web, image: docker.io/library/nginx:1.29.3 }]
          topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: ScheduleAnyway
              labelSelector: { matchLabels: { app: web } }
bad:
  - set: { /1/footprint/workloads/0/runsOn/spread: [] }
    says: "shop's front has 2 replicas, and all of them may be on pve-a-1: without it none is left"
  - set: { /2/spec/template/spec/topologySpreadConstraints/0/labelSelector/matchLabels/app: other }
    says: "Deployment web/web has 2 replicas, and all of them may be on pve-a-1: without it none is left"
fine:
  - set: { /1/footprint/workloads/0/runsOn/spread: [{ over: node, required: true }] }
    because: each agent is on a host of its own
edges:
  pass:
    apart by node and by host:
      {
        /1/footprint/workloads/0/runsOn/spread: [{ over: node, required: true }, { over: host, required: false }],
        /0/topology/nodes/4/host: pve-a-1,
      }
    no members at this site:
      { /1/footprint/workloads/0/members: { perSite: { site-b: 2 } }, /1/footprint/workloads/0/runsOn/spread: [] }
    kept apart in a stack without nodes: { /1: null, /0: null }
    apart by preference:
      {
        /2/spec/template/spec/topologySpreadConstraints: null,
        /2/spec/template/spec/affinity:
          {
            podAntiAffinity:
              {
                preferredDuringSchedulingIgnoredDuringExecution:
                  [
                    {
                      podAffinityTerm:
                        {
                          topologyKey: kubernetes.io/hostname,
                          labelSelector: { matchExpressions: [{ key: app, operator: In, values: [web] }] },
                        },
                    },
                  ],
              },
          },
      }
  fail:
    two hosts: { /0/topology/hosts: [pve-a-1, pve-a-2], /1/footprint/workloads/0/runsOn/spread: [] }
    apart by node, with two nodes on one host:
      { /1/footprint/workloads/0/runsOn/spread: [{ over: node, required: true }], /0/topology/nodes/4/host: pve-a-1 }
    not kept apart in a stack without nodes:
      { /2/spec/template/spec/topologySpreadConstraints: null, /1: null, /0: null }
  not-applicable:
    a single host: { /0/topology/hosts: [pve-a-1], /1/footprint/workloads/0/runsOn/spread: [] }
    one pod on each node:
      {
        /1/footprint/workloads/0/members: { perNode: true },
        /1/footprint/workloads/0/runsOn/spread: [],
        /2/kind: DaemonSet,
      }
