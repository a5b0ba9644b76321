with: [site, service]
bad:
  - set: { /0/topology/nodes/1/host: pve-a-1 }
    says: "site-a/kubernetes is promised to survive the loss of any physical host; when host pve-a-1 of site-a is lost, site-a/kubernetes is down: 2 of 3 voters lost, 1 left, a majority is 2; it runs on what is lost and does not move"
edges:
  not-applicable:
    no promises: { /0/promises: [] }
  not-seen:
    losses that other stacks decide: { /0/promises/0/survives: [{ loss: link }, { loss: witness }] }
    one loss that is survived, and one that others decide: { /0/promises/0/survives: [{ loss: node }, { loss: link }] }
  pass:
    every loss within a site:
      { /0/promises/0/survives: [{ loss: pod }, { loss: node }, { loss: internet }, { loss: dns }] }
    the loss of power: { /0/promises/0/survives: [{ loss: power }] }
    the loss of a node alone, with two servers on one host:
      { /0/promises/0/survives: [{ loss: node }], /0/topology/nodes/1/host: pve-a-1 }
  fail:
    a service that has its only pod on one node: { /0/promises/0/service: site-a/shop }
    the loss of its own site: { /0/promises/0/survives: [{ loss: site }] }
