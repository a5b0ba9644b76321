# What the document of this homelab names. README.md shows it as a table; tools/examples says what each key means and proves the rest.
nodes:
  says: two Raspberry Pi 4 and a Pi 5, all servers that carry workloads
  shows: length(sites.pis.nodes[?role=='server' && architecture=='arm64' && !(taints[?effect!='PreferNoSchedule'])]) == `3`
  from:
    - { pis: nodes.pi-2.role, instead: agent }
    - { pis: nodes.pi-3.role, instead: agent }
labels:
  says: "zigbee=true, storage=true, storage-type=hdd"
  shows: >-
    sites.pis.nodes[?name=='pi-2' && labels.zigbee=='true'] &&
    sites.pis.nodes[?name=='pi-3' && labels.storage=='true' && labels."storage-type"=='hdd']
  from: [pis: nodes.pi-2.labels, pis: nodes.pi-3.labels.storage-type]
home-assistant:
  says: on the node with the Zigbee stick, and nowhere else
  shows: >-
    (sites.pis.services[?name=='home-assistant'].workloads[] | [?name=='main' && nodes==['pi-2']]) &&
    (sites.pis.objects[?service=='home-assistant'].manifest.spec.template.spec.containers[].args[] | [?contains(@, '/dev/ttyUSB0')])
  from: [pis: services.home-assistant.device]
  needs: [labels]
nginx-proxy-manager:
  says: "2 replicas at 10.0.0.100, ports 80, 443 and 81"
  shows: >-
    sites.pis.addresses[?address=='10.0.0.100' && service=='traefik'] &&
    (sites.pis.services[?name=='traefik'].workloads[] | [?members==`2`])
  from: [pis: services.traefik]
  needs: [metallb, cert-manager]
  differs: >-
    Traefik serves the names. Two members of Nginx Proxy Manager would each have their own routes, as they stand in a file of the pod;
    Traefik's stand in the stack files. The service `nginx-proxy-manager` runs a single one.
pihole:
  says: "2 replicas at 10.0.0.53, TCP and UDP"
  shows: >-
    let $own = sites.pis.objects[?service=='pihole'].manifest in
    sites.pis.addresses[?address=='10.0.0.53' && service=='pihole'] &&
    ($own[?spec.type=='LoadBalancer'].spec.ports[] | [?port==`53`].protocol) == ['TCP', 'UDP'] &&
    $own[?kind=='Deployment' && spec.replicas==`2`]
  from: [pis: services.pihole]
  needs: [metallb, nginx-proxy-manager]
immich:
  says: "server, machine learning, PostgreSQL and Redis at 10.0.0.101"
  shows: >-
    let $immich = sites.pis.services[?name=='immich'].workloads[] in
    sites.pis.addresses[?address=='10.0.0.101' && service=='immich'] && length($immich) == `2` &&
    sites.pis.objects[?manifest.kind=='Database' && manifest.spec.name=='immich'] &&
    sites.pis.services[?name=='valkey'].workloads[] &&
    ($immich[?name=='main' && nodes==['pi-3']].stores[] | [?storageClass=='local-hdd'])
  from: [pis: services.immich]
  needs: [metallb, labels, local-hdd, local-path]
filebrowser:
  says: files of the hard disk at 10.0.0.103
  shows: >-
    sites.pis.addresses[?address=='10.0.0.103' && service=='filebrowser'] &&
    (sites.pis.services[?name=='filebrowser'].workloads[] | [?nodes==['pi-3']].stores[] | [?storageClass=='local-hdd'])
  from: [pis: services.filebrowser]
  needs: [metallb, local-hdd]
beszel:
  says: a hub at 10.0.0.104 and an agent on every node
  shows: >-
    sites.pis.addresses[?address=='10.0.0.104' && service=='beszel'] &&
    (sites.pis.services[?name=='beszel'].workloads[] | [?controller=='DaemonSet' && length(nodes)==`3`])
  from: [pis: services.beszel]
  needs: [metallb]
local-path:
  says: databases on local-path
  shows: sites.pis.services[?name=='cloudnative-pg'].workloads[].stores[] | [?storageClass=='local-path']
  from: [pis: services.cloudnative-pg]
  needs: [cert-manager]
local-hdd:
  says: "folders of the disk at /mnt/hd1"
  shows: >-
    let $volumes = sites.pis.objects[?manifest.kind=='PersistentVolume'].manifest.spec in
    $volumes[?starts_with(local.path, '/mnt/hd1/')].nodeAffinity.required.nodeSelectorTerms[].matchExpressions[].values[]
    | [?@=='pi-3']
  from: [pis: services.local-hdd, pis: services.filebrowser.files]
