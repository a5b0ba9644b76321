dual-stack:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'clusterCidr: 10.42.0.0/16'
    with: 'clusterCidr: "10.42.0.0/16,fd42::/56"'
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 26
    path: kubernetes.clusterCidr
    value: '"10.42.0.0/16,fd42::/56"'
    problem: '"10.42.0.0/16,fd42::/56" is not supported (IPv6 and dual stack): networks, nodes, pods and services have IPv4 addresses only, and k3s cannot add IPv6 to a cluster later'
    fix: 'change `clusterCidr`: use IPv4 alone; where clients come with IPv6, let the router or a proxy before the site translate'

ipv6-address:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'address: 10.0.20.12'
    with: 'address: "fd00::12"'
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 14
    path: nodes.pi-2.address
    value: '"fd00::12"'
    problem: '"fd00::12" is not supported (IPv6 and dual stack): networks, nodes, pods and services have IPv4 addresses only, and k3s cannot add IPv6 to a cluster later'
    fix: 'change `address`: use IPv4 alone; where clients come with IPv6, let the router or a proxy before the site translate'

ipv6-pool:
  base: two-sites
  edit:
  - file: Pulumi.home.yaml
    replace: 'private: 10.0.20.200-10.0.20.209'
    with: 'private: "fd00:20::200-fd00:20::209"'
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 27
    path: pools.private
    value: '"fd00:20::200-fd00:20::209"'
    problem: '"fd00:20::200-fd00:20::209" is not supported (IPv6 and dual stack): networks, nodes, pods and services have IPv4 addresses only, and k3s cannot add IPv6 to a cluster later'
    fix: "change `private`: use IPv4 alone; where clients come with IPv6, let the router or a proxy before the site translate"

flannel-ipv6-masq:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'version: v1.34.3+k3s1'
    with: |-
      version: v1.34.3+k3s1
            flannel-ipv6-masq: true
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.flannel-ipv6-masq
    value: '"flannel-ipv6-masq"'
    problem: '"flannel-ipv6-masq" is not supported (IPv6 and dual stack): networks, nodes, pods and services have IPv4 addresses only, and k3s cannot add IPv6 to a cluster later'
    fix: remove `flannel-ipv6-masq`; use IPv4 alone; where clients come with IPv6, let the router or a proxy before the site translate

external-database:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'version: v1.34.3+k3s1'
    with: |-
      version: v1.34.3+k3s1
            datastore-endpoint: "mysql://10.0.20.9:3306/k3s"
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.datastore-endpoint
    value: '"datastore-endpoint"'
    problem: '"datastore-endpoint" is not supported (an external database): servers keep the cluster''s state in etcd, which snapshots, restores and the checks of quorum rely on'
    fix: remove `datastore-endpoint`; set `nodes.NAME.role` to `server` for one node, or for three

password-of-a-machine:
  base: three-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'pi-2: { role: server, address: 192.168.1.12, machine: {'
    with: 'pi-2: { role: server, address: 192.168.1.12, machine: { password: hunter2,'
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 6
    path: nodes.pi-2.machine.password
    value: '"password"'
    problem: '"password" is not supported (login with a password): machines are reached with an SSH key, and sudo must not ask for a password'
    fix: remove `password`; copy the public key there with `ssh-copy-id`, and give the user NOPASSWD in /etc/sudoers.d

http-proxy:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'version: v1.34.3+k3s1'
    with: |-
      version: v1.34.3+k3s1
            http_proxy: "http://10.0.20.9:3128"
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.http_proxy
    value: '"http_proxy"'
    problem: '"http_proxy" is not supported (an HTTP proxy for pods): only the nodes themselves are set up to download through a proxy'
    fix: remove `http_proxy`; write `prepare.httpProxy` for packages, k3s and images (docs/guide/prepare.md)

cluster-domain:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'version: v1.34.3+k3s1'
    with: |-
      version: v1.34.3+k3s1
            cluster-domain: home.lan
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.cluster-domain
    value: '"cluster-domain"'
    problem: '"cluster-domain" is not supported (another cluster domain): names inside a cluster end in cluster.local at every site, and are known only there'
    fix: remove `cluster-domain`; use names in the site's own zone, which are known outside, too

dns-at-hetzner:
  base: public-routes
  edit:
  - file: Pulumi.home.yaml
    replace: 'cloudflare: { zones: [example.com], token: cloudflareToken }'
    with: 'hetzner: { token: hetznerToken }, cloudflare: { zones: [example.com], token: cloudflareToken }'
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 36
    path: services.cert-manager.acme.hetzner
    value: '"hetzner"'
    problem: '"hetzner" is not supported (other DNS providers than Cloudflare, Route 53 and RFC 2136 for DNS-01): Let''s Encrypt verifies by DNS-01 that a zone is yours, so that no port has to be open for it'
    fix: remove `hetzner`; let Cloudflare answer for the zone (it can stay with its registrar), and write `acme.cloudflare`; or `acme.rfc2136` for a name server of your own; or `acme.http01`, which works with any provider

