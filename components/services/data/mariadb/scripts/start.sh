#!/usr/bin/env bash
# Starts MariaDB with the settings that it is given; where the volume is empty, it makes the server's own tables first. The one who administers it is the user that
# runs it, by the socket alone: nobody has a password for that.
set -euo pipefail
data=/data/mysql scratch=/data/scratch

mkdir -p "$scratch"
if [ ! -d "$data" ]; then
  # A container that is restarted alone runs no init container first.
  if [ -n "${FETCHES_DUMPS:-}" ] && [ ! -d /data/lost ]; then
    echo "The volume was emptied under the running pod. Check the disk, then delete the pod: the new one restores the dumps." >&2
    exit 1
  fi
  # Killed halfway, it begins anew.
  rm -rf "$data.new"
  mariadb-install-db --no-defaults --datadir="$data.new" --tmpdir="$scratch" --skip-test-db --skip-name-resolve \
    --auth-root-authentication-method=socket --auth-root-socket-user=mysql >/dev/null
  mv "$data.new" "$data"
fi
exec mariadbd --no-defaults --datadir="$data" --tmpdir="$scratch" "$@"
