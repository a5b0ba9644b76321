#!/usr/bin/env bash
# Home Assistant answers 400 to a proxy that it does not trust. This includes the list of proxies in its configuration, once.
# A configuration that has its own `http` section is left alone. Usage: prepare.sh FOLDER INCLUDED_FILE
set -euo pipefail

file=$1/configuration.yaml
[ -e "$file" ] || python3 -m homeassistant --script ensure_config --config "$1"
grep -q '^http:' "$file" || printf '\nhttp: !include %s\n' "$2" >>"$file"
