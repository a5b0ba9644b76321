metrics:
  base: backups-cross-the-sites
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            offsite: { peer: cabin }
    with: |2
            cert-manager: {}
            longhorn: { defaultClass: false, replicas: 1 }
            monitoring: { sites: [cabin] }
  expected:
  - rule: peer-lacks
    file: Pulumi.home.yaml
    line: 32
    path: services.monitoring
    value: '"metrics"'
    problem: '"metrics" of cabin is needed by monitoring, but no service of cabin offers it: monitoring would wait for it forever'
    fix: add `services.monitoring.federation` to Pulumi.cabin.yaml

object-store-of-databases:
  base: backups-cross-the-sites
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            metallb: {}
    with: |2
            metallb: {}
            cert-manager: {}
            longhorn: { defaultClass: false, replicas: 1 }
            cloudnative-pg: { clusters: { main: { instances: 1 } } }
  expected:
  - rule: peer-lacks
    file: Pulumi.home.yaml
    line: 31
    path: services.longhorn
    value: '"objectStore"'
    problem: '"objectStore" of cabin is needed by longhorn and cloudnative-pg, but no service of cabin offers it: longhorn and cloudnative-pg would wait for it forever'
    fix: add `services.minio` to Pulumi.cabin.yaml

object-store-of-volumes:
  base: backups-cross-the-sites
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            metallb: {}
    with: |2
            metallb: {}
            cert-manager: {}
            longhorn: { defaultClass: false, replicas: 1 }
  expected:
  - rule: peer-lacks
    file: Pulumi.home.yaml
    line: 31
    path: services.longhorn
    value: '"objectStore"'
    problem: '"objectStore" of cabin is needed by longhorn, but no service of cabin offers it: longhorn would wait for it forever'
    fix: add `services.minio` to Pulumi.cabin.yaml

registry:
  base: replica-and-telemetry
  edit:
  - file: Pulumi.home.yaml
    replace: |2
              replication: { reach: { network: overlay, port: 30050 }, hostName: images.home.home.arpa }
    with: ""
  expected:
  - rule: peer-lacks
    file: Pulumi.cabin.yaml
    line: 13
    path: services.harbor
    value: '"registry"'
    problem: '"registry" of home is needed by harbor, but no service of home offers it: harbor would wait for it forever'
    fix: add `services.harbor.replication` to Pulumi.home.yaml
