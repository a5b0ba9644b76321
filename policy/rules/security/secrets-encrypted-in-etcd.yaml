good:
  - type: isthmus:k3s:Cluster
    name: site-a
    props: { name: site-a, settings: { secretsEncryption: true } }
  - type: command:remote:Command
    name: server
    props: { create: "curl -sfL https://get.k3s.io | sh -s - server --secrets-encryption" }
bad:
  - set: { /0/settings/secretsEncryption: false }
    says: "site-a: Secrets stand in etcd, in its snapshots and their copies as plain text"
  - set: { /1/create: "curl -sfL https://get.k3s.io | sh -s - server --cluster-init" }
    says: "server installs k3s so that Secrets stand in etcd and its snapshots as plain text"
fine:
  - set: { /1/create: "curl -sfL https://get.k3s.io | K3S_URL=https://10.0.20.5:6443 sh -" }
    because: an agent keeps no Secrets
edges:
  fail:
    the flag, turned off: { /1/create: k3s  server --secrets-encryption=false }
    the flag, turned off in a file: { /1/create: k3s server, /1/stdin: 'secrets-encryption: "false"' }
    only its provider: { /1/create: k3s server --secrets-encryption-provider secretbox }
    the flag in an object:
      { /1/create: k3s server, /+: { apiVersion: v1, kind: ConfigMap, data: { note: secrets-encryption } } }
    an update that installs: { /1/create: "true", /1/update: k3s server }
    a cluster of a site: { /0/from: Pulumi.site-a.yaml#, /0/settings: {} }
  pass:
    the flag in a file that another resource writes:
      {
        /1/create: k3s server,
        /+: { type: "command:remote:Command", name: file, props: { stdin: "secrets-encryption: true" } },
      }
    agents: { /1/create: "curl https://get.k3s.io | sh -s -  agent", /1/update: "curl https://get.k3s.io; k3s  agent" }
  unknown:
    one of two commands that is not known: { /1/delete: (unknown) }
