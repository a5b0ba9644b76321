# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../../scripts.ts
# The boot files of a Raspberry Pi: the memory cgroup (https://docs.k3s.io/installation/requirements?os=pi), and the kernel
# with 4 KiB pages on a Pi 5. They are edited only if the running kernel lacks one of the two.
REBOOTING=/run/isthmus-prepare.rebooting

has_memory_cgroup() {
  if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
    grep -qw memory /sys/fs/cgroup/cgroup.controllers
  else
    grep -q '^memory\s.*\s1$' /proc/cgroups
  fi
}

check_boot() {
  FIRMWARE=/boot/firmware LACKS=''
  [ -e "$FIRMWARE/config.txt" ] || FIRMWARE=/boot
  CMDLINE=$FIRMWARE/current/cmdline.txt
  [ -e "$CMDLINE" ] || CMDLINE=$FIRMWARE/cmdline.txt
  if ! has_memory_cgroup; then
    LACKS='the memory cgroup'
    [[ $(head -n 1 "$CMDLINE" 2>/dev/null || true) == *root=* ]] ||
      obstacle "the kernel has no memory cgroup, and $CMDLINE does not hold its command line" \
        "mount the boot partition of a Raspberry Pi; elsewhere, add cgroup_enable=memory in the boot loader and reboot"
  fi
  if [ "$(getconf PAGESIZE)" != 4096 ]; then
    LACKS+="${LACKS:+ and }4 KiB pages"
    [ -s "$FIRMWARE/kernel8.img" ] ||
      obstacle "the kernel has pages of $(getconf PAGESIZE) bytes, and there is no $FIRMWARE/kernel8.img" 'install a kernel with 4 KiB pages'
    ! grep -qsvx 4096 /sys/fs/btrfs/*/sectorsize ||
      obstacle 'a btrfs file system here has sectors above 4 KiB, which the kernel with 4 KiB pages may not mount' \
        'move its data to ext4, or to a btrfs made with --sectorsize 4096, and take it out of /etc/fstab'
  fi
  if [ -n "$LACKS" ] && [ "$REBOOT" = true ] && ! has_k3s; then check_comes_back; fi
}

check_comes_back() {
  local target
  is_enabled ssh || is_enabled sshd || is_enabled ssh.socket ||
    obstacle 'this host needs a reboot, and sshd would not start after it' 'run there: systemctl enable ssh (Arch: sshd)'
  while read -r target; do
    mountpoint -q "$(printf %b "$target")" ||
      obstacle "this host needs a reboot, which may hang: /etc/fstab requires $target, and that is not mounted" 'mount it, or add nofail to its options'
  done < <(awk '$1 !~ /^#/ && $2 ~ /^\// && $3 != "swap" && $4 !~ /nofail|noauto/ { print $2 }' /etc/fstab)
}

prepare_boot() {
  local text kernel=$'[all]\nkernel=kernel8.img'
  if [[ $LACKS == *cgroup* && -e $CMDLINE ]]; then
    # Only the first line is read.
    text=$(sed -E '1 { s/(^| )cgroup_(memory=[01]|(en|dis)able=memory)\b//g; s/\s*$/ cgroup_memory=1 cgroup_enable=memory/ }' "$CMDLINE")
    holds "$CMDLINE" "$text" || change "enable the memory cgroup in $CMDLINE" rewrite "$CMDLINE" "$text"
  fi
  if [[ $LACKS == *pages* && $(tail -n 2 "$FIRMWARE/config.txt") != "$kernel" ]]; then
    change "select kernel8.img in $FIRMWARE/config.txt" append "$FIRMWARE/config.txt" "$kernel"
  fi
}

reboot_if_needed() {
  local boot
  boot=$(cat /proc/sys/kernel/random/boot_id)
  if [ -z "$LACKS" ]; then
    rm -f "$RECORD/rebooted-from"
  elif has_k3s; then
    request_reboot
  elif [ "$REBOOT" = false ]; then
    fail "this host needs a reboot to get $LACKS" "reboot it and run again, or set \`prepare.reboot\` to \`true\`"
  elif [ -e "$RECORD/rebooted-from" ] && ! holds "$RECORD/rebooted-from" "$boot"; then
    rm "$RECORD/rebooted-from"
    fail "the kernel still lacks $LACKS after a reboot" "compare /proc/cmdline with $CMDLINE: the host may boot from another disk"
  else
    put "$RECORD/rebooted-from" 0600 "$boot"
    echo "changed: reboot to get $LACKS"
    : >"$REBOOTING"
    systemctl reboot 9>&- || { rm "$REBOOTING" && fail 'this host could not be rebooted' 'reboot it yourself, then run again'; }
    reconnect
  fi
}
