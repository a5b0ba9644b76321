with: [site]
good:
  - type: isthmus:k3s:Cluster
    name: site-a-k3s
    props: { settings: { hardening: { cis: true, podSecurity: baseline, privilegedNamespaces: [] } } }
bad:
  - set: { /1/settings/hardening/cis: false }
    says: "site-a-k3s runs without the CIS profile: no audit log, no limits of events"
  - set: { /1/settings/hardening/podSecurity: privileged }
    says: "site-a-k3s admits any pod in a namespace that says nothing: whoever may create one has a node"
  - set: { /1/settings/hardening/privilegedNamespaces: [photos] }
    says: site-a-k3s admits any pod in the namespace photos, whatever its label says
edges:
  fail:
    a cluster of a site: { /1/$parent: 0, /1/settings/hardening/cis: false }
