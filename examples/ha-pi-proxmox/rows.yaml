# What the document of this homelab names. README.md shows it as a table; tools/examples says what each key means and proves the rest.
pi-servers:
  says: three Raspberry Pi 4 with 8 GB as servers, booted from USB
  shows: >-
    let $servers = sites.home.nodes[?role=='server' && architecture=='arm64' && memory==`8192`] in
    length($servers) == `3` && length($servers[].files[] | [?path=='/etc/rancher/k3s/config.yaml' && contains(content, 'etcd-')]) == `3`
  from:
    - { home: nodes.pi-server-2.role, instead: agent }
    - { home: nodes.pi-server-3.role, instead: agent }
pi-workers:
  says: four Raspberry Pi 4 with NVMe as workers
  shows: >-
    let $pis = sites.home.nodes[?role=='agent' && architecture=='arm64'].name in
    length(sites.home.budgets.disks[?mountPath=='/var/lib/longhorn' && contains($pis, node) && uses]) == `4`
  from: [home: nodes.pi-worker-4]
proxmox-workers:
  says: three VMs on Proxmox as workers
  shows: length(sites.home.nodes[?role=='agent' && architecture=='amd64' && vm]) == `3`
  from: [home: nodes.vm-worker-3]
vlans:
  says: a public and a private VLAN
  shows: >-
    let $announced = sites.home.objects[?manifest.kind=='L2Advertisement'].manifest.spec in
    sites.home.nodes[?network=='private' && alsoIn[?network=='public']] &&
    $announced[?ipAddressPools==['public']].nodeSelectors[] && $announced[?ipAddressPools==['private']]
  from:
    - home: nodes.pi-worker-1.alsoIn
    - home: nodes.pi-worker-2.alsoIn
    - home: nodes.pi-worker-3.alsoIn
    - home: nodes.pi-worker-4.alsoIn
    - home: nodes.vm-worker-1.alsoIn
    - home: nodes.vm-worker-2.alsoIn
    - home: nodes.vm-worker-3.alsoIn
opnsense:
  says: an OPNsense firewall
  shows: >-
    let $router = sites.home.router in
    $router.segments[?name=='public' && vlan==`30`] && $router.portForwards[?port==`443` && address=='10.0.30.200'] &&
    $router.rules[?from.network=='private' && to.network=='public']
  from: [home: networks.public.vlan]
  needs: [traefik-public]
cloudflare-dns:
  says: Cloudflare's DNS
  shows: >-
    sites.home.releases[?chart=='external-dns' && values.provider.name=='cloudflare'] &&
    sites.home.objects[?manifest.kind=='DNSEndpoint']
  from: [home: services.external-dns]
metallb:
  says: "layer 2, with pools for public and private addresses"
  shows: >-
    let $objects = sites.home.objects[?service=='metallb'].manifest in
    length($objects[?kind=='IPAddressPool']) == `2` && length($objects[?kind=='L2Advertisement'].spec.interfaces) == `2`
  from: [home: services.metallb.pools]
traefik-public:
  says: rate limits and Authentik's forward authentication
  shows: >-
    let $objects = sites.home.objects[?service=='traefik-public'].manifest in
    let $passed = $objects[?kind=='IngressRoute' && metadata.name=='jellyfin-web'].spec.routes[].middlewares[].name in
    contains($passed, 'traefik-public-rate-limit') && contains($passed, 'traefik-public-authentication') &&
    $objects[?metadata.name=='traefik-public-authentication'].spec.forwardAuth.address
  from:
    - home: services.traefik-public
    - { home: services.monitoring.grafana.exposure, instead: private }
    - { home: services.authentik.exposure, instead: private }
    - home: services.jellyfin.claims.web
    - home: services.reader.claims.web
  needs: [cert-manager]
traefik-private:
  says: dashboards for the house alone
  shows: sites.home.routes[?exposure=='private' && ingress=='traefik-private']
  from:
    - home: services.traefik-private
    - home: services.longhorn.ui
    - home: services.argocd
    - home: services.authentik.guards
cert-manager:
  says: certificates for both
  shows: >-
    let $issuers = sites.home.objects[?manifest.kind=='Certificate'].manifest.spec.issuerRef.name in
    contains($issuers, 'public') && contains($issuers, 'internal') && sites.home.objects[?manifest.kind=='ClusterIssuer'].manifest.spec.acme
  from: [home: services.cert-manager.acme]
  needs: [traefik-public]
