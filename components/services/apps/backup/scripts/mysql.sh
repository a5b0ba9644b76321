# shellcheck shell=bash
# MariaDB for database.sh, as the database's owner. The mark is the comment on an empty table, which our dumps leave out.
: "${dump:?}"
table=_isthmus_backup

connect() { # FOLDER of the Secret
  local ca=/etc/ssl/certs/ca-certificates.crt
  database=$(<"$1/database") MYSQL_PWD=$(<"$1/password")
  export MYSQL_PWD
  server=("--host=$(<"$1/host")" "--port=$(<"$1/port")" "--user=$(<"$1/username")")
  if [[ -s $1/ca.crt ]]; then ca=$1/ca.crt; fi
  if [[ $(<"$1/ssl") == true ]]; then server+=("--ssl-ca=$ca" --ssl-verify-server-cert); else server+=(--skip-ssl); fi
  tables="FROM information_schema.tables WHERE table_schema = '$database' AND table_name"
  present_mark="coalesce((SELECT table_comment $tables = '$table'), 'none')"
}

options=(--no-defaults --default-character-set=utf8mb4 --max-allowed-packet=1G)
# The statement that failed is not printed: it holds rows.
sql() { mariadb "${options[@]}" "${server[@]}" --batch --binary-mode --skip-column-names --skip-print-query-on-error "$@"; }

# MARK TABLES
look() { sql --execute="SELECT concat($present_mark, ' ', (SELECT count(*) $tables <> '$table'))"; }

dump() {
  mariadb-dump "${options[@]}" "${server[@]}" --single-transaction --quick --routines --triggers --events --hex-blob \
    --no-tablespaces "--ignore-table=$database.$table" "$database" >"$dump"
}

# Outside of stored programs there is no IF: an invalid sql_mode ends the session instead.
begin() { # EXPECTED-MARK
  echo "SET @locked = GET_LOCK(md5('isthmus-backup $database'), 86400); SET @mark = $present_mark;
    SET sql_mode = IF(@locked AND @mark = '$1', @@sql_mode, 'another pod was faster');"
}

create_mark() { echo "CREATE TABLE \`$database\`.$table (id INT PRIMARY KEY) COMMENT '$1';"; }

mark() { { begin "$1" && create_mark "$2"; } | sql; }

# Schema changes cannot be rolled back, so the mark says `restoring` until the last statement.
load() { # EXPECTED-MARK NEW-MARK SNAPSHOT
  local collation
  collation=$(sql --execute="SELECT default_collation_name FROM information_schema.schemata WHERE schema_name = '$database'") || return
  {
    begin "$1"
    echo "DROP DATABASE IF EXISTS \`$database\`; CREATE DATABASE \`$database\` ${collation:+COLLATE $collation}; USE \`$database\`;"
    create_mark "restoring-$3"
    cat "$dump" && echo "ALTER TABLE $table COMMENT '$2';"
  } | sql
}

# Loads the dump into a server of its own.
check() { # FOLDER
  local code=0 own=(--no-defaults "--datadir=$1/data" --innodb-log-file-size=16M --innodb-flush-log-at-trx-commit=0)
  mariadb-install-db "${own[@]}" --auth-root-authentication-method=normal --skip-test-db --skip-name-resolve >/dev/null || return
  mariadbd "${own[@]}" --skip-networking --max-allowed-packet=1G "--socket=$1/socket" "--log-error=$1/log" &
  server=("--socket=$1/socket" --user=root)
  until sql --execute='CREATE DATABASE scratch' 2>/dev/null; do
    kill -0 $! || return
    sleep 0.2
  done
  sql scratch <"$dump" || code=1
  kill $!
  wait
  return "$code"
}
