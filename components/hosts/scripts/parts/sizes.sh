# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../../scripts.ts
# What this machine has, in the terms of the stack file.
architecture() { uname -m | sed 's/^x86_64$/amd64/; s/^aarch64$/arm64/'; }
cores() { getconf _NPROCESSORS_ONLN; }
memory_mib() { awk '/^MemTotal:/ { print int($2 / 1024) }' /proc/meminfo; }
disk_mib() { df -Pm / | awk 'NR == 2 { print $2 }'; }
