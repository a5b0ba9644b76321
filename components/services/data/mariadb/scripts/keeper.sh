#!/usr/bin/env bash
# Runs beside the server and keeps databases and accounts as they are declared: each file in /owners is a database with its owner's password, /dumps/password is
# that of who dumps them, if anybody does. A change counts as soon as the kubelet has brought it. Data is never deleted.
set -uo pipefail
shopt -s nullglob
trap 'exit 0' TERM

server() { mariadb --no-defaults --socket=/run/mysqld/mysqld.sock --user=mysql --batch --skip-column-names "$@"; }
# shellcheck disable=SC2016 # nothing is to be expanded
quoted() { printf '`%s`' "${1//\`/\`\`}"; }
# In a grant, _ stands for any character: shop_1 would be shopX1, too.
pattern() {
  local name=${1//\\/\\\\}
  name=${name//_/\\_}
  quoted "${name//%/\\%}"
}

# Loads what fetch-lost.sh brought. Fails as long as the owner has to stay out.
restore_lost() { # restore_lost DATABASE
  local dump=/data/lost/$1.sql.gz failed=/data/lost/$1.failed drop owners
  [ -e "$dump" ] || [ -e "$failed" ] || return 0
  # Whatever an owner may have written is never loaded over.
  owners=$(server --execute="SELECT COUNT(*) FROM mysql.global_priv WHERE user = '$1'") || return 1
  [ "$owners" = 0 ] || return 0
  if [ -e "$dump" ]; then
    drop="DROP DATABASE IF EXISTS $(quoted "$1")"
    server --execute="$drop" || return 1
    /restore/restore.sh "$1" <"$dump" && return 0
    # Half a database must not be dumped. If the server is gone, the dump is not at fault, and is tried again.
    server --execute="$drop" || return 1
    mv "$dump" "$failed"
  fi
  echo "the last dump of $1 does not load, so its owner stays out: restore an older one, or delete $failed to start empty" >&2
  return 1
}

keep_owner() { # keep_owner DATABASE PASSWORD
  local owner
  owner="$(quoted "$1")@'%'"
  server <<SQL
CREATE DATABASE IF NOT EXISTS $(quoted "$1");
CREATE USER IF NOT EXISTS $owner IDENTIFIED BY '$2' REQUIRE SSL;
ALTER USER $owner IDENTIFIED BY '$2' REQUIRE SSL ACCOUNT UNLOCK;
GRANT ALL PRIVILEGES ON $(pattern "$1").* TO $owner;
GRANT claimed TO $owner;
SQL
}

lock_out_others() { # owners of databases that nobody claims any more
  local owner
  while IFS= read -r owner; do
    if [ -z "$owner" ] || [ -e "/owners/$owner" ]; then continue; fi
    server --execute="ALTER USER $(quoted "$owner")@'%' ACCOUNT LOCK" || return 1
    echo "nobody claims the database $owner any more: its data stays, and its owner is locked out"
  done < <(server --execute="SELECT user FROM mysql.roles_mapping JOIN mysql.global_priv USING (user, host)
    WHERE role = 'claimed' AND host = '%' AND COALESCE(JSON_VALUE(priv, '\$.account_locked'), 0) = 0")
}

keep_dumps() { # whoever dumps reads every database, and writes none
  if [ ! -e /dumps/password ]; then
    server --execute="DROP USER IF EXISTS dumps@'%'"
    return
  fi
  local password database
  password=$(</dumps/password)
  {
    echo "CREATE USER IF NOT EXISTS dumps@'%' IDENTIFIED BY '$password' REQUIRE SSL;"
    echo "ALTER USER dumps@'%' IDENTIFIED BY '$password' REQUIRE SSL;"
    # Procedures and functions stand there.
    echo "GRANT SELECT ON mysql.proc TO dumps@'%';"
    while IFS= read -r database; do
      echo "GRANT SELECT, SHOW VIEW, TRIGGER, EVENT ON $(pattern "$database").* TO dumps@'%';"
    done < <(server --execute="SELECT schema_name FROM information_schema.schemata
      WHERE schema_name NOT IN ('information_schema', 'mysql', 'performance_schema', 'sys')")
  } | server
}

mark_origins() { # a database that is created again gets another comment, and so its dumps get another folder
  local database
  while IFS= read -r database; do
    server --execute="SET lock_wait_timeout = 5; ALTER DATABASE $(quoted "$database") COMMENT 'isthmus $(</proc/sys/kernel/random/uuid)'" || return 1
  done < <(server --execute="SELECT schema_name FROM information_schema.schemata
    WHERE schema_comment = '' AND schema_name NOT IN ('information_schema', 'mysql', 'performance_schema', 'sys')")
}

keep() {
  local file password failed=0
  server <<'SQL' || return 1
CREATE ROLE IF NOT EXISTS claimed;
CREATE USER IF NOT EXISTS nobody@localhost IDENTIFIED VIA unix_socket;
FLUSH SSL;
SQL
  for file in /owners/*; do
    [ -e "$file" ] || continue # the kubelet is about to take it away
    password=$(<"$file")
    if [ -z "$password" ] || ! restore_lost "${file##*/}" || ! keep_owner "${file##*/}" "$password"; then
      echo "the database ${file##*/} is not as it is claimed" >&2
      failed=1
    fi
  done
  lock_out_others || failed=1
  mark_origins || failed=1
  keep_dumps || failed=1
  return $failed
}

until server --execute="SELECT 1" >/dev/null 2>&1; do sleep 1; done
# After a change of its version: it looks by itself whether there is anything to do.
mariadb-upgrade --no-defaults --socket=/run/mysqld/mysqld.sock --user=mysql --silent

kept='' again=0
while :; do
  wanted=$(sha256sum /owners/* /dumps/* /tls/tls.crt)
  # What a person changed by hand is mended within ten minutes, and databases that a person made are dumped.
  if [ "$wanted" != "$kept" ] || [ "$SECONDS" -ge "$again" ]; then
    if keep; then
      [ "$wanted" = "$kept" ] || echo "databases and accounts are as they are declared"
      kept=$wanted again=$((SECONDS + 600))
    fi
  fi
  sleep 5 &
  wait $!
done
