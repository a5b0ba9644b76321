with: [site]
good:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec:
      replicas: 3
      strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }
      template:
        metadata: { labels: { app: web } }
        spec:
          containers: [{ name: web, image: "nginx:1.29.3" }]
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector: { matchLabels: { app: web } }
bad:
  - set: { /1/spec/strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } }
    says: "a change of Deployment web/web is never rolled out: 3 members that keep apart stand on 3 nodes, and no old pod goes before a new one is ready"
fine:
  - set: { /1/spec/strategy: null, /1/spec/replicas: 2 }
    because: there is a node for the new pod beside those of the old ones
edges:
  not-applicable:
    no nodes: { /0: null }
  not-seen:
    a claim, and a new pod before the old one goes:
      {
        /1/spec/strategy: null,
        /1/spec/replicas: 1,
        /1/spec/template/spec/volumes:
          [{ name: tmp, emptyDir: {} }, { name: data, persistentVolumeClaim: { claimName: data } }],
      }
    facts of the site that cannot be read: { /0/topology/hosts: 3 }
  pass:
    a claim, and the old pod goes first:
      {
        /1/spec/strategy: { type: Recreate },
        /1/spec/template/spec/volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }],
      }
    a claim, and enough replicas for one to go first:
      {
        /1/spec/strategy: null,
        /1/spec/replicas: 4,
        /1/spec/template/spec/affinity: null,
        /1/spec/template/spec/volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }],
      }
  unknown:
    nodes that are not known: { /0/topology: (unknown) }
  fail:
    pods that a footprint states, with a claim:
      {
        /+:
          {
            type: "isthmus:core:Service",
            name: web,
            props:
              {
                instance: web,
                site: site-a,
                from: "#",
                footprint:
                  {
                    workloads:
                      [
                        {
                          name: front,
                          controller: Deployment,
                          members: { perSite: { site-a: 3 } },
                          selector: { app: web },
                          requests: { memory: 1Mi, cpu: 1m },
                          limits: { memory: 1Mi },
                          architectures: [amd64],
                          uses: [],
                          reads: { kind: any },
                          writes: { kind: any },
                          restarts: { by: itself, within: 1m },
                          runsOn:
                            { required: [], preferred: [], tolerations: [], spread: [{ over: node, required: true }] },
                        },
                      ],
                  },
              },
          },
        /1/$parent: 2,
        /1/spec/strategy: null,
        /1/spec/template/spec/volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }],
      }
