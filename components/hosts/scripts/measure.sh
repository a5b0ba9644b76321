#!/usr/bin/env bash
# Prints what this machine has, as JSON. Changes nothing, and needs no root.
printf '{"architecture": "%s", "cores": %s, "memoryMib": %s, "diskMib": %s}\n' "$(architecture)" "$(cores)" "$(memory_mib)" "$(disk_mib)"
