overlay-and-network:
  base: tailscale-without-layer-2
  edit:
  - file: Pulumi.cabin.yaml
    replace: |2
              overlay: 10.147.17.21
    with: ''
  - file: Pulumi.cabin.yaml
    replace: |2
              overlay: 10.147.17.22
    with: ''
  - file: Pulumi.home.yaml
    replace: |2
              overlay: 10.147.17.11
    with: ''
  - file: Pulumi.home.yaml
    replace: |2
              overlay: 10.147.17.12
    with: ''
  - file: Pulumi.yaml
    replace: 'overlay: { provider: tailscale, cidr: 10.147.17.0/24 }'
    with: 'overlay: { provider: zerotier, cidr: 10.1.20.0/24 }'
  expected:
  - rule: cidr-overlap
    file: Pulumi.cabin.yaml
    line: 5
    path: networks.lan.cidr
    value: '"10.1.20.0/24"'
    problem: '"10.1.20.0/24" (network lan of cabin) overlaps "10.1.20.0/24" (the overlay)'
    fix: change `networks.lan.cidr` or `overlay.cidr` of Pulumi.yaml

pods-and-network:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'clusterCidr: 10.42.0.0/16'
    with: 'clusterCidr: 10.0.0.0/16'
  expected:
  - rule: cidr-overlap
    file: Pulumi.home.yaml
    line: 26
    path: kubernetes.clusterCidr
    value: '"10.0.0.0/16"'
    problem: '"10.0.0.0/16" (the pod network of home) overlaps "10.0.20.0/24" (network lan of home)'
    fix: change `kubernetes.clusterCidr` or `networks.lan.cidr`

pods-and-services:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'serviceCidr: 10.43.0.0/16'
    with: 'serviceCidr: 10.42.128.0/17'
  expected:
  - rule: cidr-overlap
    file: Pulumi.home.yaml
    line: 27
    path: kubernetes.serviceCidr
    value: '"10.42.128.0/17"'
    problem: '"10.42.128.0/17" (the service network of home) overlaps "10.42.0.0/16" (the pod network of home)'
    fix: change `kubernetes.serviceCidr` or `kubernetes.clusterCidr`

sites:
  base: tailscale-without-layer-2
  edit:
  - file: Pulumi.home.yaml
    replace: 'overlay: 10.147.17.11'
    with: "overlay: 10.147.17.11\n        subnetRoutes: [lan]"
  - file: Pulumi.cabin.yaml
    replace: |2
          networks:
    with: |2
          networks:
            guests: { cidr: 10.0.20.0/25, gateway: 10.0.20.126, dns: [10.0.20.1] }
  expected:
  - rule: cidr-overlap
    file: Pulumi.cabin.yaml
    line: 5
    path: networks.guests.cidr
    value: '"10.0.20.0/25"'
    problem: '"10.0.20.0/25" (network guests of cabin) overlaps "10.0.20.0/24" (network lan of home)'
    fix: change `networks.guests.cidr` or `networks.lan.cidr` of Pulumi.home.yaml

two-networks:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            lan: { cidr: 10.0.20.0/24, gateway: 10.0.20.1, dns: [10.0.20.1] }
    with: |2
            lan: { cidr: 10.0.20.0/24, gateway: 10.0.20.1, dns: [10.0.20.1] }
            cameras: { cidr: 10.0.20.128/25, gateway: 10.0.20.129, dns: [10.0.20.1] }
  expected:
  - rule: cidr-overlap
    file: Pulumi.home.yaml
    line: 6
    path: networks.cameras.cidr
    value: '"10.0.20.128/25"'
    problem: '"10.0.20.128/25" (network cameras of home) overlaps "10.0.20.0/24" (network lan of home)'
    fix: change `networks.cameras.cidr` or `networks.lan.cidr`