authentik:
  says: one login for everything
  shows: >-
    let $told = sites.home.objects[?service=='authentik' && manifest.kind=='ConfigMap'].manifest.data."logins.yaml" in
    sites.home.services[?name=='authentik'].uses.postgres == ['cloudnative-pg'] &&
    ($told | [?contains(@, 'client_id: "monitoring-grafana-login"') && contains(@, 'client_id: "argocd-login"') && contains(@, 'client_id: "vault"')])
  from: [home: services.authentik, home: services.monitoring.grafana.login, home: services.argocd.login]
  needs: [cnpg, traefik-private]
vault:
  says: HashiCorp Vault
  shows: >-
    sites.home.releases[?chart=='vault'] &&
    sites.home.availability[?service=='home/vault' && failure.kind=='power' && after=='full' && returns.by=='itself']
  from: [{ home: services.vault.unseal, instead: person }]
external-secrets:
  says: External Secrets Operator
  shows: >-
    let $copied = sites.home.objects[?service=='external-secrets' && manifest.kind=='ExternalSecret'].manifest in
    sites.home.releases[?chart=='external-secrets'] && $copied[?metadata.namespace=='reader' && spec.target.name=='reader-login'] &&
    (sites.home.objects[?service=='reader'].manifest.spec.template.spec.containers[].env[].valueFrom.secretKeyRef | [?name=='reader-login'])
  from: [home: services.external-secrets, home: services.reader.claims.login]
  needs: [vault-certificates]
secrets-store-csi:
  says: secrets as files
  shows: >-
    let $class = sites.home.objects[?manifest.kind=='SecretProviderClass'].manifest.metadata.name | [0] in
    sites.home.releases[?chart=='secrets-store-csi-driver'] &&
    (sites.home.objects[?service=='reader'].manifest.spec.template.spec.volumes[] | [?csi.volumeAttributes.secretProviderClass==$class])
  from: [home: services.secrets-store-csi, home: services.reader.claims.admin]
argo-cd:
  says: "applications of applications, in layers from 0 to 4"
  shows: >-
    let $layers = sites.home.objects[?service=='argocd' && manifest.kind=='ApplicationSet'].manifest.spec | [0] in
    sites.home.releases[?chart=='argo-cd'] && length($layers.generators) == `4` && length($layers.strategy.rollingSync.steps) == `4`
  from: [home: services.argocd.repositories]
  needs: [traefik-private]
longhorn:
  says: 3 replicas on NVMe disks
  shows: >-
    let $classes = sites.home.objects[?manifest.kind=='StorageClass' && service=='longhorn'].manifest in
    $classes[?metadata.name=='longhorn-replicated' && parameters.numberOfReplicas=='3' && parameters.diskSelector=='nvme'] &&
    sites.home.budgets.disks[?mountPath=='/var/lib/longhorn' && uses]
  from: [home: services.longhorn.disks]
longhorn-backup:
  says: backups to MinIO or TrueNAS
  shows: >-
    let $objects = sites.home.objects[?service=='longhorn'].manifest in
    $objects[?kind=='BackupTarget'] && $objects[?kind=='RecurringJob'].spec.cron
  from:
    - home: services.offsite
    - { home: services.cloudnative-pg.clusters.main.backup, instead: { none: there is nowhere to } }
truenas-nfs:
  says: shares for media by NFS
  shows: >-
    (sites.home.releases[?chart=='csi-driver-nfs'].values.storageClasses[] | [?name=='truenas']) &&
    (sites.home.services[?name=='jellyfin'].workloads[].stores[] | [?storageClass=='truenas'])
  from: [home: services.nfs]
truenas-archive:
  says: long-term archive on TrueNAS
  shows: >-
    (sites.home.services[].workloads[].stores[] | [?backup.to=='TrueNAS in the rack' && backup.at=='home']) &&
    (sites.home.availability[?failure.kind=='site'].dataAtRisk[] | [?newest=='all' && contains(text, 'TrueNAS in the rack')])
  from: [home: services.offsite.atThisSite]
