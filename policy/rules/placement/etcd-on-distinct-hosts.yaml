with: [site]
bad:
  - set: { /0/topology/nodes/1/host: pve-a-1 }
    says: "site-a: the etcd servers k3s-a-server-1 and k3s-a-server-2 are on one physical host, pve-a-1; without it, 1 of 3 voters is left: etcd needs 2 and stops"
fine:
  - set: { /0/topology/nodes/3/host: pve-a-2 }
    because: agents may share a host
edges:
  fail:
    facts that cannot be read: { /0/topology/nodes: none }
    three servers on one host: { /0/topology/nodes/1/host: pve-a-1, /0/topology/nodes/2/host: pve-a-1 }
