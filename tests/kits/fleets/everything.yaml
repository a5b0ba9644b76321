# Merged into the services of both default sites by everything.ts, which fills in $SITE, $OTHER (site), $SERVER (the first) and $NET.
gateway-api: {}
external-dns: { cloudflare: { zones: [example.com], token: cloudflareToken } }
traefik-private: { plainIngress: true, gateway: { hosts: ["*.apps.$SITE.homelab.internal"] } }
linkerd: {}

nfs: { shares: { media: { server: nas.$SITE.homelab.internal, path: /media } }, backedUpBy: the NAS }
hdd: { service: local-disk, node: $SERVER, mountPath: /mnt/hdd, backedUpBy: a disk in a drawer }
etcd-restore-test: { accessKey: snapshotAccessKey, secretKey: snapshotSecretKey }
cloudnative-pg: { clusters: { main: { image: "ghcr.io/tensorchord/cloudnative-vectorchord:18.6-1.1.1" } } }
mariadb: {}
valkey: { tls: false, whenFull: refuse }
harbor-cache: { service: valkey }
argo-cache: { service: valkey }

vault: { login: { admins: [admins] }, pki: { domains: [devices.internal] } }
external-secrets: {}
secrets-store-csi: {}
sealed-secrets: {}
authentik:
  hostName: auth.$SITE.homelab.internal
  groups: { admins: { administers: true } }
  users: { ada: { name: Ada Lovelace, mail: ada@example.com, groups: [admins] } }
minio: { login: { hostName: minio.$SITE.homelab.internal, admins: [admins] } }

harbor:
  hostName: registry.$SITE.homelab.internal
  use: { cache: harbor-cache }
  login: { admins: [admins] }
  projects: { apps: {} }
  robots: { ci: { projects: [apps], push: true } }
  replication: { reach: { network: overlay, port: 30050 }, hostName: images.$SITE.homelab.internal }
argocd:
  service: argo-cd
  hostName: argocd.$SITE.homelab.internal
  use: { cache: argo-cache }
  replicas: 2
  login: { admins: [admins] }
  repositories: { apps: { url: "git@github.com:example/apps.git", deployKey: appsKey, layers: [platform, apps] } }

monitoring:
  grafana: { login: { admins: [admins] } }
  history:
    exchange: { sites: [$OTHER], reach: { network: overlay, port: 30042 }, hostName: thanos.$SITE.homelab.internal }
loki: {}
tempo: {}
alloy: { traces: true }
proxmox-exporter: { hosts: [pve.$SITE.homelab.internal], token: proxmoxMetricsToken }
smartctl-exporter: {}
ups-exporter: { server: nas.$SITE.homelab.internal }

reloader: { namespaces: [reader] }
nvidia-device-plugin: {}
system-upgrade-controller: { window: { days: [sunday], from: "02:00", until: "05:00" } }
litmus: { experiments: { lose-a-pod: { fault: pod, workloads: [cert-manager/deployment/cert-manager] } } }

mail-server:
  {
    service: external,
    provides: mail,
    host: smtp.example.com,
    from: homelab@example.com,
    user: homelab,
    password: mailPassword,
  }
home-assistant: { route: { host: assistant.$SITE.homelab.internal } }
immich: { library: { size: 100Gi }, use: { cache: valkey }, route: { host: photos.$SITE.homelab.internal } }
pihole:
  password: piholePassword
  upstreams: [9.9.9.9]
  address: { pool: private, address: $NET.213 }
  route: { host: pihole.$SITE.homelab.internal }
filebrowser: { password: filesPassword, route: { host: files.$SITE.homelab.internal } }
nginx-proxy-manager:
  admin: { email: me@example.com, password: proxyPassword }
  address: { pool: private, address: $NET.214 }
beszel: { admin: { email: me@example.com, password: beszelPassword }, route: { host: beszel.$SITE.homelab.internal } }
shop:
  service: laravel
  image: ghcr.io/example/shop:1.4.2
  key: shopKey
  database: shop
  route: { host: shop.$SITE.homelab.internal }
wiki: { service: app, image: "ghcr.io/example/wiki:2.5.0", port: 3000, route: { host: wiki.$SITE.homelab.internal } }
reader:
  service: own
  manifests: reader.yaml
  claims:
    database: { postgres: { database: reader } }
    admin: { mountedSecrets: { path: apps/reader, files: { admin-password: password } } }
    login: { syncedSecrets: { path: apps/reader-login, keys: { client-secret: secret } } }
