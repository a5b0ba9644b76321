# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../../scripts.ts
# Mounts data disks by UUID. DISKS has a line for each: mount path, UUID, size in MiB and, if it may be formatted, its device.

# each_disk FUNCTION: calls it with the variables below; `found` is the device that has the UUID.
each_disk() {
  local line target uuid mib device found key="\`nodes.$NODE.machine.data\`"
  for line in "${DISKS[@]}"; do
    read -r target uuid mib device <<<"$line"
    found=$(blkid -c /dev/null -o device -t "UUID=$uuid" || true)
    "$1"
  done
}

mounted_device() { { findmnt -nvo SOURCE --mountpoint "$target" || true; } | tail -n 1; }
in_fstab() { findmnt --fstab -n -o SOURCE --mountpoint "$target" "$@" 2>/dev/null || true; }
file_system() { blkid -p -o value -s TYPE "$1" || true; }

check_disk() {
  if [[ $found == *$'\n'* ]]; then
    obstacle "${found//$'\n'/ and } both have the UUID $uuid" 'unplug the copy, or give it another UUID (tune2fs -U random)'
    return
  elif [ -n "$found" ]; then
    check_file_system
  elif [ -b "$device" ]; then
    check_blank
  else
    obstacle "no disk has the UUID $uuid for $target${device:+, and there is no $device}" "connect the disk, or correct $key; lsblk -f lists what is there"
    return
  fi
  check_mount_point
  warn_if_smaller data $(($(blockdev --getsize64 "${found:-$device}") / 1048576)) "$mib"
}

check_file_system() {
  local type elsewhere
  type=$(file_system "$found")
  [[ $type =~ ^(ext4|xfs)$ ]] || obstacle "$found (UUID $uuid) holds $type, not ext4 or XFS" "name another disk in $key"
  elsewhere=$(findmnt -nfo TARGET --source "$found" || true)
  [ -z "$elsewhere" ] || [ "$(mounted_device)" -ef "$found" ] ||
    obstacle "$found (UUID $uuid) is mounted on $elsewhere, not on $target" "unmount it and take it out of /etc/fstab, or correct $key"
}

# Blank means no known signature, and only zeros at the start: some encrypted volumes have no signature.
check_blank() {
  local content
  content=$(wipefs --no-act --noheadings --output TYPE,UUID "$device" | sort -u | xargs)
  if [ -z "$content" ] && ! holds "$RECORD/formatting-$uuid" "$device"; then
    [ "$(head -c 4M "$device" | tr -d '\0' | wc -c)" = 0 ] || content='data of an unknown kind'
  fi
  [ -z "$content" ] || obstacle "$device is not blank, so it is not formatted: it holds $content" \
    "to keep what is on it, set \`uuid\` in $key to its UUID; to erase it, run there: mkfs.ext4 -U $uuid $device"
}

check_mount_point() {
  local mounted listed
  mounted=$(mounted_device) listed=$(in_fstab)
  if [ -n "$mounted" ] && [ ! "$mounted" -ef "$found" ]; then
    obstacle "$mounted is mounted on $target, and its UUID is not $uuid" "correct \`uuid\` in $key, or unmount it"
  elif [ -n "$listed" ] && [ "$listed" != "UUID=$uuid" ] && [ ! "$(in_fstab --evaluate)" -ef "$found" ]; then
    obstacle "/etc/fstab mounts $listed on $target, not the UUID $uuid" "correct \`uuid\` in $key, or remove that line"
  elif [[ -z $mounted && $(findmnt -rno TARGET) == *$'\n'"$target"/* ]]; then
    obstacle "something is mounted below $target, which the disk would hide" 'unmount it for this run'
  elif [ -z "$mounted" ] && [ -n "$(find "$target/" ! -type d -print -quit 2>/dev/null || true)" ]; then
    obstacle "$target has files, which the disk would hide" 'stop what uses them, and move them onto the disk or out of the way'
  fi
}

prepare_disk() {
  [ -n "$found$device" ] || return 0
  [ -n "$found" ] || change "format $device if it is blank" format_disk
  if applying; then rm -f "$RECORD/formatting-$uuid"; fi
  [ -n "$(in_fstab)" ] || change "add $target to /etc/fstab" \
    append /etc/fstab "UUID=$uuid $target $(file_system "${found:-$device}") defaults,nofail,x-systemd.device-timeout=30s 0 2"
  [ -n "$(mounted_device)" ] || change "mount $target" mount_disk
}

# Checked once more: minutes have passed, or two entries name one disk. The marker lets an interrupted mkfs be repeated.
format_disk() {
  check_blank
  stop_at_obstacles
  put "$RECORD/formatting-$uuid" 0600 "$device"
  mkfs.ext4 -q -U "$uuid" "$device"
}

# The folder beneath is empty and immutable, so that nothing is written there while the disk is away (decision 0013).
mount_disk() {
  (umask 022 && mkdir -p "$target")
  (
    # From inside: if somebody else mounts the disk meanwhile, this stays beneath it.
    cd "$target" || exit
    [ -z "$(mounted_device)" ] || exit 0
    chattr -i . 2>/dev/null || true
    find . -xdev -mindepth 1 -type d -empty -delete
    chattr +i . 2>/dev/null || true
  )
  systemctl daemon-reload
  mount --source "${found:-$device}" --target "$target" -o "$(findmnt --fstab -nfo OPTIONS --mountpoint "$target")" || [ -n "$(mounted_device)" ]
}
