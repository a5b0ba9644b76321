data-disk:
  base: platform-on-four-pcs
  edit:
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.12
              machine: { architecture: amd64, cores: 8, memory: 16Gi, hostKey: *key }
    with: |2
              address: 10.0.20.12
              machine: { architecture: amd64, cores: 8, memory: 16Gi, disk: 500Gi, data: { size: 50Gi }, hostKey: *key }
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.13
              machine: { architecture: amd64, cores: 8, memory: 16Gi, hostKey: *key }
    with: |2
              address: 10.0.20.13
              machine: { architecture: amd64, cores: 8, memory: 16Gi, disk: 500Gi, data: { size: 50Gi }, hostKey: *key }
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.14
              machine: { architecture: amd64, cores: 8, memory: 16Gi, hostKey: *key }
    with: |2
              address: 10.0.20.14
              machine: { architecture: amd64, cores: 8, memory: 16Gi, disk: 500Gi, data: { size: 50Gi }, hostKey: *key }
  expected:
  - rule: disks-too-small
    file: Pulumi.home.yaml
    line: 15
    path: nodes.pc-2.machine.data.size
    value: 50Gi
    problem: 'replicas of volumes do not fit on the disks of home: 6 of 50 GiB of minio''s server, 6 of 5 GiB of vault''s server, 6 of 5 GiB of vault''s server. /var/lib/longhorn of pc-2 has "50Gi", of which 34.3 GiB can be allocated to volumes, and 33 GiB are allocated already (monitoring 20 GiB, vault 5 GiB, vault 5 GiB, monitoring 2 GiB, monitoring 1 GiB)'
    fix: 'give the nodes larger disks (`nodes.pc-2.machine.data.size`, and those of other nodes), add a node, or ask for less: `services.minio.size` or `drivesPerMember` (300 GiB), `services.monitoring.size` (60 GiB), `services.vault.size` (45 GiB); or keep fewer copies: `services.longhorn.replicas`'

drives-of-minio:
  base: platform-on-four-pcs
  edit:
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.12
              machine: { architecture: amd64, cores: 8, memory: 16Gi, hostKey: *key }
    with: |2
              address: 10.0.20.12
              machine: { architecture: amd64, cores: 8, memory: 16Gi, disk: 120Gi, hostKey: *key }
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.13
              machine: { architecture: amd64, cores: 8, memory: 16Gi, hostKey: *key }
    with: |2
              address: 10.0.20.13
              machine: { architecture: amd64, cores: 8, memory: 16Gi, disk: 120Gi, hostKey: *key }
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.14
              machine: { architecture: amd64, cores: 8, memory: 16Gi, hostKey: *key }
    with: |2
              address: 10.0.20.14
              machine: { architecture: amd64, cores: 8, memory: 16Gi, disk: 120Gi, hostKey: *key }
  - file: Pulumi.home.yaml
    replace: 'minio: { reach: { pool: private, address: 10.0.20.202 }, hostName: s3.home.home.arpa }'
    with: 'minio: { reach: { pool: private, address: 10.0.20.202 }, hostName: s3.home.home.arpa, size: 100Gi }'
  expected:
  - rule: disks-too-small
    file: Pulumi.home.yaml
    line: 15
    path: nodes.pc-2.machine.disk
    value: 120Gi
    problem: 'replicas of volumes do not fit on the disks of home: 6 of 100 GiB of minio''s server. / of pc-2 has "120Gi", of which 82.3 GiB can be allocated to volumes, and 53 GiB are allocated already (monitoring 20 GiB, vault 15 GiB, vault 15 GiB, monitoring 2 GiB, monitoring 1 GiB)'
    fix: 'give the nodes larger disks (`nodes.pc-2.machine.disk`, and those of other nodes), add a node, or ask for less: `services.minio.size` or `drivesPerMember` (600 GiB), `services.monitoring.size` (60 GiB), `services.vault.size` (45 GiB); or keep fewer copies: `services.longhorn.replicas`'

measurements:
  base: platform-on-four-pcs
  edit:
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.12
              machine: { architecture: amd64, cores: 8, memory: 16Gi, hostKey: *key }
    with: |2
              address: 10.0.20.12
              machine: { architecture: amd64, cores: 8, memory: 16Gi, disk: 120Gi, hostKey: *key }
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.13
              machine: { architecture: amd64, cores: 8, memory: 16Gi, hostKey: *key }
    with: |2
              address: 10.0.20.13
              machine: { architecture: amd64, cores: 8, memory: 16Gi, disk: 120Gi, hostKey: *key }
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.14
              machine: { architecture: amd64, cores: 8, memory: 16Gi, hostKey: *key }
    with: |2
              address: 10.0.20.14
              machine: { architecture: amd64, cores: 8, memory: 16Gi, disk: 120Gi, hostKey: *key }
  - file: Pulumi.home.yaml
    replace: 'monitoring: { grafana: { hostName: grafana.home.home.arpa } }'
    with: 'monitoring: { size: 200Gi, grafana: { hostName: grafana.home.home.arpa } }'
  expected:
  - rule: disks-too-small
    file: Pulumi.home.yaml
    line: 15
    path: nodes.pc-2.machine.disk
    value: 120Gi
    problem: 'replicas of volumes do not fit on the disks of home: 6 of 50 GiB of minio''s server, 3 of 200 GiB of monitoring''s prometheus. / of pc-2 has "120Gi", of which 82.3 GiB can be allocated to volumes, and 33 GiB are allocated already (vault 15 GiB, vault 15 GiB, monitoring 2 GiB, monitoring 1 GiB)'
    fix: 'give the nodes larger disks (`nodes.pc-2.machine.disk`, and those of other nodes), add a node, or ask for less: `services.monitoring.size` (600 GiB), `services.minio.size` or `drivesPerMember` (300 GiB), `services.vault.size` (45 GiB); or keep fewer copies: `services.longhorn.replicas`'

library-of-an-app:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: "size: 500Gi"
    with: "size: 2Ti"
  expected:
  - rule: disks-too-small
    file: Pulumi.home.yaml
    line: 20
    path: nodes.pc-3.machine.data.size
    value: immich
    problem: "replicas of volumes do not fit on the disks of home: 1 of 2048 GiB of immich's main. /mnt/hdd of pc-3 has \"1Ti\", of which 1003.5 GiB can be allocated to volumes, and 0 MiB are allocated already (nothing)"
    fix: "give the nodes larger disks (`nodes.pc-3.machine.data.size`, and those of other nodes), add a node, or ask for less: `services.immich.library.size` (2048 GiB)"
