# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../../scripts.ts
# Keeps the time daemon that the host has; without one, it gets systemd-timesyncd.

time_daemon() {
  local unit
  for unit in chrony chronyd ntpsec ntp ntpd openntpd; do
    if is_enabled "$unit"; then echo "$unit" && return; fi
  done
  # Debian's time daemons exclude one another.
  if has apt-get && is_installed chrony; then echo chrony; else echo systemd-timesyncd; fi
}

check_time() {
  TIME_DAEMON=$(time_daemon)
  [[ $TIME_DAEMON != *ntp* || -z ${TIME_SERVERS[*]} ]] ||
    obstacle "$TIME_DAEMON sets the clock here, and only chrony and systemd-timesyncd can be given servers" "remove $TIME_DAEMON from this host, or remove \`prepare.timeServers\`"
}

prepare_time() {
  case $TIME_DAEMON in
  chrony*) servers_for_chrony ;;
  systemd-timesyncd)
    if has apt-get; then need_packages systemd-timesyncd; fi
    own_file /etc/systemd/timesyncd.conf.d/isthmus.conf "${TIME_SERVERS[0]:+[Time]$'\n'NTP=$'\n'NTP=${TIME_SERVERS[*]}}" systemctl restart "$TIME_DAEMON"
    ;;
  esac
  keep_running "$TIME_DAEMON"
}

servers_for_chrony() {
  local main=/etc/chrony/chrony.conf folder=/etc/chrony/sources.d lines=''
  [ -e "$main" ] || main=/etc/chrony.conf
  if [ -n "${TIME_SERVERS[*]}" ]; then
    lines=$(printf 'server %s iburst prefer\n' "${TIME_SERVERS[@]}")
    grep -qx "sourcedir $folder" "$main" || change "add $folder to $main" append "$main" "sourcedir $folder"
  fi
  own_file "$folder/isthmus.sources" "$lines" systemctl restart "$TIME_DAEMON"
}
