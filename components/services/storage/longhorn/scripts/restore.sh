#!/usr/bin/env bash
# Restores volumes out of Longhorn's backups, in the cluster that kubectl reaches.
#   restore.sh                                       lists what there is: claim, backup, when it was made, size in bytes, volume
#   restore.sh NAMESPACE/CLAIM BACKUP [LONGHORN]     gives the claim a new volume, filled from that backup
# LONGHORN is its namespace, if that is not longhorn. The volume that the claim had stays as it is, under its own name. It may be killed at any point, and
# run again. After https://longhorn.io/docs/1.12.1/snapshots-and-backups/backup-and-restore/restore-from-a-backup/
set -euo pipefail
claim=${1:-} backup=${2:-} longhorn=${3:-longhorn}

# Longhorn notes whose volume it was as JSON, in a label of the backup.
if [ -z "$claim" ]; then
  kubectl -n "$longhorn" get backups.longhorn.io -o go-template='{{range .items}}{{if eq (print .status.state) "Completed"}}{{.metadata.name}}{{"\t"}}{{.status.snapshotCreatedAt}}{{"\t"}}{{.status.volumeSize}}{{"\t"}}{{.status.volumeName}}{{"\t"}}{{with .status.labels}}{{.KubernetesStatus}}{{end}}{{"\n"}}{{end}}{{end}}' |
    awk -F '\t' '
      function said(key) { return match($5, "\"" key "\":\"[^\"]*\"") ? substr($5, RSTART + length(key) + 4, RLENGTH - length(key) - 5) : "" }
      { of = said("namespace") "/" said("pvcName"); print (of == "/" ? "-" : of) "\t" $1 "\t" $2 "\t" $3 "\t" $4 }' | sort -t "$(printf '\t')" -k1,1 -k3,3r
  exit
fi
namespace=${claim%%/*} name=${claim#*/}
if [ -z "$backup" ] || [ "$namespace/$name" != "$claim" ]; then
  echo 'restore.sh NAMESPACE/CLAIM BACKUP: without both, it lists the backups' >&2
  exit 2
fi

fail() { echo "$1" >&2 && exit 1; }
# Each prints nothing of an object that is not there.
field() { kubectl -n "$longhorn" get "$1.longhorn.io" "$2" --ignore-not-found -o "jsonpath=$3"; }
of_claim() { kubectl -n "$namespace" get pvc "$name" --ignore-not-found -o "jsonpath=$1"; }
of_pv() { kubectl get pv "$volume" --ignore-not-found -o "jsonpath=$1"; }
of_class() { kubectl get storageclass "$class" --ignore-not-found -o "jsonpath=$1"; }

require_unused() {
  users=$(kubectl -n "$namespace" get pods -o go-template="{{range .items}}{{\$pod := .metadata.name}}{{range .spec.volumes}}{{with .persistentVolumeClaim}}{{if eq .claimName \"$name\"}}{{\$pod}} {{end}}{{end}}{{end}}{{end}}")
  [ -z "$users" ] || fail "$claim is in use by ${users% }: stop them first, as with: kubectl -n $namespace scale deployment NAME --replicas=0"
}

# A volume that a killed run left for this claim is used again. One that a claim was ever bound to has been written since, and is not the backup any more.
choose_volume() {
  local number=1
  volume=restored-${backup#backup-}
  while :; do
    found=$(field volumes "$volume" '{.kind} {.metadata.annotations.isthmus\.dev/for} {.status.robustness}')
    bound=$(of_pv '{.spec.claimRef.uid}')
    case $bound$found in
      'Volume '*' faulted') ;;
      '' | "Volume $claim "*) return ;;
    esac
    number=$((number + 1))
    volume=restored-${backup#backup-}-$number
  done
}

# The class says how many copies it has, and where. A claim that is gone had one, too.
choose_class() {
  class=$(field volumes "$volume" '{.metadata.annotations.isthmus\.dev/class}')
  [ -n "$class" ] || class=$(of_claim '{.spec.storageClassName}')
  [ -n "$class" ] || class=$(kubectl -n "$longhorn" get backupvolumes.longhorn.io \
    -o "jsonpath={.items[?(@.spec.volumeName==\"$(field backups "$backup" '{.status.volumeName}')\")].status.storageClassName}")
  [ -n "$class" ] || fail "there is no claim $claim, and $backup does not name a StorageClass: create the claim first, as with: pulumi up"
  [ "$(of_class '{.provisioner}')" = driver.longhorn.io ] ||
    fail "$claim has the StorageClass $class, which is not one of Longhorn's in this cluster: choose another claim, or create the class, as with: pulumi up"
}

