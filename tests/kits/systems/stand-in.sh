#!/usr/bin/env bash
# Stands in for the programs that would reach the real kernel or need D-Bus, by the name that it is called with. See firmware.sh.
set -eu
case "${0##*/} $*" in
'getconf PAGESIZE') cat /run/kernel/pages ;;
getconf*) exec /usr/bin/getconf "$@" ;;
'hostnamectl set-hostname '*) echo "$2" >/etc/hostname && hostname "$2" ;;
'swapoff -a') echo 'Filename Type Size Used Priority' >/run/kernel/swaps ;;
modprobe*)
  module=${*: -1}
  [[ $module =~ ^(overlay|br_netfilter|vxlan|iscsi_tcp|dm_crypt)$ ]] || exit 1
  case $1 in -nv) echo "insmod $module.ko" ;; -qn) ;; *) mkdir -p "/sys/module/$module" ;; esac
  ;;
*) echo "the stand-in does not know: $0 $*" >&2 && exit 1 ;;
esac
