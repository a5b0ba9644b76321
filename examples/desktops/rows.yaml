# What the document of this homelab names. README.md shows it as a table; tools/examples says what each key means and proves the rest.
arch:
  says: "Arch Linux desktops, swap off"
  shows: >-
    length(sites.desktops.nodes[].files[] | [?path=='prepare.env' && contains(content, 'DISABLE_SWAP=true') && contains(content, 'PACMAN_PACKAGES=(curl')]) == `4`
  from: [{ desktops: prepare }]
tailscale-management:
  says: SSH and the Kubernetes API only over Tailscale
  shows: >-
    let $rules = sites.desktops.nodes[].files[] | [?path=='/etc/isthmus/firewall.nft'].content in
    length($rules[?contains(@, 'ip saddr @management tcp dport { 22') && contains(@, `"set management {\n\t\ttype ipv4_addr\n\t\tflags interval\n\t\tauto-merge\n\t\telements = { 100.64.0.0/10 }"`)]) == `4`
  from: [{ desktops: firewall.management, instead: site }]
port-forward:
  says: the router forwards 80 and 443 to one desktop
  shows: >-
    sites.desktops.addresses[?address=='192.168.1.200' && service=='traefik-public'] &&
    !(sites.desktops.routes[?exposure=='public' && addresses!=['192.168.1.200']])
  from:
    - { desktops: pools.public, instead: 192.168.1.199-192.168.1.199 }
    - { desktops: services.traefik-public.address, instead: 192.168.1.199 }
control-plane-taint:
  says: nothing but the control plane on its desktop
  shows: >-
    sites.desktops.nodes[?role=='server'].taints[].key | [?@=='node-role.kubernetes.io/control-plane'] &&
    !(sites.desktops.services[?namespace!='kube-system'].workloads[] | [?controller!='DaemonSet'].nodes[] | [?@=='desktop-1'])
  from: [{ desktops: workloadsOnServers, instead: true }]
db-taint:
  says: nothing but MySQL on the desktop for databases
  shows: >-
    sites.desktops.nodes[?name=='desktop-db'].taints[].key == ['app-type'] &&
    (sites.desktops.services[].{name: name, on: workloads[?controller!='DaemonSet'].nodes[]} | [?contains(on, 'desktop-db')].name)
    == ['mysql']
  from: [desktops: nodes.desktop-db.taints]
  needs: [mysql]
traefik-acme:
  says: Traefik of k3s gets certificates of Let's Encrypt
  shows: >-
    sites.desktops.objects[?manifest.kind=='ClusterIssuer'].manifest.spec.acme.solvers[].dns01
  from: [desktops: services.cert-manager.acme]
  differs: >-
    cert-manager gets them. Traefik would keep them in a file of one pod, which another one cannot read; as Secrets every member has them.
mysql:
  says: a StatefulSet on the desktop for databases
  shows: >-
    let $own = sites.desktops.objects[?service=='mysql'].manifest in
    (sites.desktops.services[?name=='mysql'].workloads[] | [?nodes==['desktop-db']].stores[]) &&
    $own[?kind=='CronJob' && spec.schedule=='0 2 * * *']
  from: [desktops: services.mysql.placement]
nfs:
  says: an NFS share for files and databases
  shows: sites.desktops.services[?name=='shop'].workloads[].stores[] | [?storageClass=='files']
  from: [desktops: services.shop.uploads]
  needs: [traefik-acme, gitops-lite, traefik-daemonset]
prometheus:
  says: "30 days of measurements, 50 GiB on the NFS share"
  shows: >-
    sites.desktops.releases[?name=='monitoring'].values.prometheus.prometheusSpec[]
    | [?retention=='30d' && storageSpec.volumeClaimTemplate.spec.resources.requests.storage=='50Gi']
  from: [desktops: services.monitoring.retention, desktops: services.monitoring.size]
  differs: Its volume is on a disk of its node. Prometheus does not support NFS, on which it may lose what it has written.
