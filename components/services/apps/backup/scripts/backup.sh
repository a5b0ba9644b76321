#!/bin/sh
# shellcheck shell=dash
# Takes one snapshot of dumps and volumes, then applies the retention KEEP. ACCEPT: a person has said that the present data is right.
# shellcheck source-path=SCRIPTDIR source=parts.sh
. /isthmus/scripts/parts.sh

refuse() { # PROBLEM
  [ -n "${ACCEPT:-}" ] || fail "$1 Nothing was backed up. To get the data back: npx isthmus restore $APP. If this is intended: npx isthmus backups $APP --now --accept"
}

# Prints the part's last backup if retention must not remove it.
compare() { # PART MARK COUNT KIB
  local last count
  last=$(newest_with "$1")
  [ -n "$last" ] || return 0
  count=$(recorded "$last" "$1" count)
  [ "$count" != 0 ] || return 0
  if [ "$3" = 0 ]; then
    refuse "$1 is empty, and its last backup is not."
  elif [ "$2" != "$(recorded "$last" "$1" mark)" ]; then
    refuse "The backups of $1 are of another installation."
  elif [ $(($3 * 2)) -ge "$count" ] && [ $(($4 * 2)) -ge "$(recorded "$last" "$1" size)" ]; then
    return 0
  fi
  echo "$last"
}

to_hold() {
  local part mark count size
  while IFS=: read -r _ part mark count size; do compare "$part" "$mark" "$count" "$size"; done <"$work/survey"
  # Parts that were renamed or taken out since the last backup.
  for part in $(field_of "$(chosen_snapshot)" '.tags[] | select(startswith("part:")) | split(":")[1]'); do
    grep -q "^part:$part:" "$work/survey" || newest_with "$part"
  done
}

for part in $parts; do
  mark=$(mark_of "$part")
  is_ready "$mark" || fail "$part is not the data that $APP started with: it is new, half restored, or its disk is not mounted. Nothing was backed up. Check it, then restart the pods."
done
survey
open_repository || create_repository

future=$(snapshots "tagged(\"complete\")[] | select(.seconds > $(date +%s)) | .id")
if [ -n "$future" ]; then
  refuse "The last backup is dated in the future: a clock is or was wrong."
  # shellcheck disable=SC2086 # several ids
  with_lock tag --quiet --remove complete --add held $future
  open_repository
fi

to_hold >"$work/hold"
if [ -s "$work/hold" ]; then
  echo "Much of the data is gone since the last backup, which is now exempt from retention."
  # shellcheck disable=SC2046 # several ids
  with_lock tag --quiet --add held $(sort -u "$work/hold")
fi

abandoned=$(snapshots 'tagged("pending")[].id')
take_snapshot complete
# shellcheck disable=SC2086 # several ids
if [ -n "$abandoned" ]; then with_lock forget --quiet $abandoned; fi
# shellcheck disable=SC2086 # several options
with_lock forget --quiet --tag complete --group-by '' --keep-tag held $KEEP --prune
report "$snapshot"
