good:
  - type: command:remote:Command
    name: kubeconfig
    props: { create: cat /etc/rancher/k3s/k3s.yaml, connection: { host: 10.0.20.11, privateKey: (secret sshKey) } }
  - type: proxmoxve:index/fileLegacy:FileLegacy
    name: user-data
    props:
      sourceRaw: { data: "#cloud-config\nhostname: server\nssh_pwauth: false\n" }
  - type: pulumi:providers:proxmoxve
    name: pve
    props:
      { endpoint: "https://pve.home.arpa:8006", ssh: '{"username":"isthmus","privateKey":"(secret proxmoxSshKey)"}' }
bad:
  - set: { /0/connection/password: hunter2 }
    says: "kubeconfig: connection logs in with a password"
  - set: { /1/sourceRaw/data: "#cloud-config\nhostname: server\nssh_pwauth: yes\n" }
    says: "user-data: sourceRaw.data.ssh_pwauth lets people in by SSH with a password"
  - set: { /2/ssh: '{"username":"root","password":"hunter2"}' }
    says: "pve: ssh logs in with a password"
edges:
  pass:
    an empty password: { /0/connection/password: "" }
    something else that is not known: { /1/datastoreId: (unknown) }
    a plan of something else: { /2/plan: '{"password":"x"}' }
  unknown:
    a password that is not known: { /0/connection/password: (unknown) }
    a switch that is not known: { /1/sourceRaw: { ssh_pwauth: (unknown) } }
  fail:
    sshpass: { /0/delete: sshpass -p hunter2 ssh root@10.0.20.11 }
    other words for yes: { /1/sourceRaw: { a: { ssh_pwauth: "True" }, b: { ssh_pwauth: 1 } } }
    a machine that was there before:
      { /+: { type: "isthmus:hosts:Machine", name: pi, props: { plan: { password: x } } } }
  not-applicable:
    an object with a connection:
      { /+: { apiVersion: example.org/v1, kind: Database, connection: { password: x } }, /2: null, /1: null, /0: null }
