two-vms:
  base: proxmox-cluster
  edit:
  - file: Pulumi.rack.yaml
    replace: 'id: 202,'
    with: 'id: 202, usb: [zigbee],'
  expected:
  - rule: vm-device
    file: Pulumi.rack.yaml
    line: 43
    path: nodes.agent-2.vm.usb.0
    value: zigbee
    problem: '"zigbee" of pve-2 is already given to server-2'
    fix: take it out of `usb` in one of the two places

twice-in-one:
  base: proxmox-cluster
  edit:
  - file: Pulumi.rack.yaml
    replace: '[zigbee]'
    with: '[zigbee, zigbee]'
  expected:
  - rule: vm-device
    file: Pulumi.rack.yaml
    line: 43
    path: nodes.agent-2.vm.usb.1
    value: zigbee
    problem: '"zigbee" of pve-2 is already given to agent-2'
    fix: take it out of `usb` in one of the two places

no-drivers:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: 'id: 103,'
    with: 'id: 103, pci: [gpu],'
  expected:
  - rule: vm-device
    file: Pulumi.rack.yaml
    line: 30
    path: nodes.k3s-3.vm.pci.0
    value: gpu
    problem: '"gpu" would have no driver: Debian''s genericcloud image leaves out those for physical hardware'
    fix: name Debian's generic image in `proxmox.image`, and rebuild the VM if it exists
