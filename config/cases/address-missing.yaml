traefik:
  base: platform-on-four-pcs
  edit:
  - file: Pulumi.home.yaml
    replace: 'traefik: { exposure: private, pool: private, address: 10.0.20.200 }'
    with: 'traefik: { exposure: private }'
  expected:
  - rule: address-missing
    file: Pulumi.home.yaml
    line: 39
    path: services.traefik.address
    value: traefik
    problem: traefik names no address, and metallb has pools to choose one from
    fix: set both `pool` and `address`

private-of-two:
  base: public-routes
  edit:
  - file: Pulumi.home.yaml
    replace: 'traefik: { exposure: private, pool: private, address: 10.0.20.200 }'
    with: 'traefik: { exposure: private }'
  expected:
  - rule: address-missing
    file: Pulumi.home.yaml
    line: 37
    path: services.traefik.address
    value: traefik
    problem: traefik names no address, and metallb has pools to choose one from
    fix: set both `pool` and `address`
public-traefik:
  base: public-routes
  edit:
  - file: Pulumi.home.yaml
    replace: 'exposure: public, pool: private, address: 10.0.20.201,'
    with: 'exposure: public,'
  expected:
  - rule: address-missing
    file: Pulumi.home.yaml
    line: 39
    path: services.traefik-public.address
    value: traefik-public
    problem: traefik-public names no address, and metallb has pools to choose one from
    fix: set both `pool` and `address`

beside-another-site:
  base: replica-and-telemetry
  edit:
  - file: Pulumi.cabin.yaml
    replace: 'disable: [traefik]'
    with: 'disable: [traefik, servicelb]'
  - file: Pulumi.cabin.yaml
    replace: |2
          services:
    with: |2
          pools: { private: 10.1.20.200-10.1.20.209 }
          services:
            metallb: {}
  expected:
  - rule: address-missing
    file: Pulumi.cabin.yaml
    line: 11
    path: services.traefik.address
    value: traefik
    problem: traefik names no address, and metallb has pools to choose one from
    fix: set both `pool` and `address`
