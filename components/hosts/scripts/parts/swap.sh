# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../../scripts.ts
# Turns off swap, on disks and in zram, now and for later boots. Swap files and partitions stay where they are.

check_swap() {
  local used available
  [ "$DISABLE_SWAP" = true ] && [ -e /proc/swaps ] || return 0
  used=$(awk 'NR > 1 { sum += $4 } END { print int(sum / 1024) }' /proc/swaps)
  available=$(awk '/^MemAvailable:/ { print int($2 / 1024) }' /proc/meminfo)
  [ "$used" -le "$available" ] || obstacle "$used MiB of swap are in use, and only $available MiB of memory are free to take them" \
    "stop what needs that memory, or set \`prepare.disableSwap\` to \`false\`"
}

prepare_swap() {
  local unit table
  [ "$DISABLE_SWAP" = true ] || return 0
  table=$([ ! -e /etc/fstab ] || awk '$1 !~ /^#/ && $3 == "swap" { printf "# " } 1' /etc/fstab)
  holds /etc/fstab "$table" || change 'comment out swap in /etc/fstab' rewrite /etc/fstab "$table"
  # These call swapon themselves.
  for unit in dphys-swapfile zramswap zram-config; do
    if is_enabled "$unit"; then change "disable $unit" systemctl disable --quiet "$unit"; fi
  done
  # Raspberry Pi OS 13: swap.conf(5) of https://github.com/raspberrypi/rpi-swap.
  [ ! -e /etc/rpi/swap.conf ] || own_file /etc/rpi/swap.conf.d/99-isthmus.conf $'[Main]\nMechanism=none'
  # What generators add (zram-generator, a swap partition that is found by its type) is started by this target.
  [ /etc/systemd/system/swap.target -ef /dev/null ] || change 'mask swap.target' systemctl mask --quiet swap.target
  if grep -qs '^/' /proc/swaps; then change 'turn off swap' swapoff -a; fi
}
