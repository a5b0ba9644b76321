coredns-of-a-platform:
  base: platform-on-four-pcs
  edit:
  - file: Pulumi.home.yaml
    replace: 'disable: [servicelb, traefik, local-storage]'
    with: 'disable: [servicelb, traefik, local-storage, coredns]'
  expected:
  - rule: k3s-part-missing
    file: Pulumi.home.yaml
    line: 30
    path: kubernetes.disable
    value: coredns
    problem: 'kubernetes.disable has "coredns", and pods of cert-manager, longhorn, traefik, vault, minio, monitoring look up names: nothing would answer them'
    fix: take `coredns` out of `kubernetes.disable`

coredns-of-routes:
  base: public-routes
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            api: { kind: kube-vip, address: 10.0.20.5 }
    with: |2
            api: { kind: kube-vip, address: 10.0.20.5 }
            disable: [servicelb, traefik, coredns]
  expected:
  - rule: k3s-part-missing
    file: Pulumi.home.yaml
    line: 30
    path: kubernetes.disable
    value: coredns
    problem: 'kubernetes.disable has "coredns", and pods of cert-manager, longhorn, traefik, traefik-public, monitoring look up names: nothing would answer them'
    fix: take `coredns` out of `kubernetes.disable`

coredns-of-two-sites:
  base: reached-over-the-overlay
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            api: { kind: kube-vip, address: 10.0.20.5 }
    with: |2
            api: { kind: kube-vip, address: 10.0.20.5 }
            disable: [coredns, servicelb, traefik]
  expected:
  - rule: k3s-part-missing
    file: Pulumi.home.yaml
    line: 24
    path: kubernetes.disable
    value: coredns
    problem: 'kubernetes.disable has "coredns", and pods of cert-manager, longhorn, monitoring look up names: nothing would answer them'
    fix: take `coredns` out of `kubernetes.disable`

traefik-disabled:
  base: ways-in
  edit:
  - file: Pulumi.cabin.yaml
    replace: "disable: []"
    with: "disable: [traefik]"
  expected:
  - rule: k3s-part-missing
    file: Pulumi.cabin.yaml
    line: 13
    path: services.k3s-traefik
    value: '"traefik"'
    problem: kubernetes.disable has "traefik", so k3s does not install what k3s-traefik configures
    fix: set `kubernetes.disable` to `[]`
