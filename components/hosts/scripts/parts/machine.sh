# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../../scripts.ts
# Whether this is the machine that the stack file describes, and its host name.

check_machine() {
  local found
  found=$(architecture)
  [ "$found" = "$ARCHITECTURE" ] ||
    obstacle "this machine is $found, but is declared as $ARCHITECTURE" "correct \`nodes.$NODE.machine\`, or install a 64-bit system"
  [ "$(cores)" -ge "$CORES" ] || warn "has $(cores) cores, but $CORES are planned with: correct \`nodes.$NODE.machine.cores\`"
  warn_if_smaller memory "$(memory_mib)" "$MEMORY_MIB"
  warn_if_smaller disk "$(disk_mib)" "$DISK_MIB"
  [ -n "$TWIN" ] && [ "$(machine_id)" = "$TWIN_ID" ] || return 0
  obstacle "$NODE has the same machine id as $TWIN: one is a copy of the other, or both are the same machine" \
    "check \`nodes.$NODE.address\`; if it is a copy, run on $NODE: rm -f /etc/machine-id /var/lib/dbus/machine-id; systemd-machine-id-setup; reboot"
}

# warn_if_smaller KEY FOUND DECLARED, in MiB. Sizes are nominal: firmware, file systems and decimal units take their share.
warn_if_smaller() {
  [ $(($2 * 100)) -ge $(($3 * 80)) ] || warn "has $2 MiB where $3 MiB are planned with: correct \`nodes.$NODE.machine.$1\`"
}

# A node is never renamed: it would come back as another one.
set_host_name() {
  local name
  name=$(uname -n)
  name=${name,,}
  if [ "${name%%.*}" = "${NODE%%.*}" ] || has_k3s; then return 0; fi
  [ ! -d /etc/cloud/cloud.cfg.d ] || own_file /etc/cloud/cloud.cfg.d/99-isthmus.cfg 'preserve_hostname: true'
  grep -qwF "$NODE" /etc/hosts || change "add $NODE to /etc/hosts" append /etc/hosts "127.0.1.1 $NODE"
  change "rename $name to $NODE" hostnamectl set-hostname "$NODE"
}
