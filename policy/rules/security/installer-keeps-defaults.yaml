good:
  - type: command:remote:Command
    name: install-server
    props:
      create: "curl -sfL https://get.k3s.io | sh -s - server --write-kubeconfig-mode 0600 --kubelet-arg=max-pods=200"
bad:
  - set: { /0/create: "curl -sfL https://get.k3s.io | sh -s - server --write-kubeconfig-mode 644" }
    says: install-server installs k3s with --write-kubeconfig-mode 644, which makes every user of the machine an administrator of the cluster
  - set:
      {
        /0/create: "k3s server --kubelet-arg anonymous-auth=true --kube-apiserver-arg='authorization-mode=AlwaysAllow'",
      }
    says:
      - install-server installs k3s with --kubelet-arg=anonymous-auth=true, which lets anybody who can reach the node use its kubelet's API
      - install-server installs k3s with --kube-apiserver-arg=authorization-mode=AlwaysAllow, which lets people do what no role allows them
  - set: { /0/environment: { K3S_KUBECONFIG_MODE: "644" } }
    says: install-server installs k3s with K3S_KUBECONFIG_MODE=644, which makes every user of the machine an administrator of the cluster
fine:
  - set: { /0/create: "install -m 644 motd /etc/motd" }
    because: it installs no k3s
edges:
  pass:
    the defaults, said aloud:
      {
        /0/create: "k3s server --kube-apiserver-arg=anonymous-auth=false --kube-apiserver-arg=authorization-mode=Node,RBAC --kube-apiserver-arg=constructor=x",
      }
  fail:
    arguments in the variable of the installer:
      { /0/create: ./install.sh, /0/environment: { INSTALL_K3S_EXEC: "k3s --kube-apiserver-arg=anonymous-auth=true" } }
    an update with a mode in quotes: { /0/update: "k3s server --write-kubeconfig-mode='0644'" }
  unknown:
    variables that are not known: { /0/environment: (unknown) }
  not-applicable:
    what is no command:
      {
        /+: { type: "random:index/randomId:RandomId", name: id, props: { create: k3s --write-kubeconfig-mode 644 } },
        /0: null,
      }
