# yaml-language-server: $schema=../../schemas/site.json
config:
  isthmus:site:
    networks:
      lan: { cidr: 192.168.1.0/24, gateway: 192.168.1.254, dns: [192.168.1.254] }
    ssh: { privateKey: sshKey }
    prepare: {}
    nodes:
      desktop-1:
        role: server
        address: 192.168.1.11
        overlay: 100.64.0.11
        machine:
          architecture: amd64
          cores: 8
          memory: 16Gi
          disk: 500Gi
          hostKey: &key ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z
      desktop-2:
        role: agent
        address: 192.168.1.12
        overlay: 100.64.0.12
        machine: { architecture: amd64, cores: 8, memory: 16Gi, disk: 500Gi, hostKey: *key }
      desktop-3:
        role: agent
        address: 192.168.1.13
        overlay: 100.64.0.13
        machine: { architecture: amd64, cores: 8, memory: 16Gi, disk: 500Gi, hostKey: *key }
      desktop-db:
        role: agent
        address: 192.168.1.14
        overlay: 100.64.0.14
        labels: { app-type: db }
        taints: [{ key: app-type, value: db, effect: NoSchedule }]
        machine: { architecture: amd64, cores: 8, memory: 16Gi, disk: 500Gi, hostKey: *key }
    workloadsOnServers: false
    # SSH and the Kubernetes API answer on the tailnet alone, which the desktops join by themselves.
    firewall: { management: overlay }
    kubernetes:
      api: { kind: kube-vip, address: 192.168.1.5 }
      disable: [servicelb, traefik]
      snapshots:
        s3:
          { endpoint: s3.eu-central-003.backblazeb2.com, region: eu-central-003, bucket: etcd-snapshots, folder: desktops }
    pools:
      public: 192.168.1.200-192.168.1.200
    services:
      metallb: {}
      cert-manager:
        acme: { email: admin@example.com, cloudflare: { zones: [example.com], token: cloudflareToken } }
      # The router forwards ports 80 and 443 to this address, and nothing else.
      traefik-public:
        service: traefik
        exposure: public
        pool: public
        address: 192.168.1.200
        daemonSet: true
        rateLimit: { average: 50, burst: 100 }
        authentication: by-backends
      traefik-private: { service: traefik, exposure: private, overlay: { port: 30043 } }
      nfs:
        shares: { files: { server: 192.168.1.20, path: /srv/files } }
        backedUpBy: snapshots of the NAS
      offsite:
        endpoint: https://s3.eu-central-003.backblazeb2.com
        region: eu-central-003
        bucket: desktops-backups
        accessKey: b2Key
        secretKey: b2Secret
      mysql:
        service: mariadb
        size: 50Gi
        memory: 2Gi
        backup: { at: "02:00", keep: 56d, test: {} }
        placement: { required: { app-type: db }, tolerations: [{ key: app-type, value: db, effect: NoSchedule }] }
      shop:
        service: laravel
        image: ghcr.io/example/shop:1.4.2
        user: 1000
        key: shopKey
        database: shop
        replicas: 3
        uploads: { size: 100Gi }
        route:
          host: shop.example.com
          aliases: [tenant1.example.com, tenant2.example.com]
          exposure: public
          hasLogin: true
      loki: { store: volume, size: 50Gi }
      alloy: {}
      monitoring:
        retention: 30d
        size: 50Gi
        grafana: { hostName: monitoring.desktops.home.arpa }
        alerts: { discord: discordWebhook }
      watched:
        service: own
        manifests: apps/watched.yaml
        claims:
          alerts:
            metrics:
              alerts:
                - { alert: DesktopDown, expr: 'up{job="node-exporter"} == 0', for: 2m, severity: critical, summary: A desktop does not answer }
                - alert: LowMemory
                  expr: node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0.2
                  summary: A desktop has less than 20 % of its memory left
                - alert: LowDisk
                  expr: node_filesystem_avail_bytes{mountpoint="/"} / node_filesystem_size_bytes{mountpoint="/"} < 0.15
                  summary: A desktop has less than 15 % of its disk left
                - { alert: FailedPods, expr: 'sum(kube_pod_status_phase{phase="Failed"}) > 0', summary: Pods have failed }
                - alert: SlowResponses
                  expr: histogram_quantile(0.95, sum by (le) (rate(traefik_service_request_duration_seconds_bucket[5m]))) > 2
                  summary: One in twenty requests takes longer than 2 s
                - { alert: MySQLDown, expr: mysql_up == 0 or absent(mysql_up), for: 30s, severity: critical, summary: MySQL does not answer }
