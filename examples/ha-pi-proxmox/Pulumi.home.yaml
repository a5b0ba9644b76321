# yaml-language-server: $schema=../../schemas/site.json
config:
  isthmus:site:
    networks:
      # Machines, and what only the house reaches.
      private: { cidr: 10.0.20.0/24, gateway: 10.0.20.1, dns: [10.0.20.1], vlan: 20 }
      # What the firewall lets the internet reach.
      public: { cidr: 10.0.30.0/24, vlan: 30 }
    hosts:
      pve-1: { address: 10.0.20.31, cores: 16, memory: 64Gi }
      pve-2: { address: 10.0.20.32, cores: 16, memory: 64Gi }
      pve-3: { address: 10.0.20.33, cores: 16, memory: 64Gi }
    proxmox:
      api:
        endpoint: https://pve.home.home.arpa:8006
        token: { id: isthmus@pve!isthmus, secret: proxmoxToken }
      ssh: { user: isthmus, privateKey: proxmoxSshKey }
      pool: isthmus
      image:
        url: https://cloud.debian.org/images/cloud/trixie/20261001-2618/debian-13-genericcloud-amd64-20261001-2618.qcow2
        checksum: sha512:f46f0671a6e5bdec5291ab8972bae2f10e5408c2f64a74078f11efc2f06a436a9d0313ed50e0472542eeabf780e9f7c792ac0a314c6c20507fcd9fd81b468c3d
      admin:
        # Your own public key; its private half is the secret sshKey.
        authorizedKeys:
          [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z replace-me@your-computer]
    ssh: { privateKey: sshKey }
    nodes:
      pi-server-1:
        role: server
        address: 10.0.20.11
        machine: { board: raspberry-pi-4-8gb, disk: 120Gi, hostKey: &key ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z }
      pi-server-2:
        role: server
        address: 10.0.20.12
        machine: { board: raspberry-pi-4-8gb, disk: 120Gi, hostKey: *key }
      pi-server-3:
        role: server
        address: 10.0.20.13
        machine: { board: raspberry-pi-4-8gb, disk: 120Gi, hostKey: *key }
      pi-worker-1:
        role: agent
        address: 10.0.20.21
        alsoIn: [{ network: public, address: 10.0.30.21 }]
        machine: { board: raspberry-pi-4-8gb, disk: 120Gi, data: { size: 900Gi, tags: [nvme] }, hostKey: *key }
      pi-worker-2:
        role: agent
        address: 10.0.20.22
        alsoIn: [{ network: public, address: 10.0.30.22 }]
        machine: { board: raspberry-pi-4-8gb, disk: 120Gi, data: { size: 900Gi, tags: [nvme] }, hostKey: *key }
      pi-worker-3:
        role: agent
        address: 10.0.20.23
        alsoIn: [{ network: public, address: 10.0.30.23 }]
        machine: { board: raspberry-pi-4-8gb, disk: 120Gi, data: { size: 900Gi, tags: [nvme] }, hostKey: *key }
      pi-worker-4:
        role: agent
        address: 10.0.20.24
        alsoIn: [{ network: public, address: 10.0.30.24 }]
        machine: { board: raspberry-pi-4-8gb, disk: 120Gi, data: { size: 900Gi, tags: [nvme] }, hostKey: *key }
      vm-worker-1:
        role: agent
        address: 10.0.20.41
        alsoIn: [{ network: public, address: 10.0.30.41 }]
        vm: { host: pve-1, id: 2041, cores: 8, memory: 32Gi, disk: 80Gi, data: { size: 900Gi, tags: [nvme] } }
      vm-worker-2:
        role: agent
        address: 10.0.20.42
        alsoIn: [{ network: public, address: 10.0.30.42 }]
        vm: { host: pve-2, id: 2042, cores: 8, memory: 32Gi, disk: 80Gi, data: { size: 900Gi, tags: [nvme] } }
      vm-worker-3:
        role: agent
        address: 10.0.20.43
        alsoIn: [{ network: public, address: 10.0.30.43 }]
        vm: { host: pve-3, id: 2043, cores: 8, memory: 32Gi, disk: 80Gi, data: { size: 900Gi, tags: [nvme] } }
      # Desktops with graphics processors, which VMs do not have.
      desktop-1:
        role: agent
        address: 10.0.20.51
        labels: { nvidia.com/gpu.present: "true" }
        machine: { architecture: amd64, cores: 8, memory: 32Gi, disk: 400Gi, hostKey: *key }
      desktop-2:
        role: agent
        address: 10.0.20.52
        labels: { nvidia.com/gpu.present: "true" }
        machine: { architecture: amd64, cores: 8, memory: 32Gi, disk: 400Gi, hostKey: *key }
    kubernetes:
      version: v1.34.9+k3s1
      # Longhorn's StorageClass is the default one.
      disable: [servicelb, traefik, local-storage]
      api: { kind: kube-vip, address: 10.0.20.5 }
      clusterCidr: 10.42.0.0/16
      serviceCidr: 10.43.0.0/16
      snapshots:
        s3: { endpoint: "truenas.home.arpa:9000", bucket: etcd, folder: home, atThisSite: true }
    pools:
      public: 10.0.30.200-10.0.30.209
      private: 10.0.20.200-10.0.20.219
    services:
      metallb:
        pools:
          # Public addresses go to those who ask for one by name. The first name is the VLAN's on a Raspberry Pi, the second a VM's card.
          public: { autoAssign: false, interfaces: [eth0.30, eth1] }
          private: { interfaces: [eth0] }
      cert-manager:
        acme:
          email: admin@example.com
          cloudflare: { zones: [example.com], token: cloudflareToken }
      traefik-public:
        service: traefik
        exposure: public
        pool: public
        address: 10.0.30.200
        rateLimit: { average: 50, burst: 100 }
        authentication: { forwardTo: "http://authentik-server.authentik.svc/outpost.goauthentik.io/auth/traefik" }
      traefik-private:
        service: traefik
        exposure: private
        plainIngress: false
        pool: private
        address: 10.0.20.200
        # Longhorn's UI has no login of its own.
        authentication: { forwardTo: "http://authentik-server.authentik.svc/outpost.goauthentik.io/auth/traefik" }

      # TrueNAS takes backups and logs in buckets, and shares films by NFS.
      offsite:
        endpoint: https://truenas.home.arpa:9000
        bucket: backups
        accessKey: truenasKey
        secretKey: truenasSecret
        place: TrueNAS in the rack
        atThisSite: true
      truenas:
        service: external
        provides: objectStore
        endpoint: https://truenas.home.arpa:9000
        standsAt: home
        buckets: { loki: { accessKey: truenasKey, secretKey: truenasSecret } }
      etcd-restore-test: { accessKey: truenasKey, secretKey: truenasSecret }
      longhorn:
        replicas: 3
        disks: [nvme]
        backups: { at: 01:00, keep: 30 }
        ui: { hostName: longhorn.home.home.arpa }
      cloudnative-pg:
        clusters:
          main: { instances: 3, size: 20Gi, backup: { at: "02:00", keep: 30d, test: {} } }
      vault:
        voters: 3
        # It opens by itself after a power cut.
        unseal: cluster
        # To TrueNAS, encrypted as it keeps itself.
        snapshots: { every: 1d, keep: 30, test: {} }
        reach: { pool: private, address: 10.0.20.201 }
        hostName: vault.home.home.arpa
      monitoring:
        retention: 30d
        size: 50Gi
        grafana: { hostName: grafana.example.com, exposure: public, login: { admins: [admins], editors: [family] } }
        alerts: { discord: discordWebhook }
      loki: { memory: 256Mi }
      alloy: {}

      # One account for everything.
      authentik:
        hostName: auth.example.com
        exposure: public
        groups: { admins: { administers: true }, family: {} }
        users:
          ada: { name: Ada Lovelace, mail: ada@example.com, groups: [admins, family] }
        applications:
          vault:
            redirectUris:
              ["https://vault.home.home.arpa:8200/ui/vault/auth/oidc/oidc/callback", "http://localhost:8250/oidc/callback"]
        access: { vault: [admins] }
        # Traefik asks here before applications without a login of their own.
        guards: { auth.example.com: {}, auth.home.home.arpa: { groups: [admins] } }

      # Secrets out of Vault: as Kubernetes Secrets, and as files.
      external-secrets: {}
      secrets-store-csi: {}

      # Layer 0, the cluster and Argo CD itself, is this program's. What is beside the platform comes from Git, one layer after the other.
      valkey: {}
      argocd:
        service: argo-cd
        hostName: argocd.home.home.arpa
        replicas: 2
        login: { admins: [admins] }
        repositories:
          apps:
            url: https://github.com/example/infra-apps.git
            layers: [cluster-init-apps, cluster-critical-apps, cluster-platform-apps, cluster-apps]

      external-dns:
        cloudflare: { zones: [example.com], token: cloudflareToken }
        # The firewall keeps this name at the address that the provider gave it.
        leadsTo: home.example.com

      nfs:
        shares: { truenas: { server: truenas.home.arpa, path: /mnt/tank/media, version: "4.2" } }
        backedUpBy: snapshots of TrueNAS
      jellyfin:
        service: own
        manifests: apps/jellyfin.yaml
        claims:
          web:
            { ingress/public: { host: films.example.com, hasLogin: false, backend: { service: jellyfin, port: 80 } } }
      nvidia-device-plugin: {}
      models: { service: own, manifests: apps/models.yaml }
      # What applications say to one another is encrypted.
      linkerd: {}
      reader:
        service: own
        manifests: apps/reader.yaml
        # Nobody but the ingress comes to it.
        admit: []
        claims:
          database: { postgres: { database: reader } }
          encrypted: { mesh: {} }
          admin: { mountedSecrets: { path: apps/reader/admin, files: { admin-password: password } } }
          login: { syncedSecrets: { path: apps/reader/login, keys: { client-secret: client-secret } } }
          web: { ingress/public: { host: news.example.com, hasLogin: true, backend: { service: reader, port: 80 } } }
