#!/bin/sh
# shellcheck shell=dash
# Runs before the application: restores every empty part that has a backup. The store is only asked about empty parts.
# shellcheck source-path=SCRIPTDIR source=parts.sh
. /isthmus/scripts/parts.sh

# A store without backups is normal only for a new application. The stack's state knows whether this one is: see docs/decisions/0052-first-installations.md.
require_new() { # PART
  local since
  since=$(cat "$store/first-deployed")
  is_within "$store/first-deployed" $((6 * 3600)) || is_within "$store/start-empty-until" 0 ||
    fail "$APP was first deployed at $since, but $1 is empty and the store has no backups of it. Bring back the bucket or the disk. To start without the data, set backup.restic.startEmptyUntil to \"$(date -u +%F)\"."
}

is_within() { # FILE SECONDS: whether it is at most that long after the time in the file
  local time
  time=$(jq -R fromdate "$1" 2>/dev/null) && [ -n "$time" ] && [ "$(date +%s)" -le $((time + $2)) ]
}

prepare() { # PART
  local mark snapshot indexes complete
  mark=$(mark_of "$1")
  if is_ready "$mark"; then return; fi
  if [ "$mark" = none ] && ! is_empty "$1"; then
    echo "$1 already has data, which is left as it is."
    set_mark "$1" "$(new_mark)"
    return
  fi
  if [ ! -e "$work/snapshots" ] && ! open_repository; then
    # A new repository would be in the way of one that is brought back.
    require_new "$1"
    create_repository
  fi
  if [ "$mark" = none ]; then
    snapshot=$(newest_with "$1")
  else
    snapshot=$(SNAPSHOT=${mark#restoring-} chosen_snapshot)
    [ -n "$snapshot" ] || fail "$1 is half restored from a snapshot that is gone. Run: npx isthmus restore $APP"
  fi
  if [ -n "$snapshot" ]; then
    restore_part "$1" "$snapshot"
  else
    indexes=$(restic list index --no-lock)
    complete=$(chosen_snapshot)
    [ -z "$indexes" ] || [ -n "$complete" ] ||
      fail "The repository of $APP has data but no complete backup, so $1 does not start empty: see docs/guide/backups.md."
    [ -n "$complete" ] || require_new "$1"
    echo "$1 has no backup yet and starts empty."
    set_mark "$1" "$(new_mark)"
  fi
}

rm -f "$work/snapshots"
for part in $VOLUMES; do
  mark=$(mark_of "$part")
  if is_ready "$mark"; then continue; fi
  # Pods that share a volume take turns.
  mkdir -p "$volumes/$part/$own" || fail "User $(id -u) cannot write to the top folder of the volume $part."
  exec 9>>"$volumes/$part/$own/lock"
  flock 9
  prepare "$part"
  exec 9>&-
done
for part in $DATABASES; do prepare "$part"; done
rm -rf "$work/cache"
