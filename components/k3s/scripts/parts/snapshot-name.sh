# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # parts of a script are joined, and parameters come before: see ../scripts.ts
# k3s prunes a store by the beginning of the name, whichever cluster wrote a snapshot (`SnapshotRetention` in pkg/etcd/s3/s3.go of
# k3s-io/k3s). So each cluster has an id in that name: docs/decisions/0065-snapshots-by-cluster.md.

# From the oldest token that is kept: all servers know it before they start, and a rotation does not change it.
cluster_id() {
  local oldest=${OLDER_TOKENS##*$'\n'}
  printf 'cluster %s' "${oldest:-$SERVER_TOKEN}" | sha256sum | cut -c 1-8
}

# A member keeps its name, also through a restore: under another, the snapshots on its disk would never be pruned.
name_snapshots() {
  [ ! -d "$K3S_DATA/server/db/etcd" ] || return 0
  [ -z "${ATTEMPT:-}${RESTORE:-}" ] || [ ! -d "$K3S_DATA/server/db/etcd-before-restore" ] || return 0
  put "$K3S_ETC/config.yaml.d/15-snapshot-name.yaml" 0600 "etcd-snapshot-name: etcd-snapshot-$(cluster_id)"$'\n'
}
