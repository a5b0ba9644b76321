port-on-the-site:
  base: one-range-at-both-homes
  edit:
  - file: Pulumi.cabin.yaml
    replace: 'network: overlay'
    with: 'network: site'
  expected:
  - rule: range-not-routed
    file: Pulumi.cabin.yaml
    line: 33
    path: services.monitoring.federation.reach.port
    value: '"metrics.cabin.home.arpa"'
    problem: 'home needs "metrics.cabin.home.arpa", which leads to 192.168.1.11: at home that address is in a network of its own'
    fix: offer it at a port on the overlay, with `reach`, or give one of the sites another range in `networks`

address-of-a-pool:
  base: one-range-at-both-homes
  edit:
  - file: Pulumi.cabin.yaml
    replace: 'network: overlay, port: 30030'
    with: 'pool: private, address: 192.168.1.201'
  expected:
  - rule: range-not-routed
    file: Pulumi.cabin.yaml
    line: 33
    path: services.monitoring.federation.reach.address
    value: '"metrics.cabin.home.arpa"'
    problem: 'home needs "metrics.cabin.home.arpa", which leads to 192.168.1.201: at home that address is in a network of its own'
    fix: offer it at a port on the overlay, with `reach`, or give one of the sites another range in `networks`

mirror-of-images:
  base: one-range-at-both-homes
  edit:
  - file: Pulumi.home.yaml
    replace: 'serviceCidr: 10.43.0.0/16'
    with: "serviceCidr: 10.43.0.0/16\n      registries: { mirrors: { docker.io: [https://cabin-2.cabin.home.arpa] } }"
  expected:
  - rule: range-not-routed
    file: Pulumi.cabin.yaml
    line: 13
    path: nodes.cabin-2
    value: '"cabin-2.cabin.home.arpa"'
    problem: 'home needs "cabin-2.cabin.home.arpa", which leads to 192.168.1.12: at home that address is in a network of its own'
    fix: let the nodes of home ask a name that leads to the overlay, or give one of the sites another range in `networks`
