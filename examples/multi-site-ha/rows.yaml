# What the document of this homelab names. README.md shows it as a table; tools/examples says what each key means and proves the rest.
overlay:
  says: ZeroTier's 10.147.17.0/24 between the sites
  shows: >-
    length(sites."site-a".overlay.joins) == `7` && length(sites."site-b".overlay.joins) == `7`
  from: [fleet: overlay.controller]
overlay-controller:
  says: ztnet's controller at site A
  shows: sites."site-a".overlay.controller == 'k3s-a-server-1'
  from: [fleet: overlay.controller]
  needs: [overlay]
flow-rules:
  says: ZeroTier's flow rules
  shows: contains(sites."site-a".overlayRules, 'ipdest 10.147.17.10/32 and dport 30010;')
  from: [{ site-a: services.minio.reach.port, instead: 30011 }]
two-clusters:
  says: "a k3s cluster at each site, at 10.147.17.10 to .19 and .20 to .29"
  shows: >-
    let $a = sites."site-a".nodes[?starts_with(overlayAddress, '10.147.17.1')] in let $b = sites."site-b".nodes[?starts_with(overlayAddress, '10.147.17.2')] in
    length($a) == `7` && length($b) == `7` && length($a[?role=='server']) == `3` && length($b[?role=='server']) == `3`
  from:
    - { site-a: nodes.k3s-a-server-2.role, instead: agent }
    - { site-a: nodes.k3s-a-server-3.role, instead: agent }
    - site-a: promises.kubernetes
  differs: >-
    Three servers and four agents at each site. With one server each of its restarts is an outage; with four agents each of MinIO's four
    servers has its own.
argo-cd:
  says: Argo CD in each cluster, on one repository
  shows: >-
    let $a = sites."site-a".objects[?manifest.kind=='AppProject'].manifest.spec.sourceRepos[] in
    $a && $a == sites."site-b".objects[?manifest.kind=='AppProject'].manifest.spec.sourceRepos[]
  from: [site-b: services.argocd]
  needs: [traefik, servicelb]
traefik:
  says: Traefik in each cluster
  shows: sites."site-a".routes[?ingress=='traefik'] && sites."site-b".routes[?ingress=='traefik']
  from:
    - site-b: services.traefik
    - site-b: services.monitoring.grafana
    - site-b: services.loki.claims.web
    - site-b: services.argocd
    - site-b: services.harbor
  needs: [cert-manager]
cert-manager:
  says: Let's Encrypt for each cluster
  shows: >-
    sites."site-a".objects[?manifest.kind=='ClusterIssuer'].manifest.spec.acme &&
    sites."site-b".objects[?manifest.kind=='ClusterIssuer'].manifest.spec.acme
  from: [site-b: services.cert-manager.acme]
local-path:
  says: k3s' local storage
  shows: sites.*.services[] | [?name=='vault' && uses.volumes=='local-path'].workloads[].stores[] | [?storageClass=='local-path']
  from: [site-a: services.vault, site-a: promises.vault, site-b: services.vault, site-b: promises.vault]
servicelb:
  says: k3s' ServiceLB
  shows: >-
    sites."site-a".services[?name=='traefik' && uses.loadBalancer=='servicelb'] &&
    sites."site-b".services[?name=='traefik' && uses.loadBalancer=='servicelb']
  from:
    - site-b: services.traefik
    - site-b: services.monitoring.grafana
    - site-b: services.loki.claims.web
    - site-b: services.argocd
    - site-b: services.harbor
  needs: [cert-manager]
cni:
  says: Flannel or Calico
  shows: >-
    (sites."site-a".nodes[].files[] | [?contains(content, 'flannel-backend: vxlan')]) &&
    (sites."site-b".nodes[].files[] | [?contains(content, 'chart: tigera-operator')])
  from: [site-b: services.calico]
vault:
  says: "one Raft cluster over both sites, 3 and 2 servers"
  shows: >-
    let $lost = sites.*.availability[] | [?ends_with(service, '/vault') && failure.kind=='site'] in
    length(sites.*.services[] | [?name=='vault'].workloads[] | [?members==`3`]) == `2` && $lost[?after!='down']
  from: [site-a: services.vault, site-a: promises.vault, site-b: services.vault, site-b: promises.vault]
  differs: >-
    A Vault at each site. Of five voters three are at site A: without them nobody leads, and site B could not read either.
