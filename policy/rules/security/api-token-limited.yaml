good:
  - type: pulumi:providers:proxmoxve
    name: pve
    props: { endpoint: "https://pve.home.arpa:8006", apiToken: isthmus@pve!isthmus=(secret proxmoxToken) }
  - apiVersion: cert-manager.io/v1
    kind: ClusterIssuer
    metadata: { name: public }
    spec: { acme: { solvers: [{ dns01: { cloudflare: { apiTokenSecretRef: { name: cloudflare, key: token } } } }] } }
bad:
  - set: { /0/apiToken: root@pam!isthmus=(secret proxmoxToken) }
    says: "pve: apiToken is of root, who may do everything on every Proxmox host"
  - set: { /0/username: root@pam }
    says: "pve: username is of root, who may do everything on every Proxmox host"
  - set:
      {
        /1/spec/acme/solvers/0/dns01/cloudflare:
          { email: a@example.org, apiKeySecretRef: { name: cloudflare, key: key } },
      }
    says: "ClusterIssuer public: spec.acme.solvers[0].dns01.cloudflare.apiKeySecretRef is the global API key of Cloudflare, which may do everything with every zone and the account"
edges:
  fail:
    a token that is made for root:
      { /+: { type: "proxmoxve:user/token:Token", name: token, props: { userId: root@pam } } }
    Administrator of everything:
      { /+: { type: "proxmoxve:index/acl:Acl", name: acl, props: { path: /, roleId: Administrator } } }
    the global key at Cloudflare's provider:
      { /+: { type: "pulumi:providers:cloudflare", name: dns, props: { apiKey: key } } }
  pass:
    Administrator of one pool:
      { /+: { type: "proxmoxve:index/acl:Acl", name: acl, props: { path: /pool/k3s, roleId: Administrator } } }
    an auditor of everything:
      { /+: { type: "proxmoxve:index/acl:Acl", name: acl, props: { path: /, roleId: PVEAuditor } } }
    a token at Cloudflare's provider:
      { /+: { type: "pulumi:providers:cloudflare", name: dns, props: { apiToken: token } } }
  not-applicable:
    no token:
      {
        /0/apiToken: null,
        /1/spec: {},
        /+: { type: "pulumi:providers:random", name: other, props: { apiToken: root@pam } },
      }
