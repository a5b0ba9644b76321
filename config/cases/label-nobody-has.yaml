zigbee:
  base: platform-on-four-pcs
  edit:
  - file: Pulumi.home.yaml
    replace: 'monitoring: { grafana: { hostName: grafana.home.home.arpa } }'
    with: 'monitoring: { placement: { required: { zigbee: "true" } } }'
  expected:
  - rule: label-nobody-has
    file: Pulumi.home.yaml
    line: 43
    path: services.monitoring.placement.required.zigbee
    value: monitoring
    problem: monitoring requires the label zigbee=true, and no node of home has it
    fix: 'add the label `zigbee: "true"` to `nodes.NAME.labels` of the nodes that may run it'

another-value:
  base: platform-on-four-pcs
  edit:
  - file: Pulumi.home.yaml
    replace: 'monitoring: { grafana: { hostName: grafana.home.home.arpa } }'
    with: 'monitoring: { placement: { required: { kubernetes.io/hostname: pc-9 } } }'
  expected:
  - rule: label-nobody-has
    file: Pulumi.home.yaml
    line: 43
    path: services.monitoring.placement.required["kubernetes.io/hostname"]
    value: monitoring
    problem: monitoring requires the label kubernetes.io/hostname=pc-9, and no node of home has it
    fix: 'set `services.monitoring.placement.required["kubernetes.io/hostname"]` to a value that nodes have: pc-1, pc-2, pc-3, pc-4'

two-labels:
  base: platform-on-four-pcs
  edit:
  - file: Pulumi.home.yaml
    replace: 'cert-manager: {}'
    with: 'cert-manager: { placement: { required: { storage: hdd, kubernetes.io/hostname: pc-2 } } }'
  expected:
  - rule: label-nobody-has
    file: Pulumi.home.yaml
    line: 38
    path: services.cert-manager.placement.required.storage
    value: cert-manager
    problem: cert-manager requires the label storage=hdd, and no node of home has it
    fix: 'add the label `storage: "hdd"` to `nodes.NAME.labels` of the nodes that may run it'

device-of-an-app:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: "nodes: { zigbee: true }"
    with: "nodes: { zwave: true }"
  expected:
  - rule: label-nobody-has
    file: Pulumi.home.yaml
    line: 42
    path: services.home-assistant.device.nodes.zwave
    value: zwave
    problem: home-assistant requires the label zwave=true, and no node of home has it
    fix: 'add the label `zwave: "true"` to `nodes.NAME.labels` of the nodes that may run it'
