#!/usr/bin/env bash
# Brings one database back to a dump, in the pod of the server: restore.sh DATABASE <DUMP
# What the database holds now is dumped first, and stays on the volume. Killed at any point, it can be run again.
set -euo pipefail
database=${1:?usage: restore.sh DATABASE <DUMP}
folder=/data/replaced
options=(--no-defaults --socket=/run/mysqld/mysqld.sock --user=mysql)
name="\`${database//\`/\`\`}\`"

mkdir -p "$folder"
coming=$folder/$database.coming
cat >"$coming"
if ! gzip -dc "$coming" 2>/dev/null | tail -n 1 | grep -q '^-- Dump completed'; then
  rm "$coming"
  echo "this is no whole dump: nothing was changed" >&2
  exit 1
fi

if mariadb "${options[@]}" --execute="USE $name" 2>/dev/null; then
  aside=$folder/$database-$(date -u +%Y-%m-%dT%H%M%SZ).sql.gz
  mariadb-dump "${options[@]}" --single-transaction --quick --routines --triggers --events --hex-blob \
    --default-character-set=utf8mb4 "$database" | gzip >"$aside.new"
  mv "$aside.new" "$aside"
  echo "what it held is in $aside"
fi
mariadb "${options[@]}" --execute="DROP DATABASE IF EXISTS $name; CREATE DATABASE $name"
# Binary data is twice as long in a dump as when it was written. A session keeps the limit that it began with.
mariadb "${options[@]}" --execute="SET GLOBAL max_allowed_packet = 1073741824"
# The statement that failed is not printed: it holds rows.
gzip -dc "$coming" | mariadb "${options[@]}" --init-command="SET GLOBAL max_allowed_packet = DEFAULT" --max-allowed-packet=1G \
  --binary-mode --skip-print-query-on-error --default-character-set=utf8mb4 "$database"
# With these gone, keeper.sh lets the owner of a lost database in.
rm -f "$coming" "/data/lost/$database.sql.gz" "/data/lost/$database.failed"
echo "$database is as it was dumped"
