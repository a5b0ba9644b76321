explicit:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            metallb: {}
    with: |2
            metallb: {}
            proxy: { service: nginx }
  expected:
  - rule: unknown-service
    file: Pulumi.home.yaml
    line: 32
    path: services.proxy.service
    value: '"nginx"'
    problem: '"nginx" is not a service'
    fix: write `metallb`, `external-dns`, `cert-manager`, `gateway-api`, `traefik`, `linkerd`, `calico`, `own-cni`, `longhorn`, `nfs`, `local-disk`, `offsite`, `etcd-restore-test`, `cloudnative-pg`, `mariadb`, `valkey`, `minio`, `vault`, `external-secrets`, `sealed-secrets`, `secrets-store-csi`, `authentik`, `monitoring`, `probes`, `loki`, `alloy`, `tempo`, `proxmox-exporter`, `smartctl-exporter`, `ups-exporter`, `reloader`, `system-upgrade-controller`, `litmus`, `harbor`, `nvidia-device-plugin`, `argo-cd`, `home-assistant`, `immich`, `pihole`, `filebrowser`, `nginx-proxy-manager`, `beszel`, `laravel`, `app`, `external` or `own`

name-of-an-instance:
  base: public-routes
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            cert-manager: { acme: { email: me@example.com, cloudflare: { zones: [example.com], token: cloudflareToken } } }
            traefik: { exposure: private, pool: private, address: 10.0.20.200 }
    with: |2
            cert-manager: {}
            traefik-private: { exposure: private, pool: private, address: 10.0.20.200 }
  - file: Pulumi.home.yaml
    replace: |2
            traefik-public: { service: traefik, exposure: public, pool: private, address: 10.0.20.201, authentication: { users: publicUsers } }
            monitoring: { grafana: { hostName: grafana.example.com, exposure: public } }
    with: ''
  expected:
  - rule: unknown-service
    file: Pulumi.home.yaml
    line: 37
    path: services.traefik-private
    value: '"traefik-private"'
    problem: '"traefik-private" is not a service'
    fix: "say which service it is with `service: NAME`: metallb, external-dns, cert-manager, gateway-api, traefik, linkerd, calico, own-cni, longhorn, nfs, local-disk, offsite, etcd-restore-test, cloudnative-pg, mariadb, valkey, minio, vault, external-secrets, sealed-secrets, secrets-store-csi, authentik, monitoring, probes, loki, alloy, tempo, proxmox-exporter, smartctl-exporter, ups-exporter, reloader, system-upgrade-controller, litmus, harbor, nvidia-device-plugin, argo-cd, home-assistant, immich, pihole, filebrowser, nginx-proxy-manager, beszel, laravel, app, external, own"

promise-for-nobody:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            private: 10.0.20.200-10.0.20.209
    with: |2
            private: 10.0.20.200-10.0.20.209
          promises: { valut: [node] }
  expected:
  - rule: unknown-service
    file: Pulumi.home.yaml
    line: 30
    path: promises.valut
    value: '"valut"'
    problem: '"valut" is not a service of home, and a promise is made for it'
    fix: write `kubernetes` or `metallb`

typo:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'metallb: {}'
    with: 'metalb: {}'
  expected:
  - rule: unknown-service
    file: Pulumi.home.yaml
    line: 31
    path: services.metalb
    value: '"metalb"'
    problem: '"metalb" is not a service'
    fix: "did you mean `metallb`? If not, say which service it is with `service: NAME`: metallb, external-dns, cert-manager, gateway-api, traefik, linkerd, calico, own-cni, longhorn, nfs, local-disk, offsite, etcd-restore-test, cloudnative-pg, mariadb, valkey, minio, vault, external-secrets, sealed-secrets, secrets-store-csi, authentik, monitoring, probes, loki, alloy, tempo, proxmox-exporter, smartctl-exporter, ups-exporter, reloader, system-upgrade-controller, litmus, harbor, nvidia-device-plugin, argo-cd, home-assistant, immich, pihole, filebrowser, nginx-proxy-manager, beszel, laravel, app, external, own"

after-nobody:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            metallb: {}
    with: |2
            metallb: { after: [cert-manger] }
  expected:
  - rule: unknown-service
    file: Pulumi.home.yaml
    line: 31
    path: services.metallb.after.0
    value: '"cert-manger"'
    problem: metallb comes after "cert-manger", and there is no service of that name
    fix: leave it out of `after`