grafana:
  says: "a route with TLS, its password from a Secret, Loki as a data source"
  shows: >-
    let $grafana = sites.desktops.releases[?name=='monitoring'].values.grafana | [0] in
    sites.desktops.routes[?service=='monitoring'] && $grafana.admin.existingSecret && $grafana.additionalDataSources[?type=='loki']
  from: [desktops: services.monitoring.grafana]
loki:
  says: Loki, and Promtail on every node
  shows: >-
    sites.desktops.services[?name=='loki'].workloads[] &&
    (sites.desktops.services[?name=='alloy'].workloads[] | [?length(nodes)==`4`])
  from: [desktops: services.alloy]
  differs: Alloy collects the logs. Promtail gets no further versions.
alerts:
  says: "six alerts to Discord: nodes, memory, disks, pods, response times, MySQL"
  shows: >-
    let $rules = sites.desktops.objects[?manifest.kind=='PrometheusRule'].manifest.spec.groups[].rules[].alert in
    length($rules[?contains(['DesktopDown', 'LowMemory', 'LowDisk', 'FailedPods', 'SlowResponses', 'MySQLDown'], @)]) == `6` &&
    sites.desktops.releases[?name=='monitoring'].values.alertmanager.config.receivers[].discord_configs[]
  from: [desktops: services.watched.claims, desktops: services.monitoring.alerts]
dashboards:
  says: "five dashboards: cluster, nodes, applications, databases, Traefik"
  shows: >-
    let $own = sites.desktops.objects[?service=='monitoring' && manifest.metadata.labels.grafana_dashboard].keys(manifest.data)[] in
    length($own[?contains(['applications.json', 'mariadb.json', 'traefik.json'], @)]) == `3`
  # Those of the cluster and its nodes come with the chart of Prometheus.
  from: [desktops: services.monitoring.grafana]
laravel:
  says: "3 replicas at port 8000, replaced one by one, with requests and limits"
  shows: >-
    let $own = sites.desktops.objects[?service=='shop'].manifest in
    $own[?kind=='Service'].spec.ports[].targetPort == [`8000`] &&
    ($own[?kind=='Deployment' && spec.replicas==`3` && spec.strategy.rollingUpdate.maxUnavailable==`0`]
    .spec.template.spec.containers[].resources | [?requests.memory && limits.memory])
  from: [desktops: services.shop.replicas]
  needs: [gitops-lite]
laravel-ingress:
  says: three names on one certificate
  shows: sites.desktops.objects[?manifest.kind=='Certificate' && length(manifest.spec.dnsNames)==`3`]
  from: [desktops: services.shop.route.aliases]
delivery:
  says: "an image is built with Podman, pushed to ghcr.io and rolled out"
  by: >-
    [a reusable workflow](../../docs/guide/delivery.md). Its scripts are tested with real Podman and a registry; it has not run on GitHub.
gitops-lite:
  says: the cluster is as the repository says
  shows: sites.desktops.objects[?service=='shop' && manifest.kind=='Deployment'].manifest.spec.template.spec.containers[].image
  from: [desktops: services.shop]
  needs: [traefik-daemonset]
non-root:
  says: pods run without root
  shows: >-
    let $pods = sites.desktops.objects[?contains(['Deployment', 'StatefulSet', 'DaemonSet'], manifest.kind)].manifest.spec.template.spec in
    length($pods) == `4` && !($pods[?!(securityContext.runAsNonRoot)])
  from: [{ desktops: services.shop.user, instead: root }]
  needs: [gitops-lite]
traefik-daemonset:
  says: Traefik on every node
  shows: sites.desktops.releases[?name=='traefik-public' && values.deployment.kind=='DaemonSet']
  from: [desktops: services.traefik-public]
  needs: [traefik-acme]
dashboards-private:
  says: dashboards are reached over Tailscale alone
  shows: sites.desktops.routes[?service=='monitoring' && contains(addresses, '100.64.0.12')]
  from: [desktops: services.monitoring.grafana]
