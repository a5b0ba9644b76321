good:
  - type: command:remote:Command
    name: kubeconfig
    props:
      create: cat /etc/rancher/k3s/k3s.yaml
      connection:
        host: 10.0.20.11
        user: root
        privateKey: (secret sshKey)
        hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z
  - type: command:local:Command
    name: copy
    props: { create: "scp -o UserKnownHostsFile=known_hosts backup.tar 10.0.20.12:" }
bad:
  - set: { /0/connection/hostKey: null }
    says: "kubeconfig: connection trusts whoever answers for 10.0.20.11"
  - set: { /0/connection/proxy: { host: 203.0.113.7 } }
    says: "kubeconfig: connection.proxy trusts whoever answers for 203.0.113.7"
  - set: { /1/create: "scp -o StrictHostKeyChecking=no backup.tar 10.0.20.12:" }
    says: "copy: `create` calls SSH with StrictHostKeyChecking=no, and so trusts whoever answers"
edges:
  fail:
    a machine that was there before:
      { /+: { type: "isthmus:hosts:Machine", name: pi, props: { plan: { address: 10.0.20.40 } } } }
    a host that is not known: { /0/connection: { host: (unknown) } }
    no host: { /0/connection: { user: root } }
    no file of known hosts: { /1/create: ssh -o "UserKnownHostsFile  /dev/null" 10.0.20.12 }
    keys of new hosts: { /1/create: ssh -o "stricthostkeychecking = accept-new" 10.0.20.12 }
  not-applicable:
    no SSH: { /0/connection: null }
  pass:
    a connection of something else:
      { /+: { type: "example:index:Database", name: db, props: { connection: { host: db } } } }
