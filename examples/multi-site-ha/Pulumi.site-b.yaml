# yaml-language-server: $schema=../../schemas/site.json
# What is at site-b. Facts that both sites share stand in Pulumi.yaml.
config:
  isthmus:site:
    networks:
      management: { cidr: 10.1.10.0/24, gateway: 10.1.10.1, dns: [10.1.10.1] }
      apps: { cidr: 10.1.20.0/24, gateway: 10.1.20.1, dns: [10.1.20.1] }
    hosts:
      pve-b-1: { address: 10.1.10.11, cores: 8, memory: 32Gi }
      pve-b-2: { address: 10.1.10.12, cores: 8, memory: 32Gi }
      pve-b-3: { address: 10.1.10.13, cores: 8, memory: 32Gi }
      pve-b-4: { address: 10.1.10.14, cores: 8, memory: 32Gi }
    proxmox:
      api:
        endpoint: https://pve.site-b.home.arpa:8006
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
    secretsFile: secrets/site-b.yaml
    nodes:
      k3s-b-server-1:
        role: server
        address: 10.1.20.20
        overlay: 10.147.17.20
        vm: { host: pve-b-1, id: 2120, cores: 2, memory: 4Gi, disk: 40Gi }
      k3s-b-server-2:
        role: server
        address: 10.1.20.23
        overlay: 10.147.17.23
        vm: { host: pve-b-2, id: 2123, cores: 2, memory: 4Gi, disk: 40Gi }
      k3s-b-server-3:
        role: server
        address: 10.1.20.24
        overlay: 10.147.17.24
        vm: { host: pve-b-3, id: 2124, cores: 2, memory: 4Gi, disk: 40Gi }
      k3s-b-agent-1:
        role: agent
        address: 10.1.20.21
        overlay: 10.147.17.21
        vm: { host: pve-b-1, id: 2121, cores: 2, memory: 8Gi, disk: 60Gi, data: { size: 400Gi, mountPath: /var/lib/rancher/k3s/storage } }
      k3s-b-agent-2:
        role: agent
        address: 10.1.20.22
        overlay: 10.147.17.22
        vm: { host: pve-b-2, id: 2122, cores: 2, memory: 8Gi, disk: 60Gi, data: { size: 400Gi, mountPath: /var/lib/rancher/k3s/storage } }
      k3s-b-agent-3:
        role: agent
        address: 10.1.20.26
        overlay: 10.147.17.26
        vm: { host: pve-b-3, id: 2126, cores: 2, memory: 8Gi, disk: 60Gi, data: { size: 400Gi, mountPath: /var/lib/rancher/k3s/storage } }
      k3s-b-agent-4:
        role: agent
        address: 10.1.20.27
        overlay: 10.147.17.27
        vm: { host: pve-b-4, id: 2127, cores: 2, memory: 8Gi, disk: 60Gi, data: { size: 400Gi, mountPath: /var/lib/rancher/k3s/storage } }
    kubernetes:
      version: v1.34.9+k3s1
      # Traefik is this program's; ServiceLB and local storage are k3s' own.
      disable: [traefik]
      api: { kind: kube-vip, address: 10.1.20.5 }
      clusterCidr: 10.44.0.0/16
      serviceCidr: 10.45.0.0/16
      snapshots:
        s3: { endpoint: s3.eu-central-003.backblazeb2.com, region: eu-central-003, bucket: homelab-etcd, folder: site-b }
      registries:
        # This site's Harbor, then the other one's, then GitHub itself.
        mirrors: { ghcr.io: ["https://registry.site-b.example.com", "https://registry.site-a.example.com"] }
        rewrites: { ghcr.io: { ^(.*)$: ghcr.io/$1 } }
        # Copy the passwords from each site's Secret harbor-robots once Harbor runs; until then, nodes fall back to ghcr.io.
        logins:
          registry.site-a.example.com: { username: robot$nodes, password: registryPasswordA }
          registry.site-b.example.com: { username: robot$nodes, password: registryPasswordB }
    # The router knows what its DHCP server calls everything else.
    forwards: { lan.site-b.home.arpa: [10.1.20.1] }
    services:
      # In place of Flannel, which site A keeps.
      calico: {}
      cert-manager:
        acme:
          email: admin@example.com
          cloudflare: { zones: [example.com], token: cloudflareToken }
      # Public names with addresses of the overlay: every browser trusts them, and nobody else reaches them.
      traefik:
        exposure: public
        authentication: by-backends
      # Backups of this site are kept by the other one.
      offsite: { peer: site-a }
      minio:
        members: 4
        drivesPerMember: 1
        parity: 2
        size: 100Gi
        drives: local-path
        reach: { network: overlay, port: 30010 }
        hostName: s3.site-b.home.arpa
      vault:
        voters: 3
        unseal: cluster
        reach: { network: overlay, port: 30020 }
        hostName: vault.site-b.home.arpa
      cloudnative-pg:
        clusters:
          main: { instances: 3, size: 10Gi }
          copy-of-site-a: { instances: 1, size: 10Gi, follows: { site: site-a, cluster: main } }
      monitoring:
        size: 50Gi
        grafana: { hostName: grafana.site-b.example.com, exposure: public }
        federation: { reach: { network: overlay, port: 30030 }, hostName: metrics.site-b.home.arpa }
        sites: [site-a]
        history:
          exchange:
            { sites: [site-a], reach: { network: overlay, port: 30042 }, hostName: thanos.site-b.home.arpa }
        values: { kube-prometheus-stack: { grafana: { envFromSecret: logs-of-site-a } } }
      logs-in-grafana:
        service: own
        namespace: monitoring
        manifests: apps/logs-in-grafana-of-site-b.yaml
        secrets: { logs-of-site-a: { LOGS_PASSWORD: logsPassword } }
      # Alloy's logs come to Loki encrypted.
      linkerd: {}
      loki:
        service: own
        manifests: apps/loki.yaml
        admit: [alloy, monitoring]
        claims:
          encrypted: { mesh: {} }
          # Logs of this site are at the other one, too.
          bucket: { objectStore: { bucket: logs-of-site-b, alsoAt: [site-a] } }
          web:
            { ingress/public: { host: logs.site-b.example.com, hasLogin: true, backend: { service: loki, port: door } } }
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
      site-a-from-here:
        service: own
        manifests: apps/site-a-from-here.yaml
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
        leadsTo: [10.147.17.20, 10.147.17.21, 10.147.17.22]

      valkey: {}
      argocd:
        service: argo-cd
        use: { cache: valkey }
        hostName: argocd.site-b.example.com
        exposure: public
        repositories: { apps: { url: "https://github.com/example/k8s-apps.git", layers: [apps] } }

      harbor-cache: { service: valkey }
      harbor:
        use: { cache: harbor-cache }
        hostName: registry.site-b.example.com
        aliases: [registry.example.com]
        exposure: public
        caches: [ghcr.io]
        projects: { apps: { quota: 100Gi } }
        robots: { ci: { projects: [apps], push: true }, nodes: {} }
        replication: { reach: { network: overlay, port: 30050 }, hostName: images.site-b.home.arpa }
        follows: { site: site-a }
    promises:
      kubernetes: [node, host, link]
      vault: [node, link]
      monitoring: { power: 15m }
