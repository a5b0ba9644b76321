#!/usr/bin/env bash
# Loads each dump in /work/files into a server of its own, dumps that again, and compares the rows with those that the real server gave.
set -euo pipefail
shopt -s nullglob
export TMPDIR=/work LC_ALL=C
own=(--no-defaults --datadir=/work/data --innodb-log-file-size=16M --innodb-flush-log-at-trx-commit=0)
client=(--no-defaults --socket=/work/socket --user=root --default-character-set=utf8mb4 --max-allowed-packet=1G)

fail() { echo "$1" >&2 && exit 1; }
# The statement that failed is not printed: it holds rows.
sql() { mariadb "${client[@]}" --batch --binary-mode --skip-print-query-on-error "$@"; }
# A dump has one row a line. Neither their order counts, nor how they are grouped into statements.
rows() {
  sed -n '/^\/\*!40000 ALTER TABLE .* DISABLE KEYS \*\/;$/,/^\/\*!40000 ALTER TABLE .* ENABLE KEYS \*\/;$/{/^INSERT INTO .* VALUES$/d;s/[,;]$//;p}' |
    sort --buffer-size=32M | sha256sum
}

mariadb-install-db "${own[@]}" --auth-root-authentication-method=normal --skip-test-db --skip-name-resolve >/dev/null
mariadbd "${own[@]}" --skip-networking --max-allowed-packet=1G --socket=/work/socket --log-error=/work/log &
server=$!
trap 'kill -9 $server 2>/dev/null' EXIT
until sql --execute='SELECT 1' >/dev/null 2>&1; do
  kill -0 $server || fail "the temporary server did not start: $(tail -n 3 /work/log)"
  sleep 0.2
done

for file in /work/files/*; do
  database=${file##*/}
  dump="$database/$(<"/work/paths/$database")"
  gzip -dc "$file" 2>/dev/null | tail -n 1 | grep -q '^-- Dump completed' || fail "$dump is damaged or cut off"
  sql --execute="CREATE DATABASE \`$database\`"
  gzip -dc "$file" | sql "$database" || fail "$dump does not load"
  written=$(gzip -dc "$file" | rows)
  restored=$(mariadb-dump "${client[@]}" --single-transaction --quick --hex-blob --no-create-info --skip-triggers "$database" | rows)
  [ "$restored" = "$written" ] || fail "$dump loads, but other rows come back than it holds"
  sql --execute="DROP DATABASE \`$database\`"
  echo "$dump is restored, with every row"
done
