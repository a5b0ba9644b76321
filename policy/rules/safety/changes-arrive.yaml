good:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec: { template: { spec: { containers: [{ name: web, image: "nginx:1.29.3" }] } } }
    $options: { protect: false, ignoreChanges: [spec.replicas] }
  - type: kubernetes:helm.sh/v3:Release
    name: traefik
    props: { name: traefik, chart: traefik, version: 41.3.0 }
    $options: { protect: false, ignoreChanges: [] }
  - type: proxmoxve:index/vmLegacy:VmLegacy
    name: k3s-a-server-1-vm
    props: { memory: { dedicated: 4096 }, disks: [{ interface: scsi0, size: 40 }] }
    $options: { protect: true, ignoreChanges: [initialization, "disks[0].importFrom"] }
  - apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: { name: main, namespace: databases }
    spec: { plugins: [{ name: barman, parameters: { serverName: main-20261224-105107 } }] }
    $options: { protect: true, ignoreChanges: ["spec.plugins[0].parameters.serverName"] }
bad:
  - set: { /0/$options/ignoreChanges: [spec] }
    says: "Deployment web/web ignores changes of spec: what is fixed there never reaches it"
  - set: { /1/$options/ignoreChanges: [values, version] }
    says:
      [
        "Release traefik ignores changes of values: what is fixed there never reaches it",
        "Release traefik ignores changes of version: what is fixed there never reaches it",
      ]
  - set: { /2/$options/ignoreChanges: [memory] }
    says: "k3s-a-server-1-vm ignores changes of memory: what is fixed there never reaches it"
  - set: { /3/$options/ignoreChanges: [spec.plugins] }
    says: "Cluster databases/main ignores changes of spec.plugins: what is fixed there never reaches it"
fine:
  - set: { /0/$options/ignoreChanges: ['metadata.annotations["example.org/restarted"]'] }
    because: others write annotations, too
edges:
  not-seen:
    options that nobody knows: { /0/$options: null }
  unknown:
    paths that are not known: { /0/$options/ignoreChanges: (unknown) }
  pass:
    what a chart makes: { /0/$options/ignoreChanges: [spec], /0/$madeBy: 1 }
    what is no object, release or machine:
      {
        /+:
          {
            type: "random:index/randomId:RandomId",
            name: id,
            props: { memory: 1 },
            $options: { ignoreChanges: [keepers] },
          },
      }
    what others set:
      {
        /0/$options/ignoreChanges: [status, spec.template.metadata.annotations, "webhooks[0].clientConfig.caBundle"],
        /1/$options/ignoreChanges: [checksum, resourceNames, status],
        /2/$options/ignoreChanges: ["disks[10].fileId", nodeName, started],
        /3/$options/ignoreChanges: ["spec.plugins[10].parameters.serverName", metadata],
      }
  fail:
    paths of an object that only look like those:
      {
        /0/$options/ignoreChanges:
          [
            spec.metadata,
            spec.replicasPerZone,
            spec.job.spec.replicas,
            spec.job.spec.template.metadata,
            caBundle.name,
            "spec.plugins[0].parameters.serverName",
          ],
      }
    paths of a release that only look like those: { /1/$options/ignoreChanges: [values.status] }
    paths of a machine that only look like those:
      {
        /2/$options/ignoreChanges:
          [cpu.initialization, "old.disks[0].fileId", "disks[0].fileIds", cpu.started, startedAt],
      }
    paths of a database that only look like those:
      {
        /3/$options/ignoreChanges:
          ["old.spec.plugins[0].parameters.serverName", "spec.plugins[0].parameters.serverNames"],
      }
