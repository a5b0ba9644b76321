itself:
  base: two-sites
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            metallb: {}
    with: |2
            metallb: {}
            offsite: { peer: home }
  expected:
  - rule: unknown-peer
    file: Pulumi.home.yaml
    line: 30
    path: services.offsite.peer
    value: '"home"'
    problem: '"home" is this site: a backup there is lost with what it backs up'
    fix: set `peer` to `cabin`, or name a store outside the fleet, with `endpoint` and `bucket`

of-monitoring:
  base: public-routes
  edit:
  - file: Pulumi.home.yaml
    replace: 'cert-manager: { acme: { email: me@example.com, cloudflare: { zones: [example.com], token: cloudflareToken } } }'
    with: 'cert-manager: {}'
  - file: Pulumi.home.yaml
    replace: |2
            traefik-public: { service: traefik, exposure: public, pool: private, address: 10.0.20.201, authentication: { users: publicUsers } }
            monitoring: { grafana: { hostName: grafana.example.com, exposure: public } }
    with: |2
            monitoring: { sites: [cabin] }
  expected:
  - rule: unknown-peer
    file: Pulumi.home.yaml
    line: 39
    path: services.monitoring.sites.0
    value: '"cabin"'
    problem: there is no other site "cabin"
    fix: remove it from `sites`

only-site:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            metallb: {}
    with: |2
            metallb: {}
            offsite: { peer: cabin }
  expected:
  - rule: unknown-peer
    file: Pulumi.home.yaml
    line: 32
    path: services.offsite.peer
    value: '"cabin"'
    problem: there is no site "cabin"
    fix: name a store outside the fleet, with `endpoint`, `bucket`, `accessKey` and `secretKey` in place of `peer`

typo:
  base: two-sites
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            metallb: {}
    with: |2
            metallb: {}
            offsite: { peer: cabbin }
  expected:
  - rule: unknown-peer
    file: Pulumi.home.yaml
    line: 30
    path: services.offsite.peer
    value: '"cabbin"'
    problem: there is no site "cabbin"
    fix: set `peer` to `cabin`, or name a store outside the fleet, with `endpoint` and `bucket`

registry-follows-itself:
  base: replica-and-telemetry
  edit:
  - file: Pulumi.cabin.yaml
    replace: "{ site: home }"
    with: "{ site: cabin }"
  expected:
  - rule: unknown-peer
    file: Pulumi.cabin.yaml
    line: 18
    path: services.harbor.follows.site
    value: '"cabin"'
    problem: '"cabin" is not another site of the fleet'
    fix: "write `home`"

store-of-snapshots:
  base: two-sites
  edit:
  - file: Pulumi.home.yaml
    replace: "      version: v1.34.3+k3s1\n"
    with: "      version: v1.34.3+k3s1\n      snapshots: { s3: { endpoint: s3.example.com, bucket: etcd, folder: home, standsAt: cabbin } }\n"
  expected:
  - rule: unknown-peer
    file: Pulumi.home.yaml
    line: 20
    path: kubernetes.snapshots.s3.standsAt
    value: '"cabbin"'
    problem: there is no site "cabbin"
    fix: name one of the sites (home, cabin), or remove `standsAt` if the store is outside of all
