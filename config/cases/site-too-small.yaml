cores:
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
            cloudnative-pg: { clusters: { one: { cpu: "4", backup: { none: test data } }, two: { cpu: "4", backup: { none: test data } } } }
  expected:
  - rule: site-too-small
    file: Pulumi.home.yaml
    line: 39
    path: services.cloudnative-pg
    value: members
    problem: "3 of 3 members of cloudnative-pg's cluster-two do not fit at home: 7.4 GiB of 54 GiB memory, 28.67 of 27.4 cores and 42 of 424 pods are requested"
    fix: "give the agents among `nodes` more memory or cores, add an agent, or ask for less: `services.cloudnative-pg.clusters.two.memory` or `cpu` or `instances`, or of what asks for the most: `services.cloudnative-pg.clusters.one.memory` or `cpu` or `instances` (1.5 GiB), `services.traefik.replicas` (256 MiB)"

three-large-databases:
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
            cloudnative-pg: { clusters: { one: { memory: 8Gi, backup: { none: test data } }, two: { memory: 8Gi, backup: { none: test data } } } }
  expected:
  - rule: site-too-small
    file: Pulumi.home.yaml
    line: 39
    path: services.cloudnative-pg
    value: members
    problem: "3 of 3 members of cloudnative-pg's cluster-two do not fit at home: 52.4 GiB of 54 GiB memory, 5.27 of 27.4 cores and 42 of 424 pods are requested"
    fix: "give the agents among `nodes` more memory or cores, add an agent, or ask for less: `services.cloudnative-pg.clusters.two.memory` or `cpu` or `instances`, or of what asks for the most: `services.cloudnative-pg.clusters.one.memory` or `cpu` or `instances` (24 GiB), `services.traefik.replicas` (256 MiB)"

two-prometheus:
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
            monitoring: { replicas: 2, memory: 12Gi }
            cloudnative-pg: { clusters: { one: { instances: 2, memory: 8Gi, backup: { none: test data } } } }
  expected:
  - rule: site-too-small
    file: Pulumi.home.yaml
    line: 40
    path: services.cloudnative-pg
    value: members
    problem: "1 of 2 members of cloudnative-pg's cluster-one do not fit at home: 44.9 GiB of 54 GiB memory, 5.45 of 27.4 cores and 48 of 424 pods are requested"
    fix: "give the agents among `nodes` more memory or cores, add an agent, or ask for less: `services.cloudnative-pg.clusters.one.memory` or `cpu` or `instances`, or of what asks for the most: `services.monitoring.memory` or `replicas` (24.1 GiB), `services.traefik.replicas` (256 MiB)"
