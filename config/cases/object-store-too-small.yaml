quota-of-a-project:
  base: own-registry
  edit:
  - file: Pulumi.home.yaml
    replace: 'quota: 50Gi'
    with: 'quota: 151Gi'
  expected:
  - rule: object-store-too-small
    file: Pulumi.home.yaml
    line: 45
    path: services.minio.size
    value: '"50Gi"'
    problem: 'drives of "50Gi" hold 150 GiB after parity, and its buckets expect 151 GiB: harbor-images 151 GiB'
    fix: set `services.minio.size` to `51Gi`, or lower what they expect

two-projects-together:
  base: own-registry
  edit:
  - file: Pulumi.home.yaml
    replace: 'quota: 50Gi'
    with: 'quota: 80Gi'
  - file: Pulumi.home.yaml
    replace: 'games: { public: true }'
    with: 'games: { public: true, quota: 80Gi }'
  expected:
  - rule: object-store-too-small
    file: Pulumi.home.yaml
    line: 45
    path: services.minio.size
    value: '"50Gi"'
    problem: 'drives of "50Gi" hold 150 GiB after parity, and its buckets expect 160 GiB: harbor-images 160 GiB'
    fix: set `services.minio.size` to `54Gi`, or lower what they expect

small-drives:
  base: own-registry
  edit:
  - file: Pulumi.home.yaml
    replace: 'minio: { reach'
    with: 'minio: { size: 10Gi, reach'
  expected:
  - rule: object-store-too-small
    file: Pulumi.home.yaml
    line: 45
    path: services.minio.size
    value: '"10Gi"'
    problem: 'drives of "10Gi" hold 30 GiB after parity, and its buckets expect 50 GiB: harbor-images 50 GiB'
    fix: set `services.minio.size` to `17Gi`, or lower what they expect
