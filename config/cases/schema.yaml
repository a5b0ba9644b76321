address-of-five-parts:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'address: 10.0.20.12'
    with: 'address: 10.0.20.12.1'
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 14
    path: nodes.pi-2.address
    value: '"10.0.20.12.1"'
    problem: '"10.0.20.12.1" is not valid'
    fix: set `address` to an IPv4 address such as 10.0.20.210

decimal-gigabytes:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'machine: { architecture: arm64, cores: 4, memory: 8Gi, hostKey: &key ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z }'
    with: 'machine: { architecture: arm64, cores: 4, memory: 8GB, hostKey: &key ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z }'
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 11
    path: nodes.pi-1.machine.memory
    value: '"8GB"'
    problem: '"8GB" is not valid'
    fix: set `memory` to an amount such as 512Mi, 16Gi or 2Ti

name-in-capitals:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'pi-3:'
    with: 'Pi_3:'
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 16
    path: nodes.Pi_3
    value: '"Pi_3"'
    problem: '"Pi_3" is not a valid name here'
    fix: rename `Pi_3` to a name of lower-case letters, digits and hyphens, at most 63, such as pi-1

port-of-the-host:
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
            minio: { reach: { pool: private, address: 10.0.20.202 }, hostName: s3.home.home.arpa }
    with: |2
            longhorn: { defaultClass: false }
            vault: { reach: { network: site, port: 6443 }, hostName: vault.home.home.arpa }
            minio: { reach: { network: site, port: 32000 }, hostName: s3.home.home.arpa }
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 40
    path: services.vault.reach.port
    value: "6443"
    problem: 6443 is not valid
    fix: "set `port` to a port from 30000 to 30085: those that Kubernetes gives to no Service by itself, and that nothing on a node listens on"
  - rule: schema
    file: Pulumi.home.yaml
    line: 41
    path: services.minio.reach.port
    value: "32000"
    problem: 32000 is not valid
    fix: "set `port` to a port from 30000 to 30085: those that Kubernetes gives to no Service by itself, and that nothing on a node listens on"

schedule-that-k3s-cannot-read:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            api: { kind: kube-vip, address: 10.0.20.5 }
    with: |2
            api: { kind: kube-vip, address: 10.0.20.5 }
            snapshots: { schedule: every 6 hours }
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 26
    path: kubernetes.snapshots.schedule
    value: '"every 6 hours"'
    problem: '"every 6 hours" is not valid'
    fix: set `schedule` to a schedule in cron's form, five fields in numbers, such as 0 */6 * * *

