#!/bin/sh
# Runs on each node before its k3s is replaced, in k3s' upgrade image; the node's root folder is /host.
set -eu
k3s=${NEW_K3S:-/opt/k3s}

# The controller also visits nodes that have this version already, and each node once more after its restart.
if cmp -s "$k3s" "${HOST_K3S:-/host/usr/local/bin/k3s}"; then exit 0; fi

# An agent must never be newer than a server.
if [ -n "$AFTER_PLAN" ]; then "${UPGRADE_SH:-/bin/upgrade.sh}" prepare "$AFTER_PLAN"; fi

# The restart of a server takes a vote from etcd, so no other may be missing.
"$k3s" kubectl wait nodes --selector node-role.kubernetes.io/control-plane --for condition=Ready --timeout 10m

if [ -n "$DRAIN_SECONDS" ]; then
  "$k3s" kubectl drain "$SYSTEM_UPGRADE_NODE_NAME" --pod-selector '!upgrade.cattle.io/controller' \
    --ignore-daemonsets --delete-emptydir-data --timeout "${DRAIN_SECONDS}s"
fi
