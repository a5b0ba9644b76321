# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../../scripts.ts
# Every change goes through `change`, so that REPORT_ONLY can list it instead. Standard output is read by ../../report.ts.
RECORD=/var/lib/isthmus/prepare
HEADER=$'# Written by Isthmus, from "prepare" in the stack file.\n'
OBSTACLES=()

has() { command -v "$1" >/dev/null; }
applying() { [ "$REPORT_ONLY" = false ]; }
warn() { echo "warning: $1"; }

# obstacle PROBLEM FIX: collected, so that all are reported at once.
obstacle() { if applying; then OBSTACLES+=("because: $1" "to fix: $2"); else echo "differs: $1 (to fix: $2)"; fi; }

stop_at_obstacles() {
  [ "${#OBSTACLES[@]}" -gt 0 ] || return 0
  printf '%s\n' 'this host cannot be prepared:' "${OBSTACLES[@]}" | relay
  exit 1
}

# change DESCRIPTION COMMAND…
change() {
  if applying; then
    "${@:2}" >&2 9>&-
    echo "changed: $1"
  else
    echo "differs: would $1"
  fi
}

# Asks the client to connect again and rerun this script: `reconnect` of @isthmus/remote.
reconnect() { exit 76; }

holds() { [ "$(cat "$1" 2>/dev/null || true)" = "$2" ]; }

# own_file PATH LINES [COMMAND…]: a file of ours, removed when LINES is empty. COMMAND puts it into effect; a marker
# makes the next run catch up on that if this one is interrupted.
own_file() {
  local path=$1 text=${2:+$HEADER$2} pending="$RECORD/pending${1//\//-}" verb=write
  if holds "$path" "$text" && [ ! -e "$pending" ]; then return 0; fi
  [ -n "$text" ] || verb=remove
  change "$verb $path" replace_own_file "${@:3}"
}

replace_own_file() {
  put "$pending" 0600 ''
  if [ -n "$text" ]; then put "$path" 0644 "$text"$'\n'; else rm -f "$path"; fi
  "$@"
  rm -f "$pending"
}

# rewrite PATH TEXT: a file of the system. Its first version stays beside it, where a card reader finds it, too.
rewrite() {
  local path mode=644
  path=$(realpath -m "$1")
  if [ -e "$path" ]; then
    mode=$(stat -c %a "$path")
    [ -e "$path.before-isthmus" ] || put "$path.before-isthmus" "$mode" "$(cat "$path")"$'\n'
  fi
  put "$path" "$mode" "$2"$'\n'
}

append() { rewrite "$1" "$([ ! -e "$1" ] || awk 1 "$1" && printf %s "$2")"; }

is_enabled() { [ "$(systemctl is-enabled "$1" 2>/dev/null || true)" = enabled ]; }
is_active() { systemctl is-active --quiet "$1"; }

keep_running() { { is_enabled "$1" && is_active "$1"; } || change "enable $1" systemctl enable --quiet --now "$1"; }

# A node reboots only through update-os, which drains it and guards the quorum of etcd. It looks for this file.
request_reboot() { (umask 022 && : >>/run/reboot-required); }

# On a first boot it may still be setting the host name and installing packages.
wait_for_cloud_init() { if has cloud-init; then timeout 600 cloud-init status --wait >/dev/null 2>&1 || true; fi; }

finish() {
  if [ -e /run/reboot-required ] && has_k3s; then warn 'needs a reboot: npx isthmus update-os does that, one node at a time'; fi
  echo "finished: $(date -u +%FT%TZ)"
}
