# Examples, for the pages of the reference, of keys that no stack file in config/fixtures/valid has. A test holds each
# to its schema; parts that stand beside one another need not go together.
fleet:
  chartMirror: oci://registry.home.arpa/charts
  overlay:
    provider: tailscale
    cidr: 100.64.0.0/10
    controlServer: https://headscale.example.org
    tags: [tag:isthmus]
    magicDns: true
    source: /srv/tailscale
    release:
      version: 1.102.5
      amd64: 65e6d7f19ad7e1c87d20c2a21e92f38a96795cb897af54b04536590e1c148d12
      arm64: 60d60109e33d097318c66adc1f1b4e78e528fa1c0357e8bfe82af99f21a18b89
  state: { copyAt: the NAS at site-b }
site:
  forwards: { lan.home.arpa: [10.0.20.1] }
  ssh:
    user: admin
    jumpHost:
      { address: 192.0.2.7, hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z }
  exceptions:
    - rule: container-not-privileged
      resource: Deployment cameras/recorder
      part: container frigate
      reason: it decodes video on the graphics card
      until: 2027-06-30
  hosts:
    pve-2:
      datastores: { snippets: nas, images: nas }
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z
      api:
        endpoint: https://pve-2.site-a.home.arpa:8006
        token: { id: isthmus@pam!isthmus, secret: proxmoxToken2 }
        acceptAnyCertificate: { because: one cable leads from this computer to the host }
  proxmox:
    api: { acceptAnyCertificate: { because: one cable leads from this computer to the host } }
    datastores: { disks: local-zfs, snippets: nas, images: nas }
    bridge: vmbr1
    image: { format: raw }
    admin:
      user: admin
      authorizedKeys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z]
    cpuType: host
    guestAgent: true
    parallelClones: 1
    defaultTags: false
    defaultStartOrder: false
    backup: { storage: pbs, keep: { last: 3, monthly: 6, yearly: 1 } }
  nodes:
    vm:
      vm:
        data: { size: 100Gi, mountPath: /srv/data, tags: [nvme] }
        startOrder: 5
        mac: BC:24:11:00:20:10
        rebuild: "2026-11-21"
    pi:
      subnetRoutes: [lan]
      machine:
        address: 192.168.1.21
        port: 2222
        user: admin
        disk: 32Gi
        data: { size: 500Gi, mountPath: /srv/data, tags: [nvme] }
  kubernetes:
    checksums:
      amd64: { archives: { kube-vip.tar: f95350e3997165974d1d1406f01aabaf869aed7ca790cc2d83a92a82f26a06c5 } }
      arm64: { archives: { kube-vip.tar: f95350e3997165974d1d1406f01aabaf869aed7ca790cc2d83a92a82f26a06c5 } }
    source: { folder: /srv/k3s }
    api: { kind: kube-vip, interface: eth0, image: "registry.home.arpa/kube-vip/kube-vip:v1.0.4" }
    flannel: wireguard-native
    agentLanes: 10
    waitSeconds: 600
    snapshotter: native
    kubeletArguments: [max-pods=60]
    diskMib: 8192
    hardening: { cis: false, podSecurity: restricted, privilegedNamespaces: [games] }
    tokens: { generation: 2, keepFrom: 2 }
    snapshots:
      schedule: 30 */2 * * *
      retention: 84
      s3: { retention: 168, ca: "-----BEGIN CERTIFICATE-----\n…" }
    registries:
      mirrors: { docker.io: ["https://registry.home.arpa"] }
      authorities: { registry.home.arpa: "-----BEGIN CERTIFICATE-----\n…" }
    upgrade: { drain: false, drainSeconds: 600 }