vault-witness:
  says: the fifth voter at a third place
  waits-for: >-
    one Vault over both sites. Here each site has its own, which [gains nothing from a voter elsewhere](../../docs/decisions/0050-the-witness-is-a-watchdog.md).
vault-unseal:
  says: unsealed by another Vault
  shows: >-
    length(sites.*.availability[] | [?ends_with(service, '/vault') && failure.kind=='power' && after=='full' && returns.by=='itself']) == `2`
  from: [{ site-a: services.vault.unseal, instead: person }, { site-b: services.vault.unseal, instead: person }]
  differs: Each opens with a key of its own cluster. Two that open each other wait for each other when everything was off.
vault-vip:
  says: an address that floats between the sites
  waits-for: >-
    a Vault that both sites share, and a name that follows the active site. Here each site has its own Vault with its own secrets, so one address would lead to different data.
harbor:
  says: "Harbor, the first at site A, a mirror at site B"
  shows: >-
    sites."site-a".releases[?chart=='harbor'] && sites."site-b".releases[?chart=='harbor'] &&
    sites."site-b".objects[?manifest.metadata.name=='harbor-source']
  from: [site-b: services.harbor.follows]
harbor-promotion:
  says: the mirror becomes the first by hand
  shows: sites.*.dnsRecords[] | [?name=='registry.example.com']
  from:
    - fleet: names
    - site-a: services.harbor.aliases
    - site-b: services.harbor.aliases
registry-fallback:
  says: ghcr.io as the last resort
  shows: >-
    let $files = sites.*.nodes[].files[] | [?path=='/etc/rancher/k3s/registries.yaml'].content in
    $files[?contains(@, `"ghcr.io:\n    endpoint:\n      - https://registry.site-a.example.com\n      - https://registry.site-b.example.com\n"`)] &&
    !(sites.*.nodes[].files[] | [?contains(content, 'disable-default-registry-endpoint: true')])
  from: [site-a: kubernetes.registries, site-b: kubernetes.registries]
registry-vip:
  says: an address that floats between the sites
  shows: >-
    sites."site-a".dnsRecords[?name=='registry.example.com'] && !(sites."site-b".dnsRecords[?name=='registry.example.com']) &&
    sites."site-b".objects[?manifest.kind=='Certificate' && contains(manifest.spec.dnsNames, 'registry.example.com')]
  from:
    - fleet: names
    - site-a: services.harbor.aliases
    - site-b: services.harbor.aliases
  differs: A name follows the active site, by one word in Pulumi.yaml. No address can stand in two homes' networks.
prometheus:
  says: Prometheus in each cluster
  shows: sites."site-a".releases[?chart=='kube-prometheus-stack'] && sites."site-b".releases[?chart=='kube-prometheus-stack']
  from:
    - site-b: services.monitoring
    - site-b: promises.monitoring
    - site-b: services.site-a-from-here
    - site-a: services.monitoring.sites
    - site-a: services.monitoring.history
thanos:
  says: "blocks in MinIO, a Query over both sites, and Grafana asks it"
  shows: >-
    let $a = sites."site-a" in let $own = $a.objects[?service=='monitoring'].manifest in
    $a.releases[?name=='monitoring'].values.prometheus.prometheusSpec.thanos.objectStorageConfig &&
    length($own[?kind=='StatefulSet' && metadata.name=='monitoring-thanos-compactor']) == `1` &&
    $own[?kind=='Deployment' && metadata.name=='monitoring-thanos-query'] && $own[?metadata.name=='monitoring-thanos-site-b'] &&
    ($a.releases[?name=='monitoring'].values.grafana.additionalDataSources[] | [?contains(url, 'thanos-query')]) &&
    sites."site-b".services[?name=='monitoring' && uses.objectStore=='minio']
  from: [site-a: services.monitoring.history, site-b: services.monitoring.history]
loki:
  says: Loki in each cluster on object storage
  shows: >-
    sites."site-a".services[?name=='loki' && uses.objectStore=='minio'] && sites."site-b".services[?name=='loki' && uses.objectStore=='minio'] &&
    sites."site-a".objects[?service=='logs-in-grafana' && manifest.metadata.labels.grafana_datasource]
  from: [site-b: services.loki]
