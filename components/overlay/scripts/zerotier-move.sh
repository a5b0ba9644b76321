#!/usr/bin/env bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts of a script are joined, and parameters come before: see scripts.ts
# One step of moving a controller, which is an identity and a folder of networks: ../zerotier/move.ts. Each can be run again.
ARRIVED=$HOME_FOLDER/isthmus-arrived

id_in() { cut -d: -f1 "$1/identity.secret" 2>/dev/null || true; }
networks_in() { find "$1/controller.d/network" -maxdepth 1 -name '*.json' -printf '%f\n' 2>/dev/null | cut -d. -f1 || true; }

# Prints nothing once the controller has left.
back_up() {
  if [ -e "$MOVED" ]; then return 0; fi
  [ -n "$(networks_in "$HOME_FOLDER")" ] || fail "$NODE controls no network" 'overlay.controller in Pulumi.yaml has to name the node that is the controller today'
  tar -C "$HOME_FOLDER" -cz identity.public identity.secret controller.d | base64 -w0
}

refuse() {
  rm -rf "$ARRIVED"
  fail "$@"
}

# Sets COMING, the id in the backup.
unpack() {
  local network
  rm -rf "$ARRIVED"
  install -d -m 0700 "$ARRIVED"
  if ! base64 -d <<<"$BACKUP" | tar -C "$ARRIVED" --no-same-owner -xz identity.public identity.secret controller.d 2>/dev/null || [ -z "$(networks_in "$ARRIVED")" ]; then
    refuse 'the file is no whole backup of a controller' 'name another one with --backup'
  fi
  COMING=$(id_in "$ARRIVED")
  for network in $(networks_in "$HOME_FOLDER"); do
    [ "${network:0:10}" = "$COMING" ] || refuse "$NODE controls the network $network, which would be lost" 'choose another node'
  done
}

check() {
  start_controller
  unpack
  rm -rf "$ARRIVED"
  printf '%s' "$COMING"
}

give_up() {
  local had site node
  had=$(id_in "$HOME_FOLDER")
  if [ -e "$MOVED" ]; then
    read -r had site node <"$MOVED"
    [ "$site $node" = "$TO" ] || fail "the controller has moved from $NODE to $node already" "finish that move first; if $node is gone for good, add --lost"
  fi
  [ "$had" = "$CONTROLLER" ] || fail "the backup is of the controller $CONTROLLER, and the one of $NODE is $had" 'name the right file with --backup'
  put "$MOVED" 0600 "$CONTROLLER $TO"$'\n'
  if [ "$(id_in "$HOME_FOLDER")" = "$CONTROLLER" ]; then
    systemctl stop zerotier-one 9>&-
    rm -rf "$HOME_FOLDER/controller.d" "$HOME_FOLDER/identity.public" "$HOME_FOLDER/identity.secret"
    on_disk "$HOME_FOLDER"
  fi
  start_zerotier
}

take_over() {
  unpack
  # The secret comes last: a machine that has it has everything, and what it has learned since stays.
  if [ "$(id_in "$HOME_FOLDER")" != "$COMING" ]; then
    systemctl stop zerotier-one 9>&-
    chown -R --reference="$HOME_FOLDER" "$ARRIVED"
    rm -rf "$HOME_FOLDER/controller.d"
    mv "$ARRIVED/controller.d" "$ARRIVED/identity.public" "$HOME_FOLDER"
    sync -f "$HOME_FOLDER"
    mv "$ARRIVED/identity.secret" "$HOME_FOLDER"
    on_disk "$HOME_FOLDER"
  fi
  rm -rf "$ARRIVED" "$MOVED"
  start_zerotier
}

lock
need curl systemctl tar
"$ACTION"
