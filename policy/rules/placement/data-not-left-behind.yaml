with: [site]
good:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: photos, namespace: photos }
    spec:
      template:
        metadata: { labels: { app: photos } }
        spec:
          nodeSelector: { kubernetes.io/hostname: k3s-a-agent-1 }
          containers: [{ name: photos, image: "photos:1.0.0", volumeMounts: [{ name: data, mountPath: /data }] }]
          volumes: [{ name: data, hostPath: { path: /srv/photos } }]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: music, namespace: music }
    spec:
      template:
        metadata: { labels: { app: music } }
        spec:
          containers: [{ name: music, image: "music:1.0.0", volumeMounts: [{ name: data, mountPath: /data }] }]
          volumes: [{ name: data, persistentVolumeClaim: { claimName: music } }]
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: music, namespace: music }
    spec: { volumeName: music, accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: music }
    spec: { nfs: { server: nas.home.arpa, path: /music } }
bad:
  - set: { /1/spec/template/spec/nodeSelector: null }
    says: "Deployment photos/photos writes to /srv/photos of its node, and may start on another one, where that is empty"
  - set: { /2/spec/template/spec/volumes/0: { name: data, hostPath: { path: /srv/music } } }
    says: "Deployment music/music writes to /srv/music of its node, and may start on another one, where that is empty"
  - set: { /4/spec: { hostPath: { path: /srv/music } } }
    says: "Deployment music/music writes to /srv/music of its node, and may start on another one, where that is empty"
fine:
  - set: { /2/spec/template/spec/volumes/0: { name: data, hostPath: { path: /run/music } } }
    because: nothing there outlives a restart of the node
edges:
  fail:
    a folder with a blank in its name:
      { /2/spec/template/spec/volumes/0: { name: data, hostPath: { path: /srv/My Music } } }
    a folder that only begins like one of the system:
      { /2/spec/template/spec/volumes/0: { name: data, hostPath: { path: /running } } }
    a folder of the system's name further down:
      { /2/spec/template/spec/volumes/0: { name: data, hostPath: { path: /srv/tmp } } }
    pods of an operator: { /1/kind: Runner }
    another label in a stack without nodes: { /1/spec/template/spec/nodeSelector: { disk: ssd }, /0: null }
    a label that two nodes have:
      {
        /1/spec/template/spec/nodeSelector: { disk: ssd },
        /0/topology/nodes/3/labels/disk: ssd,
        /0/topology/nodes/4/labels/disk: ssd,
      }
    two named nodes:
      {
        /1/spec/template/spec/nodeSelector: null,
        /1/spec/template/spec/affinity:
          {
            nodeAffinity:
              {
                requiredDuringSchedulingIgnoredDuringExecution:
                  {
                    nodeSelectorTerms:
                      [
                        {
                          matchExpressions:
                            [{ key: kubernetes.io/hostname, operator: In, values: [k3s-a-agent-1, k3s-a-agent-2] }],
                        },
                      ],
                  },
              },
          },
      }
  pass:
    the whole of /tmp: { /2/spec/template/spec/volumes/0: { name: data, hostPath: { path: /tmp } } }
    a folder that is only read:
      {
        /2/spec/template/spec/volumes/0: { name: data, hostPath: { path: /srv/music } },
        /2/spec/template/spec/containers/0/volumeMounts/0/readOnly: true,
      }
    single files and devices:
      {
        /2/spec/template/spec/volumes:
          [
            { name: data, hostPath: { path: /a, type: Socket } },
            { name: data, hostPath: { path: /b, type: File } },
            { name: data, hostPath: { path: /c, type: FileOrCreate } },
            { name: data, hostPath: { path: /d, type: CharDevice } },
            { name: data, hostPath: { path: /e, type: BlockDevice } },
          ],
      }
    another right on the node: { /2/spec/template/spec/hostPID: true }
    a Job: { /1/kind: Job, /1/spec/template/spec/nodeSelector: null }
    a CronJob: { /1/kind: CronJob, /1/spec/template/spec/nodeSelector: null }
    a single Pod: { /1/kind: Pod, /1/spec/template/spec/nodeSelector: null }
    a DaemonSet: { /1/kind: DaemonSet, /1/spec/template/spec/nodeSelector: null }
    a named node in a stack without nodes: { /0: null }
    a label that one node has:
      { /1/spec/template/spec/nodeSelector: { disk: ssd }, /0/topology/nodes/3/labels/disk: ssd }
    a volume that names its node: { /4/spec: { hostPath: { path: /srv/music }, nodeAffinity: { required: {} } } }
    a claim of that name in another namespace:
      { /4/spec: { hostPath: { path: /srv/music } }, /3/metadata/namespace: other }
    another claim: { /4/spec: { hostPath: { path: /srv/music } }, /3/metadata/name: other }
    another volume: { /4/spec: { hostPath: { path: /srv/music } }, /3/spec/volumeName: other }
  unknown:
    an affinity that is not known: { /1/spec/template/spec/affinity: (unknown) }
