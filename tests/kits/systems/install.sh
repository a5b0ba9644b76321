#!/usr/bin/env bash
# Makes a test host look like a fresh installation: install.sh raspberry-pi-os|ubuntu|arch. apt, dpkg and pacman are the real
# programs, with an empty database and a repository in /srv/packages.
set -euo pipefail
[ -d /usr/lib/test-host-init ] || { echo 'this is not a test host' >&2 && exit 1; }
kit=/usr/lib/test-system

service() {
  printf '[Service]\nExecStart=/bin/sleep infinity\n' >"/etc/systemd/system/$1.service"
  systemctl enable --quiet "$1"
}

with_apt() {
  # These lie over the machine's own folders, in which its dpkg may be at work.
  until rm -rf /etc/apt /var/lib/apt/lists /var/lib/dpkg /var/cache/apt; do sleep 1; done
  mkdir -p /etc/apt/{apt.conf,preferences,sources.list}.d /var/lib/dpkg/{info,updates} /var/cache/apt/archives/partial /var/log/apt
  : >/var/lib/dpkg/status
  echo 'deb [trusted=yes] file:/srv/packages ./' >/etc/apt/sources.list
  $kit/publish.sh 1 ca-certificates curl e2fsprogs iproute2 kmod procps open-iscsi nfs-common unattended-upgrades systemd-timesyncd htop
}

for program in getconf hostnamectl modprobe swapoff; do ln -sf $kit/stand-in.sh /usr/local/sbin/$program; done
ln -s $kit/firmware.sh /usr/lib/test-host-init/firmware
mkdir -p /srv/packages /etc/ssh/sshd_config.d
sed -i 's/^PasswordAuthentication no/PasswordAuthentication yes/' /etc/ssh/sshd_config
echo 'proc /proc proc defaults 0 0' >/etc/fstab

case $1 in
raspberry-pi-os)
  with_apt
  echo raspberrypi >/etc/hostname
  printf '127.0.0.1 localhost\n127.0.1.1 raspberrypi\n' >/etc/hosts
  mkdir -p /boot/firmware /etc/rpi
  # The parameters of stage1/00-boot-files in https://github.com/RPi-Distro/pi-gen, saved by an editor on Windows.
  printf 'console=tty1 root=PARTUUID=0a1b2c3d-02 rootfstype=ext4 rootwait\r\n' >/boot/firmware/cmdline.txt
  printf 'arm_64bit=1\n[cm4]\notg_mode=1' >/boot/firmware/config.txt
  echo kernel >/boot/firmware/kernel8.img
  # Swap as release 12 has it, and as 13 does.
  service dphys-swapfile
  echo '[Main]' >/etc/rpi/swap.conf
  ;;
ubuntu)
  with_apt
  printf '/swap.img\tnone\tswap\tsw\t0\t0\n' >>/etc/fstab
  sed -i '1i Include /etc/ssh/sshd_config.d/*.conf' /etc/ssh/sshd_config
  echo 'PasswordAuthentication yes' >/etc/ssh/sshd_config.d/50-cloud-init.conf
  mkdir -p /etc/chrony
  echo 'sourcedir /etc/chrony/sources.d' >/etc/chrony/chrony.conf
  service chrony
  service multipathd
  ;;
arch)
  rm -rf /usr/bin/apt-get /usr/bin/dpkg* /usr/lib/modules
  mkdir -p /var/lib/pacman /var/cache/pacman/pkg
  printf '[options]\nSigLevel = Never\n[core]\nServer = file:///srv/packages\n' >/etc/pacman.conf
  $kit/publish.sh 1 curl diffutils e2fsprogs open-iscsi nfs-utils htop linux
  pacman -Sy --noconfirm linux
  echo '[zram0]' >/etc/systemd/zram-generator.conf
  systemctl disable ssh
  mv /etc/systemd/system/ssh{,d}.service
  systemctl enable sshd
  service systemd-timesyncd
  systemctl disable systemd-timesyncd
  ;;
esac
