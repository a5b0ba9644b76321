with: [site, service]
bad:
  - set: { /1/footprint/workloads/0/architectures: [arm64] }
    says: "shop's front has images for arm64 alone, and its nodes are k3s-a-agent-1 (amd64), k3s-a-agent-2 (amd64), k3s-a-agent-3 (amd64)"
fine:
  - set: { /1/footprint/workloads/0/architectures: [amd64] }
    because: all nodes have it
edges:
  not-applicable:
    no site:
      {
        /+: { apiVersion: apps/v1, kind: Deployment, metadata: { name: db }, spec: { template: { spec: {} } } },
        /1: null,
        /0: null,
      }
  pass:
    an object, whose images are taken to exist for every node:
      {
        /+:
          {
            apiVersion: apps/v1,
            kind: Deployment,
            metadata: { name: db },
            spec: { template: { spec: { nodeSelector: { kubernetes.io/hostname: k3s-a-agent-1 } } } },
          },
      }
    the same on a Raspberry Pi:
      {
        /+:
          {
            apiVersion: apps/v1,
            kind: Deployment,
            metadata: { name: db },
            spec: { template: { spec: { nodeSelector: { kubernetes.io/hostname: k3s-a-agent-1 } } } },
          },
        /0/topology/nodes/3/architecture: arm64,
      }
  fail:
    a database on a Raspberry Pi without an image for it:
      { /0/topology/nodes/6/architecture: arm64, /1/footprint/workloads/1/architectures: [amd64] }
