import { isthmus } from "@isthmus/core";

/** Something that people know from other tools, and that Isthmus does not support. */
export interface NotSupported {
  /** Name of the topic, as the README and its own page have it. */
  readonly topic: string;
  /** What Isthmus does instead or why it does not, as a sentence without a full stop. */
  readonly so: string;
  /** What to do instead, as an instruction. */
  readonly instead: string;
  /** What other tools call the keys for it, without case, `-` and `_`: in k3s, k3sup, Terraform's Proxmox providers, Ansible's roles. */
  readonly keys: readonly string[];
  /** Keys for it among a service's arguments. */
  readonly ofServices?: readonly string[];
  /** Values that stand for it, by the end of their path. */
  readonly values?: { readonly at: RegExp; readonly like: RegExp };
}

/** Each is in the README's list and in docs/reference/not-supported.md, which are written from here. */
export const notSupported: readonly NotSupported[] = [
  {
    topic: "IPv6 and dual stack",
    so: "networks, nodes, pods and services have IPv4 addresses only, and k3s cannot add IPv6 to a cluster later",
    instead: "use IPv4 alone; where clients come with IPv6, let the router or a proxy before the site translate",
    keys: [
      ...["dualstack", "ipv6", "enableipv6", "flannelipv6masq", "clustercidrv6", "clustercidripv6"],
      ...["servicecidrv6", "servicecidripv6", "ip6", "ipv6address", "gateway6", "ipv6gateway"],
    ],
    values: {
      at: /(cidr|Cidr|address|overlay|gateway|dns\.\d+|^pools\.[^.]+)$/,
      like: /^[-0-9a-f.:/,\s]*:[0-9a-f]*:[-0-9a-f.:/,\s]*$/i,
    },
  },
  {
    topic: "an external database",
    so: "servers keep the cluster's state in etcd, which snapshots, restores and the checks of quorum rely on",
    instead: "set `nodes.NAME.role` to `server` for one node, or for three",
    keys: [
      ...["datastoreendpoint", "datastorecafile", "datastorecertfile", "datastorekeyfile", "externaldatabase"],
      ...["externaldb", "database", "mysql", "postgres", "k3sdatastoreendpoint", "usingexternaldb"],
    ],
  },
  {
    topic: "login with a password",
    so: "machines are reached with an SSH key, and sudo must not ask for a password",
    instead: "copy the public key there with `ssh-copy-id`, and give the user NOPASSWD in /etc/sudoers.d",
    keys: [
      ...["password", "sshpassword", "sshpass", "ansiblesshpass", "ansiblepassword", "sudopassword", "becomepass"],
      ...["becomepassword", "ansiblebecomepass", "ansiblebecomepassword", "cipassword", "sshpasswordauth"],
    ],
  },
  {
    topic: "an HTTP proxy for pods",
    so: "only the nodes themselves are set up to download through a proxy",
    instead: "write `prepare.httpProxy` for packages, k3s and images (docs/guide/prepare.md)",
    keys: ["proxy", "httpproxy", "httpsproxy", "noproxy", "proxyenv", "containerdhttpproxy", "etcds3proxy"],
  },
  {
    topic: "another cluster domain",
    so: "names inside a cluster end in cluster.local at every site, and are known only there",
    instead: "use names in the site's own zone, which are known outside, too",
    keys: ["clusterdomain", "k3sclusterdomain", "clusterdnsdomain"],
  },
  {
    topic: "other DNS providers than Cloudflare, Route 53 and RFC 2136 for DNS-01",
    so: "Let's Encrypt verifies by DNS-01 that a zone is yours, so that no port has to be open for it",
    instead:
      "let Cloudflare answer for the zone (it can stay with its registrar), and write `acme.cloudflare`; or `acme.rfc2136` for a name server of your own; or `acme.http01`, which works with any provider",
    keys: [],
    ofServices: [
      ...["digitalocean", "hetzner", "duckdns", "godaddy", "gandi", "ovh", "azuredns", "clouddns"],
      ...["googleclouddns", "acmedns", "akamai", "porkbun", "namecheap", "desec", "inwx", "ionos"],
      ...["dnsprovider", "dns01", "solvers"],
    ],
  },
  {
    topic: "backups to NFS or SMB",
    so: "backups and snapshots go to buckets of an S3 store",
    instead:
      "use the other site, a provider, or an S3 server on the NAS: `services.offsite` for volumes and databases, `kubernetes.snapshots.s3` for etcd",
    keys: ["nfs", "nfsserver", "nfspath", "nfsbackup", "smb", "cifs", "etcdsnapshotdir", "snapshotdir"],
    ofServices: ["nfs", "nfsserver", "nfspath", "nfsbackup", "smb", "cifs", "backuptarget", "defaultbackuptarget"],
  },
  {
    topic: "WireGuard or another VPN as the overlay",
    so: "sites reach one another over ZeroTier, Tailscale or a tunnel between their routers",
    instead:
      "set `overlay.provider` to one of them (`routed` for a tunnel); between the nodes of one site, `kubernetes.flannel: wireguard-native` encrypts what pods send",
    keys: ["wireguard", "wg", "wg0", "netbird", "nebula", "openvpn", "vpn", "vpnauth", "vpnauthfile"],
    values: { at: /^overlay\.provider$/, like: /wireguard|^wg|netbird|nebula|openvpn|ipsec|innernet/i },
  },
  {
    topic: "LXC containers as nodes",
    so: "a node is a VM or a machine: k3s in a container needs rights by which it can take over its host",
    instead: "write `vm`, with the same host, cores and memory",
    keys: ["lxc", "ct", "ctid", "lxcid", "vmidlxc", "ostemplate", "unprivileged", "container", "containers"],
  },
  {
    topic: "another folder for k3s' data",
    so: "k3s keeps its data in /var/lib/rancher/k3s, where scripts, snapshots and restores look for it",
    instead: "give the node a data disk at /var/lib/rancher (docs/guide/prepare.md) before the first `pulumi up`",
    keys: ["datadir", "k3sdatadir", "rancherdatadir", "defaultlocalstoragepath", "localstoragepath"],
  },
  {
    topic: "a CNI as a setting of k3s",
    so: "a CNI other than flannel is a service, which k3s installs in its place",
    instead: "add `services.calico`, or the service own-cni with the chart of another one (docs/guide/pod-network.md)",
    keys: [
      "cni",
      "cilium",
      "calico",
      "networkplugin",
      "ciliumiface",
      "calicoiface",
      "cilummode",
      "disablenetworkpolicy",
    ],
    values: { at: /^kubernetes\.flannel$/, like: /cilium|calico|canal|antrea|weave|kube-router/i },
  },
  {
    topic: "Docker and other container runtimes, and rootless k3s",
    so: "nodes run the containerd that comes with k3s, as root",
    instead: "leave it to k3s",
    keys: ["docker", "containerruntimeendpoint", "containerruntime", "crio", "rootless", "imageserviceendpoint"],
  },
  {
    topic: "other arguments of k3s and its components",
    so: "only arguments with a key here are passed on: hardening, upgrades and restores have to know what servers run with",
    instead: `write \`kubernetes.kubeletArguments\` for the kubelet; a file of your own in /etc/rancher/k3s/config.yaml.d of each host stays there, and \`${isthmus} status\` reports it`,
    keys: [
      ...["kubeapiserverarg", "kubeapiserverargs", "kubecontrollermanagerarg", "kubecontrollerarg", "kubeschedulerarg"],
      ...["kubeproxyarg", "kubecloudcontrollermanagerarg", "etcdarg", "etcdexposemetrics", "extraserverargs"],
      ...["extraagentargs", "extrak3sargs", "k3sextraargs", "serverargs", "agentargs", "k3sserverargs", "k3sagentargs"],
      ...["installk3sexec", "featuregates", "disablekubeproxy", "disablescheduler", "disablecloudcontroller"],
      ...["disablehelmcontroller", "disablecontrollermanager", "egressselectormode", "servicenodeportrange"],
      ...["clusterdns", "advertiseaddress", "advertiseport", "httpslistenport", "bindaddress", "nodeexternalip"],
      ...[
        "flannelexternalip",
        "selinux",
        "preferbundledbin",
        "debug",
        "lbserverport",
        "enablepprof",
        "airgapextraregistry",
      ],
    ],
  },
  {
    topic: "addresses by DHCP",
    so: "servers, DNS records and certificates name the nodes' addresses, which must not change",
    instead: "write the address that the machine keeps, as `address`; the router's DHCP may reserve it",
    keys: ["dhcp", "dhcp4", "usedhcp", "ipconfig0", "ipconfig"],
    values: { at: /^nodes\b.*\.address$/, like: /^dhcp/i },
  },
];
