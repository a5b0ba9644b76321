# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # parts of a script are joined, and parameters come before: see ../set-up.ts
# Initialises Vault once. The key is in a Secret before anything is opened with it: a run that was killed leaves either that key, or
# servers that nobody ever opened.

SILENT=''
all_answer() {
  local server
  INITIALISED=()
  for server in "${SERVERS[@]}"; do
    SILENT=$server
    look "$server" || { sleep 2; return 1; }
    [ "${STATE[initialized]}" = false ] || INITIALISED+=("$server")
  done
}
wait_for_all() {
  retry 600 all_answer ||
    fail "$SILENT does not answer, and before a Vault begins all of its servers are asked whether one has data" \
      "on a server: k3s kubectl -n $NAMESPACE describe pod $SILENT; then run the same command again"
}

# Whether the only server with data is one that we began to initialise, and that nobody has opened since: nobody has its key. People
# take several keys.
is_stillborn() {
  [ "${INITIALISED[*]}" = "${SERVERS[0]}" ] && [ -n "$IS_MARKED" ] && look "${SERVERS[0]}" || return 1
  [ "${STATE[sealed]}" = true ] && [ "${STATE[n]}" = 1 ] && [ "${STATE[t]}" = 1 ]
}

# The log of Raft goes first: killed in between, the server still says that it is initialised, and we come here again.
# shellcheck disable=SC2016 # the shell in the pod reads it
put_aside() {
  step "put aside what ${SERVERS[0]} wrote when a former run was killed: its key is lost, and it was never opened"
  in_server "${SERVERS[0]}" sh -euc '
    aside=/vault/data/never-opened-$(date +%s)
    mkdir -p "$aside"
    for one in raft vault.db; do [ ! -e "/vault/data/$one" ] || mv "/vault/data/$one" "$aside/"; done
    kill $(pidof vault bao)' >/dev/null 2>&1 || true
  sleep 5
}

refuse_others() {
  fail "${INITIALISED[*]} was initialised by somebody else, who has its keys" \
    "either keep them: set \`unseal\` to \`person\`. Or hand them over, so that it opens by itself: k3s kubectl -n $NAMESPACE create secret generic $KEYS_SECRET --from-file=keys=FILE --from-file=token=OTHER, where FILE has as many keys as it takes, one a line, and OTHER a root token, which is revoked once it was used; then run the same command again. If these are this site's own volumes and only the Secret was lost, leave out the token: the key is among those of \`pulumi stack output unsealKeys --show-secrets\`"
}

# Our own mark has no entries. Taken for it, a Secret that a person got wrong would have a single server's data put aside.
refuse_empty_keys() {
  [ -z "$HAS_DATA" ] || fail "the Secret $KEYS_SECRET of $NAMESPACE has entries, but no key in \`keys\`" \
    "delete it, create it again with --from-file=keys=FILE, where FILE has one key a line, and run the same command again"
}

initialise() {
  local said path value key='' token=''
  step "initialise ${SERVERS[0]}"
  # Whoever calls this goes on after a failure, and so no line may be left to do that by itself.
  [ -n "$IS_MARKED" ] || write_secret create || return 1
  said=$(in_server "${SERVERS[0]}" vault operator init -format=json -key-shares=1 -key-threshold=1 2> >(relay)) || return 1
  while IFS=$'\t' read -r path value; do
    case $path in
      unseal_keys_b64.0) key=$value ;;
      root_token) token=$value ;;
    esac
  done < <(json_leaves <<<"$said")
  if [ -z "$key" ] || [ -z "$token" ]; then fail "${SERVERS[0]} gave no key" 'run the same command again'; fi
  ISTHMUS_SECRET_VALUES+=("$key" "$token")
  retry 120 write_secret replace "keys=$key" "token=$token" ||
    fail 'the key could not be kept, and so nothing was opened with it' 'run the same command again: it begins anew'
}

# A person changed `product`. The servers of before go last in a run, and so not in one that fails here.
refuse_other_product() {
  kube -n "$NAMESPACE" get secret "$OTHER_KEYS_SECRET" >/dev/null 2>&1 || return 0
  fail "$INSTANCE was a server of another product, which has its secrets" \
    "set \`product\` to what it was. To move, add a second service with the other product, copy what you need, and then remove $INSTANCE"
}

initialised() {
  know_secret
  [ -n "$KEYS" ] || { refuse_other_product && refuse_empty_keys; }
  for ((tries = 0; tries < 5; tries += 1)); do
    [ -z "$KEYS" ] || break
    wait_for_all
    if [ "${#INITIALISED[@]}" -eq 0 ]; then
      # Another run may have been as quick: then this one finds that out.
      initialise || sleep 5
    elif is_stillborn; then
      put_aside
    else
      refuse_others
    fi
    know_secret
  done
  [ -n "$KEYS" ] || fail "$INSTANCE could not be initialised" 'the lines above name the cause; fix it and run the same command again'
}