log-agents:
  says: Promtail on each node
  shows: >-
    let $agents = sites.*.services[] | [?name=='alloy'].workloads[] in length($agents[?length(nodes)==`7`]) == `2`
  from: [site-b: services.alloy]
  differs: Alloy, as Promtail has reached its end.
minio:
  says: "4 servers over both sites, 2 of 4 drives may be lost"
  shows: >-
    let $jobs = sites.*.objects[] | [?manifest.kind=='CronJob'].manifest.metadata.name in
    let $lost = sites.*.availability[] | [?ends_with(service, '/minio') && failure.kind=='site'] in
    contains($jobs, 'minio-copies-to-site-a') && contains($jobs, 'minio-copies-to-site-b') &&
    length(sites.*.services[] | [?name=='minio'].workloads[] | [?members==`4`]) == `2` && $lost[?after=='degraded']
  from: [site-a: services.loki.claims.bucket.objectStore.alsoAt, site-b: services.loki.claims.bucket.objectStore.alsoAt]
  differs: >-
    Four servers at each site, and each hands on what changes in the buckets that both have. One set over both sites would be read-only without
    either, and MinIO supports none over such a distance.
external-dns:
  says: ExternalDNS keeps a zone
  shows: >-
    let $owners = sites.*.releases[] | [?chart=='external-dns'].values.txtOwnerId in
    contains($owners, 'site-a') && contains($owners, 'site-b') && length(sites.*.objects[] | [?manifest.kind=='DNSEndpoint']) == `2`
  from: [site-b: services.external-dns]
  needs: [traefik, servicelb]
coredns-forwarding:
  says: CoreDNS forwards the zone
  shows: >-
    length(sites.*.objects[] | [?manifest.metadata.name=='coredns-custom' && contains(manifest.data."isthmus.server", 'forward . 10.')]) == `2`
  from: [site-a: forwards, site-b: forwards]
hosts-file:
  says: /etc/hosts on all nodes
  shows: >-
    let $nodes = sites.*.nodes[] in
    length($nodes[].files[] | [?path=='/etc/rancher/k3s/hosts' && contains(content, 'registry.site-b.example.com')]) == length($nodes)
  from: [site-a: kubernetes.registries, site-b: kubernetes.registries]
  needs: [traefik, servicelb]
alert-site:
  says: SiteConnectivityLost after 5 minutes
  shows: sites.*.objects[] | [?manifest.kind=='PrometheusRule'].manifest.spec.groups[].rules[] | [?alert=='SiteConnectivityLost' && "for"=='5m']
  from: [site-a: services.monitoring.sites, site-b: services.monitoring.sites]
alert-vault:
  says: VaultLeaderChanged
  shows: sites.*.objects[] | [?manifest.kind=='PrometheusRule'].manifest.spec.groups[].rules[] | [?alert=='VaultLeaderChanged']
  from: [site-a: services.site-b-from-here, site-b: services.site-a-from-here]
alert-minio:
  says: MinIOHealingActive after 30 minutes
  shows: >-
    sites."site-a".objects[?manifest.kind=='PodMonitor' && manifest.metadata.name=='minio'] &&
    (sites.*.objects[] | [?manifest.kind=='PrometheusRule'].manifest.spec.groups[].rules[] | [?alert=='MinIOHealingActive' && "for"=='30m'])
  from: [site-a: services.site-b-from-here, site-b: services.site-a-from-here]
zerotier-ping:
  says: latency and state of the link
  shows: >-
    sites."site-a".objects[?manifest.kind=='Probe' && manifest.metadata.name=='zerotier-ping'] &&
    sites."site-b".objects[?manifest.kind=='Probe' && manifest.metadata.name=='zerotier-ping']
  from: [site-a: services.site-b-from-here, site-b: services.site-a-from-here]
mtls:
  says: mTLS between services
  shows: >-
    let $in = sites.*.objects[] | [?manifest.spec.template.metadata.annotations."linkerd.io/inject"=='enabled'].service in
    contains($in, 'loki') && contains($in, 'alloy')
  from:
    - site-a: services.linkerd
    - site-b: services.linkerd
    - site-a: services.loki.claims.encrypted
    - site-b: services.loki.claims.encrypted
    - site-a: services.alloy.claims
    - site-b: services.alloy.claims
