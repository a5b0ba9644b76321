both-on-the-overlay:
  base: two-sites
  edit:
  - file: Pulumi.cabin.yaml
    replace: 'api: { kind: kube-vip, address: 10.1.20.5 }'
    with: 'api: { kind: kube-vip, address: 10.147.17.6 }'
  - file: Pulumi.home.yaml
    replace: 'api: { kind: kube-vip, address: 10.0.20.5 }'
    with: 'api: { kind: kube-vip, address: 10.147.17.5 }'
  expected:
  - rule: address-outside-network
    file: Pulumi.home.yaml
    line: 23
    path: kubernetes.api.address
    value: '"10.147.17.5"'
    problem: '"10.147.17.5" is in none of the networks that it may be in'
    fix: set `kubernetes.api.address` to an address in 10.0.20.0/24
  - rule: address-outside-network
    file: Pulumi.cabin.yaml
    line: 23
    path: kubernetes.api.address
    value: '"10.147.17.6"'
    problem: '"10.147.17.6" is in none of the networks that it may be in'
    fix: set `kubernetes.api.address` to an address in 10.1.20.0/24
  - rule: two-vips-on-one-network
    file: Pulumi.cabin.yaml
    line: 23
    path: kubernetes.api.address
    value: '"10.147.17.6"'
    problem: '"10.147.17.6" (the API address of cabin) is on 10.147.17.0/24, where the API address of home is announced by ARP too'
    fix: set `kubernetes.api.address` to an address on a network that only this site has

in-the-other-sites-network:
  base: two-sites
  edit:
  - file: Pulumi.cabin.yaml
    replace: 'api: { kind: kube-vip, address: 10.1.20.5 }'
    with: 'api: { kind: kube-vip, address: 10.0.20.6 }'
  expected:
  - rule: address-outside-network
    file: Pulumi.cabin.yaml
    line: 23
    path: kubernetes.api.address
    value: '"10.0.20.6"'
    problem: '"10.0.20.6" is in none of the networks that it may be in'
    fix: set `kubernetes.api.address` to an address in 10.1.20.0/24
  - rule: two-vips-on-one-network
    file: Pulumi.cabin.yaml
    line: 23
    path: kubernetes.api.address
    value: '"10.0.20.6"'
    problem: '"10.0.20.6" (the API address of cabin) is on 10.0.20.0/24, where the API address of home is announced by ARP too'
    fix: set `kubernetes.api.address` to an address on a network that only this site has

one-address-for-two-sites:
  base: two-sites
  edit:
  - file: Pulumi.cabin.yaml
    replace: 'api: { kind: kube-vip, address: 10.1.20.5 }'
    with: 'api: { kind: kube-vip, address: 10.147.17.100 }'
  - file: Pulumi.home.yaml
    replace: 'api: { kind: kube-vip, address: 10.0.20.5 }'
    with: 'api: { kind: kube-vip, address: 10.147.17.100 }'
  expected:
  - rule: address-outside-network
    file: Pulumi.home.yaml
    line: 23
    path: kubernetes.api.address
    value: '"10.147.17.100"'
    problem: '"10.147.17.100" is in none of the networks that it may be in'
    fix: set `kubernetes.api.address` to an address in 10.0.20.0/24
  - rule: address-outside-network
    file: Pulumi.cabin.yaml
    line: 23
    path: kubernetes.api.address
    value: '"10.147.17.100"'
    problem: '"10.147.17.100" is in none of the networks that it may be in'
    fix: set `kubernetes.api.address` to an address in 10.1.20.0/24
  - rule: address-twice
    file: Pulumi.cabin.yaml
    line: 23
    path: kubernetes.api.address
    value: '"10.147.17.100"'
    problem: '"10.147.17.100" (the API address of cabin) is also held by the API address of home ("10.147.17.100")'
    fix: 'change `kubernetes.api.address` here or in Pulumi.home.yaml: an address can be used only once'
  - rule: two-vips-on-one-network
    file: Pulumi.cabin.yaml
    line: 23
    path: kubernetes.api.address
    value: '"10.147.17.100"'
    problem: '"10.147.17.100" (the API address of cabin) is on 10.147.17.0/24, where the API address of home is announced by ARP too'
    fix: set `kubernetes.api.address` to an address on a network that only this site has

shared-network:
  base: joined-by-routers
  edit:
  - file: Pulumi.cabin.yaml
    replace: |2
          networks:
    with: |2
          networks:
            shared: { cidr: 10.5.0.0/24, gateway: 10.5.0.2, dns: [10.5.0.1] }
  - file: Pulumi.cabin.yaml
    replace: 'api: { kind: kube-vip, address: 10.1.20.5 }'
    with: 'api: { kind: kube-vip, address: 10.5.0.6, interface: eth1 }'
  - file: Pulumi.home.yaml
    replace: |2
          networks:
    with: |2
          networks:
            shared: { cidr: 10.5.0.0/24, gateway: 10.5.0.1, dns: [10.5.0.1] }
  - file: Pulumi.home.yaml
    replace: 'api: { kind: kube-vip, address: 10.0.20.5 }'
    with: 'api: { kind: kube-vip, address: 10.5.0.5, interface: eth1 }'
  expected:
  - rule: cidr-overlap
    file: Pulumi.cabin.yaml
    line: 5
    path: networks.shared.cidr
    value: '"10.5.0.0/24"'
    problem: '"10.5.0.0/24" (network shared of cabin) overlaps "10.5.0.0/24" (network shared of home)'
    fix: change `networks.shared.cidr` here or in Pulumi.home.yaml
  - rule: two-vips-on-one-network
    file: Pulumi.cabin.yaml
    line: 22
    path: kubernetes.api.address
    value: '"10.5.0.6"'
    problem: '"10.5.0.6" (the API address of cabin) is on 10.5.0.0/24, where the API address of home is announced by ARP too'
    fix: set `kubernetes.api.address` to an address on a network that only this site has
