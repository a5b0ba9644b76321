#!/bin/sh
# Restores /work/files/snapshot into a server of its own, opens it with the site's keys, and reads what the real one had written.
# It is only opened in recovery mode: a normal start would revoke leases and rotate passwords in the real world.
# https://developer.hashicorp.com/vault/docs/concepts/recovery-mode
set -eu
export VAULT_ADDR=http://127.0.0.1:8200 VAULT_CLIENT_TIMEOUT=10m HOME=/work
path=$(cat /work/paths/snapshot)

fail() { echo "$1" >&2 && exit 1; }
field() { sed -n "s/^ *\"$1\": \"\(.*\)\",\{0,1\}\$/\1/p"; }
await() { # WHAT COMMAND...
  what=$1 last=$(($(date +%s) + 300))
  shift
  until "$@" >/dev/null 2>&1; do
    if ! kill -0 "$server" || [ "$(date +%s)" -ge "$last" ]; then fail "the temporary server never $what: $(tail -n 3 /work/log)"; fi
    sleep 0.5
  done
}
is_sealed() { vault status || [ $? = 2 ] && ! vault status; }
start() {
  vault server -config=/work/server.hcl "$@" >/work/log 2>&1 &
  server=$!
}
recovery() { vault operator generate-root -recovery-token "$@"; }

mkdir /work/data
cat >/work/server.hcl <<'END'
disable_mlock = true
api_addr      = "http://127.0.0.1:8200"
cluster_addr  = "https://127.0.0.1:8201"
listener "tcp" {
  address     = "127.0.0.1:8200"
  tls_disable = true
}
storage "raft" {
  path                   = "/work/data"
  node_id                = "test"
  performance_multiplier = 1
}
END
start
trap 'kill -9 "$server" 2>/dev/null' EXIT
await answered is_sealed
vault operator init -key-shares=1 -key-threshold=1 >/work/own
sed -n 's/^Unseal Key 1: //p' /work/own | tr -d '\n' | vault write sys/unseal key=- >/dev/null
VAULT_TOKEN=$(sed -n 's/^Initial Root Token: //p' /work/own)
export VAULT_TOKEN
await led vault token lookup
# The server compares it with the checksums inside, and seals itself once it has applied it, as it has another key.
vault operator raft snapshot restore -force /work/files/snapshot || fail "$path is damaged or cut off"
await 'applied the snapshot' is_sealed
kill "$server"
wait "$server" || true

start -recovery
await 'started in recovery mode' recovery -status
attempt=$(recovery -init -format=json)
nonce=$(echo "$attempt" | field nonce) otp=$(echo "$attempt" | field otp) encoded=''
while [ -z "$encoded" ] && { IFS= read -r key || [ -n "$key" ]; }; do
  if answer=$(printf %s "$key" | recovery -format=json -nonce="$nonce" - 2>/dev/null); then
    encoded=$(echo "$answer" | field encoded_token)
  else
    # That was the key of another time.
    recovery -cancel >/dev/null
    nonce=$(recovery -init -format=json -otp="$otp" | field nonce)
  fi
done </vault/unseal/keys
[ -n "$encoded" ] || fail "no key of this Vault opens $path: it is a snapshot of another Vault, or its key was removed"
VAULT_TOKEN=$(recovery -decode="$encoded" -otp="$otp")

vault read -field=value "sys/raw/sys/policy/$POLICY" | grep -q sys/storage/raft/snapshot || fail "$path lacks the policy $POLICY, by which it was taken"
echo "$path is restored, opened and read"
