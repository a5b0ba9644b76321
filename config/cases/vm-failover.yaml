server:
  base: proxmox-cluster
  edit:
  - file: Pulumi.rack.yaml
    replace: 'id: 201,'
    with: 'id: 201, failoverTo: [pve-2],'
  expected:
  - rule: vm-failover
    file: Pulumi.rack.yaml
    line: 33
    path: nodes.server-1.vm.failoverTo
    value: server-1
    problem: 'server-1 cannot fail over: an etcd server stays on its host, so that no host has two votes'
    fix: remove `failoverTo`

devices:
  base: proxmox-cluster
  edit:
  - file: Pulumi.rack.yaml
    replace: 'id: 212,'
    with: 'id: 212, failoverTo: [pve-1],'
  expected:
  - rule: vm-failover
    file: Pulumi.rack.yaml
    line: 43
    path: nodes.agent-2.vm.failoverTo
    value: agent-2
    problem: 'agent-2 cannot fail over: it has devices of pve-2'
    fix: remove `failoverTo`

own-host:
  base: proxmox-cluster
  edit:
  - file: Pulumi.rack.yaml
    replace: '[pve-2]'
    with: '[pve-1]'
  expected:
  - rule: vm-failover
    file: Pulumi.rack.yaml
    line: 39
    path: nodes.agent-1.vm.failoverTo
    value: pve-1
    problem: 'agent-1 cannot fail over: pve-1 is its own host'
    fix: remove `failoverTo`

ha-off:
  base: proxmox-cluster
  edit:
  - file: Pulumi.rack.yaml
    replace: 'highAvailability: true'
    with: 'highAvailability: false'
  expected:
  - rule: vm-failover
    file: Pulumi.rack.yaml
    line: 39
    path: nodes.agent-1.vm.failoverTo
    value: agent-1
    problem: 'agent-1 cannot fail over: Proxmox HA is off'
    fix: set `proxmox.highAvailability` to `true`

other-bridges:
  base: proxmox-cluster
  edit:
  - file: Pulumi.rack.yaml
    replace: '[pve-2]'
    with: '[pve-3]'
  expected:
  - rule: vm-failover
    file: Pulumi.rack.yaml
    line: 39
    path: nodes.agent-1.vm.failoverTo
    value: pve-3
    problem: 'agent-1 cannot fail over: pve-3 and pve-1 have different names for their bridges'
    fix: remove `failoverTo`