cnpg:
  says: PostgreSQL by CloudNativePG, with backups
  shows: >-
    let $objects = sites.home.objects[?service=='cloudnative-pg'].manifest in
    $objects[?kind=='Cluster'] && $objects[?kind=='ScheduledBackup'].spec.schedule
  from: [home: services.cloudnative-pg, home: services.reader.claims.database]
prometheus-grafana:
  says: metrics and dashboards
  shows: >-
    sites.home.releases[?chart=='kube-prometheus-stack' && values.grafana.enabled] &&
    sites.home.objects[?manifest.kind=='ConfigMap' && manifest.metadata.labels.grafana_dashboard && manifest.metadata.namespace=='monitoring']
  from: [home: services.monitoring.grafana]
alertmanager:
  says: alerts are sent on
  shows: sites.home.releases[?name=='monitoring'].values.alertmanager.config.receivers[].discord_configs[]
  from: [home: services.monitoring.alerts]
loki:
  says: logs of every node
  shows: >-
    let $all = length(sites.home.nodes) in
    sites.home.services[?name=='loki'].workloads[] && (sites.home.services[?name=='alloy'].workloads[] | [?length(nodes)==$all])
  from: [home: services.alloy]
vault-backup:
  says: an encrypted backup outside of the cluster
  shows: sites.home.objects[?service=='vault' && manifest.kind=='CronJob' && manifest.spec.schedule=='17 3 * * *']
  from: [home: services.vault.snapshots]
  needs: [vault, vault-certificates, longhorn-backup]
node-failure:
  says: the failure of one node heals by itself
  shows: >-
    let $lost = sites.home.availability[?failure.kind=='node'] in $lost && !($lost[?after=='down'])
  from:
    - { home: nodes.pi-server-2.role, instead: agent }
    - { home: nodes.pi-server-3.role, instead: agent }
  needs: [truenas-nfs]
cluster-loss:
  says: rebuilt in 4 to 8 hours
  by: >-
    [a guide](../../docs/guide/rebuild.md) with the steps in order. They have not been run in one piece, so the time is not measured.
hpa:
  says: applications that scale by themselves
  shows: >-
    sites.home.objects[?service=='reader' && manifest.kind=='HorizontalPodAutoscaler'] &&
    !(sites.home.nodes[].files[] | [?path=='/etc/rancher/k3s/config.yaml' && contains(content, '- metrics-server')])
  from: [apps/reader.yaml: HorizontalPodAutoscaler/reader]
gpu:
  says: GPUs
  shows: >-
    sites.home.releases[?chart=='nvidia-device-plugin'] &&
    sites.home.objects[?service=='models' && manifest.spec.template.spec.containers[?resources.limits."nvidia.com/gpu"]]
  from: [home: nodes.desktop-1, home: nodes.desktop-2, home: services.nvidia-device-plugin, home: services.models]
linkerd:
  says: a service mesh
  shows: >-
    sites.home.releases[?chart=='linkerd-control-plane'] &&
    sites.home.objects[?service=='reader' && manifest.spec.template.metadata.annotations."linkerd.io/inject"=='enabled']
  from: [home: services.linkerd, home: services.reader.claims.encrypted]
vault-certificates:
  says: Vault's certificates change by themselves
  shows: >-
    sites.home.objects[?service=='vault' && manifest.kind=='Certificate'] &&
    (sites.home.releases[?name=='vault'].values.server.extraContainers[] | [?name=='keeper'])
  from: [home: services.vault, home: services.secrets-store-csi, home: services.reader.claims.admin]
dr-tests:
  says: recovery is tested by itself
  shows: >-
    sites.home.objects[?manifest.kind=='CronJob' && manifest.metadata.name=='main-restore-test']
  from: [home: services.cloudnative-pg.clusters.main.backup.test]
  needs: [cnpg]
os-updates:
  says: regular security updates
  by: >-
    [`update-os`](../../docs/guide/maintenance.md) updates node by node, and a workflow runs it weekly. The command is tested on hosts; the workflow has not run on GitHub.
rotation:
  says: secrets change from time to time
  waits-for: >-
    a way to rotate generated passwords. [Tokens](../../docs/guide/restore.md#rotate-the-tokens) and [certificates](../../docs/guide/maintenance.md#what-expires-and-what-renews-it) can be rotated today.
