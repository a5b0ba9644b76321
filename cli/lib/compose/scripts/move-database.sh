#!/usr/bin/env bash
# Copies a PostgreSQL database from a Compose service into an empty one of CloudNativePG, and compares the row count of every table.
# The copy is one transaction, so an interrupted run leaves nothing behind.
set -euo pipefail

if [ $# -ne 7 ]; then
  echo "usage: move-database.sh PROJECT SERVICE USER DATABASE NAMESPACE CLUSTER NEW_DATABASE" >&2
  exit 1
fi
project=$1 service=$2 user=$3 database=$4 namespace=$5 cluster=$6 target=$7

primary=$(kubectl -n "$namespace" get clusters.postgresql.cnpg.io "$cluster" -o 'jsonpath={.status.currentPrimary}')
old() { docker compose -p "$project" exec -T "$service" "$@" --username "$user" --dbname "$database"; }
new() { kubectl -n "$namespace" exec -i "$primary" -c postgres -- psql -XAtq -v ON_ERROR_STOP=1 --dbname "$target"; }
counts="select format('select %L, count(*) from %I.%I', schemaname || '.' || tablename, schemaname, tablename)
  from pg_tables where schemaname not in ('pg_catalog', 'information_schema') \\gexec"

wanted=$(old psql -XAtq -v ON_ERROR_STOP=1 <<<"$counts" | sort)
found=$(new <<<"$counts" | sort)
if [ -z "$found" ]; then
  # The commit is only sent after a complete dump. Immich's indexes need the schema public on the search path:
  # https://docs.immich.app/administration/backup-and-restore
  {
    echo "begin; set role \"$target\";"
    old pg_dump --no-owner --no-privileges --no-comments </dev/null |
      sed "s/^\(SELECT pg_catalog.set_config('search_path', \)''/\1'public, pg_catalog'/"
    echo "commit;"
  } | new >/dev/null
  found=$(new <<<"$counts" | sort)
else
  echo "the database $target already has tables, so nothing is copied"
fi
if ! diff <(echo "$wanted") <(echo "$found") >&2; then
  echo "the database $target differs from $database of $service" >&2
  exit 1
fi
echo "every table of $target has as many rows as in $database of $service"
