one-volume:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: ", perReplica: true"
    with: ""
  expected:
  - rule: app-replicas
    file: Pulumi.home.yaml
    line: 82
    path: services.broker.replicas
    value: '"data"'
    problem: broker runs several pods, and only one can have the volume "data"
    fix: remove `services.broker.replicas`, or give each pod its own with `services.broker.volumes.data.perReplica`

one-device:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: "health: /healthz"
    with: "device: { path: /dev/ttyUSB0, nodes: { zigbee: true } }"
  expected:
  - rule: app-replicas
    file: Pulumi.home.yaml
    line: 75
    path: services.wiki.autoscaling
    value: '"/dev/ttyUSB0"'
    problem: wiki runs several pods, and only one can have the device "/dev/ttyUSB0"
    fix: remove `services.wiki.autoscaling`

nothing-to-scale:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: "health: /healthz"
    with: "replicas: 5"
  expected:
  - rule: app-replicas
    file: Pulumi.home.yaml
    line: 75
    path: services.wiki.autoscaling
    value: "5"
    problem: replicas is 5, which leaves nothing to scale up to a maximum of 4
    fix: remove `services.wiki.autoscaling`, or lower `replicas`
