#!/usr/bin/env bash
# shellcheck disable=SC2034,SC2154 # parts of a script are joined, and parameters come before: see ../scripts.ts
# Brings the packages of this host to the newest that its sources have. Held ones stay, and so do edited configuration files.
lock
export DEBIAN_FRONTEND=noninteractive APT_LISTCHANGES_FRONTEND=none NEEDRESTART_MODE=a
mkdir -p "$RECORD"
MANAGER=apt-get
if uses_pacman; then MANAGER=pacman; fi

# Into a file: a pipe that breaks with the connection would end dpkg midway.
into_log() { "$@" >>"$RECORD/upgrade.log" 2>&1 9>&-; }

# What an upgrade that was cut off left half done comes first; where that fails, a newer release may fix it.
upgrade_with_apt() {
  into_log dpkg --configure -a || true
  into_log apt-get -q -y --with-new-pkgs -o DPkg::Lock::Timeout=600 -o Dpkg::Use-Pty=0 \
    -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold upgrade
}

upgrade_with_pacman() {
  # A lock from before this boot was left by a power cut.
  find "$(pacman-conf DBPath)" -maxdepth 1 -name db.lck ! -newermt "@$(awk '/^btime/ { print $2 }' /proc/stat)" -delete
  into_log run_pacman -Sy || return
  # New packages may be signed with keys that only the new keyring has.
  if pacman -Q archlinux-keyring >/dev/null 2>&1; then into_log run_pacman -S --needed archlinux-keyring || return; fi
  into_log run_pacman -Su
}

upgrade() { if uses_pacman; then upgrade_with_pacman; else upgrade_with_apt; fi; }

if [ "$ROLE" = server ] && api_ready; then take_lease "$NODE"; fi
step 'update packages'
: >"$RECORD/upgrade.log"
upgrade || {
  tail -n 20 "$RECORD/upgrade.log" | relay
  cause=$(grep -E '^(E|dpkg: error|error:)' "$RECORD/upgrade.log" | head -n 1 | sed 's/:$//' || true)
  fail "the packages of this host could not be updated${cause:+ ($cause)}" \
    "the lines above are the end of $RECORD/upgrade.log; fix it with $MANAGER on this host, and run again. The node stays cordoned until then"
}
KEEP_LEASE=1
say "packages set up: $(grep -cE '^(Setting up|upgrading|installing) ' "$RECORD/upgrade.log" || true)"
