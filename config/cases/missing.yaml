fleet:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.yaml
    replace: |
      # yaml-language-server: $schema=../../../../schemas/fleet.json
    with: ''
  - file: Pulumi.yaml
    replace: |
      config:
        isthmus:fleet:
          value:
            domain: home.arpa
            sites: [home]
            state:
              backend: s3://state?region=eu-central-003&endpoint=s3.eu-central-003.backblazeb2.com
              standsAt: Backblaze B2
              versioned: true
              passphraseAt: [password manager, paper in the safe]
    with: ''
  expected:
  - rule: missing
    file: Pulumi.yaml
    line: 1
    path: ''
    value: no fleet
    problem: it has no fleet
    fix: add `config → isthmus:fleet → value` with the facts that all sites share

host-key:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'machine: { architecture: arm64, cores: 4, memory: 8Gi, hostKey: &key ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z }'
    with: 'machine: { architecture: arm64, cores: 4, memory: 8Gi }'
  - file: Pulumi.home.yaml
    replace: |2
              address: 10.0.20.12
              machine: { architecture: arm64, cores: 4, memory: 8Gi, hostKey: *key }
    with: |2
              address: 10.0.20.12
              machine: { architecture: arm64, cores: 4, memory: 8Gi, hostKey: &key ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z }
  expected:
  - rule: missing
    file: Pulumi.home.yaml
    line: 11
    path: nodes.pi-1.machine.hostKey
    value: hostKey
    problem: hostKey is missing
    fix: "add `hostKey`: the machine's SSH public key, such as ssh-ed25519 AAAA…: take the last two words that `ssh-keyscan -t ed25519 <address>` prints, and compare them on the machine's console with `cat /etc/ssh/ssh_host_ed25519_key.pub`"

site:
  base: one-machine
  edit:
  - file: Pulumi.home.yaml
    replace: |
      # yaml-language-server: $schema=../../../../schemas/site.json
      config:
        isthmus:site:
          networks:
            lan: { cidr: 10.0.20.0/24, gateway: 10.0.20.1, dns: [10.0.20.1] }
          ssh: { privateKey: sshKey }
          nodes:
            pi-1:
              role: server
              address: 10.0.20.11
              machine: { architecture: arm64, cores: 4, memory: 8Gi, hostKey: &key ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z }
          kubernetes:
            version: v1.34.3+k3s1
            checksums:
              installer: 40b487f0d8ef4f5d1bf422e7bb6228cc7789c40ecc66c5ab067d396bbee9816e
              arm64: { binary: 0d9c7a5e3b1f8264c0d9c7a5e3b1f8264c0d9c7a5e3b1f8264c0d9c7a5e3b1f8 }
            api: { kind: kube-vip, address: 10.0.20.5 }
            clusterCidr: 10.42.0.0/16
            serviceCidr: 10.43.0.0/16
          workloadsOnServers: true
          pools:
            private: 10.0.20.200-10.0.20.209
          services:
            metallb: {}
    with: |
      config: {}
  expected:
  - rule: missing
    file: Pulumi.home.yaml
    line: 1
    path: ''
    value: no site
    problem: it has no site
    fix: add `config → isthmus:site` with what is at that site

sizes-of-a-machine:
  base: three-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'pi-2: { role: server, address: 192.168.1.12, machine: { board: raspberry-pi-5-8gb,'
    with: 'pi-2: { role: server, address: 192.168.1.12, machine: {'
  expected:
  - rule: missing
    file: Pulumi.home.yaml
    line: 6
    path: nodes.pi-2.machine.architecture
    value: architecture
    problem: architecture is missing
    fix: 'add `board`, such as `raspberry-pi-5-8gb`, or what the machine says of itself: `architecture` (`uname -m`: aarch64 is arm64, x86_64 is amd64), `cores` (`nproc`), `memory` (`free -h`); `npx isthmus measure SITE` asks it, and writes that down'

memory-of-a-machine:
  base: three-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'pi-2: { role: server, address: 192.168.1.12, machine: { board: raspberry-pi-5-8gb,'
    with: 'pi-2: { role: server, address: 192.168.1.12, machine: { architecture: arm64, cores: 4,'
  expected:
  - rule: missing
    file: Pulumi.home.yaml
    line: 6
    path: nodes.pi-2.machine.memory
    value: memory
    problem: memory is missing
    fix: 'add `board`, such as `raspberry-pi-5-8gb`, or what the machine says of itself: `memory` (`free -h`); `npx isthmus measure SITE` asks it, and writes that down'

site-in-an-empty-file:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    write: ''
  expected:
  - rule: missing
    file: Pulumi.home.yaml
    line: 1
    path: ''
    value: is empty
    problem: the file is empty
    fix: add `config → isthmus:site` with what is at that site

site-in-a-list:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    write: |
      - config: {}
  expected:
  - rule: missing
    file: Pulumi.home.yaml
    line: 1
    path: ''
    value: config belongs
    problem: the file is a list, where a map with the key config belongs
    fix: add `config → isthmus:site` with what is at that site

fleet-in-an-empty-file:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.yaml
    write: |
      # nothing yet
  expected:
  - rule: missing
    file: Pulumi.yaml
    line: 1
    path: ''
    value: is empty
    problem: the file is empty
    fix: add `config → isthmus:fleet → value` with the facts that all sites share

value-of-the-fleet:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.yaml
    replace: |2
          value:
    with: ''
  expected:
  - rule: missing
    file: Pulumi.yaml
    line: 5
    path: ''
    value: no value
    problem: isthmus:fleet has no value
    fix: write `value:` below isthmus:fleet, and indent the facts of the fleet below that
