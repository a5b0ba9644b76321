# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # parts of a script are joined, and parameters come before: see ../set-up.ts
# What is inside of Vault. Its first token may do everything: it makes what stays as it is, and the login of the program, and is revoked. From
# then on the program has a token for some minutes, by an account of the cluster that no pod has. What people make is left alone.
ISTHMUS=isthmus

# inside PROGRAM…: of Vault, logged in with LOGIN; what comes on standard input goes on to it.
# shellcheck disable=SC2016 # the shell in the pod reads it
inside() {
  { printf '%s\n' "$LOGIN" && cat; } |
    in_server "$OPEN" sh -c 'IFS= read -r VAULT_TOKEN && export VAULT_TOKEN && exec vault "$@"' vault "$@"
}

# there_is LIST NAME: such as `secrets kv/`.
there_is() {
  local list
  # Of nothing it makes no list, and fails.
  list=$(inside "$1" list -format=json 2>/dev/null) || return 1
  json_leaves <<<"$list" | grep -F "$2." >/dev/null
}

# said COMMAND…: its words are told only where it fails, and then it ends the script.
said() {
  local words
  words=$("$@" 2>&1) && return 0
  say "$words"
  fail "Vault refused: ${*:2:3}" 'the lines above name the cause; fix it and run the same command again'
}

# role NAME ACCOUNT NAMESPACE POLICY SETTINGS…
role() {
  said inside write "auth/kubernetes/role/$1" "bound_service_account_names=$2" "bound_service_account_namespaces=$3" "policies=$4" "${@:5}"
}

# What the program may do. It is written in each run: a Vault from an earlier release has fewer of these paths.
own_policy() {
  said inside policy write "$ISTHMUS" - <<END
path "sys/policies/acl" { capabilities = ["list"] }
path "sys/policies/acl/$ISTHMUS*" { capabilities = ["create", "read", "update", "delete"] }
path "auth/kubernetes/role/*" { capabilities = ["create", "read", "update", "delete"] }
path "sys/auth" { capabilities = ["read"] }
path "sys/auth/$OIDC_MOUNT" { capabilities = ["create", "update", "delete", "sudo"] }
path "auth/$OIDC_MOUNT/*" { capabilities = ["create", "update"] }
path "sys/mounts" { capabilities = ["read"] }
path "sys/mounts/$PKI_MOUNT" { capabilities = ["create", "update"] }
path "$PKI_MOUNT/issuer/root" { capabilities = ["read"] }
path "$PKI_MOUNT/root/generate/internal" { capabilities = ["create", "update"] }
path "$PKI_MOUNT/roles/server" { capabilities = ["create", "update"] }
END
}

# Once. OpenBao has its audit devices from its configuration. An audit device that cannot write stops Vault, unless another one can: https://developer.hashicorp.com/vault/docs/audit#blocked-audit-devices
begin_inside() {
  there_is audit file/ || said inside audit enable -path=file file file_path=/vault/audit/audit.log
  there_is audit stdout/ || said inside audit enable -path=stdout file file_path=stdout
  there_is secrets "$STORE/" || said inside secrets enable "-path=$STORE" -version=2 kv
  inside secrets list -format=json | json_leaves | grep -xF "$STORE/.options.version"$'\t2' >/dev/null ||
    say "$STORE was there before, without versions, and pods do not find what they claimed: vault kv enable-versioning $STORE"
  there_is auth kubernetes/ || said inside auth enable kubernetes
  inside read auth/kubernetes/config >/dev/null 2>&1 ||
    said inside write auth/kubernetes/config kubernetes_host=https://kubernetes.default.svc
  own_policy
  role "$ISTHMUS" "$PROGRAM_ACCOUNT" "$NAMESPACE" "$ISTHMUS" audience=vault ttl=10m
  # People's own from then on.
  said inside policy write administrator - <<END
path "$STORE/*" { capabilities = ["create", "read", "update", "patch", "delete", "list"] }
path "auth/*" { capabilities = ["create", "read", "update", "patch", "delete", "list", "sudo"] }
path "identity/*" { capabilities = ["create", "read", "update", "patch", "delete", "list"] }
path "sys/*" { capabilities = ["create", "read", "update", "patch", "delete", "list", "sudo"] }
END
  role administrator "$PEOPLE_ACCOUNT" "$NAMESPACE" administrator audience=vault ttl=1h
}

