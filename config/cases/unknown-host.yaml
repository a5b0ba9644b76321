no-hosts:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: |2
          hosts:
            pve-1: { address: 10.0.10.11, cores: 8, memory: 16Gi }
            pve-2: { address: 10.0.10.12, cores: 8, memory: 16Gi }
    with: ''
  expected:
  - rule: unknown-host
    file: Pulumi.rack.yaml
    line: 19
    path: nodes.k3s-1.vm.host
    value: '"pve-1"'
    problem: '"pve-1" is not a host of rack (the same at nodes.k3s-2.vm.host)'
    fix: describe it under `hosts`
  - rule: unknown-host
    file: Pulumi.rack.yaml
    line: 27
    path: nodes.k3s-3.vm.host
    value: '"pve-2"'
    problem: '"pve-2" is not a host of rack'
    fix: describe it under `hosts`

not-described:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: |2
            pve-2: { address: 10.0.10.12, cores: 8, memory: 16Gi }
    with: ''
  expected:
  - rule: unknown-host
    file: Pulumi.rack.yaml
    line: 29
    path: nodes.k3s-3.vm.host
    value: '"pve-2"'
    problem: '"pve-2" is not a host of rack'
    fix: 'did you mean `pve-1`? Known: pve-1'

typo:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: 'vm: { host: pve-2, id: 103, cores: 4, memory: 4Gi, disk: 40Gi }'
    with: 'vm: { host: pve2, id: 103, cores: 4, memory: 4Gi, disk: 40Gi }'
  expected:
  - rule: unknown-host
    file: Pulumi.rack.yaml
    line: 30
    path: nodes.k3s-3.vm.host
    value: '"pve2"'
    problem: '"pve2" is not a host of rack'
    fix: 'did you mean `pve-2`? Known: pve-1, pve-2'

spread:
  base: proxmox-cluster
  edit:
  - file: Pulumi.rack.yaml
    replace: pve-2, pve-3]
    with: pve-2, pve3]
  expected:
  - rule: unknown-host
    file: Pulumi.rack.yaml
    line: 20
    path: proxmox.spreadOver.2
    value: pve3
    problem: '"pve3" is not a host of rack'
    fix: 'did you mean `pve-3`? Known: pve-1, pve-2, pve-3'

failover:
  base: proxmox-cluster
  edit:
  - file: Pulumi.rack.yaml
    replace: '[pve-2]'
    with: '[pve2]'
  expected:
  - rule: unknown-host
    file: Pulumi.rack.yaml
    line: 39
    path: nodes.agent-1.vm.failoverTo.0
    value: pve2
    problem: '"pve2" is not a host of rack'
    fix: 'did you mean `pve-2`? Known: pve-1, pve-2, pve-3'

not-stated:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: 'host: pve-2, '
    with: ''
  expected:
  - rule: unknown-host
    file: Pulumi.rack.yaml
    line: 30
    path: nodes.k3s-3.vm
    value: k3s-3
    problem: k3s-3 has no host
    fix: add `host`, or list hosts in `proxmox.spreadOver`
