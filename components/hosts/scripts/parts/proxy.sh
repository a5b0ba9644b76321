# shellcheck shell=bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts are joined into one script, after its parameters: see ../../scripts.ts
# The HTTP proxy, for each program that downloads. The settings come from ../../proxy.ts, and are empty without a proxy.
PROXY_FILE=/etc/isthmus/proxy.env

prepare_proxy() {
  local unit
  for unit in k3s k3s-agent tailscaled; do
    own_file "/etc/systemd/system/$unit.service.d/isthmus-proxy.conf" "${PROXY_CURL:+[Service]$'\n'EnvironmentFile=-$PROXY_FILE}" systemctl daemon-reload
  done
  own_file "$PROXY_FILE" "$(printf '%s\n' "${PROXY_VARIABLES[@]}")" proxy_changed
  if has apt-get; then own_file /etc/apt/apt.conf.d/99isthmus-proxy "$PROXY_APT"; fi
  proxy_for_curl
}

proxy_changed() { if has_k3s; then request_reboot; fi; }

# Our other scripts download with curl, as root. The rest of the file stays.
proxy_for_curl() {
  local file=/root/.curlrc text
  text=$(
    [ ! -e "$file" ] || awk '/^# BEGIN Isthmus$/, /^# END Isthmus$/ { next } 1' "$file"
    [ -z "$PROXY_CURL" ] || printf '%s\n' '# BEGIN Isthmus' "$PROXY_CURL" '# END Isthmus'
  )
  holds "$file" "$text" || change "update the proxy in $file" rewrite "$file" "$text"
}
