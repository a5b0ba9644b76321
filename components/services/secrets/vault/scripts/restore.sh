#!/usr/bin/env bash
# Restores a snapshot of Vault into the cluster that kubectl reaches: restore.sh FILE [INSTANCE [NAMESPACE]] <KEYS
# Standard input has the key that opens the snapshot. The leader takes it alone, as the others would outvote it; they then join again, empty,
# and what they had is put aside in their volumes. Progress is noted on the Secret with the keys, so the same command finishes a killed run.
# shellcheck disable=SC2016 # the shell in the pod reads what stands in single quotes
set -euo pipefail
snapshot=$1 instance=${2:-vault} namespace=${3:-${2:-vault}}

fail() { echo "$1" >&2 && exit 1; }
kube() { kubectl -n "$namespace" "$@"; }
in_server() { kube exec -i "$1" -c "$container" -- "${@:2}"; }
# until_true WHAT SERVER COMMAND…: the command gets the server.
until_true() {
  local last=$((SECONDS + ${WAIT_SECONDS:-300}))
  until "${@:3}" "$2"; do
    [ "$SECONDS" -lt "$last" ] || fail "waited in vain until $2 $1; see \`kubectl -n $namespace logs $2 -c keeper\`, then run the same command again"
    sleep 1
  done
}
is_open() { in_server "$1" vault status >/dev/null 2>&1 </dev/null; }
# Returns once the server has ended; its container is then started again. One that waits to join does not end when asked to.
restart() {
  in_server "$1" sh -c 'all=$(pidof vault bao); kill $all; for _ in $(seq 20); do kill -0 $all || exit 0; sleep 1; done; kill -9 $all' >/dev/null 2>&1 </dev/null || true
}

log_in() {
  token=$(kube create token "$full-people" --audience=vault |
    in_server "$1" vault write -field=token auth/kubernetes/login role=administrator jwt=-)
}
as_people() { { printf '%s\n' "$token" && cat; } | in_server "$1" sh -c 'IFS= read -r VAULT_TOKEN && export VAULT_TOKEN && "$@"' sh "${@:2}"; }
# refuses_token PATTERN SERVER
refuses_token() { [[ $(as_people "$2" vault token lookup 2>&1 </dev/null || true) =~ $1 ]]; }

# The note: when the restore began, the checksum of the snapshot once the leader has it, the leader, and the other servers.
read_note() { read -r began taken leader others <<<"$(kube get secret "$full-unseal" -o 'jsonpath={.metadata.annotations.isthmus/restore}')"; }
write_note() { kube annotate secret "$full-unseal" --overwrite "isthmus/restore=$began $taken $leader $others" >/dev/null; }

has_first_key() {
  head -n 1 <<<"$keys" | kube exec -i "$1" -c keeper -- sh -c 'read -r new; read -r has </vault/unseal/keys; [ "$new" = "$has" ]' 2>/dev/null
}
# The snapshot's key comes first, and in every pod: a server that joins stays with the first key that it is given, also a wrong one
# (unsealWithRaft in https://github.com/openbao/openbao/blob/v2.6.2/vault/core.go).
give_keys() {
  echo 'give every server the keys'
  keys=$({ printf '%s\n' "$keys" && kube get secret "$full-unseal" -o 'go-template={{.data.keys | base64decode}}'; } | awk 'NF && !seen[$0]++')
  printf '{"data":{"keys":"%s"}}' "$(base64 <<<"$keys" | tr -d '\n')" | kube patch secret "$full-unseal" --type merge --patch-file /dev/stdin >/dev/null
  for server in $leader $others; do
    # A changed pod gets its Secrets at once, any other within a minute or two.
    kube annotate pod "$server" --overwrite "isthmus/looked-at=$(date +%s)" >/dev/null 2>&1 || true
    until_true 'has the keys' "$server" has_first_key
  done
}

# Asks SERVER who leads. Servers that a killed run removed are known from the note alone.
find_servers() {
  local peers known="$leader $others"
  peers=$(as_people "$1" vault operator raft list-peers </dev/null)
  leader=$(awk '$3 == "leader" { print $1 }' <<<"$peers")
  followers=$(awk '$3 == "follower" { print $1 }' <<<"$peers")
  [ -n "$leader" ] || fail "no server of $instance leads: run the same command again once one does"
  others=$(tr ' ' '\n' <<<"$known $followers" | awk -v leader="$leader" 'NF && $0 != leader && !seen[$0]++' | paste -sd ' ' -)
}

restore_leader() {
  if [ -n "$began" ]; then
    echo "go on with the restore that was interrupted"
    give_keys
    # It may be about to seal itself, and is opened only after a start.
    restart "$leader"
    until_true 'is open' "$leader" is_open
    until_true 'takes a login' "$leader" log_in
    find_servers "$leader"
  else
    echo 'log in'
    log_in "$full-0"
    find_servers "$full-0"
    began=$(date +%s) taken=-
  fi
  write_note
  give_keys
  echo "restore, by $leader alone"
  for server in $followers; do as_people "$leader" vault operator raft remove-peer "$server" </dev/null >/dev/null; done
  as_people "$leader" sh -c 'cat >/vault/data/restore.snap && vault operator raft snapshot restore -force /vault/data/restore.snap; status=$?; rm /vault/data/restore.snap; exit $status' <"$snapshot"
  # The server answers before it applies the snapshot, and seals itself if that has another key or fails. Our token is younger than any snapshot.
  until_true 'has applied the snapshot' "$leader" refuses_token 'permission denied|is sealed'
  restart "$leader"
  until_true 'is open with the key that was given' "$leader" is_open
  until_true 'has what the snapshot holds' "$leader" refuses_token 'permission denied'
  taken=$checksum
  write_note
}

join_others() {
  for server in $others; do
    echo "let $server join"
    until_true 'answers' "$server" put_aside
    restart "$server"
    until_true 'is open' "$server" is_open
  done
  kube annotate secret "$full-unseal" isthmus/restore- >/dev/null
}
# Once for each restore: a server that has joined already may be needed for a majority.
put_aside() {
  in_server "$1" sh -euc 'mkdir -p "$1"; for one in raft vault.db; do [ -e "$1/$one" ] || mv "/vault/data/$one" "$1/"; done' sh "/vault/data/replaced-$began" </dev/null
}

gzip -t <"$snapshot" 2>/dev/null || fail "$snapshot is no snapshot, or not all of one: get it again from the backup store. Nothing was changed"
checksum=$(cksum <"$snapshot" | tr ' ' -)
keys=$(cat)
full=''
# Each is what a product calls its servers.
for name in "$instance" "$instance-vault" "$instance-openbao"; do
  [ -z "$(kube get secret "$name-unseal" --ignore-not-found -o name)" ] || full=${full:-$name}
done
[ -n "$full" ] || fail "the namespace $namespace has no keys of $instance: name the instance and its namespace after the file. With \`unseal: person\`, use \`vault operator raft snapshot restore\`"
case $full in *openbao*) container=openbao ;; *) container=vault ;; esac

read_note
if [ -n "$began" ] && [ "$taken" != - ] && [ "$taken" != "$checksum" ]; then
  echo 'finish the interrupted restore of another snapshot first'
  join_others
  read_note
fi
[ "$taken" = "$checksum" ] || restore_leader
join_others
echo 'done: what was written since the snapshot is lost'