metallb:
  says: an address for each of six services
  shows: >-
    length(sites.pis.addresses) == `6` && sites.pis.releases[?chart=='metallb'] &&
    length(sites.pis.objects[?manifest.kind=='L2Advertisement']) == `2`
  from:
    - pis: services.metallb
    - pis: services.traefik.address
    - pis: services.pihole
    - pis: services.home-assistant.address
    - pis: services.immich.address
    - pis: services.filebrowser.address
    - pis: services.beszel.address
cert-manager:
  says: certificates
  shows: sites.pis.releases[?chart=='cert-manager'] && sites.pis.objects[?manifest.kind=='ClusterIssuer']
  from: [pis: services.cert-manager]
sealed-secrets:
  says: secrets encrypted in Git
  shows: >-
    let $own = sites.pis.objects[?service=='tailscale'].manifest in
    sites.pis.releases[?chart=='sealed-secrets'] && $own[?kind=='SealedSecret' && metadata.name=='tailscale'] &&
    ($own[].spec.template.spec.containers[].envFrom[].secretRef | [?name=='tailscale'])
  from: [apps/tailscale.yaml: SealedSecret/tailscale]
  needs: [tailscale]
restic:
  says: "monthly to Backblaze B2; keeps the last 3, 7 daily, 4 weekly and 6 monthly"
  shows: >-
    sites.pis.objects[?service=='filebrowser' && manifest.kind=='CronJob' && manifest.spec.schedule=='0 3 1 * *']
    .manifest.spec.jobTemplate.spec.template.spec.containers[].env[]
    | [?value=='--keep-last 3 --keep-daily 7 --keep-weekly 4 --keep-monthly 6']
  from: [pis: services.filebrowser.backup]
pg-dump:
  says: a daily pg_dump
  shows: >-
    sites.pis.objects[?service=='immich' && manifest.kind=='CronJob' && manifest.spec.schedule=='0 2 * * *']
    .manifest.spec.jobTemplate.spec.template.spec.initContainers[] | [?name=='dump-database']
  from: [pis: services.immich.backup]
ufw:
  says: a firewall on each node
  shows: length(sites.pis.nodes[].files[] | [?path=='/etc/isthmus/firewall.nft']) == `3`
  from: [pis: firewall]
tailscale:
  says: access from elsewhere
  shows: >-
    sites.pis.objects[?service=='tailscale'].manifest.spec.template.spec.containers[].env[]
    | [?name=='TS_ROUTES' && value=='10.0.0.0/24']
  from: [pis: services.tailscale]
budgets:
  says: memory of each node
  shows: length(sites.pis.budgets.nodes) == `3` && !(sites.pis.budgets.nodes[?left.memory < `0`])
  from: [pis: services.immich.placement]
  needs: [home-assistant]
migration:
  says: services move from Docker one by one, Beszel first and Home Assistant last
  by: >-
    [`import compose`](../../docs/guide/from-compose.md#the-runbook) writes that runbook from compose.yaml. A test checks its order.
pod-security:
  says: "no root, a read-only file system and limits"
  shows: >-
    let $pods = sites.pis.objects[?contains(['Deployment', 'StatefulSet', 'DaemonSet'], manifest.kind)].manifest.spec.template.spec in
    !($pods[].containers[] | [?!(resources.limits.memory)]) &&
    length($pods[?securityContext.runAsNonRoot && containers[0].securityContext.readOnlyRootFilesystem]) == `4`
  from: [pis: services.filebrowser, pis: services.beszel]
node-scenarios:
  says: what is down without each node
  shows: >-
    let $lost = sites.pis.availability[?failure.kind=='node'] in let $person = $lost[?returns.by=='person'] in
    $person[?service=='pis/home-assistant'].failure.node == ['pi-2'] &&
    $person[?service=='pis/filebrowser'].failure.node == ['pi-3'] && $person[?service=='pis/immich' && failure.node=='pi-3'] &&
    length($lost[?service=='pis/pihole' && during=='degraded']) == `3`
  from: [pis: services.home-assistant.device]
  needs: [pihole, immich, filebrowser]
secrets-restore:
  says: the key of Sealed Secrets is restored from a backup
  shows: >-
    sites.pis.objects[?service=='sealed-secrets'].manifest
    | [?kind=='Secret' && metadata.name=='sealed-secrets-key-of-2026' && stringData."tls.key"]
  from: [pis: services.sealed-secrets.keys]
local-names:
  says: "*.home resolved by Pi-hole"
  shows: >-
    sites.pis.objects[?service=='pihole'].manifest.spec.template.spec.containers[].env[]
    | [?name=='FTLCONF_dns_hosts' && contains(value, '10.0.0.11 pi-1.pis.home.arpa')]
  from: [pis: services.pihole]
mkcert:
  says: certificates of mkcert that exist, or Let's Encrypt
  shows: sites.pis.objects[?manifest.kind=='ClusterIssuer' && manifest.metadata.name=='internal' && manifest.spec.ca]
  from: [pis: services.cert-manager]
