#!/usr/bin/env bash
# shellcheck disable=SC2154 # parts are joined into one script, after its parameters: see ../scripts.ts
# Prepares an existing machine for k3s. Each step compares before it changes, so the script can be interrupted and run again anywhere.
# Before the lock: a connection that waited for it may be older than the settings of sshd.
confirm_sshd
lock
[ -z "$(find "$REBOOTING" -mmin -3 2>/dev/null || true)" ] || reconnect

step 'check the host'
wait_for_cloud_init
check_machine
check_package_manager
check_time
check_swap
each_disk check_disk
check_sshd
check_boot
stop_at_obstacles

step 'set the host name'
set_host_name
step 'configure the proxy'
prepare_proxy
step 'configure time'
prepare_time
step 'install packages'
prepare_upgrades
prepare_packages
step 'configure the kernel'
prepare_modules
prepare_sysctls
prepare_iscsi
step 'turn off swap'
prepare_swap
step 'mount disks'
each_disk prepare_disk
step 'harden SSH'
prepare_sshd
step 'edit the boot files'
prepare_boot
step 'reboot if needed'
if applying; then reboot_if_needed; fi

finish
