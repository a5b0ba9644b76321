# yaml-language-server: $schema=../../schemas/site.json
config:
  isthmus:site:
    networks:
      # Hypervisors, and what administrators look at.
      management: { cidr: 10.0.10.0/24, gateway: 10.0.10.1, dns: [10.0.10.1], vlan: 10 }
      # The cluster and what it serves.
      apps: { cidr: 10.0.20.0/24, gateway: 10.0.20.1, dns: [10.0.20.1], vlan: 20 }
    hosts:
      pve-1: { address: 10.0.10.11, cores: 8, memory: 32Gi }
      pve-2: { address: 10.0.10.12, cores: 8, memory: 32Gi }
      pve-3: { address: 10.0.10.13, cores: 8, memory: 32Gi }
    proxmox:
      api:
        endpoint: https://pve.home.home.arpa:8006
        token: { id: isthmus@pve!isthmus, secret: proxmoxToken }
      ssh: { user: isthmus, privateKey: proxmoxSshKey }
      pool: isthmus
      backup: { storage: pbs, standsAt: home, keep: { daily: 7, weekly: 4, monthly: 3 } }
      snapshotBeforeUpdate: true
      image:
        url: https://cloud-images.ubuntu.com/releases/noble/release-20261017/ubuntu-24.04-server-cloudimg-amd64.img
        checksum: sha256:04e8f2461a16a44e78a370284471f29616cdd9baf1893df25807b71f985b6c94
      admin:
        # Your own public key; its private half is the secret sshKey.
        authorizedKeys:
          [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z replace-me@your-computer]
    ssh: { privateKey: sshKey }
    nodes:
      k8s-master-1:
        role: server
        address: 10.0.20.11
        vm: { host: pve-1, id: 2011, cores: 2, memory: 4Gi, disk: 40Gi }
      k8s-worker-2:
        role: agent
        address: 10.0.20.12
        alsoIn: [{ network: management, address: 10.0.10.22 }]
        vm: { host: pve-2, id: 2012, cores: 4, memory: 4Gi, disk: 80Gi }
      k8s-worker-3:
        role: agent
        address: 10.0.20.13
        alsoIn: [{ network: management, address: 10.0.10.23 }]
        vm: { host: pve-3, id: 2013, cores: 4, memory: 4Gi, disk: 80Gi }
    kubernetes:
      version: v1.34.9+k3s1
      api: { kind: kube-vip, address: 10.0.20.5 }
      clusterCidr: 192.168.0.0/16
      serviceCidr: 10.96.0.0/12
      # etcd's snapshots outlive the only server.
      snapshots:
        s3: { endpoint: "nas.home.arpa:9000", bucket: etcd, folder: home, atThisSite: true }
    pools:
      apps: 10.0.20.200-10.0.20.219
      management: 10.0.10.200-10.0.10.209
    services:
      calico: {}
      metallb: {}
      cert-manager: {}
      traefik: { exposure: private, pool: management, address: 10.0.10.200 }
      # The NAS keeps logs and etcd's snapshots in buckets, and shares films by NFS.
      nas-files: { service: external, provides: sharedVolumes, storageClass: nas, backedUpBy: snapshots of the NAS }
      nas:
        service: external
        provides: objectStore
        endpoint: https://nas.home.arpa:9000
        buckets: { loki: { accessKey: nasLokiKey, secretKey: nasLokiSecret } }
      vault:
        voters: 1
        reach: { pool: management, address: 10.0.10.201 }
        hostName: vault.home.home.arpa
      monitoring:
        retention: 14d
        memory: 640Mi
        grafana: { hostName: grafana.home.home.arpa }
        values:
          kube-prometheus-stack:
            grafana:
              grafana.ini:
                # Grafana is the first that is traced.
                tracing.opentelemetry.otlp: { address: "jaeger.tracing.svc:4317", propagation: w3c }
      loki: { memory: 256Mi }
      alloy: {}
      tracing:
        service: own
        manifests: apps/jaeger.yaml
        admit: [monitoring]
        claims: { collector: { nodePort: { network: site, port: 30043, hostName: traces.home.home.arpa } } }
        backup: { none: traces are forgotten after a week }
      traces:
        service: external
        provides: traces
        otlp: http://jaeger.tracing.svc:4318
        query: http://jaeger.tracing.svc:16686
        api: jaeger
      proxmox-exporter:
        service: own
        manifests: apps/proxmox-exporter.yaml
        admit: [monitoring]
        secrets: { proxmox-token: { value: proxmoxMetricsToken } }
        claims:
          measured:
            metrics:
              alerts:
                - alert: ProxmoxHostDown
                  expr: 'pve_up{id=~"node/.*"} == 0'
                  severity: critical
                  summary: "{{ $labels.id }} is not in the Proxmox cluster"
              dashboards:
                proxmox:
                  title: Proxmox
                  uid: proxmox
                  time: { from: now-24h, to: now }
                  panels:
                    - title: Up
                      type: stat
                      gridPos: { x: 0, y: 0, w: 24, h: 4 }
                      targets: [{ expr: pve_up, legendFormat: "{{id}}", instant: true }]
                    - title: CPU
                      type: timeseries
                      gridPos: { x: 0, y: 4, w: 12, h: 9 }
                      fieldConfig: { defaults: { unit: percentunit } }
                      targets: [{ expr: pve_cpu_usage_ratio, legendFormat: "{{id}}" }]
                    - title: Memory
                      type: timeseries
                      gridPos: { x: 12, y: 4, w: 12, h: 9 }
                      fieldConfig: { defaults: { unit: percentunit } }
                      targets: [{ expr: pve_memory_usage_bytes / pve_memory_size_bytes, legendFormat: "{{id}}" }]
                    - title: Storage
                      type: bargauge
                      gridPos: { x: 0, y: 13, w: 24, h: 7 }
                      fieldConfig: { defaults: { unit: percentunit, min: 0, max: 1 } }
                      targets:
                        - expr: 'pve_disk_usage_bytes{id=~"storage/.*"} / pve_disk_size_bytes'
                          legendFormat: "{{id}}"
                          instant: true
      jellyfin:
        service: own
        manifests: apps/jellyfin.yaml
        claims:
          web:
            { ingress/private: { host: films.home.home.arpa, hasLogin: true, backend: { service: jellyfin, port: 80 } } }
