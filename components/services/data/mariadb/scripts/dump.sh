#!/usr/bin/env bash
# Dumps each database as it was at one moment, while others write. What stands in /files as NAME.sql.gz is whole. Told by its environment: SERVER, MYSQL_PWD.
set -uo pipefail
options=(--no-defaults "--host=$SERVER" --user=dumps --ssl-ca=/tls/ca.crt --ssl-verify-server-cert)

# k3s lets a new pod through NetworkPolicies only some seconds after its start, and every retry of the job is a new pod.
until mariadb "${options[@]}" --connect-timeout=5 --execute='SELECT 1' >/dev/null 2>&1 || ((SECONDS > 60)); do sleep 2; done

# Each as ORIGIN NAME: keeper.sh gives every new database a comment of its own.
mapfile -t databases < <(mariadb "${options[@]}" --batch --skip-column-names --execute="SELECT CONCAT(LEFT(MD5(schema_comment), 12), ' ', schema_name)
  FROM information_schema.schemata WHERE schema_name NOT IN ('information_schema', 'mysql', 'performance_schema', 'sys')")
wait $! || exit 1
rm -f /files/failed
dump() { # dump ORIGIN DATABASE
  echo "-- Origin: $1"
  mariadb-dump "${options[@]}" --single-transaction --quick --routines --triggers --events --hex-blob --default-character-set=utf8mb4 "$2"
}
for one in "${databases[@]}"; do
  database=${one#* }
  if dump "${one%% *}" "$database" | gzip >"/files/$database.new"; then
    mv "/files/$database.new" "/files/$database.sql.gz"
  else
    echo "$database is not dumped" >&2
    rm -f "/files/$database.new"
    # The others are stored first, then the job fails.
    echo "$database" >>/files/failed
  fi
done
