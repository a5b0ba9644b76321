#!/usr/bin/env bash
# Prints this machine's id, and whether it is a node already. Changes nothing.
[ -s /etc/machine-id ] || fail 'this host has no machine id' 'run there: systemd-machine-id-setup; reboot'
if has_k3s; then echo "$(machine_id) node"; else echo "$(machine_id) new"; fi
