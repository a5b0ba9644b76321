#!/bin/sh
# Looks in the restored database for an id that only this cluster has. Told by its environment: CANARY.
set -eu
path=$(cat /work/paths/snapshot)
# One word a line: grep would otherwise hold long stretches of the file in memory.
if ! tr -cs 'a-f0-9-' '\n' </work/data/member/snap/db | grep -qF "${CANARY:?}"; then
  echo "$path is a snapshot of another cluster, or older than this test" >&2
  exit 1
fi
echo "$path is restored, and is a snapshot of this cluster"