services:
  cert-manager:
    acme:
      server: staging
      nameservers: ["1.1.1.1:53"]
      route53: &route53 { zones: [example.com], accessKeyId: dnsKeyId, secretAccessKey: dnsKey }
      rfc2136: &rfc2136 { zones: [example.com], server: 10.0.20.2, port: 5353, key: { name: site-a, secret: tsigKey } }
    replicas: 2
  external-dns:
    cloudflare: { zones: [example.com], token: cloudflareToken }
    route53: *route53
    rfc2136: *rfc2136
    pihole: { zones: [site-a.home.arpa], server: "http://pihole.home.arpa", password: piholePassword }
    leadsTo: home.example.net
  cloudnative-pg:
    clusters:
      main:
        volumes: replicated
        memory: 1Gi
        cpu: 250m
        database: photos
        image: ghcr.io/cloudnative-pg/postgresql:17.10-202608100833-standard-trixie
        backup: { at: "03:30", keep: 14d }
        restore: { from: main-20261114-101500, until: "2026-11-21T09:30:00Z" }
      scratch:
        backup: { none: can be computed again }
      main-of-b:
        follows: { site: site-b, cluster: main, accessKey: readerId, secretKey: readerSecret, promoted: without-token }
  etcd-restore-test: { accessKey: snapshotReaderId, secretKey: snapshotReaderSecret }
  longhorn:
    dataPath: /srv/longhorn
    tolerations: [{ key: storage, value: "only", effect: NoSchedule }]
    backups: { at: "02:30", keep: 30 }
    allowUninstall: true
  mariadb: { size: 50Gi, memory: 2Gi, cpu: 500m, backup: { at: "03:00", keep: 14d } }
  valkey: { memory: 256Mi, whenFull: refuse, tls: false }
  argo-cd:
    exposure: public
    replicas: 2
    memory: 1Gi
    login: { admins: [admins], viewers: [family] }
    repositories:
      apps: { url: "git@github.com:me/apps.git", deployKey: appsKey, layers: [operators, apps] }
    clusterKinds: [apiextensions.k8s.io/CustomResourceDefinition]
  harbor:
    {
      replication: { reach: { pool: private, address: 10.0.20.212 }, hostName: images.site-a.home.arpa },
      aliases: [registry.example.com],
      exposure: public,
      members: 2,
      trivy: true,
      keepCached: 14d,
      cleanUp: "03:00",
    }
  metallb:
    pools: { private: { interfaces: [eth0] } }
  minio: { parity: 2, drives: volumes, memory: 1Gi, keepDeleted: 90 }
  monitoring:
    retention: 30d
    size: 50Gi
    memory: 2Gi
    replicas: 2
    etcdMetrics: true
    grafana: { size: 5Gi }
    alerts: { discord: discordWebhook, mail: { to: me@example.com }, webhook: ntfyUrl, watchdog: heartbeatUrl }
    federation: { reach: { pool: private, address: 10.0.20.212 } }
    history: { exchange: { reach: { pool: private, address: 10.0.20.214 } } }
  probes: { sites: [site-b], pages: [{ url: "https://photos.example.com", certificate: public }], slow: 100 }
  offsite: { region: eu-central-003, ca: "-----BEGIN CERTIFICATE-----\n…", place: Backblaze B2 }
  k3s-traefik:
    pool: private
    address: 10.0.20.210
    rateLimit: { average: 50, burst: 100 }
    authentication: { forwardTo: "https://login.example.org/verify" }
    acme:
      email: me@example.com
      server: staging
      nameservers: ["1.1.1.1:53"]
      cloudflare: { token: cloudflareToken }
      route53: { accessKeyId: dnsKeyId, secretAccessKey: dnsKey }
      rfc2136: { server: 10.0.20.2, port: 5353, key: { name: site-a, secret: tsigKey } }
  traefik:
    replicas: 3
    allowedSources: [10.0.0.0/8]
    plainIngress: false
    authentication: { forwardTo: "http://authentik-server.authentik.svc/outpost.goauthentik.io/auth/traefik" }
    namespace: ingress
    use: { certificates: cert-manager }
    placement:
      required: { storage: ssd }
      preferred: { kubernetes.io/hostname: pc-2 }
      tolerations: [{ key: app-type, value: web, effect: NoSchedule }]
    values: { traefik: { logs: { general: { level: DEBUG } } } }
  vault:
    size: 10Gi
    auditSize: 10Gi
    memory: 512Mi
    login: { admins: [admins] }
    pki: { domains: [devices.home.arpa] }
  nas-s3:
    service: external
    provides: objectStore
    ca: "-----BEGIN CERTIFICATE-----\n…"
    pathStyle: true
    standsAt: site-b
    oneKey: { because: the NAS has one account }
  auth:
    service: external
    provides: identity
    endpoints:
      authorization: https://auth.example.com/realms/home/protocol/openid-connect/auth
      token: https://auth.example.com/realms/home/protocol/openid-connect/token
      userInfo: https://auth.example.com/realms/home/protocol/openid-connect/userinfo
  app:
    backup: &restic { restic: { password: backupPassword } }
    claims: &claims
      files: { objectStore: { bucket: wiki } }
      pages: { postgres: { database: wiki } }
      visits: { mysql: { database: visits } }
      login: { identity: { redirectUris: ["https://wiki.example.com/callback"] } }
  laravel: { backup: *restic, claims: *claims }
  beszel: { backup: *restic }
  filebrowser: { backup: *restic }
  home-assistant: { backup: *restic }
  immich: { backup: *restic }
  nginx-proxy-manager: { backup: *restic }
  cilium:
    service: own-cni
    chart: { name: cilium, version: 1.19.0, repository: "https://helm.cilium.io" }
    ports: [8472/udp, 4240/tcp]
    nodesComeFrom: [10.0.20.0/24]
  photos:
    service: own
    backup: { by: restic, to: Backblaze B2, every: 7d }
  paperless:
    service: own
    kustomize: apps/paperless/overlays/home
    chart: { name: paperless, version: 1.2.3, repository: "https://charts.example.com" }
    backup: { none: it can be scanned again }
    podSecurity: baseline
    privileges:
      hostAccess: [{ pods: scanner, has: [hostPath /dev/bus/usb], why: the scanner is plugged in at its node }]
      permissions:
        [{ subject: paperless, in: paperless, may: [read Secrets], why: it reads the passwords of its mailboxes }]
    enough: all
    claims:
      files: { objectStore: { bucket: paperless, expireAfter: 365, quota: 50Gi } }
      shop:
        ingress/public:
          host: shop.example.com
          aliases: [www.example.com]
          hasLogin: true
          backend:
            service: shop
            port: https
            scheme: https
            verify: { serverName: shop.shop.svc, caSecret: shop-ca }
      web:
        ingress/private:
          backend: { scheme: https, verify: { serverName: paperless.paperless.svc, caSecret: paperless-ca } }
      keys: { secrets: { serviceAccount: paperless } }
      measured:
        metrics:
          targets: [{ pods: { app: paperless }, port: 8000, path: /api/metrics }]
          alerts: [{ for: 10m, severity: critical, description: Look at its log. }]
