default-image:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: |2
                  image: ghcr.io/tensorchord/cloudnative-vectorchord:18.6-1.1.1
    with: ""
  expected:
  - rule: extension-missing
    file: Pulumi.home.yaml
    line: 35
    path: services.cloudnative-pg.clusters.main
    value: '"vchord"'
    problem: immich needs the extension "vchord", which CloudNativePG's own images do not have
    fix: set `services.cloudnative-pg.clusters.main.image` to `ghcr.io/tensorchord/cloudnative-vectorchord:18.6-1.1.1`

another-version:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: tensorchord/cloudnative-vectorchord:18.6-1.1.1
    with: cloudnative-pg/postgresql:17.6
  expected:
  - rule: extension-missing
    file: Pulumi.home.yaml
    line: 35
    path: services.cloudnative-pg.clusters.main
    value: '"vchord"'
    problem: immich needs the extension "vchord", which CloudNativePG's own images do not have
    fix: set `services.cloudnative-pg.clusters.main.image` to `ghcr.io/tensorchord/cloudnative-vectorchord:18.6-1.1.1`

in-the-second-cluster:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: |2
                main:
    with: |2
                first: { instances: 1, backup: { none: it holds nothing yet } }
                main:
  expected:
  - rule: extension-missing
    file: Pulumi.home.yaml
    line: 35
    path: services.cloudnative-pg.clusters.first
    value: '"vchord"'
    problem: immich needs the extension "vchord", which CloudNativePG's own images do not have
    fix: set `services.cloudnative-pg.clusters.first.image` to `ghcr.io/tensorchord/cloudnative-vectorchord:18.6-1.1.1`
