with: [site]
good: []
bad:
  - set: { /0/firewall: false }
    says: nodes of site-a answer everybody who can send them a packet, also at ports of etcd and the kubelet
edges:
  unknown:
    a firewall that is not known: { /0/firewall: (unknown) }
  fail:
    a site of no stack file: { /0/firewall: null, /0/from: null }
