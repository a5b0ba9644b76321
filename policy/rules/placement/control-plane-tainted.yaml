with: [site]
bad:
  - set: { /0/topology/nodes/1/taints: [] }
    says: "site-a: the server k3s-a-server-2 takes ordinary pods, though there are agents for them: they compete with etcd"
fine:
  - set: { /0/topology/nodes/3/taints: [{ key: app-type, value: db, effect: NoSchedule }] }
    because: agents are for pods, whichever these are
edges:
  not-applicable:
    servers only:
      {
        /0/topology/nodes/3/role: server,
        /0/topology/nodes/4/role: server,
        /0/topology/nodes/5/role: server,
        /0/topology/nodes/6/role: server,
      }
