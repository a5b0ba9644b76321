dumps:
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
            mariadb: { backup: { test: {} } }
  expected:
  - rule: nothing-to-restore
    file: Pulumi.home.yaml
    line: 39
    path: services.mariadb.backup.test
    value: mariadb
    problem: the backups of mariadb are to be tested, and the site has no backup store
    fix: add `services.offsite`, or remove `test`

snapshots-of-vault:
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
            vault: { snapshots: { test: {} }, hostName: vault.home.home.arpa, reach: { pool: private, address: 10.0.20.201 } }
  expected:
  - rule: nothing-to-restore
    file: Pulumi.home.yaml
    line: 39
    path: services.vault.snapshots.test
    value: vault
    problem: the backups of vault are to be tested, and the site has no backup store
    fix: add `services.offsite`, or remove `test`

snapshots-of-etcd:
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
            etcd-restore-test: { accessKey: readKey, secretKey: readSecret }
  expected:
  - rule: nothing-to-restore
    file: Pulumi.home.yaml
    line: 39
    path: services.etcd-restore-test
    value: etcd
    problem: the snapshots of etcd stay on the servers, where no job can fetch them
    fix: add `kubernetes.snapshots.s3`, or remove this service
