# shellcheck shell=bash
# PostgreSQL for database.sh, as the database's owner. The mark is the comment on the database, which no dump contains.
: "${dump:?}"
for folder in /usr/lib/postgresql/*/bin; do PATH=$folder:$PATH; done

connect() { # FOLDER of the Secret
  PGHOST=$(<"$1/host") PGPORT=$(<"$1/port") PGDATABASE=$(<"$1/database") PGUSER=$(<"$1/username") PGPASSWORD=$(<"$1/password")
  export PGHOST PGPORT PGDATABASE PGUSER PGPASSWORD PGCONNECT_TIMEOUT=30
  if [[ $(<"$1/ssl") == true ]]; then export PGSSLMODE=verify-full PGSSLROOTCERT=/etc/ssl/certs/ca-certificates.crt; fi
  if [[ -s $1/ca.crt ]]; then export PGSSLROOTCERT=$1/ca.crt; fi
}

# Terse: the details of an error quote rows.
sql() { psql --no-psqlrc --quiet --tuples-only --no-align --set ON_ERROR_STOP=1 --set VERBOSITY=terse "$@"; }

present_mark="(SELECT coalesce(substring(shobj_description(oid, 'pg_database') FROM '^isthmus-backup ([0-9a-f]+)$'), 'none')
  FROM pg_database WHERE datname = current_database())"

# MARK TABLES. Tables of extensions are there in a new database, too.
look() {
  sql --command "SELECT $present_mark || ' ' || count(*) FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
    WHERE relkind IN ('r', 'p') AND nspname !~ '^(pg_|information_schema$)'
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')"
}

# Uncompressed, so that restic stores only what changed.
dump() { pg_dump --format=custom --compress=0 --file="$dump"; }

# Without what only an extension's owner may say, and without a setting that servers before version 17 do not know.
statements() { # OPTION...
  pg_restore --list "$dump" | sed '/ COMMENT - EXTENSION /d' >"$TMPDIR/contents" &&
    pg_restore --use-list="$TMPDIR/contents" --no-owner --no-privileges --file=- "$@" "$dump" | sed '1,30{/^SET transaction_timeout/d}'
}

begin() { # EXPECTED-MARK NEW-MARK
  echo "BEGIN; SET client_min_messages = warning; SELECT pg_advisory_xact_lock(hashtext('isthmus-backup'));
    DO \$\$ BEGIN IF $present_mark <> '$1' THEN RAISE 'another pod was faster'; END IF; END \$\$;
    COMMENT ON DATABASE \"$PGDATABASE\" IS 'isthmus-backup $2';"
}

mark() { { begin "$@" && echo 'COMMIT;'; } | sql >/dev/null; }

# One transaction, committed only if the whole dump was read.
load() {
  {
    begin "$@" && echo 'DROP OWNED BY CURRENT_USER CASCADE; CREATE SCHEMA IF NOT EXISTS public;' && statements &&
      echo 'COMMIT; SET client_min_messages = error; ANALYZE;'
  } | sql >/dev/null
}

# Loads the dump into a server of its own.
check() { # FOLDER
  local missing code=0
  export PGDATA=$1/data PGHOST=$1 PGUSER=postgres PGDATABASE=postgres
  initdb --no-sync --auth=trust --username=postgres --encoding=UTF8 --no-locale >/dev/null &&
    pg_ctl start --silent --log="$1/log" --options="-c listen_addresses= -c fsync=off -k $1" || return
  missing=$(pg_restore --list "$dump" | awk '$4 == "EXTENSION" { print $6 }' |
    grep -vxF "$(sql --command 'SELECT name FROM pg_available_extensions')" | paste -sd '|')
  if [[ -z $missing ]]; then
    statements | sql >/dev/null || code=1
  elif statements --section=pre-data | grep -vE "^CREATE EXTENSION IF NOT EXISTS \"?($missing)\"? " | sql >/dev/null; then
    echo "This image lacks the extension $missing, so all rows are loaded but no indexes."
    statements --section=data | sql >/dev/null || code=1
  else
    echo "The tables need the extension $missing, which this image lacks, so the dump is only read to its end."
    statements >/dev/null || code=1
  fi
  pg_ctl stop --silent --mode=immediate
  return "$code"
}
