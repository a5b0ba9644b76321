api-of-kube-vip:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'api: { kind: kube-vip, address: 10.0.20.5 }'
    with: 'api: { kind: kube-vip, adress: 10.0.20.6, address: 10.0.20.5 }'
  expected:
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 25
    path: kubernetes.api.adress
    value: '"adress"'
    problem: '"adress" is not known here'
    fix: "did you mean `address`? Known: kind, address, interface, image"

beside-the-site:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |
      config:
    with: |
      config:
        isthmus:sites: {}
  expected:
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 3
    path: isthmus:sites
    value: '"isthmus:sites"'
    problem: '"isthmus:sites" is not known here'
    fix: did you mean `isthmus:site`? Nothing below another key is read

fleet-domian:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.yaml
    replace: 'domain: home.arpa'
    with: 'domian: home.arpa'
  expected:
  - rule: unknown-key
    file: Pulumi.yaml
    line: 7
    path: domian
    value: '"domian"'
    problem: '"domian" is not known here'
    fix: "did you mean `domain`? Known: domain, sites, overlay, witness, names, chartMirror, state"

inside-a-choice:
  base: two-sites
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            metallb: {}
    with: |2
            metallb: {}
            offsite: { pier: cabin }
  expected:
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 30
    path: services.offsite.pier
    value: '"pier"'
    problem: '"pier" is not known here'
    fix: "did you mean `peer`? Known: peer"

moved-to-reach:
  base: platform-on-four-pcs
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            disable: [servicelb, traefik, local-storage]
    with: ''
  - file: Pulumi.home.yaml
    replace: |2
            longhorn: {}
            vault: { reach: { pool: private, address: 10.0.20.201 }, hostName: vault.home.home.arpa }
    with: |2
            longhorn: { defaultClass: false }
            vault: { pool: private, address: 10.0.20.201, hostName: vault.home.home.arpa }
  - file: Pulumi.home.yaml
    replace: 'monitoring: { grafana: { hostName: grafana.home.home.arpa } }'
    with: 'monitoring: { federation: { pool: private, address: 10.0.20.203, hostName: metrics.home.home.arpa } }'
  expected:
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 40
    path: services.vault.pool
    value: '"pool"'
    problem: '"pool" has been replaced by "reach"'
    fix: "write `reach: { network: overlay, port: 30010 }` where other sites reach it, at a port on the nodes' own addresses; or `reach: { pool: NAME, address: ADDRESS }` for an address on the site's own network"
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 42
    path: services.monitoring.federation.pool
    value: '"pool"'
    problem: '"pool" has been replaced by "reach"'
    fix: "write `reach: { network: overlay, port: 30010 }` where other sites reach it, at a port on the nodes' own addresses; or `reach: { pool: NAME, address: ADDRESS }` for an address on the site's own network"

network-gatway:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'lan: { cidr: 10.0.20.0/24, gateway: 10.0.20.1, dns: [10.0.20.1] }'
    with: 'lan: { cidr: 10.0.20.0/24, gatway: 10.0.20.1, dns: [10.0.20.1] }'
  expected:
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 5
    path: networks.lan.gatway
    value: '"gatway"'
    problem: '"gatway" is not known here'
    fix: "did you mean `gateway`? Known: cidr, gateway, dns, bridge, vlan"

proxmox-under-hosts:
  base: vm-beside-machines
  edit:
  - file: Pulumi.home.yaml
    replace: |2
              vm: { host: nas, id: 101, cores: 4, memory: 4Gi, disk: 40Gi }
          proxmox:
            api: { endpoint: "https://pve.rack.home.arpa:8006", token: { id: isthmus@pve!isthmus, secret: proxmoxToken } }
            ssh: { user: isthmus, privateKey: proxmoxSshKey }
            image:
              url: https://cloud.debian.org/images/cloud/trixie/20261001-2618/debian-13-genericcloud-amd64-20261001-2618.qcow2
              checksum: sha256:f95350e3997165974d1d1406f01aabaf869aed7ca790cc2d83a92a82f26a06c5
            admin: { authorizedKeys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z] }
    with: |2
              vm: { host: nas, id: 101, cores: 4, memory: 4Gi, disk: 40Gi }
  - file: Pulumi.home.yaml
    replace: |2
            nas: { address: 10.0.20.30, cores: 8, memory: 16Gi }
    with: |2
            nas:
              address: 10.0.20.30
              cores: 8
              memory: 16Gi
              proxmox:
                api: { endpoint: "https://pve.rack.home.arpa:8006", token: { id: isthmus@pve!isthmus, secret: proxmoxToken } }
                ssh: { user: isthmus, privateKey: proxmoxSshKey }
                image:
                  url: https://cloud.debian.org/images/cloud/trixie/20261001-2618/debian-13-genericcloud-amd64-20261001-2618.qcow2
                  checksum: sha256:f95350e3997165974d1d1406f01aabaf869aed7ca790cc2d83a92a82f26a06c5
                admin: { authorizedKeys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z] }
  expected:
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 11
    path: hosts.nas.proxmox
    value: '"proxmox"'
    problem: '"proxmox" is not known here'
    fix: "indent it less: `proxmox` belongs beside `hosts`"