service-without-arguments:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'metallb: {}'
    with: 'metallb:'
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 31
    path: services.metallb
    value: 'null'
    problem: null is not valid
    fix: set `metallb` to a map of keys and values (A service's arguments; {} where it needs none.)

text-for-a-number:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'machine: { architecture: arm64, cores: 4, memory: 8Gi, hostKey: &key ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z }'
    with: 'machine: { architecture: arm64, cores: four, memory: 8Gi, hostKey: &key ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z }'
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 11
    path: nodes.pi-1.machine.cores
    value: '"four"'
    problem: '"four" is not valid'
    fix: "set `cores` to a number (CPU cores. Default: the board's.)"

token-in-use-not-kept:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            api: { kind: kube-vip, address: 10.0.20.5 }
    with: |2
            api: { kind: kube-vip, address: 10.0.20.5 }
            tokens: { generation: 2, keepFrom: 3 }
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 26
    path: kubernetes.tokens.keepFrom
    value: '3'
    problem: 3 is not valid
    fix: '`keepFrom` must be `generation` or less: the token in use is always kept'

unknown-role:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            pi-2:
              role: agent
    with: |2
            pi-2:
              role: worker
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 13
    path: nodes.pi-2.role
    value: '"worker"'
    problem: '"worker" is not valid'
    fix: 'set `role` to `server` or `agent` (server: control plane and etcd voter; agent: runs pods only.)'

versions-of-state-off:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.yaml
    replace: 'versioned: true'
    with: 'versioned: false'
  expected:
  - rule: schema
    file: Pulumi.yaml
    line: 12
    path: state.versioned
    value: 'false'
    problem: false is not valid
    fix: 'set `versioned` to `true`: switch on versioning for the bucket, so that a damaged state can be taken back'

vm-and-machine:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: |2
              address: 10.0.20.11
    with: |2
              address: 10.0.20.11
              machine: { architecture: amd64, cores: 4, memory: 4Gi, hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z }
  expected:
  - rule: schema
    file: Pulumi.rack.yaml
    line: 19
    path: nodes.k3s-1
    value: '"server"'
    problem: '{"role":"server","address":"10.0.20.11","machine":{"architecture":"amd64","co… is not valid'
    fix: '`k3s-1` must have either `vm` or `machine`, one of the two'

image-that-is-compressed:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: debian-13-genericcloud-amd64-20261001-2618.qcow2
    with: debian-13-genericcloud-amd64-20261001-2618.raw.xz
  expected:
  - rule: schema
    file: Pulumi.rack.yaml
    line: 14
    path: proxmox.image.url
    value: https://cloud.debian.org/images/cloud/trixie/20261001-2618/
    problem: '"https://cloud.debian.org/images/cloud/trixie/20261001-2618/debian-13-generic… is not valid'
    fix: '`url` must name an uncompressed image, such as ….qcow2 or ….img'

url-with-a-password:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: '"https://pve.rack.home.arpa:8006"'
    with: '"https://root:hunter2@pve.rack.home.arpa:8006"'
  expected:
  - rule: schema
    file: Pulumi.rack.yaml
    line: 11
    path: proxmox.api.endpoint
    value: '"(a URL with a password, not repeated)"'
    problem: '"(a URL with a password, not repeated)" is not valid'
    fix: '`endpoint` must have no user and password before the host: they would be here in plain text'

image-for-arm64:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: 'debian-13-genericcloud-amd64-20261001-2618.qcow2'
    with: 'debian-13-genericcloud-arm64-20261001-2618.qcow2'
  expected:
  - rule: schema
    file: Pulumi.rack.yaml
    line: 14
    path: proxmox.image.url
    value: https://cloud.debian.org/images/cloud/trixie/20261001-2618/
    problem: '"https://cloud.debian.org/images/cloud/trixie/20261001-2618/debian-13-generic… is not valid'
    fix: '`url` must name an image for amd64, the architecture of Proxmox hosts: publishers offer it with amd64 in its name'

image-for-aarch64:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: 'https://cloud.debian.org/images/cloud/trixie/20261001-2618/debian-13-genericcloud-amd64-20261001-2618.qcow2'
    with: 'https://mirror.example/aarch64/20241118.qcow2'
  expected:
  - rule: schema
    file: Pulumi.rack.yaml
    line: 14
    path: proxmox.image.url
    value: '"https://mirror.example/aarch64/20241118.qcow2"'
    problem: '"https://mirror.example/aarch64/20241118.qcow2" is not valid'
    fix: '`url` must name an image for amd64, the architecture of Proxmox hosts: publishers offer it with amd64 in its name'

image-compressed:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: 'debian-13-genericcloud-amd64-20261001-2618.qcow2'
    with: 'debian-13-genericcloud-amd64-20261001-2618.raw.xz'
  expected:
  - rule: schema
    file: Pulumi.rack.yaml
    line: 14
    path: proxmox.image.url
    value: https://cloud.debian.org/images/cloud/trixie/20261001-2618/
    problem: '"https://cloud.debian.org/images/cloud/trixie/20261001-2618/debian-13-generic… is not valid'
    fix: '`url` must name an uncompressed image, such as ….qcow2 or ….img'

host-of-arm64:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: 'pve-2: { address: 10.0.10.12, cores: 8, memory: 16Gi }'
    with: 'pve-2: { address: 10.0.10.12, cores: 8, memory: 16Gi, architecture: arm64 }'
  expected:
  - rule: schema
    file: Pulumi.rack.yaml
    line: 9
    path: hosts.pve-2.architecture
    value: '"arm64"'
    problem: '"arm64" is not valid'
    fix: 'set `architecture` to `amd64` (CPU architecture: Proxmox VE runs on amd64 only. Default: amd64.)'

taint-key:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.12
    with: |2
              address: 10.0.20.12
              taints: [{ key: "app type", value: db, effect: NoSchedule }]
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 15
    path: nodes.pi-2.taints.0.key
    value: '"app type"'
    problem: '"app type" is not valid'
    fix: "set `key` to a taint's key such as app-type: at most 63 letters, digits, - _ . that begin and end with a letter or digit; optionally after a DNS name in lower case and a slash"

taint-key-too-long:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.12
    with: |2
              address: 10.0.20.12
              taints: [{ key: tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-x, effect: NoSchedule }]
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 15
    path: nodes.pi-2.taints.0.key
    value: '"tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-x"'
    problem: '"tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-x" is not valid'
    fix: "set `key` to a taint's key such as app-type: at most 63 letters, digits, - _ . that begin and end with a letter or digit; optionally after a DNS name in lower case and a slash"

taint-value:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.12
    with: |2
              address: 10.0.20.12
              taints: [{ key: app-type, value: "db!", effect: NoSchedule }]
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 15
    path: nodes.pi-2.taints.0.value
    value: '"db!"'
    problem: '"db!" is not valid'
    fix: "set `value` to a taint's value such as db: at most 63 letters, digits, - _ . that begin and end with a letter or digit"

taint-as-text-without-effect:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.12
    with: |2
              address: 10.0.20.12
              taints: ["app-type=db"]
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 15
    path: nodes.pi-2.taints.0
    value: '"app-type=db"'
    problem: '"app-type=db" is not valid'
    fix: set `taints.0` to a taint as kubectl writes it, such as app-type=db:NoSchedule, or its key, value and effect

taint-as-text-of-another-effect:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.12
    with: |2
              address: 10.0.20.12
              taints: ["app-type=db:NoRun"]
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 15
    path: nodes.pi-2.taints.0
    value: '"app-type=db:NoRun"'
    problem: '"app-type=db:NoRun" is not valid'
    fix: set `taints.0` to a taint as kubectl writes it, such as app-type=db:NoSchedule, or its key, value and effect

label-key-with-empty-prefix:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.12
    with: |2
              address: 10.0.20.12
              labels: { /tier: a }
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 15
    path: nodes.pi-2.labels["/tier"]
    value: '"/tier"'
    problem: '"/tier" is not a valid name here'
    fix: "rename `/tier` to a label's key such as storage or example.com/tier: at most 63 letters, digits, - _ . that begin and end with a letter or digit; optionally after a DNS name in lower case and a slash"

label-prefix-of-dots:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.12
    with: |2
              address: 10.0.20.12
              labels: { example..com/tier: a }
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 15
    path: nodes.pi-2.labels["example..com/tier"]
    value: '"example..com/tier"'
    problem: '"example..com/tier" is not a valid name here'
    fix: "rename `example..com/tier` to a label's key such as storage or example.com/tier: at most 63 letters, digits, - _ . that begin and end with a letter or digit; optionally after a DNS name in lower case and a slash"

label-value-too-long:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.12
    with: |2
              address: 10.0.20.12
              labels: { tier: tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-x }
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 15
    path: nodes.pi-2.labels.tier
    value: '"tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-x"'
    problem: '"tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-tier-x" is not valid'
    fix: "set `tier` to a label's value such as true or hdd: at most 63 letters, digits, - _ . that begin and end with a letter or digit"

encrypted-address:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'address: 10.0.20.12'
    with: 'address: { secure: v1:AAAA:BBBB }'
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 14
    path: nodes.pi-2.address
    value: is encrypted
    problem: this value is encrypted, and encrypted values are not read here
    fix: "set `address` to the value in plain text; where the name of a secret belongs, write that, and set the secret with: pulumi config set --stack home --path --secret 'isthmus:secrets.NAME'"

encrypted-name-of-a-secret:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'ssh: { privateKey: sshKey }'
    with: 'ssh: { privateKey: { secure: v1:AAAA:BBBB } }'
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 6
    path: ssh.privateKey
    value: is encrypted
    problem: this value is encrypted, and encrypted values are not read here
    fix: "set `privateKey` to the value in plain text; where the name of a secret belongs, write that, and set the secret with: pulumi config set --stack home --path --secret 'isthmus:secrets.NAME'"

encrypted-services:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            metallb: {}
    with: |2
            secure: v1:AAAA:BBBB
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 30
    path: services
    value: is encrypted
    problem: this value is encrypted, and encrypted values are not read here
    fix: "set `services` to the value in plain text; where the name of a secret belongs, write that, and set the secret with: pulumi config set --stack home --path --secret 'isthmus:secrets.NAME'"

interface-name:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'address: 10.0.20.5 }'
    with: 'address: 10.0.20.5, interface: "eth0, eth1" }'
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 25
    path: kubernetes.api.interface
    value: '"eth0, eth1"'
    problem: '"eth0, eth1" is not valid'
    fix: 'set `interface` to a network interface such as eth0: at most 15 characters, no space, slash or colon'

privileged-namespace:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: '      clusterCidr: 10.42.0.0/16'
    with: |2-
            hardening: { privilegedNamespaces: [Longhorn_System] }
            clusterCidr: 10.42.0.0/16
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 26
    path: kubernetes.hardening.privilegedNamespaces.0
    value: '"Longhorn_System"'
    problem: '"Longhorn_System" is not valid'
    fix: set `privilegedNamespaces.0` to a name of lower-case letters, digits and hyphens, at most 63, such as main or vault-2

pool-settings-name:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: '      metallb: {}'
    with: '      metallb: { pools: { "private pool": { autoAssign: false } } }'
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 31
    path: services.metallb.pools["private pool"]
    value: '"private pool"'
    problem: '"private pool" is not a valid name here'
    fix: rename `private pool` to a name of lower-case letters, digits and hyphens, at most 63, such as main or vault-2

offsite-region:
  base: backups-cross-the-sites
  edit:
  - file: Pulumi.cabin.yaml
    replace: 'bucket: backups, accessKey'
    with: 'region: "eu central", bucket: backups, accessKey'
  expected:
  - rule: schema
    file: Pulumi.cabin.yaml
    line: 30
    path: services.offsite.region
    value: '"eu central"'
    problem: '"eu central" is not valid'
    fix: 'set `region` to a region such as eu-central-003: letters, digits, - _'

rewrites-of-no-registry:
  base: adopted-behind-a-mirror
  edit:
  - file: Pulumi.home.yaml
    replace: '          docker.io: { ^(.*): docker/$1 }'
    with: '          https://docker.io/: { ^(.*): docker/$1 }'
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 53
    path: kubernetes.registries.rewrites["https://docker.io/"]
    value: '"https://docker.io/"'
    problem: '"https://docker.io/" is not a valid name here'
    fix: rename `https://docker.io/` to a registry such as docker.io or registry.example:5000

restored-to-a-time-to-come:
  base: platform-on-four-pcs
  edit:
  - file: Pulumi.home.yaml
    replace: |2
            monitoring: { grafana: { hostName: grafana.home.home.arpa } }
    with: |2
            monitoring: { grafana: { hostName: grafana.home.home.arpa } }
            cloudnative-pg: { clusters: { main: { restore: { from: main, until: "2999-01-01T00:00:00Z" } } } }
  expected:
  - rule: schema
    file: Pulumi.home.yaml
    line: 44
    path: services.cloudnative-pg.clusters.main.restore.until
    value: '"2999-01-01T00:00:00Z"'
    problem: '"2999-01-01T00:00:00Z" is not valid'
    fix: 'set `until` to a time that has passed: without it, everything that is there comes back'

raw-usb-device:
  base: proxmox-cluster
  edit:
  - file: Pulumi.rack.yaml
    replace: '[zigbee]'
    with: '["1-2"]'
  expected:
  - rule: schema
    file: Pulumi.rack.yaml
    line: 43
    path: nodes.agent-2.vm.usb.0
    value: 1-2
    problem: '"1-2" is not valid'
    fix: '`usb.0` must be the name of a resource mapping (Datacenter → Resource Mappings), such as zigbee: Proxmox lets only root name a device by its address'
