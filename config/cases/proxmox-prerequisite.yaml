no-pool:
  base: proxmox-cluster
  edit:
  - file: Pulumi.rack.yaml
    replace: |2
            pool: isthmus
    with: ''
  expected:
  - rule: proxmox-prerequisite
    file: Pulumi.rack.yaml
    line: 20
    path: proxmox.backup
    value: pool
    problem: the backup job covers the VMs of a pool, and the site has no pool
    fix: add `proxmox.pool`; docs/guide/proxmox.md says how existing VMs are moved into it

no-firewall:
  base: proxmox-cluster
  edit:
  - file: Pulumi.rack.yaml
    replace: '{ management: [10.0.10.0/24] }'
    with: 'false'
  expected:
  - rule: proxmox-prerequisite
    file: Pulumi.rack.yaml
    line: 23
    path: proxmox.firewall
    value: firewall
    problem: Proxmox is to enforce the site's firewall, and the site has none
    fix: add `firewall` to the site, or remove `proxmox.firewall`

servicelb:
  base: proxmox-cluster
  edit:
  - file: Pulumi.rack.yaml
    replace: |2-
          pools:
            private: 10.0.20.200-10.0.20.209
          services:
            metallb: {}
    with: '      disable: [traefik]'
  expected:
  - rule: proxmox-prerequisite
    file: Pulumi.rack.yaml
    line: 23
    path: proxmox.firewall
    value: ServiceLB
    problem: Proxmox' firewall would block the ports that ServiceLB opens on the nodes
    fix: use `services.metallb` instead of ServiceLB, or remove `proxmox.firewall`
