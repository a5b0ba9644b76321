with: [site, service]
bad:
  - set: { /1/footprint/workloads/0/runsOn/required: [{ key: disk, values: [ssd] }] }
    says: "shop's front: 2 of 2 members find no node: taint node-role.kubernetes.io/control-plane:NoSchedule (3 nodes); node affinity disk in [ssd] (7 nodes); taint app-type=db:NoSchedule (1 node)"
  - set:
      {
        /1/footprint/workloads/0/members/perSite/site-a: 4,
        /1/footprint/workloads/0/runsOn/spread: [{ over: node, required: true }],
      }
    says: "shop's front: 1 of 4 members find no node: required anti-affinity (3 nodes left, one member each); taint node-role.kubernetes.io/control-plane:NoSchedule (3 nodes); taint app-type=db:NoSchedule (1 node)"
edges:
  not-applicable:
    no site: { /0: null }
    an object in a stack without nodes:
      {
        /+: { apiVersion: apps/v1, kind: Deployment, metadata: { name: db }, spec: { template: { spec: {} } } },
        /1: null,
        /0: null,
      }
    a service without pods: { /1/footprint/workloads: [] }
    a service of another site: { /1/site: site-b }
  pass:
    no node has an image, which another rule says: { /1/footprint/workloads/0/architectures: [arm64] }
    too little room, which another rule says: { /1/footprint/workloads/0/requests/memory: 64Gi }
    an object that tolerates the taint of its node:
      {
        /+:
          {
            apiVersion: apps/v1,
            kind: Deployment,
            metadata: { name: db },
            spec:
              {
                template:
                  {
                    spec:
                      {
                        nodeSelector: { app-type: db },
                        tolerations: [{ key: app-type, value: db, effect: NoSchedule, tolerationSeconds: 5 }],
                      },
                  },
              },
          },
      }
    an object without a pod template:
      { /+: { apiVersion: apps/v1, kind: Deployment, metadata: { name: db }, spec: {} } }
    an object whose service states its pods:
      {
        /+:
          {
            apiVersion: apps/v1,
            kind: Deployment,
            metadata: { name: db },
            spec: { template: { metadata: { labels: { app: front } }, spec: { nodeSelector: { disk: ssd } } } },
          },
        /2/$parent: 1,
      }
  fail:
    an object that no footprint states:
      {
        /+:
          {
            apiVersion: apps/v1,
            kind: StatefulSet,
            metadata: { name: db, namespace: data },
            spec: { template: { spec: { nodeSelector: { disk: ssd }, containers: [{ image: db }] } } },
          },
      }
    an object without a namespace:
      {
        /+:
          {
            apiVersion: apps/v1,
            kind: Deployment,
            metadata: { name: db },
            spec:
              {
                replicas: 2,
                template:
                  {
                    spec:
                      {
                        affinity:
                          {
                            nodeAffinity:
                              {
                                requiredDuringSchedulingIgnoredDuringExecution:
                                  {
                                    nodeSelectorTerms:
                                      [{ matchExpressions: [{ key: app-type, operator: In, values: [db] }] }],
                                  },
                              },
                          },
                      },
                  },
              },
          },
      }
    an object whose volume is on a node that it may not use:
      {
        /+:
          [
            {
              apiVersion: apps/v1,
              kind: Deployment,
              metadata: { name: db },
              spec: { template: { spec: { volumes: [{ name: data, persistentVolumeClaim: { claimName: db } }] } } },
            },
            { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: db }, spec: { volumeName: db } },
            {
              apiVersion: v1,
              kind: PersistentVolume,
              metadata: { name: db },
              spec:
                {
                  nodeAffinity:
                    {
                      required:
                        {
                          nodeSelectorTerms:
                            [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [pi-a-1] }] }],
                        },
                    },
                },
            },
          ],
      }
  unknown:
    an object of which it is not known where it runs:
      {
        /+:
          {
            apiVersion: apps/v1,
            kind: Deployment,
            metadata: { name: db },
            spec: { template: { spec: { nodeSelector: (unknown) } } },
          },
      }
    the same in a stack without nodes:
      {
        /+:
          {
            apiVersion: apps/v1,
            kind: Deployment,
            metadata: { name: db },
            spec: { template: { spec: { tolerations: (unknown) } } },
          },
        /1: null,
        /0: null,
      }
    nodes that are not known: { /0/topology: (unknown) }
    a control plane that is not known: { /0/controlPlane/backup: (unknown) }
    promises that are not known: { /0/promises: (unknown) }
    claims that are not known: { /1/claims: (unknown) }
    providers that are not known: { /1/providers: (unknown) }
  not-seen:
    facts of a site that cannot be read: { /0/topology/nodes/0/role: master }
    facts of a service that cannot be read: { /1/footprint/workloads/0/controller: Job }
