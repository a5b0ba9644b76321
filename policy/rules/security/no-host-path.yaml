with: [service]
good:
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: logs, namespace: web }
    spec:
      template:
        metadata: { labels: { app: logs } }
        spec:
          containers:
            - {
                name: reader,
                image: "docker.io/example/reader:1.2.3",
                volumeMounts: [{ name: data, mountPath: /data }],
              }
          volumes: [{ name: data, emptyDir: {} }]
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: films }
    spec: { capacity: { storage: 2Ti }, local: { path: /mnt/films } }
bad:
  - set: { /1/spec/template/spec/volumes/0: { name: data, hostPath: { path: /var/run/containerd } } }
    says: "DaemonSet web/logs can change /var/run/containerd of its node, and with it what others there rely on"
  - set:
      /1/spec/template/spec/volumes/0: { name: data, hostPath: { path: /var/log/ } }
      /1/spec/template/spec/containers/0/volumeMounts: [{ name: data, mountPath: /data, readOnly: true }]
    says: "DaemonSet web/logs reads /var/log of its node, whoever it belongs to"
  - set: { /2/spec/local: null, /2/spec/hostPath: { path: /mnt/films } }
    says: PersistentVolume films gives whoever claims it /mnt/films of the node that the pod happens to run on
edges:
  fail:
    a folder with a blank in its name:
      { /1/spec/template/spec/volumes/0: { name: data, hostPath: { path: /srv/My Photos } } }
  pass:
    another right on the node: { /1/spec/template/spec/hostPID: true }
  unknown:
    a folder that is not known: { /1/spec/template/spec/volumes/0: { name: data, hostPath: { path: (unknown) } } }
    a volume's folder that is not known: { /2/spec: { hostPath: { path: (unknown) } } }
