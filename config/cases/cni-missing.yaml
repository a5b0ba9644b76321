three-pis:
  base: three-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'kubernetes: { api:'
    with: 'kubernetes: { flannel: none, api:'
  expected:
  - rule: cni-missing
    file: Pulumi.home.yaml
    line: 8
    path: kubernetes.flannel
    value: '"none"'
    problem: '"none" leaves the pod network to another CNI, and no service provides one: the first server would never become Ready'
    fix: set `flannel` to `vxlan`, `host-gw` or `wireguard-native`, or add `services.calico` or the service own-cni; `none` alone is for a cluster with its own CNI that is taken over with `adopt`

one-machine:
  base: one-machine
  edit:
  - file: Pulumi.home.yaml
    replace: 'version: v1.34.3+k3s1'
    with: |-
      version: v1.34.3+k3s1
            flannel: none
  expected:
  - rule: cni-missing
    file: Pulumi.home.yaml
    line: 14
    path: kubernetes.flannel
    value: '"none"'
    problem: '"none" leaves the pod network to another CNI, and no service provides one: the first server would never become Ready'
    fix: set `flannel` to `vxlan`, `host-gw` or `wireguard-native`, or add `services.calico` or the service own-cni; `none` alone is for a cluster with its own CNI that is taken over with `adopt`

vms:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: 'version: v1.34.3+k3s1'
    with: |-
      version: v1.34.3+k3s1
            flannel: none
  expected:
  - rule: cni-missing
    file: Pulumi.rack.yaml
    line: 33
    path: kubernetes.flannel
    value: '"none"'
    problem: '"none" leaves the pod network to another CNI, and no service provides one: the first server would never become Ready'
    fix: set `flannel` to `vxlan`, `host-gw` or `wireguard-native`, or add `services.calico` or the service own-cni; `none` alone is for a cluster with its own CNI that is taken over with `adopt`
