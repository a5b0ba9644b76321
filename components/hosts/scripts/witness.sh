#!/usr/bin/env bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../scripts.ts
# Sets up the watchdog on the witness. Each step compares before it changes, so the script can be interrupted and run again anywhere.
REPORT_ONLY=false
SETTINGS_KEY=witness
HEADER=$'# Written by Isthmus, from "witness" in Pulumi.yaml.\n'

check_witness() {
  has apt-get || obstacle 'this host has no apt-get' 'install Debian, Raspberry Pi OS or Ubuntu on the witness'
  ! has k3s || obstacle 'this host has k3s, and the witness reboots without draining' 'choose a machine outside any cluster'
  ip -o address | grep -F " inet $ADDRESS/" >/dev/null ||
    obstacle "this host does not have the address $ADDRESS" "join it to the overlay, and set \`witness.overlay\` to its address there"
}

# A package's own unit would start at once, on every address. One that the machine's owner has installed is left alone.
mask_new_units() {
  local name
  for name in "${PACKAGES[@]}"; do
    is_installed "$name" || [ -L "/etc/systemd/system/$name.service" ] ||
      change "mask $name" ln -s /dev/null "/etc/systemd/system/$name.service"
  done
}

update_by_itself() {
  # shellcheck disable=SC2016 # Perl
  own_file /etc/needrestart/conf.d/isthmus-witness.conf '$nrconf{restart} = "a";'
  own_file /etc/apt/apt.conf.d/99isthmus-witness "APT::Periodic::Update-Package-Lists \"1\";
APT::Periodic::Unattended-Upgrade \"1\";
Unattended-Upgrade::Automatic-Reboot \"$REBOOT\";"
}

mark() {
  local name
  for name; do put "$RECORD/$name" 0600 ''; done
}

write_files() {
  local index
  amtool check-config <(printf %s "$ALERTMANAGER_CONFIG") >/dev/null 2>&1 ||
    fail 'Alertmanager does not accept where alerts are to go' "set each secret that \`witness.alerts\` names to a URL that begins with https://"
  for index in "${!FILES[@]}"; do own_file "${FILES[index]}" "${TEXTS[index]}" mark "restart-${READERS[index]}"; done
  install -d -m 700 "${SECRET_FILE%/*}"
  own_file "$SECRET_FILE" "$ALERTMANAGER_CONFIG" mark restart-isthmus-witness-alertmanager greet
}

# answers URL: nginx refuses this request, which shows that it runs.
answers() { [[ $(curl -s -o /dev/null -w '%{http_code}' --noproxy '*' --max-time 5 "$1") =~ ^(200|405)$ ]]; }

start_units() {
  local index
  systemctl daemon-reload
  for index in "${!UNITS[@]}"; do
    ISTHMUS_UNIT=${UNITS[index]}
    if [ -e "$RECORD/restart-$ISTHMUS_UNIT" ]; then change "restart $ISTHMUS_UNIT" systemctl restart "$ISTHMUS_UNIT"; fi
    rm -f "$RECORD/restart-$ISTHMUS_UNIT"
    keep_running "$ISTHMUS_UNIT"
    retry 120 answers "${URLS[index]}" || fail "$ISTHMUS_UNIT does not answer at ${URLS[index]}"
  done
  ISTHMUS_UNIT=''
}

# A wrong URL would otherwise be noticed when a site is down, and not even then.
greet() {
  amtool --alertmanager.url="$ALERTMANAGER" alert add WitnessTest --annotation='summary="Alerts of the witness arrive here"'
  rm "$RECORD/greet"
}

confirm_sshd
lock

step 'check the host'
check_witness
check_sshd
stop_at_obstacles

step 'install packages'
mask_new_units
update_by_itself
need_packages ca-certificates curl needrestart unattended-upgrades "${PACKAGES[@]}"
step 'start the watchdog'
write_files
start_units
if [ -e "$RECORD/greet" ]; then change 'send a test alert' greet; fi
step 'harden SSH'
prepare_sshd