network-policies:
  says: policies in each cluster
  shows: >-
    let $all = sites."site-a".objects[?manifest.kind=='NetworkPolicy' && manifest.spec.podSelector==`{}`].manifest in
    let $denying = $all[?!(spec.ingress[?!from])].metadata.namespace in
    $denying && !(sites."site-a".services[?workloads && namespace!='kube-system' && !(contains($denying, namespace))])
  from: [{ site-a: services.prober.admit, instead: anybody }]
sops:
  says: SOPS for secrets in Git
  shows: sites.*.secrets[] | [?name=='registryPasswordA' && present]
  from: [site-a: secretsFile, site-b: secretsFile]
  needs: [registry-fallback, hosts-file]
scenarios:
  says: "what happens when a site is cut off, when it is lost, when the link flaps, and when all is reached again"
  shows: >-
    let $told = scenarios[?services[?service=='site-b/vault'] && services[?service=='site-b/minio'] && services[?service=='site-b/monitoring'] &&
    services[?service=='site-b/loki']].name in
    contains($told, 'site-a-cut-off') && contains($told, 'site-a-down') && contains($told, 'link-flapping') && contains($told, 'site-a-reached-again')
  from: [site-b: services.vault, site-b: promises.vault]
  needs: [prometheus, loki]
runbook:
  says: a runbook for failovers
  waits-for: >-
    a runbook generated with this fleet's names. Today preview says [what each failure needs](../../docs/guide/failures.md), and guides cover [a database](../../docs/guide/restore.md#site-a-is-lost-go-on-with-the-copy), [the registry](../../docs/guide/registry.md) and [a whole site](../../docs/guide/rebuild.md).
chaos:
  says: experiments with Litmus
  shows: >-
    sites."site-a".releases[?chart=='litmus-core'] &&
    sort(sites."site-a".objects[?manifest.kind=='ChaosEngine'].manifest.spec.experiments[].name) == ['node-drain', 'pod-delete', 'pod-network-latency', 'pod-network-loss']
  from: [site-a: services.litmus]
site-health:
  says: checks of the other site's health
  shows: >-
    sites."site-a".objects[?manifest.kind=='Probe' && manifest.metadata.name=='site-health'] &&
    (sites."site-a".objects[?manifest.kind=='PrometheusRule'].manifest.spec.groups[].rules[] | [?alert=='SiteHealthLost'])
  from: [site-a: services.prober, site-a: services.site-b-from-here]
budgets:
  says: 24 GB and 12 cores over both sites
  waits-for: >-
    the link's bandwidth in the budget, which needs the traffic of each replication. Memory, cores and disks are budgeted today.
disks:
  says: "MinIO 4 x 100 GB, Prometheus 50 GB, registry 100 GB a site"
  shows: >-
    let $uses = values(sites)[].budgets.disks[] | [?asked <= forVolumes].uses[] in
    length($uses[?ends_with(service, '/minio') && size==`102400`]) == `8` &&
    length($uses[?workload=='prometheus' && size==`51200`]) >= `2` &&
    length(sites.*.afterwards[] | [?contains(@, 'harbor-images 100 GiB')]) == `2`
  from: [site-a: services.harbor.projects.apps.quota]
  needs: [prometheus, traefik, cert-manager, servicelb]
alert-split-brain:
  says: alerts on a split brain
  shows: sites."site-b".objects[?manifest.kind=='PrometheusRule'].manifest.spec.groups[].rules[] | [?alert=='DatabaseWrittenTwice']
  from: [site-b: services.cloudnative-pg.clusters.copy-of-site-a]
  needs: [prometheus]
heal-backoff:
  says: healing waits when the link flaps
  waits-for: >-
    an object store over both sites. Here each site has its own and copies buckets to the other, so nothing heals across the link.
split-brain-checks:
  says: "checks of Vault's peers, MinIO and the overlay"
  waits-for: >-
    one command that checks all three, as part of failover. Here neither Vault nor MinIO spans the sites; a database that is written at both raises an alert.