listed() { local text; text=$(of_class "{.parameters.$1}"); [ -z "$text" ] || printf '"%s"' "${text//,/\",\"}"; }
create_volume() {
  local copies
  copies=$(of_class '{.parameters.numberOfReplicas}')
  kubectl create -f - <<END
{ "apiVersion": "longhorn.io/v1beta2", "kind": "Volume",
  "metadata": { "name": "$volume", "namespace": "$longhorn", "annotations": { "isthmus.dev/for": "$claim", "isthmus.dev/class": "$class" } },
  "spec": { "size": "$size", "fromBackup": "$url", "numberOfReplicas": ${copies:-0}, "dataLocality": "$(of_class '{.parameters.dataLocality}')",
    "diskSelector": [$(listed diskSelector)], "nodeSelector": [$(listed nodeSelector)], "frontend": "blockdev", "dataEngine": "v1" } }
END
}

# A volume is faulted when all of its copies failed to read the backup: https://github.com/longhorn/longhorn-manager/blob/v1.12.1/controller/volume_controller.go
await_data() {
  while :; do
    case $(field volumes "$volume" '{.kind} {.status.restoreInitiated} {.status.restoreRequired} {.status.robustness}') in
      *' faulted') fail "Longhorn could not read $backup, and $claim is as it was. This says why: kubectl -n $longhorn describe volumes.longhorn.io $volume. Then run this again, or choose an older backup" ;;
      'Volume true false '*) return ;;
      '') fail "the volume $volume is gone or the cluster does not answer, and $claim is as it was: run this again" ;;
    esac
    sleep 1
  done
}

create_pv() {
  kubectl create -f - <<END
{ "apiVersion": "v1", "kind": "PersistentVolume", "metadata": { "name": "$volume" },
  "spec": { "capacity": { "storage": "$(field volumes "$volume" '{.spec.size}')" }, "accessModes": ["$mode"], "storageClassName": "$class",
    "persistentVolumeReclaimPolicy": "Retain", "claimRef": { "apiVersion": "v1", "kind": "PersistentVolumeClaim", "namespace": "$namespace", "name": "$name" },
    "csi": { "driver": "driver.longhorn.io", "fsType": "ext4", "volumeHandle": "$volume" } } }
END
}

# The volume of a claim cannot be changed, so the claim is deleted and created again. Meanwhile the new PersistentVolume remembers it.
release_claim() {
  local former again unbound='{"metadata":{"uid":null,"resourceVersion":null,"deletionTimestamp":null,"deletionGracePeriodSeconds":null,"annotations":{"pv.kubernetes.io/bind-completed":null,"pv.kubernetes.io/bound-by-controller":null}},"status":null,"spec":{"volumeName":"'$volume'"}}'
  again=$(kubectl -n "$namespace" get pvc "$name" -o json | kubectl patch --local -f - --type=merge --patch "$unbound" -o json)
  kubectl annotate pv "$volume" --overwrite "isthmus.dev/claim=$again" >/dev/null
  # Our classes retain a volume; one from before this program may go with its claim.
  former=$(of_claim '{.spec.volumeName}')
  [ -z "$former" ] || former=$(kubectl get pv "$former" --ignore-not-found -o name)
  [ -z "$former" ] || kubectl patch "$former" --patch '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}' >/dev/null
  kubectl -n "$namespace" delete pvc "$name"
}

create_claim() {
  local remembered
  remembered=$(of_pv '{.metadata.annotations.isthmus\.dev/claim}')
  [ -n "$remembered" ] || remembered=$(
    cat <<END
{ "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": { "name": "$name", "namespace": "$namespace" },
  "spec": { "accessModes": ["$mode"], "storageClassName": "$class", "volumeName": "$volume", "resources": { "requests": { "storage": "$size" } } } }
END
  )
  kubectl create -f - <<<"$remembered"
}

found=$(field backups "$backup" '{.status.state} {.status.url} {.status.volumeSize}')
read -r state url size <<<"$found"
[ "$state" = Completed ] || fail "there is no complete backup $backup: without arguments, this lists those that there are"
require_unused
choose_volume
choose_class

echo "restore $backup into the volume $volume"
[ -n "$(field volumes "$volume" '{.kind}')" ] || create_volume
await_data

echo "give it to $claim"
# A restore can take hours.
require_unused
case $(field volumes "$volume" '{.spec.accessMode}') in rwx) mode=ReadWriteMany ;; *) mode=ReadWriteOnce ;; esac
[ -n "$(of_pv '{.kind}')" ] || create_pv
found=$(of_claim '{.kind} {.spec.volumeName}')
case $found in
  "PersistentVolumeClaim $volume") ;;
  '') create_claim ;;
  *)
    release_claim
    create_claim
    ;;
esac
kubectl -n "$namespace" wait --for=jsonpath='{.status.phase}'=Bound "pvc/$name" --timeout=60s
echo "done: start what uses $claim. The volume that it had is there until you delete it: kubectl get pv"