# Asks the cluster for a token of the program's account, and Vault for one in its place.
log_in() {
  local said path value='' account=''
  said=$(printf '{"apiVersion":"authentication.k8s.io/v1","kind":"TokenRequest","spec":{"audiences":["vault"],"expirationSeconds":600}}' |
    kube create --raw "/api/v1/namespaces/$NAMESPACE/serviceaccounts/$PROGRAM_ACCOUNT/token" -f -) || return 1
  while IFS=$'\t' read -r path value; do [ "$path" != status.token ] || account=$value; done < <(json_leaves <<<"$said")
  ISTHMUS_SECRET_VALUES+=("$account")
  LOGIN=$(printf %s "$account" | in_server "$OPEN" vault write -field=token auth/kubernetes/login "role=$ISTHMUS" jwt=- 2>&1) || {
    REFUSED=$LOGIN LOGIN=''
    return 1
  }
  ISTHMUS_SECRET_VALUES+=("$LOGIN")
}

# POLICIES has a name and a text in turn, ROLES a name, an account and its namespace. Ours begin with the same word; who has one that is not declared any
# more loses it with its role.
declare_inside() {
  local at name names declared=' '
  for ((at = 0; at < ${#POLICIES[@]}; at += 2)); do
    said inside policy write "$ISTHMUS-${POLICIES[at]}" - <<<"${POLICIES[at + 1]}"
    declared+="$ISTHMUS-${POLICIES[at]} "
  done
  for ((at = 0; at < ${#ROLES[@]}; at += 3)); do
    role "${ROLES[at]}" "${ROLES[at + 1]}" "${ROLES[at + 2]}" "$ISTHMUS-${ROLES[at]}" ttl=1h
  done
  names=$(inside policy list) || fail 'Vault does not list its policies' 'run the same command again'
  for name in $names; do
    [[ $name == "$ISTHMUS-"* && $declared != *" $name "* ]] || continue
    say "$name is not declared any more"
    said inside delete "auth/kubernetes/role/${name#"$ISTHMUS-"}"
    said inside policy delete "$name"
  done
}

# The first of the servers that are open: a follower passes on what it is told to who leads.
first_open() {
  local server
  for server in "${SERVERS[@]}"; do
    [[ " ${CLOSED[*]} " == *" $server "* ]] || { printf %s "$server"; return; }
  done
}

# Whether LOGIN is a token, into HOLDS: a run that was killed may have revoked it. Fails where nobody leads yet.
token_known() {
  local words
  HOLDS=yes
  words=$(inside token lookup 2>&1) && return 0
  HOLDS=''
  [[ $words == *'Code: 403'* ]]
}
revoked() {
  inside token revoke -self >/dev/null 2>&1 || { token_known && [ -z "$HOLDS" ]; }
}

configured() {
  OPEN=$(first_open) REFUSED=''
  if [ -n "$TOKEN" ]; then
    LOGIN=$TOKEN
    retry 60 token_known || fail "nobody leads the servers of $INSTANCE" 'run the same command again'
    if [ -n "$HOLDS" ]; then
      step "make what stays in $INSTANCE, and the program's login"
      begin_inside
    fi
  fi
  step "log in to $INSTANCE"
  retry 60 log_in || refuse_login
  if [ -n "$TOKEN" ]; then
    # It may do everything.
    LOGIN=$TOKEN retry 60 revoked || fail "the root token of $INSTANCE cannot be revoked" 'run the same command again'
    retry 60 write_secret replace "keys=$KEYS" || fail "the Secret $KEYS_SECRET cannot be written" 'run the same command again'
  fi
  step "make what is declared in $INSTANCE"
  own_policy
  declare_inside
  declare_pki
  declare_sign_on
}

refuse_login() {
  say "$REFUSED"
  fail "$INSTANCE does not let the program in" \
    "if its role $ISTHMUS was removed, give it a root token once more, in the file TOKEN: k3s kubectl -n $NAMESPACE get secret $KEYS_SECRET -o go-template='{{.data.keys | base64decode}}' >KEYS; k3s kubectl -n $NAMESPACE create secret generic $KEYS_SECRET --from-file=keys=KEYS --from-file=token=TOKEN --dry-run=client -o yaml | k3s kubectl apply -f -; then remove both files, and run the same command again"
}
