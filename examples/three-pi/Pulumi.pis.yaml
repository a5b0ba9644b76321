# yaml-language-server: $schema=../../schemas/site.json
config:
  isthmus:site:
    networks:
      lan: { cidr: 10.0.0.0/24, gateway: 10.0.0.1, dns: [10.0.0.1] }
    ssh: { privateKey: sshKey }
    nodes:
      pi-1:
        role: server
        address: 10.0.0.11
        labels: { postgres: true }
        machine:
          board: raspberry-pi-4-4gb
          hostKey: &key ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z
          disk: 64Gi
      pi-2:
        role: server
        address: 10.0.0.12
        # The Zigbee stick is plugged in here.
        labels: { zigbee: true }
        machine: { board: raspberry-pi-4-4gb, hostKey: *key, disk: 64Gi }
      pi-3:
        role: server
        address: 10.0.0.13
        labels: { storage: true, storage-type: hdd, postgres: true }
        # Photos and their database can run nowhere else: other pods go to the other two first.
        taints: [reserved:PreferNoSchedule]
        machine:
          board: raspberry-pi-5-8gb
          hostKey: *key
          disk: 128Gi
          data: { size: 4Ti, mountPath: /mnt/hd1 }
    workloadsOnServers: true
    firewall: {}
    kubernetes:
      version: v1.34.9+k3s1
      api: { kind: kube-vip, address: 10.0.0.5 }
      disable: [servicelb, traefik]
      snapshots:
        s3: { endpoint: s3.eu-central-003.backblazeb2.com, region: eu-central-003, bucket: etcd-snapshots, folder: pis }
    pools:
      dns: 10.0.0.53-10.0.0.53
      apps: 10.0.0.100-10.0.0.109
    services:
      metallb: {}
      cert-manager: {}
      sealed-secrets: { keys: [of-2026] }
      traefik: { exposure: private, pool: apps, address: 10.0.0.100 }
      local-hdd: { service: local-disk, node: pi-3 }
      offsite:
        endpoint: https://s3.eu-central-003.backblazeb2.com
        region: eu-central-003
        bucket: pis-backup
        accessKey: b2Key
        secretKey: b2Secret
      pihole:
        password: piholePassword
        upstreams: [9.9.9.9, 1.1.1.1]
        address: { pool: dns, address: 10.0.0.53, hostName: dns.pis.home.arpa }
        route: { host: pihole.pis.home.arpa }
      home-assistant:
        device: { path: /dev/ttyUSB0, nodes: { zigbee: true } }
        address: { pool: apps, address: 10.0.0.102, hostName: home.pis.home.arpa }
        backup: { restic: { password: resticPassword } }
      cloudnative-pg:
        # Immich asks for 2 GB for its database, which leaves no room for Home Assistant. The operator needs two nodes.
        placement: { required: { postgres: true }, preferred: { storage: true } }
        clusters:
          main: { instances: 1, memory: 2Gi, size: 20Gi, image: "ghcr.io/tensorchord/cloudnative-vectorchord:18.6-1.1.1" }
      # Immich has no variable for TLS to its cache, and its queues must not be evicted.
      valkey: { memory: 256Mi, tls: false, whenFull: refuse }
      immich:
        # The other nodes have no room for machine learning.
        placement: { required: { storage-type: hdd } }
        library: { size: 2Ti, folder: Library }
        address: { pool: apps, address: 10.0.0.101, hostName: photos.pis.home.arpa }
        # Daily: a dump of the database, and then the photos that belong to it.
        backup: { restic: { password: resticPassword, schedule: "0 2 * * *" } }
      filebrowser:
        password: filebrowserPassword
        files: { size: 1Ti, folder: Files }
        address: { pool: apps, address: 10.0.0.103, hostName: files.pis.home.arpa }
        backup: { restic: { password: resticPassword, schedule: "0 3 1 * *" } }
      beszel:
        admin: { email: me@example.com, password: beszelPassword }
        placement: { preferred: { kubernetes.io/hostname: pi-1 } }
        address: { pool: apps, address: 10.0.0.104, hostName: beszel.pis.home.arpa }
        backup: { none: measurements are forgotten anyway }
      tailscale:
        service: own
        manifests: apps/tailscale.yaml
        backup: { none: it logs in once more with a new key }
