no-schedule:
  base: calico
  edit:
  - file: Pulumi.home.yaml
    replace: 'address: 10.0.20.11'
    with: |-
      address: 10.0.20.11
              taints: ["slow=true:NoSchedule"]
  expected:
  - rule: cni-not-installable
    file: Pulumi.home.yaml
    line: 27
    path: services.calico
    value: 'slow=true:NoSchedule'
    problem: 'the first server, pi-1, has the taint slow=true:NoSchedule, which k3s'' job that installs calico does not tolerate: the server would never become Ready'
    fix: 'remove it from `taints` of that server; `workloadsOnServers: false` also keeps pods away'

no-execute:
  base: calico
  edit:
  - file: Pulumi.home.yaml
    replace: 'address: 10.0.20.11'
    with: |-
      address: 10.0.20.11
              taints: ["dedicated=etcd:NoExecute"]
  expected:
  - rule: cni-not-installable
    file: Pulumi.home.yaml
    line: 27
    path: services.calico
    value: 'dedicated=etcd:NoExecute'
    problem: 'the first server, pi-1, has the taint dedicated=etcd:NoExecute, which k3s'' job that installs calico does not tolerate: the server would never become Ready'
    fix: 'remove it from `taints` of that server; `workloadsOnServers: false` also keeps pods away'

charts-in-a-folder:
  base: calico
  edit:
  - file: Pulumi.yaml
    replace: 'sites: [home]'
    with: |-
      sites: [home]
            chartMirror: ./charts
  expected:
  - rule: cni-not-installable
    file: Pulumi.home.yaml
    line: 26
    path: services.calico
    value: '"./charts"'
    problem: k3s installs calico from a server, which cannot read the charts in the folder "./charts" of this computer
    fix: 'push the charts to a registry that the servers reach, and write its address (oci://…) as `chartMirror`'
  - rule: chart-mirror
    file: Pulumi.yaml
    line: 9
    path: chartMirror
    value: '"./charts"'
    problem: there is no folder "./charts"
    fix: create it and put the packed charts into it, or remove `chartMirror`
