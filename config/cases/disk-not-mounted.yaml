site-not-prepared:
  base: three-pis
  edit:
  - file: Pulumi.home.yaml
    replace: '192.168.1.12, machine: {'
    with: '192.168.1.12, machine: { data: { size: 500Gi, uuid: 6f1c2a7e-3b54-4d09-9c1e-52a8d7b0e413 },'
  expected:
  - rule: disk-not-mounted
    file: Pulumi.home.yaml
    line: 6
    path: nodes.pi-2.machine.data
    value: '"6f1c2a7e-3b54-4d09-9c1e-52a8d7b0e413"'
    problem: 'nothing mounts "6f1c2a7e-3b54-4d09-9c1e-52a8d7b0e413", because pi-2 is not prepared'
    fix: 'add `prepare: {}` to the site, or remove `uuid`'

machine-left-out:
  base: three-pis
  edit:
  - file: Pulumi.home.yaml
    replace: '192.168.1.12, machine: {'
    with: '192.168.1.12, machine: { prepare: false, data: { size: 500Gi, uuid: 6f1c2a7e-3b54-4d09-9c1e-52a8d7b0e413 },'
  - file: Pulumi.home.yaml
    replace: 'kubernetes:'
    with: "prepare: {}\n    kubernetes:"
  expected:
  - rule: disk-not-mounted
    file: Pulumi.home.yaml
    line: 6
    path: nodes.pi-2.machine.data
    value: '"6f1c2a7e-3b54-4d09-9c1e-52a8d7b0e413"'
    problem: 'nothing mounts "6f1c2a7e-3b54-4d09-9c1e-52a8d7b0e413", because pi-2 is not prepared'
    fix: 'remove `nodes.pi-2.machine.prepare`, or `uuid`'

no-uuid:
  base: three-pis
  edit:
  - file: Pulumi.home.yaml
    replace: '192.168.1.12, machine: {'
    with: '192.168.1.12, machine: { data: { size: 500Gi, formatIfBlank: /dev/disk/by-id/usb-a },'
  - file: Pulumi.home.yaml
    replace: 'kubernetes:'
    with: "prepare: {}\n    kubernetes:"
  expected:
  - rule: disk-not-mounted
    file: Pulumi.home.yaml
    line: 6
    path: nodes.pi-2.machine.data
    value: '"/dev/disk/by-id/usb-a"'
    problem: '"/dev/disk/by-id/usb-a" has no UUID to be formatted with'
    fix: 'add `uuid`, with a new one from uuidgen'

uuid-twice:
  base: three-pis
  edit:
  - file: Pulumi.home.yaml
    replace: '192.168.1.12, machine: {'
    with: '192.168.1.12, machine: { data: [{ size: 500Gi, uuid: 6f1c2a7e-3b54-4d09-9c1e-52a8d7b0e413 }, { size: 500Gi, mountPath: /data, uuid: 6f1c2a7e-3b54-4d09-9c1e-52a8d7b0e413 }],'
  - file: Pulumi.home.yaml
    replace: 'kubernetes:'
    with: "prepare: {}\n    kubernetes:"
  expected:
  - rule: disk-not-mounted
    file: Pulumi.home.yaml
    line: 6
    path: nodes.pi-2.machine.data
    value: '"6f1c2a7e-3b54-4d09-9c1e-52a8d7b0e413"'
    problem: '"6f1c2a7e-3b54-4d09-9c1e-52a8d7b0e413" is the UUID of both /var/lib/longhorn and /data'
    fix: 'give each disk its own `uuid`'
