two-daemon-sets:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: "port: 9500"
    with: "port: 45876"
  expected:
  - rule: host-port-twice
    file: Pulumi.home.yaml
    line: 59
    path: services.beszel
    value: "45876"
    problem: beszel and sensor both need port 45876/TCP on pc-2, pc-3
    fix: give `services.beszel` or `services.sensor` another port or other nodes

daemon-set-and-app:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: "port: 9500"
    with: "port: 8123"
  expected:
  - rule: host-port-twice
    file: Pulumi.home.yaml
    line: 41
    path: services.home-assistant
    value: "8123"
    problem: home-assistant and sensor both need port 8123/TCP on pc-2
    fix: give `services.home-assistant` or `services.sensor` another port or other nodes

two-apps-on-one-node:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: |-
      replicas: perNode
              port: 9500
    with: |-
      placement: { required: { zigbee: true } }
              port: 8123
  expected:
  - rule: host-port-twice
    file: Pulumi.home.yaml
    line: 41
    path: services.home-assistant
    value: "8123"
    problem: home-assistant and sensor both need port 8123/TCP on pc-2
    fix: give `services.home-assistant` or `services.sensor` another port or other nodes
