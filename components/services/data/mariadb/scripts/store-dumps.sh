#!/bin/sh
# Brings dumps to the backup store, as DATABASE/ORIGIN/TIME.sql.gz. Old ones are removed only after a new one of the same origin is there, so a
# database that was created again never displaces the dumps of the lost one. Told by its environment: FOLDER, KEEP_DAYS, and where the store is.
set -eu
now=$(date -u +%Y-%m-%dT%H%M%SZ)
status=0
has_tables() { gzip -dc "$1" | grep -q '^CREATE TABLE'; }

for file in /files/*.sql.gz; do
  [ -e "$file" ] || continue
  database=$(basename "$file" .sql.gz)
  all=store:$FOLDER/$database
  origin=$(gzip -dc "$file" | sed -n '1s/^-- Origin: //p;q')
  rclone mkdir "$all"
  rclone lsf --recursive --files-only --format tsp "$all" >/tmp/listed
  last=$(sort /tmp/listed | tail -n 1)
  size=$(echo "$last" | cut -d';' -f2) path=$(echo "$last" | cut -d';' -f3-)
  if [ -n "$last" ] && ! has_tables "$file"; then
    rclone copyto "$all/$path" /files/last
    if has_tables /files/last; then
      echo "$database is empty, and its last dump is not: restore $path, or drop the database and its claim" >&2
      status=1
      continue
    fi
  fi
  if [ -n "$last" ] && [ "$(wc -c <"$file")" -lt $((size / 2)) ]; then
    echo "$database has shrunk to less than half: $path is kept in held/ until you delete it"
    rclone copyto "$all/$path" "$all/held/${path##*/}"
  fi
  rclone copyto "$file" "$all/${origin:?}/$now.sql.gz"
  rclone delete --min-age "${KEEP_DAYS}d" "$all/$origin"
done
if [ -e /files/failed ]; then
  echo "not dumped: $(tr '\n' ' ' </files/failed)" >&2
  exit 1
fi
exit $status
