with: [service]
good:
  - apiVersion: v1
    kind: Namespace
    metadata: { name: web }
    $options: { protect: true, ignoreChanges: [] }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: photos, namespace: photos }
    spec: { resources: { requests: { storage: 10Gi } } }
    $options: { protect: true, ignoreChanges: [] }
  - apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: { name: main, namespace: databases }
    spec: { instances: 3, storage: { size: 20Gi } }
    $options: { protect: true, ignoreChanges: [] }
  - type: proxmoxve:index/vmLegacy:VmLegacy
    name: k3s-a-server-1-vm
    props: { memory: { dedicated: 4096 }, disks: [{ interface: scsi0, size: 40 }] }
    $options: { protect: true, ignoreChanges: [] }
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: queue, namespace: queue }
    spec: { persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain } }
    $options: { protect: false, ignoreChanges: [] }
bad:
  - set: { /1/$options/protect: false }
    says: "Namespace web is not protected, and deleting it deletes every volume that is claimed in it"
  - set: { /2/$options/protect: false }
    says: "PersistentVolumeClaim photos/photos is not protected, and deleting it deletes its volume"
  - set: { /3/$options/protect: false }
    says: "Cluster databases/main is not protected, and deleting it deletes the volumes that its operator made for it"
  - set: { /4/$options/protect: false }
    says: "k3s-a-server-1-vm is not protected, and deleting it deletes its disks"
fine:
  - set: { /1/metadata/name: empty, /1/$options/protect: false }
    because: nothing is stored there
edges:
  not-seen:
    options that nobody knows: { /2/$options: null }
  unknown:
    protection that is not known: { /2/$options/protect: (unknown) }
  pass:
    what a chart makes: { /2/$options/protect: false, /2/$madeBy: 0 }
    a namespace with a StatefulSet without claims: { /1/metadata/name: queue, /1/$options/protect: false }
    a namespace whose service stores nothing: { /1/$options/protect: false, /0/footprint/workloads: [{ name: front }] }
    an operator's object that asks for no volume:
      { /3/spec: { storage: { kind: memory }, requests: { cpu: 1 }, cache: { size: 1Gi } }, /3/$options/protect: false }
    objects of Kubernetes itself that speak of storage:
      {
        /+:
          [
            { apiVersion: v1, kind: ResourceQuota, spec: { requests: { storage: 1Gi } } },
            { apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, spec: { storage: { size: 1Gi } } },
            { apiVersion: monitoring.coreos.com/v1, kind: Prometheus, spec: { storage: { volumeClaimTemplate: {} } } },
          ],
      }
    a machine that is said to hold nothing:
      {
        /+: { type: "isthmus:proxmox:Vm", name: agent, props: { plan: { holdsData: false } } },
        /4/$parent: 6,
        /4/$options/protect: false,
      }
    a machine without disks: { /4/disks: [], /4/$options/protect: false }
    disks without a machine: { /4/memory: null, /4/$options/protect: false }
  fail:
    a StatefulSet that deletes its claims: { /5/spec/persistentVolumeClaimRetentionPolicy/whenDeleted: Delete }
    a namespace with a claim: { /1/metadata/name: photos, /1/$options/protect: false }
    a namespace with a StatefulSet that has claims:
      { /1/metadata/name: queue, /1/$options/protect: false, /5/spec/volumeClaimTemplates: [{}] }
    an operator's object with a request for storage:
      { /3/spec: { volume: { requests: { storage: 1Gi } } }, /3/$options/protect: false }
    an operator's object with a template of a claim:
      { /3/spec: { volumeClaimTemplate: {} }, /3/$options/protect: false }
