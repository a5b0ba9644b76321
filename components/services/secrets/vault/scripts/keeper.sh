#!/bin/sh
# Stays beside a server, in its pod. Opens the server after each of its starts where the pod has the keys, tells it of a renewed
# certificate, and puts its audit log aside before the volume is full. Told by its environment: AUDIT_MOST, in bytes.
certificate=/vault/tls/tls.crt
log=/vault/audit/audit.log
keys=/vault/unseal/keys
known=$(sha256sum "$certificate")
opened=''
said=''

# Others of its name come and go: the kubelet, people and we ask with them.
server() {
  for one in $(pidof vault bao); do
    case $(tr '\0' ' ' <"/proc/$one/cmdline" 2>/dev/null) in
      *'vault server '* | *'bao server '*)
        echo "$one"
        return
        ;;
    esac
  done
}

# It looks again at its certificate and its log only when it gets this signal, which ends the others.
look_again() { kill -HUP "$(server)"; }

# A server that joins others refuses keys until it has found them, and then stays with the first that it gets, also a wrong one: so no
# second key follows one that came too early. It is opened by a later round.
open_server() {
  status=0
  vault status >/dev/null 2>&1 || status=$?
  [ "$status" = 2 ] || return "$status"
  while IFS= read -r key || [ -n "$key" ]; do
    now=$(printf %s "$key" | vault write sys/unseal key=- 2>&1 >/dev/null) || true
    case $now in *'not initialized'*) break ;; esac
  done <"$keys"
  if vault status >/dev/null 2>&1; then
    echo 'opened the server'
    return 0
  fi
  # Once, and not in each round.
  [ "${now:-}" = "$said" ] || printf 'the server is still sealed: %s\n' "${now:-}"
  said=${now:-}
  return 1
}

while sleep 5; do
  # Once for each start: who seals a server on purpose finds it sealed.
  if [ -s "$keys" ] && [ "$(server)" != "$opened" ]; then
    began=$(server)
    if open_server; then opened=$began; fi
  fi
  now=$(sha256sum "$certificate")
  if [ "$now" != "$known" ]; then look_again && known=$now; fi
  size=$(stat -c %s "$log" 2>/dev/null || echo 0)
  if [ "$size" -gt "$AUDIT_MOST" ]; then
    # Eight old ones are kept.
    for old in 7 6 5 4 3 2 1; do [ ! -e "$log.$old" ] || mv -f "$log.$old" "$log.$((old + 1))"; done
    mv -f "$log" "$log.1" && look_again
  fi
done
