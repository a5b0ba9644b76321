#!/usr/bin/env bash
# Recovers WORK/data with the log in WORK/wal. Passes if the last archived segment is reached and every page has the checksum that it was written with.
set -euo pipefail

cd "$WORK"
export PGDATA=$WORK/data PGHOST=$WORK PGUSER=postgres

fail() {
  tail -n 5 log >&2
  echo "$*" >&2
  exit 1
}

# The original settings name the operator's certificates, and would archive to the real archive.
chmod 700 data
rm -f data/{postgresql.conf,postgresql.auto.conf,pg_hba.conf,standby.signal}
echo 'local all all trust' >data/pg_hba.conf
cat >data/postgresql.conf <<END
listen_addresses = ''
unix_socket_directories = '$WORK'
restore_command = 'gunzip -c $WORK/wal/%f.gz >%p'
hot_standby = off
fsync = off
shared_buffers = 32MB
max_wal_size = 256MB
END
touch data/recovery.signal

postgres >log 2>&1 &
server=$!
until pg_isready --quiet; do
  kill -0 "$server" 2>/dev/null || fail "PostgreSQL does not start from the archive $ARCHIVE."
  sleep 0.5
done

# Recovery takes a missing or damaged segment for the end of the log, and succeeds.
last=$(find wal -regextype posix-extended -regex 'wal/[0-9A-F]{24}\.gz' -printf '%f\n' | LC_ALL=C sort | tail -n 1)
reached=$(psql -XAt -c "SELECT pg_last_wal_replay_lsn() > '${last:8:8}/0'::pg_lsn + $((16#${last:16:8})) * pg_size_bytes(current_setting('wal_segment_size'))") || reached=
pg_ctl stop --silent --timeout 3600
[[ $reached == t ]] || fail "The log in $ARCHIVE breaks off before its last segment, ${last%.gz}: later changes cannot be restored."
pg_checksums --check >log 2>&1 || fail "What came back from $ARCHIVE is not what was written."
echo "Restored $ARCHIVE up to ${last%.gz}."
