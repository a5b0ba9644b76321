# shellcheck shell=dash
# Shared by all steps. Each volume and database ("part") carries a mark: a random id that says which data this is, or
# `restoring-SNAPSHOT` while it is incomplete. See docs/decisions/0040-backups-of-applications.md.
# shellcheck disable=SC3040 # BusyBox and bash both have pipefail
set -euo pipefail

work=/isthmus/work
export HOME="$work" TMPDIR="$work/tmp"
mkdir -p "$work/tmp" "$work/dumps" "$work/found" "$work/orders"

fail() {
  echo "$*" >&2
  exit 1
}

new_mark() { od -An -N8 -tx1 /dev/urandom | tr -d ' \n'; }

is_ready() { # MARK
  case $1 in none | restoring-*) return 1 ;; esac
}

if [ -n "${HELD_FOR:-}" ]; then
  fail "$APP is being restored. If that was interrupted, run: npx isthmus restore $APP --snapshot $HELD_FOR"
fi
