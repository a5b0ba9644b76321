misspelt:
  base: three-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'kubernetes:'
    with: "prepare: { serveTime: [pi1] }\n    kubernetes:"
  expected:
  - rule: time-server-not-prepared
    file: Pulumi.home.yaml
    line: 8
    path: prepare.serveTime.0
    value: '"pi1"'
    problem: '"pi1" is not a node of home'
    fix: 'did you mean `pi-1`? Known: pi-1, pi-2, pi-3'

an-address:
  base: three-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'kubernetes:'
    with: "prepare: { serveTime: [192.168.1.1] }\n    kubernetes:"
  expected:
  - rule: time-server-not-prepared
    file: Pulumi.home.yaml
    line: 8
    path: prepare.serveTime.0
    value: '"192.168.1.1"'
    problem: '"192.168.1.1" is not a node of home'
    fix: 'write `pi-1`, `pi-2` or `pi-3`'

left-out:
  base: three-pis
  edit:
  - file: Pulumi.home.yaml
    replace: '192.168.1.12, machine: {'
    with: '192.168.1.12, machine: { prepare: false,'
  - file: Pulumi.home.yaml
    replace: 'kubernetes:'
    with: "prepare: { serveTime: [pi-2] }\n    kubernetes:"
  expected:
  - rule: time-server-not-prepared
    file: Pulumi.home.yaml
    line: 8
    path: prepare.serveTime.0
    value: '"pi-2"'
    problem: '"pi-2" gets no chrony, because it is not prepared'
    fix: 'did you mean `pi-1`? Known: pi-1, pi-3'
