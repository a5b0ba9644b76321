# shellcheck shell=dash
# The restic repository of one application. Only snapshots tagged `complete` count as backups; a tag part:NAME:MARK:COUNT:KIB
# records each part. Exit codes: https://restic.readthedocs.io/en/v0.18.1/075_scripting.html#exit-codes
# shellcheck source-path=SCRIPTDIR source=common.sh
. /isthmus/scripts/common.sh

store=/isthmus/store

# Returns 10 if the store answers that there is no repository. Every other failure ends the script: it must never look like "no backup".
open_repository() {
  [ -s "$store/repository" ] || fail "The backup store of $APP is not known yet: deploy the site that has it, then this one again."
  AWS_ACCESS_KEY_ID=$(cat "$store/access-key") AWS_SECRET_ACCESS_KEY=$(cat "$store/secret-key") AWS_DEFAULT_REGION=$(cat "$store/region")
  export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY AWS_DEFAULT_REGION
  export RESTIC_REPOSITORY_FILE="$store/repository" RESTIC_PASSWORD_FILE="$store/password" RESTIC_CACHE_DIR="$work/cache"
  if [ -s "$store/ca.crt" ]; then export RESTIC_CACERT="$store/ca.crt"; fi
  local code=0
  timeout "${ANSWER_SECONDS:-300}" restic snapshots --no-lock --json >"$work/listed" 2>"$work/errors" || code=$?
  [ "$code" != 10 ] || return 10
  tail -n 3 "$work/errors" >&2
  [ "$code" != 12 ] || fail "The password does not open the backups of $APP: set backup.restic.password to the secret they were made with."
  [ "$code" = 0 ] || fail "The backup store of $APP cannot be read."
  # restic skips a snapshot that it cannot read, and still succeeds.
  if grep -qi 'ignoring\|could not load' "$work/errors"; then fail "A snapshot of $APP is damaged: see docs/guide/backups.md."; fi
  jq 'map(.tags //= [] | select(any(.tags[]; startswith("part:"))) | .seconds = (.time[:19] + "Z" | fromdate)) | sort_by(.time)' \
    "$work/listed" >"$work/snapshots" || fail "The snapshots of $APP cannot be listed."
}

create_repository() {
  # This fails if keys or snapshots are there, so a repository that lost its config is not taken for a new one.
  restic init --quiet || fail "There is no usable repository for $APP, and none can be created."
  echo '[]' >"$work/snapshots"
}

snapshots() { jq -r "def tagged(tag): map(select(any(.tags[]; test(\"^(\" + tag + \")\")))); $1" "$work/snapshots"; }
newest_with() { snapshots "tagged(\"complete\") | tagged(\"part:$1:\") | last | .id // empty"; }
field_of() { snapshots ".[] | select(.id == \"$1\") | $2"; }
recorded() { field_of "$1" ".tags[] | select(startswith(\"part:$2:\")) | split(\":\") | {mark: .[2], count: .[3], size: .[4]} | .$3"; }

# The snapshot that SNAPSHOT names, or the newest backup that began no later than AT (seconds since 1970).
chosen_snapshot() {
  if [ -n "${SNAPSHOT:-}" ]; then
    snapshots "tagged(\"complete|held\") | map(select(.id, .original // \"\" | startswith(\"$SNAPSHOT\"))) | last | .id // empty"
  else
    snapshots "tagged(\"complete\") | map(select(.seconds <= ${AT:-infinite})) | last | .id // empty"
  fi
}

# Waits for other runs. The lock of a killed one becomes stale after 30 minutes, and only `unlock` removes it.
with_lock() {
  local code
  while true; do
    code=0
    restic "$@" || code=$?
    [ "$code" = 11 ] || return "$code"
    restic unlock 2>&1 | grep removed >&2 || sleep 30
  done
}

# For `isthmus backups` and `isthmus restore`, which read it from the pod's status.
report() { # SNAPSHOT
  field_of "$1" '{snapshot: .short_id, time: (.seconds | todate), bytes: .summary.total_bytes_processed} | tojson' |
    tee "${REPORT:-/dev/termination-log}"
}