nfs-snapshots:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'version: v1.34.3+k3s1'
    with: |-
      version: v1.34.3+k3s1
            snapshots: { nfs: "10.0.20.9:/backup" }
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.snapshots.nfs
    value: '"nfs"'
    problem: '"nfs" is not supported (backups to NFS or SMB): backups and snapshots go to buckets of an S3 store'
    fix: 'remove `nfs`; use the other site, a provider, or an S3 server on the NAS: `services.offsite` for volumes and databases, `kubernetes.snapshots.s3` for etcd'

wireguard-overlay:
  base: two-sites
  edit:
  - file: Pulumi.yaml
    replace: 'provider: zerotier'
    with: 'provider: wireguard'
  expected:
  - rule: not-supported
    file: Pulumi.yaml
    line: 9
    path: overlay.provider
    value: '"wireguard"'
    problem: '"wireguard" is not supported (WireGuard or another VPN as the overlay): sites reach one another over ZeroTier, Tailscale or a tunnel between their routers'
    fix: 'set `overlay.provider` to one of them (`routed` for a tunnel); between the nodes of one site, `kubernetes.flannel: wireguard-native` encrypts what pods send'

lxc-node:
  base: vms-on-proxmox
  edit:
  - file: Pulumi.rack.yaml
    replace: 'vm: { host: pve-2, id: 103, cores: 4, memory: 4Gi, disk: 40Gi }'
    with: 'lxc: { host: pve-2, id: 103, cores: 4, memory: 4Gi, disk: 40Gi }'
  expected:
  - rule: not-supported
    file: Pulumi.rack.yaml
    line: 30
    path: nodes.k3s-3.lxc
    value: '"lxc"'
    problem: '"lxc" is not supported (LXC containers as nodes): a node is a VM or a machine: k3s in a container needs rights by which it can take over its host'
    fix: remove `lxc`; write `vm`, with the same host, cores and memory

data-dir:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'version: v1.34.3+k3s1'
    with: |-
      version: v1.34.3+k3s1
            data-dir: /mnt/ssd/k3s
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.data-dir
    value: '"data-dir"'
    problem: '"data-dir" is not supported (another folder for k3s'' data): k3s keeps its data in /var/lib/rancher/k3s, where scripts, snapshots and restores look for it'
    fix: 'remove `data-dir`; give the node a data disk at /var/lib/rancher (docs/guide/prepare.md) before the first `pulumi up`'

cilium:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'version: v1.34.3+k3s1'
    with: |-
      version: v1.34.3+k3s1
            flannel: cilium
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.flannel
    value: '"cilium"'
    problem: '"cilium" is not supported (a CNI as a setting of k3s): a CNI other than flannel is a service, which k3s installs in its place'
    fix: 'change `flannel`: add `services.calico`, or the service own-cni with the chart of another one (docs/guide/pod-network.md)'

docker:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'version: v1.34.3+k3s1'
    with: |-
      version: v1.34.3+k3s1
            docker: true
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.docker
    value: '"docker"'
    problem: '"docker" is not supported (Docker and other container runtimes, and rootless k3s): nodes run the containerd that comes with k3s, as root'
    fix: remove `docker`; leave it to k3s

api-server-arguments:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'version: v1.34.3+k3s1'
    with: |-
      version: v1.34.3+k3s1
            kube-apiserver-arg: [feature-gates=X=true]
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 22
    path: kubernetes.kube-apiserver-arg
    value: '"kube-apiserver-arg"'
    problem: '"kube-apiserver-arg" is not supported (other arguments of k3s and its components): only arguments with a key here are passed on: hardening, upgrades and restores have to know what servers run with'
    fix: remove `kube-apiserver-arg`; write `kubernetes.kubeletArguments` for the kubelet; a file of your own in /etc/rancher/k3s/config.yaml.d of each host stays there, and `npx isthmus status` reports it

dhcp:
  base: three-raspberry-pis
  edit:
  - file: Pulumi.home.yaml
    replace: 'address: 10.0.20.12'
    with: 'address: dhcp'
  expected:
  - rule: not-supported
    file: Pulumi.home.yaml
    line: 14
    path: nodes.pi-2.address
    value: '"dhcp"'
    problem: '"dhcp" is not supported (addresses by DHCP): servers, DNS records and certificates name the nodes'' addresses, which must not change'
    fix: write the address that the machine keeps, as `address`; the router's DHCP may reserve it
