grafana:
  base: public-routes
  edit:
  - file: Pulumi.home.yaml
    replace: 'traefik: { exposure: private, pool: private, address: 10.0.20.200 }'
    with: 'traefik: { exposure: public, pool: private, address: 10.0.20.200, authentication: by-backends }'
  - file: Pulumi.home.yaml
    replace: |2
            traefik-public: { service: traefik, exposure: public, pool: private, address: 10.0.20.201, authentication: { users: publicUsers } }
            monitoring: { grafana: { hostName: grafana.example.com, exposure: public } }
    with: |2
            monitoring: { grafana: { hostName: grafana.example.org, exposure: public } }
  expected:
  - rule: public-host-outside-zones
    file: Pulumi.home.yaml
    line: 39
    path: services.monitoring.grafana.hostName
    value: '"grafana.example.org"'
    problem: '"grafana.example.org" is in none of the zones that public certificates are issued for: example.com'
    fix: set `services.monitoring.grafana.hostName` to a name in one of these zones, or add its zone to `services.cert-manager.acme.cloudflare.zones`

private-name:
  base: public-routes
  edit:
  - file: Pulumi.home.yaml
    replace: 'traefik: { exposure: private, pool: private, address: 10.0.20.200 }'
    with: 'traefik: { exposure: public, pool: private, address: 10.0.20.200, authentication: by-backends }'
  - file: Pulumi.home.yaml
    replace: |2
            traefik-public: { service: traefik, exposure: public, pool: private, address: 10.0.20.201, authentication: { users: publicUsers } }
            monitoring: { grafana: { hostName: grafana.example.com, exposure: public } }
    with: |2
            monitoring: { grafana: { hostName: grafana.home.home.arpa, exposure: public } }
  expected:
  - rule: public-host-outside-zones
    file: Pulumi.home.yaml
    line: 39
    path: services.monitoring.grafana.hostName
    value: '"grafana.home.home.arpa"'
    problem: '"grafana.home.home.arpa" is in none of the zones that public certificates are issued for: example.com'
    fix: set `services.monitoring.grafana.hostName` to a name in one of these zones, or add its zone to `services.cert-manager.acme.cloudflare.zones`

zone-as-a-suffix-of-a-word:
  base: public-routes
  edit:
  - file: Pulumi.home.yaml
    replace: 'traefik: { exposure: private, pool: private, address: 10.0.20.200 }'
    with: 'traefik: { exposure: public, pool: private, address: 10.0.20.200, authentication: by-backends }'
  - file: Pulumi.home.yaml
    replace: |2
            traefik-public: { service: traefik, exposure: public, pool: private, address: 10.0.20.201, authentication: { users: publicUsers } }
            monitoring: { grafana: { hostName: grafana.example.com, exposure: public } }
    with: |2
            monitoring: { grafana: { hostName: grafana.myexample.com, exposure: public } }
  expected:
  - rule: public-host-outside-zones
    file: Pulumi.home.yaml
    line: 39
    path: services.monitoring.grafana.hostName
    value: '"grafana.myexample.com"'
    problem: '"grafana.myexample.com" is in none of the zones that public certificates are issued for: example.com'
    fix: set `services.monitoring.grafana.hostName` to a name in one of these zones, or add its zone to `services.cert-manager.acme.cloudflare.zones`

http01-through-a-tunnel:
  base: ways-in
  edit:
  - file: Pulumi.home.yaml
    replace: blog.example.com
    with: blog.example.org
  expected:
  - rule: public-host-outside-zones
    file: Pulumi.home.yaml
    line: 60
    path: services.blog.claims.blog["ingress/public"]
    value: blog.example.org
    problem: '"blog.example.org" is in none of the zones that public certificates are issued for: example.com (HTTP-01 is set up for "public", and covers neither wildcards nor tunnels)'
    fix: set `services.blog.claims.blog["ingress/public"]` to a name in one of these zones, or add its zone to `services.cert-manager.acme.cloudflare.zones`

http01-at-another-ingress:
  base: ways-in
  edit:
  - file: Pulumi.home.yaml
    replace: "ingress: public,"
    with: "ingress: outside,"
  expected:
  - rule: public-host-outside-zones
    file: Pulumi.home.yaml
    line: 51
    path: services.shop.claims.shop["ingress/public"]
    value: example.org
    problem: '"shop.example.org" is in none of the zones that public certificates are issued for: example.com (HTTP-01 is set up for "outside", and covers neither wildcards nor tunnels)'
    fix: set `services.shop.claims.shop["ingress/public"]` to a name in one of these zones, or add its zone to `services.cert-manager.acme.cloudflare.zones`
  - rule: public-host-outside-zones
    file: Pulumi.home.yaml
    line: 52
    path: services.shop.claims.stock["ingress/public"]
    value: example.org
    problem: '"stock.example.org" is in none of the zones that public certificates are issued for: example.com (HTTP-01 is set up for "outside", and covers neither wildcards nor tunnels)'
    fix: set `services.shop.claims.stock["ingress/public"]` to a name in one of these zones, or add its zone to `services.cert-manager.acme.cloudflare.zones`