service-argument:
  base: public-routes
  edit:
  - file: Pulumi.home.yaml
    replace: 'cert-manager: { acme: { email: me@example.com, cloudflare: { zones: [example.com], token: cloudflareToken } } }'
    with: 'cert-manager: {}'
  - file: Pulumi.home.yaml
    replace: |2
            longhorn: { defaultClass: false }
            traefik-public: { service: traefik, exposure: public, pool: private, address: 10.0.20.201, authentication: { users: publicUsers } }
            monitoring: { grafana: { hostName: grafana.example.com, exposure: public } }
    with: |2
            longhorn: { defaultClass: false, replica: 2 }
  expected:
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 38
    path: services.longhorn.replica
    value: '"replica"'
    problem: '"replica" is not known here'
    fix: "did you mean `replicas`? Known: replicas, disks, dataPath, defaultClass, tolerations, backups, ui, allowUninstall"

a-site-without-its-namespace:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'isthmus:site:'
    with: 'site:'
  expected:
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 3
    path: site
    value: '"site"'
    problem: '"site" is not known here'
    fix: did you mean `isthmus:site`? Nothing below another key is read

a-misspelt-site:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'isthmus:site:'
    with: 'isthmus:siet:'
  expected:
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 3
    path: isthmus:siet
    value: '"isthmus:siet"'
    problem: '"isthmus:siet" is not known here'
    fix: did you mean `isthmus:site`? Nothing below another key is read

a-misspelt-fleet:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.yaml
    replace: 'isthmus:fleet:'
    with: 'isthmus:fleets:'
  expected:
  - rule: unknown-key
    file: Pulumi.yaml
    line: 5
    path: isthmus:fleets
    value: '"isthmus:fleets"'
    problem: '"isthmus:fleets" is not known here'
    fix: did you mean `isthmus:fleet`? Nothing below another key is read

hypervisors-are-hosts:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: 'ssh: { user: isthmus, privateKey: proxmoxSshKey }'
    with: "ssh: { user: isthmus, privateKey: proxmoxSshKey }

      \      hypervisors: { pve-1: { node: pve-1 }, pve-2: { node: pve-2 } }"
  expected:
  - rule: unknown-key
    file: Pulumi.rack.yaml
    line: 13
    path: proxmox.hypervisors
    value: '"hypervisors"'
    problem: '"hypervisors" has been replaced by "hosts"'
    fix: move `node` (where it is not the host's name), `hostKey` and `api` to `hosts.NAME`, and remove `hypervisors`

tls-san-of-k3s:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'version: v1.34.3+k3s1'
    with: |-
      version: v1.34.3+k3s1
            tls-san: [k3s.home.arpa]
  expected:
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.tls-san
    value: '"tls-san"'
    problem: '"tls-san" is not a key here'
    fix: "remove `tls-san`: `kubernetes.api.address` and the servers' own addresses are in the certificate"

node-label-of-k3s:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'version: v1.34.3+k3s1'
    with: |-
      version: v1.34.3+k3s1
            node-label: [a=b]
  expected:
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.node-label
    value: '"node-label"'
    problem: '"node-label" is not a key here'
    fix: write `nodes.NAME.labels`

user-of-ansible:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'ssh: { privateKey: sshKey }'
    with: 'ssh: { privateKey: sshKey, ansible_user: pi }'
  expected:
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 6
    path: ssh.ansible_user
    value: '"ansible_user"'
    problem: '"ansible_user" is not a key here'
    fix: write `ssh.user` of the site, or `nodes.NAME.machine.user`

node-of-terraform:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: 'vm: { host: pve-2, id: 103, cores: 4,'
    with: 'vm: { target_node: pve-2, host: pve-2, id: 103, cores: 4, sockets: 2,'
  expected:
  - rule: unknown-key
    file: Pulumi.rack.yaml
    line: 30
    path: nodes.k3s-3.vm.target_node
    value: '"target_node"'
    problem: '"target_node" is not a key here'
    fix: write `vm.host`
  - rule: unknown-key
    file: Pulumi.rack.yaml
    line: 30
    path: nodes.k3s-3.vm.sockets
    value: '"sockets"'
    problem: '"sockets" is not a key here'
    fix: "write `cores`: a VM has one socket"

archive-named-by-hand:
  base: platform-on-four-pcs
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            monitoring: { grafana: { hostName: grafana.home.home.arpa } }
    with: |2
            monitoring: { grafana: { hostName: grafana.home.home.arpa } }
            cloudnative-pg: { clusters: { main: { backup: { archive: main-2 } } } }
            offsite: { endpoint: "https://s3.example.com", bucket: homelab, accessKey: backupKey, secretKey: backupSecret }
  expected:
  - rule: unknown-key
    file: Pulumi.home.yaml
    line: 44
    path: services.cloudnative-pg.clusters.main.backup.archive
    value: '"archive"'
    problem: '"archive" is not needed any more'
    fix: 'remove `archive`: each cluster gets an archive of its own when it is made, and keeps the one that it has'
