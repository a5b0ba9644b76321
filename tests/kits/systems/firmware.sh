#!/usr/bin/env bash
# What firmware, kernel and early boot make of a test host's files, at each boot. All of it is kept in /run/kernel and mounted over
# the real kernel's files, in the host's own mount namespace.
set -eu
[ -d /usr/lib/test-host-init ] || exit 1
mkdir -p /run/kernel/cgroup
cd /run/kernel
echo boot >>/var/log/boots
hostname -F /etc/hostname

# A Pi 5 reads one line of cmdline.txt, and only those sections of config.txt that apply to it.
memory=memory pages=4096
if [ -e /boot/firmware/config.txt ]; then
  head -n 1 /boot/firmware/cmdline.txt | cut -d$'\r' -f1 | grep -qw cgroup_enable=memory || memory=''
  [ ! -e /boot/another-disk-boots ] || memory=''
  awk '/^\[/ { skip = $0 != "[all]" && $0 != "[pi5]" } !skip' /boot/firmware/config.txt | grep -qx kernel=kernel8.img || pages=16384
fi
echo "$pages" >pages
echo "cpuset cpu io $memory pids" >cgroup/cgroup.controllers
mount --bind cgroup /sys/fs/cgroup

{
  echo 'Filename Type Size Used Priority'
  [ ! -e /etc/systemd/system/multi-user.target.wants/dphys-swapfile.service ] || echo '/var/swap file 524284 0 -2'
  awk '/^[^#]/ && $3 == "swap" { print $1, "file 524284 0 -2" }' /etc/fstab
  [ ! -e /etc/systemd/zram-generator.conf ] || [ -L /etc/systemd/system/swap.target ] || echo '/dev/zram0 partition 524284 0 100'
} >swaps
mount --bind swaps /proc/swaps

for setting in fs/inotify/max_user_instances=128 fs/inotify/max_user_watches=1048576 vm/max_map_count=65530; do
  file=$(mktemp -p .)
  echo "${setting#*=}" >"$file"
  mount --bind "$file" "/proc/sys/${setting%=*}"
done

mount -t tmpfs tmpfs /sys/module
grep -hs '^[a-z]' /etc/modules-load.d/*.conf | xargs -rn 1 /usr/local/sbin/modprobe || true

# Of this machine's block devices, the host sees only the loop devices that a test plugged in.
[ ! -e /etc/test-disks ] || sh /etc/test-disks
mount -a || true
