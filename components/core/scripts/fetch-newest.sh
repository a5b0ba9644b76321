#!/bin/sh
# Fetches the newest backup of each set to /work/files/SET, and its path in the store to /work/paths/SET. Fails unless it is recent.
# Told by its environment: FOLDER, SETS (words of the form SET=SUBFOLDER), MAX_AGE in seconds, and where the store is.
set -eu
export TZ=UTC
fail() { echo "$1" >&2 && exit 1; }
moment() { date -d "@$(($(date +%s) + $1))" +%Y%m%d%H%M%S; }

mkdir -p /work/files /work/paths
for set in $SETS; do
  name=${set%%=*} from=$FOLDER/${set#*=}
  rclone lsf --recursive --files-only --format tp --exclude '.*/**' "store:$from" >/work/listed || fail "the store does not list $from"
  newest=$(sort /work/listed | tail -n 1)
  [ -n "$newest" ] || fail "there is no backup in $from"
  time=${newest%%;*} path=${newest#*;}
  digits=$(echo "$time" | tr -cd 0-9)
  [ "$digits" -ge "$(moment "-$MAX_AGE")" ] || fail "the newest backup in $from is too old: $time UTC"
  [ "$digits" -le "$(moment 300)" ] || fail "the newest backup in $from is dated in the future, $time UTC: check the clocks"
  rclone copyto "store:${from%/}/$path" "/work/files/$name"
  echo "$path" >"/work/paths/$name"
done
