wireguard-native:
  base: calico
  edit:
  - file: Pulumi.home.yaml
    replace: 'api: { kind: kube-vip, address: 10.0.20.5 }'
    with: |-
      api: { kind: kube-vip, address: 10.0.20.5 }
            flannel: wireguard-native
  expected:
  - rule: cni-twice
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.flannel
    value: '"wireguard-native"'
    problem: '"wireguard-native" is a backend of flannel, which does not run beside calico'
    fix: 'remove `flannel`, or the service that installs calico'

host-gw:
  base: calico
  edit:
  - file: Pulumi.home.yaml
    replace: 'api: { kind: kube-vip, address: 10.0.20.5 }'
    with: |-
      api: { kind: kube-vip, address: 10.0.20.5 }
            flannel: host-gw
  expected:
  - rule: cni-twice
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.flannel
    value: '"host-gw"'
    problem: '"host-gw" is a backend of flannel, which does not run beside calico'
    fix: 'remove `flannel`, or the service that installs calico'

adopted:
  base: calico
  edit:
  - file: Pulumi.home.yaml
    replace: 'api: { kind: kube-vip, address: 10.0.20.5 }'
    with: |-
      api: { kind: kube-vip, address: 10.0.20.5 }
            adopt: { serverToken: k3sToken }
  expected:
  - rule: cni-twice
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.adopt
    value: 'calico'
    problem: 'a cluster that is taken over has its pod network already, and calico would be installed beside it'
    fix: 'remove the service that installs calico; if the cluster runs without flannel, declare `kubernetes.flannel: none`'
