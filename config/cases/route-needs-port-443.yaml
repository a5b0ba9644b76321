login-service:
  base: ways-in
  edit:
  - file: Pulumi.home.yaml
    replace: |2-
            shop:
              service
    with: |2-
            cloudnative-pg: { clusters: { main: { instances: 1, backup: { none: a trial } } } }
            authentik: { hostName: sso.home.home.arpa, exposure: private, use: { ingress/private: admin } }
            shop:
              service
  expected:
  - rule: route-needs-port-443
    file: Pulumi.home.yaml
    line: 47
    path: services.authentik.hostName
    value: "30043"
    problem: '"sso.home.home.arpa" is served at port 30043, and a login to authentik sends clients to port 443'
    fix: choose an ingress with an address of its own in `services.authentik.use`

grafana-with-login:
  base: ways-in
  edit:
  - file: Pulumi.home.yaml
    replace: |2-
            shop:
              service
    with: |2-
            cloudnative-pg: { clusters: { main: { instances: 1, backup: { none: a trial } } } }
            authentik: { hostName: sso.home.home.arpa, exposure: private, use: { ingress/private: private } }
            monitoring: { grafana: { hostName: grafana.home.home.arpa, login: {} }, use: { ingress/private: admin } }
            shop:
              service
  expected:
  - rule: route-needs-port-443
    file: Pulumi.home.yaml
    line: 48
    path: services.monitoring.grafana.hostName
    value: "30043"
    problem: '"grafana.home.home.arpa" is served at port 30043, and a login to monitoring sends clients to port 443'
    fix: choose an ingress with an address of its own in `services.monitoring.use`

registry:
  base: ways-in
  edit:
  - file: Pulumi.home.yaml
    replace: |2-
            shop:
              service
    with: |2-
            cloudnative-pg: { clusters: { main: { instances: 1, backup: { none: a trial } } } }
            valkey: {}
            nas: { service: external, provides: objectStore, endpoint: "https://nas.home.arpa", buckets: { harbor-images: { accessKey: nasKey, secretKey: nasSecret } } }
            harbor: { hostName: registry.home.home.arpa, use: { ingress/private: admin } }
            shop:
              service
  expected:
  - rule: route-needs-port-443
    file: Pulumi.home.yaml
    line: 49
    path: services.harbor.hostName
    value: "30043"
    problem: '"registry.home.home.arpa" is served at port 30043, and a login to harbor sends clients to port 443'
    fix: choose an ingress with an address of its own in `services.harbor.use`
