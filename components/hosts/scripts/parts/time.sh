# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../../scripts.ts
# Keeps the time daemon that the host has; without one, it gets systemd-timesyncd. A host that serves time gets chrony.

time_daemon() {
  local unit
  for unit in chrony chronyd ntpsec ntp ntpd openntpd; do
    if is_enabled "$unit"; then echo "$unit" && return; fi
  done
  # Debian's time daemons exclude one another.
  if has apt-get && { is_installed chrony || serves_time; }; then
    echo chrony
  elif serves_time; then
    echo chronyd
  else
    echo systemd-timesyncd
  fi
}

serves_time() { [ -n "${SERVE_TIME[*]}" ]; }

check_time() {
  TIME_DAEMON=$(time_daemon)
  [[ $TIME_DAEMON != *ntp* || -z ${TIME_SERVERS[*]}${SERVE_TIME[*]} ]] ||
    obstacle "$TIME_DAEMON sets the clock here, and only chrony and systemd-timesyncd can be given servers" \
      "remove $TIME_DAEMON from this host, or remove \`prepare.timeServers\` and \`prepare.serveTime\`"
}

prepare_time() {
  case $TIME_DAEMON in
  chrony*)
    if serves_time; then replace_timesyncd; fi
    configure_chrony
    ;;
  systemd-timesyncd)
    if has apt-get; then need_packages systemd-timesyncd; fi
    own_file /etc/systemd/timesyncd.conf.d/isthmus.conf "${TIME_SERVERS[0]:+[Time]$'\n'NTP=$'\n'NTP=${TIME_SERVERS[*]}}" systemctl restart "$TIME_DAEMON"
    ;;
  esac
  keep_running "$TIME_DAEMON"
}

# systemd-timesyncd is only a client. apt removes it for chrony; on Arch it is part of systemd.
replace_timesyncd() {
  REPLACES=systemd-timesyncd need_packages chrony
  if is_enabled systemd-timesyncd; then change 'disable systemd-timesyncd' systemctl disable --quiet --now systemd-timesyncd; fi
}

configure_chrony() {
  local servers=''
  [ -z "${TIME_SERVERS[*]}" ] || servers=$(printf 'server %s iburst prefer\n' "${TIME_SERVERS[@]}")
  chrony_file sourcedir /etc/chrony/sources.d/isthmus.sources "$servers"
  chrony_file confdir /etc/chrony/conf.d/isthmus.conf "$(printf '%s\n' "${SERVE_TIME[@]}")"
}

# chrony_file DIRECTIVE PATH LINES: DIRECTIVE makes chrony read the folder of PATH.
chrony_file() {
  local main=/etc/chrony/chrony.conf line="$1 ${2%/*}"
  [ -e "$main" ] || main=/etc/chrony.conf
  [ -z "$3" ] || grep -qsx "$line" "$main" || change "add ${2%/*} to $main" append "$main" "$line"
  own_file "$2" "$3" systemctl restart "$TIME_DAEMON"
}
