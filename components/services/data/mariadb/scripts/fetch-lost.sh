#!/bin/sh
# Runs before the server. On an empty volume, it fetches the newest dump of each database to /data/lost, from where keeper.sh loads it. A server that has
# its data starts without the store. Told by its environment: FOLDER, and where the store is; by files in /first-start: the rest.
set -eu
export TZ=UTC
[ ! -d /data/mysql ] || exit 0

is_within() { # FILE SECONDS: whether it is at most that long after the time in the file
  [ -s "/first-start/$1" ] && [ "$(tr -cd 0-9 <"/first-start/$1")" -ge "$(date -d "@$(($(date +%s) - $2))" +%Y%m%d%H%M%S)" ]
}

hold() { # WHY
  is_within start-empty-until 0 && return
  echo "The volume is empty, and $1. The server waits, so that no application starts without its data." \
    "To start without it, set backup.startEmptyUntil to \"$(date +%F)\"." >&2
  exit 1
}

# No dumps are normal only for a new server: docs/decisions/0052-first-installations.md.
hold_unless_new() { is_within first-deployed $((6 * 3600)) || hold "$1"; }

fetch_all() {
  if [ -z "${RCLONE_CONFIG_STORE_TYPE:-}" ]; then
    hold_unless_new "the site that has its dumps is not linked: run pulumi up there, and then here"
  elif rclone lsf --recursive --files-only --format tp --exclude '/*/held/**' "store:$FOLDER" >/tmp/listed; then
    for database in $databases; do
      path=$(grep "^[^;]*;$database/.*\.sql\.gz$" /tmp/listed | sort | tail -n 1 | cut -d';' -f2-)
      [ -n "$path" ] || continue
      rclone copyto "store:$FOLDER/$path" "/data/lost.new/$database.sql.gz"
      echo "$database will be restored from $path"
    done
    [ -s /tmp/listed ] || hold_unless_new "the store has no dumps in $FOLDER"
  else
    hold "the store does not list $FOLDER"
  fi
}

databases=$(cat /first-start/databases)
rm -rf /data/lost /data/lost.new
mkdir /data/lost.new
if [ -n "$databases" ]; then fetch_all; fi
sync
mv /data/lost.new /data/lost
