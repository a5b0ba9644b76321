/** Who may connect: everybody, processes of nodes (the API server is one), pods of a namespace, or `namespace/pods`. */
export type Allowed = readonly ("everybody" | "nodes" | (string & {}))[];

/**
 * Written by hand, from what each program's documentation and source say of who calls it; never derived from the services' own statements.
 * `namespace/pods port`: who may connect beside pods of that namespace. What is not here is closed to all others.
 */
const everywhere: Readonly<Record<string, Allowed>> = {
  // https://metallb.io/installation: its webhook
  "metallb/metallb-controller 9443": ["nodes"],
  "metallb/metallb-controller 9120": ["monitoring/monitoring-prometheus"],
  // https://cert-manager.io/docs/concepts/webhook, and measurements at 9402 of all three
  "cert-manager/cert-manager-webhook 10250": ["nodes"],
  "cert-manager/cert-manager-webhook 9402": ["monitoring"],
  "cert-manager/cert-manager 9402": ["monitoring"],
  "cert-manager/cert-manager-cainjector 9402": ["monitoring"],
  // https://longhorn.io/docs/1.12.1/references/networking: the webhook, and volumes that nodes mount by NFS
  "longhorn/longhorn-manager 9502": ["nodes"],
  // Its metrics, beside an API without a login: not even for Prometheus itself.
  "longhorn/longhorn-manager 9500": ["monitoring/monitoring-scrape-proxy"],
  "longhorn/share-manager 2049": ["nodes"],
  // https://cloudnative-pg.io/documentation/1.30/networking: the webhook; `kubectl cnpg status` by way of the API server
  "cloudnative-pg/cloudnative-pg 9443": ["nodes"],
  "cloudnative-pg/main 8000": ["nodes"],
  "cloudnative-pg/main 9187": ["monitoring"],
  // The object store has a port of the nodes, or an address.
  "minio/minio 9000": ["everybody"],
  // https://prometheus-operator.dev/docs/platform/webhook
  "monitoring/monitoring-operator 10250": ["nodes"],
  // kube-system serves the cluster.
  "kube-system/coredns 53": ["everybody"],
  "kube-system/coredns 9153": ["everybody"],
  "kube-system/metrics-server 10250": ["everybody"],
  // Every port of it, as https://docs.k3s.io/security/hardening-guide has it; no other pods have anything at this one.
  "kube-system/metrics-server 65000": ["everybody"],
};

const traefik = (instance: string): Readonly<Record<string, Allowed>> => ({
  [`${instance}/${instance} 8000`]: ["everybody"],
  [`${instance}/${instance} 8443`]: ["everybody"],
  [`${instance}/${instance} 9100`]: ["monitoring"],
});

export const defaultSites: Readonly<Record<string, Allowed>> = {
  ...everywhere,
  ...traefik("traefik-public"),
  ...traefik("traefik-private"),
  "longhorn/longhorn-ui 8000": ["traefik-private"],
  "vault/vault 8200": ["everybody"],
  // Its metrics, which want no token there.
  "vault/vault 8210": ["monitoring"],
  // Grafana is reached from the internet there, and the other site fetches its summary.
  "monitoring/monitoring-grafana 3000": ["traefik-public"],
  "monitoring/monitoring-federation 9443": ["everybody"],
  // https://github.com/prometheus/blackbox_exporter#prometheus-configuration: whoever reaches it can have it ask anything
  "probes/probes-prometheus-blackbox-exporter 9115": ["monitoring"],
};

export const ownApplications: Readonly<Record<string, Allowed>> = {
  ...everywhere,
  ...traefik("traefik"),
  "monitoring/monitoring-grafana 3000": ["traefik"],
  "cloudnative-pg/main 5432": ["paperless"],
  // Paperless has its MySQL database and its cache elsewhere.
  "mariadb/mariadb 3306": ["whoami"],
  "mariadb/mariadb 9104": ["monitoring"],
  "valkey/valkey 6379": ["whoami"],
  "valkey/valkey 9121": ["monitoring"],
  "paperless/paperless 8000": ["traefik", "monitoring"],
  "whoami/whoami 8080": ["everybody"],
};
