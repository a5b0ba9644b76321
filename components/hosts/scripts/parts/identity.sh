# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../../scripts.ts
# Which machine this is, and whether it is a node already.

# Hashed, because machine-id(5) asks that the id itself not leave the host.
machine_id() { { echo isthmus && cat /etc/machine-id; } | sha256sum | cut -c1-32; }

has_k3s() { systemctl cat k3s >/dev/null 2>&1 || systemctl cat k3s-agent >/dev/null 2>&1; }
