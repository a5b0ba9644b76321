#!/bin/sh
# shellcheck shell=dash
# Restores dumps and canaries into scratch space and compares them with the checksums taken from the originals.
# With SNAPSHOT or AT, only that backup is tested; otherwise the newest, its age (RPO_SECONDS) and the repository (READ_PERCENT).
# shellcheck source-path=SCRIPTDIR source=repository.sh
. /isthmus/scripts/repository.sh

open_repository || fail "The store has no backups of $APP."
snapshot=$(chosen_snapshot)
[ -n "$snapshot" ] ||
  fail "$APP has no such backup. It has: $(snapshots 'tagged("complete|held")[-40:] | map("\(.short_id) \(.seconds | todate)") | join(", ") | sub("^$"; "none")')"

if [ -z "${SNAPSHOT:-}${AT:-}" ]; then
  age=$(($(date +%s) - $(field_of "$snapshot" .seconds)))
  [ "$age" -ge -300 ] || fail "The last backup of $APP is dated in the future: a clock is or was wrong."
  [ "$age" -le "$RPO_SECONDS" ] || fail "The last backup of $APP is $((age / 3600)) hours old, which is more than backup.restic.rpo allows."
  for part in $VOLUMES $DATABASES; do
    [ -n "$(recorded "$snapshot" "$part" mark)" ] || fail "The last backup of $APP lacks $part."
  done
  with_lock check --quiet --read-data-subset "$READ_PERCENT%" || fail "The repository of $APP is damaged: see docs/guide/backups.md."
fi

changed=$(field_of "$snapshot" '.tags[] | select(startswith("changed:"))')
restic dump --no-lock "$snapshot" "$work/dumps/.canaries" |
  awk -v changed="$changed" '!index(changed, ":" NR ":") { sub(/  \//, "  "); print }' >"$work/expected"

if [ -s "$work/expected" ]; then
  cut -c 67- "$work/expected" | sed 's/[][*?]/\\&/g' >"$work/patterns"
  set --
  while IFS= read -r pattern; do set -- "$@" --include "/$pattern"; done <"$work/patterns"
  restic restore --quiet --no-lock "$snapshot" --target "$work/scratch" --include-xattr none "$@" >/dev/null ||
    fail "The backup of $APP cannot be restored."
  chmod -R u+rwX "$work/scratch"
  (cd "$work/scratch" && sha256sum -c "$work/expected" | sed '/: OK$/d' >&2) ||
    fail "What came back from the backup of $APP is not what was written."
fi
for part in $DATABASES; do
  if [ -n "$(recorded "$snapshot" "$part" mark)" ]; then mv "$work/scratch$work/dumps/$part" "$work/dumps/$part"; fi
done
rm -rf "$work/scratch"
report "$snapshot"
