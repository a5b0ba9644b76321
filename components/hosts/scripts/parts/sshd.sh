# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../../scripts.ts
# Turns off SSH logins by password, on trial: a unit on the host takes the change back, also after a reboot, unless a new
# connection gets in first.
SSHD_FILE=/etc/ssh/sshd_config.d/00-isthmus.conf
SSHD_TRIAL=$RECORD/sshd-trial
SSHD_REVERT=isthmus-sshd-revert
SSHD_SETTINGS='PasswordAuthentication no
KbdInteractiveAuthentication no
ChallengeResponseAuthentication no'

accepts_passwords() { sshd -T | grep -Ei '^(password|kbdinteractive)authentication yes' >/dev/null; }

# Prints the command that makes sshd read its settings. Open sessions survive it; an sshd that a socket starts for each connection needs none.
sshd_restart() {
  if is_active ssh; then echo 'systemctl restart ssh'; elif is_active sshd; then echo 'systemctl restart sshd'; else echo true; fi
}

check_sshd() {
  local said
  [ "$HARDEN_SSH" = true ] || return 0
  said=$(sshd -t -o PasswordAuthentication=no -o KbdInteractiveAuthentication=no 2>&1) ||
    obstacle "sshd would not start with passwords turned off (${said%%[$'\r\n']*})" "correct /etc/ssh/sshd_config, or set \`${SETTINGS_KEY:-prepare}.hardenSsh\` to \`false\`"
}

# Whoever removes the trial's file decides: this connection keeps the settings, the unit takes them back.
confirm_sshd() {
  applying && holds "$SSHD_TRIAL" loaded && rm "$SSHD_TRIAL" 2>/dev/null || return 0
  on_disk "$RECORD"
}

prepare_sshd() {
  if [ "$HARDEN_SSH" = false ]; then
    own_file "$SSHD_FILE" '' sh -c "sshd -t && $(sshd_restart)"
    if applying; then rm -f "$SSHD_TRIAL" "$SSHD_TRIAL.failed"; fi
  elif [ -e "$SSHD_TRIAL.failed" ] && applying; then
    rm "$SSHD_TRIAL.failed"
    fail "no new SSH connection came within $TRIAL_SECONDS seconds after passwords were turned off, so they are on again" \
      "if the run was interrupted, run it again; otherwise read sshd's journal there, or set \`${SETTINGS_KEY:-prepare}.hardenSsh\` to \`false\`"
  elif [ -e "$SSHD_TRIAL" ] || accepts_passwords; then
    change 'turn off SSH logins by password' try_sshd
    if applying; then reconnect; fi
  fi
  if applying && is_enabled "$SSHD_REVERT"; then systemctl disable --quiet --now "$SSHD_REVERT"; fi
}

try_sshd() {
  local restart
  restart=$(sshd_restart)
  put "/etc/systemd/system/$SSHD_REVERT.service" 0644 "[Unit]
Description=Reverts settings of sshd that no new connection has confirmed (Isthmus)

[Service]
Type=exec
ExecStart=/bin/sh -c 'sleep $TRIAL_SECONDS; if mv $SSHD_TRIAL $SSHD_TRIAL.failed; then rm -f $SSHD_FILE; $restart; fi'

[Install]
WantedBy=multi-user.target
"
  systemctl daemon-reload
  systemctl enable --quiet "$SSHD_REVERT"
  systemctl restart "$SSHD_REVERT"
  put "$SSHD_TRIAL" 0600 written
  put "$SSHD_FILE" 0644 "$HEADER$SSHD_SETTINGS"$'\n'
  # The first value of a keyword wins, and older files have no Include.
  if accepts_passwords; then rewrite /etc/ssh/sshd_config "Include $SSHD_FILE"$'\n'"$(cat /etc/ssh/sshd_config)"; fi
  sshd -t
  $restart
  put "$SSHD_TRIAL" 0600 loaded
}
