not-stated:
  base: own-applications
  edit:
  - file: Pulumi.home.yaml
    replace: 'clients: { paperless-login: { id: paperless, secret: paperlessClient } }'
    with: 'clients: { paperless-login: { id: paperless, secret: paperlessClient }, monitoring-grafana-login: { id: grafana, secret: grafanaClient } }'
  - file: Pulumi.home.yaml
    replace: 'grafana: { hostName: grafana.home.home.arpa }'
    with: 'grafana: { hostName: grafana.home.home.arpa, login: {} }'
  expected:
  - rule: login-endpoints-missing
    file: Pulumi.home.yaml
    line: 55
    path: services.monitoring.grafana.login
    value: '"grafana.home.home.arpa"'
    problem: '"grafana.home.home.arpa" cannot log people in: the service that provides identity does not state where it is asked'
    fix: set `endpoints` of that service, or remove `services.monitoring.grafana.login`

another-provider:
  base: one-login
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            cert-manager: {}
    with: |2
            cert-manager: {}
            work: { service: external, provides: identity, issuer: "https://login.example.com", clients: { monitoring-grafana-login: { id: grafana, secret: grafanaClient } } }
  - file: Pulumi.home.yaml
    replace: 'monitoring: { grafana: {'
    with: 'monitoring: { use: { identity: work }, grafana: {'
  - file: Pulumi.home.yaml
    replace: |2
              manifests: apps/photos.yaml
    with: |2
              manifests: apps/photos.yaml
              use: { identity: authentik }
  expected:
  - rule: login-endpoints-missing
    file: Pulumi.home.yaml
    line: 59
    path: services.monitoring.grafana.login
    value: '"grafana.home.home.arpa"'
    problem: '"grafana.home.home.arpa" cannot log people in: the service that provides identity does not state where it is asked'
    fix: set `endpoints` of that service, or remove `services.monitoring.grafana.login`

behind-a-route:
  base: everything-on-the-cluster
  edit:
  - file: Pulumi.home.yaml
    replace: 'clients: { photos-login: { id: photos, secret: photosClient } }'
    with: 'clients: { photos-login: { id: photos, secret: photosClient }, monitoring-grafana-login: { id: grafana, secret: grafanaClient } }'
  - file: Pulumi.home.yaml
    replace: 'grafana: { hostName: grafana.home.home.arpa }'
    with: 'grafana: { hostName: grafana.home.home.arpa, login: { admins: [admins] } }'
  expected:
  - rule: login-endpoints-missing
    file: Pulumi.home.yaml
    line: 45
    path: services.monitoring.grafana.login
    value: '"grafana.home.home.arpa"'
    problem: '"grafana.home.home.arpa" cannot log people in: the service that provides identity does not state where it is asked'
    fix: set `endpoints` of that service, or remove `services.monitoring.grafana.login`
