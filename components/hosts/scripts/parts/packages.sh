# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../../scripts.ts
# Installs what is missing, with apt or pacman. Removes nothing but the package that a caller names in REPLACES.

check_package_manager() {
  has apt-get || has pacman || obstacle 'this host has neither apt-get nor pacman' \
    "set \`nodes.$NODE.machine.prepare\` to \`false\`, and prepare it by hand (docs/guide/machines.md)"
}

is_installed() {
  if has apt-get; then
    dpkg-query -W -f='${db:Status-Status}\n' "$1" 2>/dev/null | grep -x installed >/dev/null
  else
    pacman -T "$1" >/dev/null 2>&1
  fi
}

need_packages() {
  local name missing=()
  for name; do is_installed "$name" || missing+=("$name"); done
  [ "${#missing[@]}" -eq 0 ] || change "install ${missing[*]}" install_packages "${missing[@]}"
}

# Output goes to a file: a pipe that breaks with the connection would stop the package manager midway.
install_packages() {
  local log=$RECORD/packages.log manager=pacman advice='run pacman -Syu there if its package database is out of date'
  if has apt-get; then manager=apt advice='make sure that apt-get update works there'; fi
  [ "${SETTINGS_KEY:-prepare}" != prepare ] || advice="check the names in \`prepare.packages\`, and $advice"
  put "$log" 0600 ''
  if (umask 022 && "install_with_$manager" "$@") >>"$log" 2>&1; then return 0; fi
  fail "$* could not be installed ($({ grep -E '^(E:|error:|dpkg: error)' "$log" || true; } | tail -n 1))" \
    "$advice; the full output is in $log"
}

install_with_apt() {
  local broken keep=(--no-remove)
  export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
  # After an interruption: apt takes a half-installed package for installed, unless it is told to reinstall it.
  dpkg --force-confold --configure -a || true
  mapfile -t broken < <(dpkg-query -W -f='${db:Status-Eflag} ${binary:Package}\n' | sed -n 's/^reinstreq //p')
  # After a first boot, apt's own timer may hold the lock, and the clock may not be set yet.
  retry 60 apt-get -q update
  if [ -n "${REPLACES:-}" ] && [ "$(apt-get -s --no-install-recommends install "$@" | awk '$1 == "Remv" { print $2 }')" = "$REPLACES" ]; then keep=(); fi
  apt-get -q -y --no-install-recommends "${keep[@]}" -o DPkg::Lock::Timeout=600 -o Dpkg::Use-Pty=0 \
    -o Dpkg::Options::=--force-confold install --reinstall --fix-broken "$@" "${broken[@]}"
}

# Without -y: new packages on an old system are a partial upgrade, which Arch does not support.
install_with_pacman() {
  # A lock from before this boot was left by a power cut.
  find /var/lib/pacman -maxdepth 1 -name db.lck ! -newermt "@$(awk '/^btime/ { print $2 }' /proc/stat)" -delete
  env "${PROXY_VARIABLES[@]}" pacman -S --needed --noconfirm "$@"
}

prepare_packages() {
  if has apt-get; then need_packages "${APT_PACKAGES[@]}"; else need_packages "${PACMAN_PACKAGES[@]}"; fi
}

# Arch has no channel for security updates alone: there, all updates come with update-os.
prepare_upgrades() {
  local apt='' restarts=''
  has apt-get || return 0
  if [ "$UNATTENDED_UPGRADES" = true ]; then
    apt='APT::Periodic::Update-Package-Lists "1";
APT::Periodic::Unattended-Upgrade "1";
Unattended-Upgrade::Automatic-Reboot "false";'
    # needrestart would restart these after an upgrade of a library, on all nodes in the same hour.
    # shellcheck disable=SC2016 # Perl
    restarts='$nrconf{override_rc}{qr(^(k3s|iscsid|open-iscsi))} = 0;'
  fi
  own_file /etc/needrestart/conf.d/isthmus.conf "$restarts"
  own_file /etc/apt/apt.conf.d/99isthmus-upgrades "$apt"
}
