# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # parts of a script are joined, and parameters come before: see ../scripts.ts
# The packages of this host's system, and whether they ask for a reboot. apt and pacman are known.

uses_pacman() { ! command -v apt-get >/dev/null && command -v pacman >/dev/null; }

# pacman takes a proxy from its environment only; `prepare.httpProxy` writes this file.
run_pacman() (
  umask 022
  set -a
  # shellcheck source=/dev/null
  [ ! -e /etc/isthmus/proxy.env ] || . /etc/isthmus/proxy.env
  pacman --noconfirm "$@" 9>&-
)

# Updates are looked up in a database of our own: after a refresh of the system's, the next installation would be a partial upgrade.
PACMAN_LISTS=/var/cache/isthmus-pacman

refresh_lists() {
  if ! uses_pacman; then
    apt-get -q update
    return
  fi
  install -d -m 0755 "$PACMAN_LISTS"
  ln -sfn "$(pacman-conf DBPath)/local" "$PACMAN_LISTS/local"
  rm -f "$PACMAN_LISTS/db.lck"
  run_pacman -Sy --dbpath "$PACMAN_LISTS" --logfile /dev/null
}

# Why this host's packages are not updated from here; nothing where they are.
unknown_packages() {
  local other
  if command -v apt-get >/dev/null || uses_pacman; then return 0; fi
  for other in transactional-update rpm-ostree dnf zypper apk; do
    if command -v "$other" >/dev/null; then
      echo "its package manager is $other, and only apt-get and pacman are supported"
      return 0
    fi
  done
  echo 'it has neither apt-get nor pacman'
}

# What an upgrade would install, one a line, and what an upgrade that was cut off left half done. Held packages stay.
pending_packages() {
  if uses_pacman; then
    run_pacman -Su --print-format %n --dbpath "$PACMAN_LISTS"
    return
  fi
  dpkg-query -W -f='${db:Status-Status} ${Package}\n' | awk '/^(half-|unpacked|triggers-)/ { print $2 }'
  apt-get -s --with-new-pkgs upgrade 9>&- | awk '/^Inst / { print $2 }'
}

# kernel_kind RELEASE: amd64 of 6.1.0-18-amd64, rpi-v8 of 6.6.31+rpt-rpi-v8; kernels of one kind follow one another.
kernel_kind() { printf '%s\n' "$1" | sed 's/^[0-9.]*\(+[a-z]*[0-9]*\)\?\(-[0-9]*\)\?-//'; }

reboot_required() {
  local running kind file release
  [ ! -e /run/reboot-required ] || return 0
  # Not every system says so: is a newer kernel of this kind installed?
  running=$(uname -r)
  # pacman replaces the kernel, and removes the modules of the one that runs.
  if uses_pacman && [ ! -d "/usr/lib/modules/$running/kernel" ] && compgen -G '/usr/lib/modules/*/kernel' >/dev/null; then return 0; fi
  kind=$(kernel_kind "$running")
  for file in /boot/vmlinuz-*-"$kind"; do
    release=${file#/boot/vmlinuz-}
    if [ ! -e "$file" ] || [ "$(kernel_kind "$release")" != "$kind" ]; then continue; fi
    printf '%s\n%s\n' "$release" "$running" | sort -VC || return 0
  done
  return 1
}
