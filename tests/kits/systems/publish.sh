#!/usr/bin/env bash
# Puts nearly empty packages into a test host's repository, for apt or pacman: publish.sh VERSION NAME…
set -euo pipefail
cd /srv/packages
version=$1

unit() {
  mkdir -p "$tree/etc/systemd/system"
  printf '[Service]\nExecStart=/bin/sleep infinity\n' >"$tree/etc/systemd/system/$1.service"
}

# The real one, which a test has put into /opt/chrony. With -x it leaves the clock alone, which all hosts share with the machine.
chrony() {
  local name=chronyd file=/etc/chrony.conf
  if command -v apt-get >/dev/null; then name=chrony file=/etc/chrony/chrony.conf; fi
  unit $name
  sed -i "s,/bin/sleep infinity,/opt/chrony/bin/chronyd -x -d -u root -f $file," "$tree/etc/systemd/system/$name.service"
  install -D -m 644 /opt/chrony/share/chrony/chrony.conf "$tree$file"
  # Arch's reads no folders.
  [ $name = chrony ] || sed -i '/^confdir/d; /^sourcedir/d' "$tree$file"
}

for_apt() {
  mkdir "$tree/DEBIAN"
  {
    printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: test\nDescription: test\n' "$name" "$version"
    case $name in chrony | systemd-timesyncd) printf '%s: time-daemon\n' Provides Conflicts Replaces ;; esac
  } | tee -a Packages >"$tree/DEBIAN/control"
  printf '#!/bin/sh\nif rm /etc/reboot-in-dpkg 2>/dev/null; then systemctl reboot; sleep 60; fi\n' | install /dev/stdin "$tree/DEBIAN/preinst"
  [ "$name" != chrony ] || printf '#!/bin/sh\nsystemctl daemon-reload\n' | install /dev/stdin "$tree/DEBIAN/postinst"
  dpkg-deb -Znone -b "$tree" "$name.deb" >/dev/null
  printf 'Filename: ./%s\nSize: %s\nSHA256: %.64s\n\n' "$name.deb" "$(stat -c %s "$name.deb")" "$(sha256sum "$name.deb")" >>Packages
}

for_pacman() {
  local file=$name-$version-1-any.pkg.tar
  printf 'pkgname = %s\npkgver = %s-1\narch = any\n' "$name" "$version" >"$tree/.PKGINFO"
  (cd "$tree" && shopt -s dotglob && tar -c -- *) >"$file"
  rm -rf "db/$name"-[0-9]*
  mkdir -p "db/$name-$version-1"
  printf '%%%s%%\n%s\n\n' FILENAME "$file" NAME "$name" VERSION "$version-1" CSIZE "$(stat -c %s "$file")" ARCH any >"db/$name-$version-1/desc"
  (cd db && tar -cz -- *) >core.db
}

for name in "${@:2}"; do
  tree=/tmp/package-$name-$version
  mkdir "$tree"
  case $name-$version in
  chrony-*) chrony ;;
  open-iscsi-*) unit iscsid ;;
  systemd-timesyncd-*) unit "$name" ;;
  linux-1) mkdir -p "$tree/usr/lib/modules/$(uname -r)/kernel" ;;
  linux-*) mkdir -p "$tree/usr/lib/modules/99.$version-arch1-1/kernel" ;;
  esac
  if command -v apt-get >/dev/null; then for_apt; else for_pacman; fi
done
