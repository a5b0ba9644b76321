# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../../scripts.ts
# Kernel modules and sysctls. Each is tried on the running kernel before it is written down for the next boot.

prepare_modules() {
  local module
  for module in "${MODULES[@]}"; do
    # A module that is built in may have no folder there; modprobe has nothing to do for it.
    if [ -d "/sys/module/${module//-/_}" ] || [ -z "$(modprobe -nv "$module" 2>&1 || echo missing)" ]; then continue; fi
    change "load the module $module" load_module "$module"
  done
  own_file /etc/modules-load.d/isthmus.conf "$(printf '%s\n' "${MODULES[@]}")"
}

load_module() {
  modprobe -q "$1" || fail "the kernel $(uname -r) cannot load the module $1" \
    "correct \`prepare.modules\`, or add the package that has it to \`prepare.packages\`; if the kernel was upgraded since the last boot, reboot first"
}

sysctl_value() { { sysctl -n "$1" 2>/dev/null || true; } | xargs; }

prepare_sysctls() {
  local setting value settings=("${SYSCTLS[@]}")
  for setting in "${SYSCTL_MINIMUMS[@]}"; do
    value=$(sysctl_value "${setting%%=*}")
    [ "${value:-0}" -gt "${setting#*=}" ] || settings+=("$setting")
  done
  for setting in "${settings[@]}"; do
    [ "$(sysctl_value "${setting%%=*}")" = "${setting#*=}" ] || change "set $setting" set_sysctl "$setting"
  done
  own_file /etc/sysctl.d/99-zz-isthmus.conf "$(printf '%s\n' "${settings[@]}")"
}

# sysctl reports some refusals with status 0.
set_sysctl() {
  local said
  if said=$(sysctl -q -w "$1" 2>&1) && [ -z "$said" ]; then return 0; fi
  fail "the kernel does not accept $1 ($said)" "correct \`prepare.sysctls\`"
}

# multipathd claims Longhorn's volumes: https://longhorn.io/kb/troubleshooting-volume-with-multipath/. They are excluded by
# the name that its iSCSI target gives them, so that real multipath disks keep working.
prepare_iscsi() {
  [ "$ISCSI" = true ] || return 0
  own_file /etc/multipath/conf.d/isthmus.conf 'blacklist {
  device {
    vendor "IET"
    product "VIRTUAL-DISK"
  }
}' restart_multipathd
  keep_running iscsid
}

restart_multipathd() { if is_active multipathd; then systemctl restart multipathd; fi; }
