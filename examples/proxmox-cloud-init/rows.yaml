# What the document of this homelab names. README.md shows it as a table; tools/examples says what each key means and proves the rest.
vms:
  says: "one master and two workers with 4 GB each, Ubuntu 24.04 by cloud-init"
  shows: >-
    let $vms = sites.home.nodes[?memory==`4096` && contains(vm.image, 'ubuntu-24.04') && files[?path=='user-data.yaml']] in
    $vms[?role=='server'] && length($vms[?role=='agent']) == `2`
  from: [home: nodes.k8s-worker-3]
networks:
  says: management 10.0.10.0/24 in VLAN 10, applications 10.0.20.0/24 in VLAN 20
  shows: >-
    let $cards = sites.home.nodes[].vm.cards[] in
    $cards[?vlan==`10` && starts_with(address, '10.0.10.')] && $cards[?vlan==`20` && starts_with(address, '10.0.20.')]
  from: [home: networks.management.vlan]
cidrs:
  says: pods in 192.168.0.0/16, services in 10.96.0.0/12
  shows: >-
    sites.home.nodes[?role=='server'].files[] | [?path=='/etc/rancher/k3s/config.yaml' &&
    contains(content, 'cluster-cidr: 192.168.0.0/16') && contains(content, 'service-cidr: 10.96.0.0/12')]
  from: [home: kubernetes.clusterCidr, home: kubernetes.serviceCidr]
calico:
  says: Calico with network policies
  shows: >-
    let $files = sites.home.nodes[?role=='server'].files[] in
    $files[?contains(content, 'flannel-backend: none')] && $files[?contains(content, 'chart: tigera-operator')] &&
    (sites.home.objects[?manifest.kind=='NetworkPolicy'].manifest.spec.ingress[].from[] | [?ipBlock.cidr=='192.168.0.0/20'])
  from: [home: services.calico]
  needs: [cidrs]
node-port:
  says: services of the types NodePort and LoadBalancer
  shows: >-
    sites.home.objects[?manifest.kind=='Service' && manifest.spec.type=='NodePort'] && sites.home.addresses
  from: [home: services.tracing.claims.collector]
opnsense-unifi:
  says: "firewall, switches and VLANs"
  shows: >-
    let $router = sites.home.router in
    $router.segments[?name=='management' && vlan==`10` && gateway] &&
    $router.rules[?what=='SSH' && from.network=='management' && to.network=='apps']
  from: [home: networks.management.gateway]
  needs: [networks]
nas:
  says: a NAS
  shows: >-
    sites.home.objects[?service=='jellyfin' && manifest.kind=='PersistentVolume'].manifest.spec.nfs &&
    (sites.home.services[?name=='jellyfin'].workloads[].stores[] | [?storageClass=='nas'])
  from: [home: services.jellyfin]
pbs:
  says: Proxmox Backup Server
  shows: sites.home.nodes[?vm.backup.storage=='pbs' && vm.backup.keep."keep-daily"]
  from: [home: proxmox.backup]
snapshots:
  says: snapshots of VMs
  shows: sites.home.nodes[?vm.snapshotBeforeUpdate]
  from: [home: proxmox.snapshotBeforeUpdate]
etcd-backup:
  says: backups of etcd
  shows: >-
    sites.home.nodes[?role=='server'].files[] | [?path=='/etc/rancher/k3s/config.yaml' && contains(content, 'etcd-s3-bucket: etcd')]
  from: [home: kubernetes.snapshots]
actions:
  says: a plan on every pull request
  by: >-
    [two workflows](../../docs/guide/review.md#pull-requests) comment on each pull request with the changes and policy findings, in your copy of this repository. They have not run on GitHub.
prometheus:
  says: Prometheus and Grafana
  shows: >-
    sites.home.releases[?chart=='kube-prometheus-stack' && values.grafana.enabled] &&
    sites.home.routes[?service=='monitoring' && ingress=='traefik']
  from: [home: services.monitoring]
loki:
  says: logs in Loki
  shows: >-
    let $all = length(sites.home.nodes) in
    (sites.home.services[?name=='loki'].workloads[] | [?controller=='StatefulSet']) &&
    (sites.home.services[?name=='alloy'].workloads[] | [?length(nodes)==$all]) &&
    (sites.home.releases[?name=='monitoring'].values.grafana.additionalDataSources[] | [?type=='loki'])
  from: [home: services.alloy]
  needs: [prometheus]
tracing:
  says: distributed tracing with Jaeger
  shows: >-
    let $grafana = sites.home.releases[?name=='monitoring'].values.grafana in
    sites.home.services[?name=='tracing'].workloads[] && $grafana[].additionalDataSources[?type=='jaeger'] &&
    $grafana[]."grafana.ini"."tracing.opentelemetry.otlp".address
  from: [home: services.tracing]
  needs: [prometheus]
vault:
  says: HashiCorp Vault
  shows: sites.home.releases[?chart=='vault']
  from: [home: services.vault]
version-pinning:
  says: packages and versions are pinned
  shows: >-
    let $site = sites.home in $site.kubernetes.version=='v1.34.9+k3s1' && !($site.releases[?!version]) &&
    !($site.nodes[?!contains(vm.image, '20261017')]) && !($site.policy.failures[?rule=='image-has-version'])
  from: [home: kubernetes.version]
ha-later:
  says: several masters later
  by: >-
    the edit above. A test previews it; growing from one server has not been run on a real cluster.
proxmox-metrics:
  says: basic metrics of Proxmox
  shows: >-
    let $objects = sites.home.objects[].manifest in
    $objects[?kind=='ServiceMonitor' && metadata.name=='proxmox-exporter'] &&
    $objects[?kind=='ConfigMap' && metadata.labels.grafana_dashboard && contains(metadata.name, 'proxmox')]
  from: [home: services.proxmox-exporter]
  needs: [prometheus]
