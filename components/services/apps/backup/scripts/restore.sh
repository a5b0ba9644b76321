#!/bin/sh
# shellcheck shell=dash
# Replaces the data with SNAPSHOT, while `isthmus restore` keeps the application stopped. Saves the present data first, unless DISCARD is set.
# shellcheck source-path=SCRIPTDIR source=parts.sh
. /isthmus/scripts/parts.sh

[ -n "${SNAPSHOT:-}" ] || fail "This job is only started by: npx isthmus restore $APP"
open_repository || fail "The store has no backups of $APP."
wanted=$(chosen_snapshot)
[ -n "$wanted" ] || fail "$APP has no snapshot $SNAPSHOT."

# All tries of one restore share ATTEMPT. Only the first saw the data as the application left it.
attempt=attempt:${ATTEMPT:-$(new_mark)}
snapshot=$(snapshots "tagged(\"$attempt\") | first | .id // empty")
if [ -z "$snapshot${DISCARD:-}" ]; then
  survey
  take_snapshot "held,before-restore,$attempt"
fi
for part in $parts; do
  if [ -n "$(recorded "$wanted" "$part" mark)" ]; then
    restore_part "$part" "$wanted"
  else
    echo "$part is not in this backup and is left as it is."
  fi
done
if [ -n "$snapshot" ]; then report "$snapshot"; fi
