namespace:
  base: upgrades-and-chaos
  edit:
  - file: Pulumi.home.yaml
    replace: 'pod, workloads: [cert-manager/'
    with: 'pod, workloads: [certs/'
  expected:
  - rule: chaos-target-missing
    file: Pulumi.home.yaml
    line: 13
    path: services.litmus.experiments.lose-a-pod.workloads.0
    value: '"certs/deployment/cert-manager"'
    problem: '"certs/deployment/cert-manager" is not in the namespace of a service'
    fix: 'begin this entry of `workloads` with one of: cert-manager, kube-system, litmus, system-upgrade-controller'

node:
  base: upgrades-and-chaos
  edit:
  - file: Pulumi.home.yaml
    replace: 'node: pc-2'
    with: 'node: pc-3'
  expected:
  - rule: chaos-target-missing
    file: Pulumi.home.yaml
    line: 14
    path: services.litmus.experiments.lose-a-node.node
    value: '"pc-3"'
    problem: '"pc-3" is not a node that can be drained from another one'
    fix: 'write `pc-1` or `pc-2`'

own-site:
  base: upgrades-and-chaos
  edit:
  - file: Pulumi.home.yaml
    replace: 'link, site: cabin'
    with: 'link, site: home'
  expected:
  - rule: chaos-target-missing
    file: Pulumi.home.yaml
    line: 15
    path: services.litmus.experiments.slow-link.site
    value: '"home"'
    problem: '"home" is not a site that this one reaches'
    fix: 'write `cabin`'
