# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # parts of a script are joined, and parameters come before: see ../set-up.ts
# Vault's servers, and the Secret with their keys, as a k3s server sees them.

# What the Secret holds: IS_MARKED if it is there, HAS_DATA if it has any entry, KEYS, and TOKEN as long as there is one.
read_secret() {
  local said path value
  said=$(kube -n "$NAMESPACE" get secret "$KEYS_SECRET" --ignore-not-found -o json 2>&1) || return 1
  IS_MARKED='' HAS_DATA='' KEYS='' TOKEN=''
  [ -n "$said" ] || return 0
  while IFS=$'\t' read -r path value; do
    [[ $path != data.* ]] || HAS_DATA=yes
    case $path in
      kind) IS_MARKED=yes ;;
      data.keys) KEYS=$(base64 -d <<<"$value") ;;
      data.token) TOKEN=$(base64 -d <<<"$value") ;;
    esac
  done < <(json_leaves <<<"$said")
  while IFS= read -r value; do [ -z "$value" ] || ISTHMUS_SECRET_VALUES+=("$value"); done <<<"$KEYS"$'\n'"$TOKEN"
}
know_secret() {
  retry 60 read_secret || fail "the Secret $KEYS_SECRET of $NAMESPACE cannot be read" 'run the same command again'
}

# in_server SERVER PROGRAM…: kubectl alone waits for ever for a node that is gone.
in_server() {
  local server=$1
  shift
  timeout -k 5 "${LIMIT:-90}" k3s kubectl --kubeconfig "$K3S_ETC/k3s.yaml" -n "$NAMESPACE" exec -i "$server" -c "$CONTAINER" -- "$@" 9>&-
}

# look SERVER: what it says of itself, into STATE: initialized, sealed, n, t. Fails where it does not answer.
declare -A STATE=()
look() {
  local said path value
  STATE=()
  # 2 is the answer of a server that is sealed.
  said=$(LIMIT=15 in_server "$1" vault status -format=json 2>/dev/null) || [ $? = 2 ] || return 1
  while IFS=$'\t' read -r path value; do STATE[$path]=$value; done < <(json_leaves <<<"$said" || true)
  [ -n "${STATE[initialized]-}" ]
}

# write_secret VERB FIELDS…: `name=value` each. Values are no arguments of programs.
write_secret() {
  local verb=$1 one data=''
  shift
  for one; do data+="${data:+,}\"${one%%=*}\":\"$(printf %s "${one#*=}" | base64 -w 0)\""; done
  printf '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"%s","namespace":"%s"},"data":{%s}}' "$KEYS_SECRET" "$NAMESPACE" "$data" |
    kube "$verb" -f - >/dev/null
}

