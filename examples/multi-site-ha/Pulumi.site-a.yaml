# yaml-language-server: $schema=../../schemas/site.json
# What is at site-a. Facts that both sites share stand in Pulumi.yaml.
config:
  isthmus:site:
    networks:
      management: { cidr: 10.0.10.0/24, gateway: 10.0.10.1, dns: [10.0.10.1] }
      apps: { cidr: 10.0.20.0/24, gateway: 10.0.20.1, dns: [10.0.20.1] }
    hosts:
      pve-a-1: { address: 10.0.10.11, cores: 8, memory: 32Gi }
      pve-a-2: { address: 10.0.10.12, cores: 8, memory: 32Gi }
      pve-a-3: { address: 10.0.10.13, cores: 8, memory: 32Gi }
      pve-a-4: { address: 10.0.10.14, cores: 8, memory: 32Gi }
    proxmox:
      api:
        endpoint: https://pve.site-a.home.arpa:8006
        token: { id: isthmus@pve!isthmus, secret: proxmoxToken }
      ssh: { user: isthmus, privateKey: proxmoxSshKey }
      pool: isthmus
      vlan: 20
      image:
        url: https://cloud.debian.org/images/cloud/trixie/20261001-2618/debian-13-genericcloud-amd64-20261001-2618.qcow2
        checksum: sha512:f46f0671a6e5bdec5291ab8972bae2f10e5408c2f64a74078f11efc2f06a436a9d0313ed50e0472542eeabf780e9f7c792ac0a314c6c20507fcd9fd81b468c3d
      admin:
        # Your own public key; its private half is the secret sshKey.
        authorizedKeys:
          [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z replace-me@your-computer]
    ssh: { privateKey: sshKey }
    # Encrypted by SOPS. Replace it with your own: nobody has the key of this one.
    secretsFile: secrets/site-a.yaml
    nodes:
      k3s-a-server-1:
        role: server
        address: 10.0.20.10
        overlay: 10.147.17.10
        vm: { host: pve-a-1, id: 2010, cores: 2, memory: 4Gi, disk: 40Gi }
      k3s-a-server-2:
        role: server
        address: 10.0.20.13
        overlay: 10.147.17.13
        vm: { host: pve-a-2, id: 2013, cores: 2, memory: 4Gi, disk: 40Gi }
      k3s-a-server-3:
        role: server
        address: 10.0.20.14
        overlay: 10.147.17.14
        vm: { host: pve-a-3, id: 2014, cores: 2, memory: 4Gi, disk: 40Gi }
      k3s-a-agent-1:
        role: agent
        address: 10.0.20.11
        overlay: 10.147.17.11
        vm: { host: pve-a-1, id: 2011, cores: 2, memory: 8Gi, disk: 60Gi, data: { size: 400Gi, mountPath: /var/lib/rancher/k3s/storage } }
      k3s-a-agent-2:
        role: agent
        address: 10.0.20.12
        overlay: 10.147.17.12
        vm: { host: pve-a-2, id: 2012, cores: 2, memory: 8Gi, disk: 60Gi, data: { size: 400Gi, mountPath: /var/lib/rancher/k3s/storage } }
      k3s-a-agent-3:
        role: agent
        address: 10.0.20.16
        overlay: 10.147.17.16
        vm: { host: pve-a-3, id: 2016, cores: 2, memory: 8Gi, disk: 60Gi, data: { size: 400Gi, mountPath: /var/lib/rancher/k3s/storage } }
      k3s-a-agent-4:
        role: agent
        address: 10.0.20.17
        overlay: 10.147.17.17
        vm: { host: pve-a-4, id: 2017, cores: 2, memory: 8Gi, disk: 60Gi, data: { size: 400Gi, mountPath: /var/lib/rancher/k3s/storage } }
    kubernetes:
      version: v1.34.9+k3s1
      # Traefik is this program's; ServiceLB, local storage and Flannel are k3s' own.
      disable: [traefik]
      api: { kind: kube-vip, address: 10.0.20.5 }
      clusterCidr: 10.42.0.0/16
      serviceCidr: 10.43.0.0/16
      snapshots:
        s3: { endpoint: s3.eu-central-003.backblazeb2.com, region: eu-central-003, bucket: homelab-etcd, folder: site-a }
      registries:
        # This site's Harbor, then the other one's, then GitHub itself.
        mirrors: { ghcr.io: ["https://registry.site-a.example.com", "https://registry.site-b.example.com"] }
        rewrites: { ghcr.io: { ^(.*)$: ghcr.io/$1 } }
        # Copy the passwords from each site's Secret harbor-robots once Harbor runs; until then, nodes fall back to ghcr.io.
        logins:
          registry.site-a.example.com: { username: robot$nodes, password: registryPasswordA }
          registry.site-b.example.com: { username: robot$nodes, password: registryPasswordB }
    # The router knows what its DHCP server calls everything else.
    forwards: { lan.site-a.home.arpa: [10.0.20.1] }
    services:
      cert-manager:
        acme:
          email: admin@example.com
          cloudflare: { zones: [example.com], token: cloudflareToken }
      # Public names with addresses of the overlay: every browser trusts them, and nobody else reaches them.
      traefik:
        exposure: public
        authentication: by-backends
      # Backups of this site are kept by the other one.
      offsite: { peer: site-b }
      minio:
        members: 4
        drivesPerMember: 1
        parity: 2
        size: 100Gi
        drives: local-path
        reach: { network: overlay, port: 30010 }
        hostName: s3.site-a.home.arpa
      vault:
        voters: 3
        unseal: cluster
        reach: { network: overlay, port: 30020 }
        hostName: vault.site-a.home.arpa
      cloudnative-pg:
        clusters: { main: { instances: 3, size: 10Gi } }
      monitoring:
        size: 50Gi
        grafana: { hostName: grafana.site-a.example.com, exposure: public }
        federation: { reach: { network: overlay, port: 30030 }, hostName: metrics.site-a.home.arpa }
        sites: [site-b]
        history:
          exchange:
            { sites: [site-b], reach: { network: overlay, port: 30042 }, hostName: thanos.site-a.home.arpa }
        values: { kube-prometheus-stack: { grafana: { envFromSecret: logs-of-site-b } } }
      logs-in-grafana:
        service: own
        namespace: monitoring
        manifests: apps/logs-in-grafana-of-site-a.yaml
        secrets: { logs-of-site-b: { LOGS_PASSWORD: logsPassword } }
      # Alloy's logs come to Loki encrypted.
      linkerd: {}
      loki:
        service: own
        manifests: apps/loki.yaml
        admit: [alloy, monitoring]
        claims:
          encrypted: { mesh: {} }
          # Logs of this site are at the other one, too.
          bucket: { objectStore: { bucket: logs-of-site-a, alsoAt: [site-b] } }
          web:
            { ingress/public: { host: logs.site-a.example.com, hasLogin: true, backend: { service: loki, port: door } } }
        secrets: { loki-users: { users: logsUsers } }
        backup: { none: logs are in the bucket }
      alloy:
        service: own
        manifests: apps/alloy.yaml
        podSecurity: privileged
        claims: { encrypted: { mesh: {} } }
        privileges:
          hostAccess:
            - pods: alloy
              has:
                - hostPath /etc/machine-id read-only
                - hostPath /var/log/journal read-only
                - capability DAC_READ_SEARCH
              why: it reads the journals of the nodes, which belong to root

      prober: { service: own, manifests: apps/prober.yaml, admit: [monitoring] }
      site-b-from-here:
        service: own
        manifests: apps/site-b-from-here.yaml
        claims:
          measured:
            metrics:
              alerts:
                - alert: SiteHealthLost
                  expr: probe_success{job="site-health"} == 0
                  summary: "{{ $labels.instance }} does not answer from here"
                - alert: VaultLeaderChanged
                  expr: kube_endpoint_address{endpoint="vault-active"} unless kube_endpoint_address{endpoint="vault-active"} offset 5m
                  for: 1m
                  summary: Another server leads Vault
                - alert: MinIOHealingActive
                  expr: minio_heal_objects_heal_total > 1000
                  for: 30m
                  summary: MinIO heals what it missed

      external-dns:
        cloudflare: { zones: [example.com], token: cloudflareToken }
        # Whoever is on the overlay reaches the site by these names.
        leadsTo: [10.147.17.10, 10.147.17.11, 10.147.17.12]

      valkey: {}
      argocd:
        service: argo-cd
        use: { cache: valkey }
        hostName: argocd.site-a.example.com
        exposure: public
        repositories: { apps: { url: "https://github.com/example/k8s-apps.git", layers: [apps] } }

      harbor-cache: { service: valkey }
      harbor:
        use: { cache: harbor-cache }
        hostName: registry.site-a.example.com
        aliases: [registry.example.com]
        exposure: public
        caches: [ghcr.io]
        projects: { apps: { quota: 100Gi } }
        robots: { ci: { projects: [apps], push: true }, nodes: {} }
        replication: { reach: { network: overlay, port: 30050 }, hostName: images.site-a.home.arpa }

      # It powers nothing off: a node is drained, and site B is lost only to the pods that are named.
      litmus:
        experiments:
          one-pod: { fault: pod, workloads: [monitoring/deployment/monitoring-kube-state-metrics] }
          one-node: { fault: node, node: k3s-a-agent-1 }
          slow-link: { fault: link, site: site-b, workloads: [monitoring/statefulset/prometheus-monitoring-prometheus] }
          site-b-gone:
            fault: site
            site: site-b
            lasts: 10m
            workloads: [monitoring/statefulset/prometheus-monitoring-prometheus]
    promises:
      kubernetes: [node, host, link]
      vault: [node, link]
      monitoring: { power: 15m }
