# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # parts of a script are joined, and parameters come before: see ../set-up.ts
# People's login by the site's OpenID Connect provider.

read_client() {
  local said path value
  said=$(kube -n "$NAMESPACE" get secret "$OIDC_SECRET" -o json) || return 1
  while IFS=$'\t' read -r path value; do
    case $path in
      data.secret) CLIENT_SECRET=$(base64 -d <<<"$value") ;;
      data.ca) CLIENT_CA=$(base64 -d <<<"$value") ;;
    esac
  done < <(json_leaves <<<"$said")
  [ -n "$CLIENT_SECRET" ] && ISTHMUS_SECRET_VALUES+=("$CLIENT_SECRET")
}

# Vault asks the provider for its description before it takes this, and a new provider needs a while to know its clients.
tell_provider() {
  REFUSED=$(printf %s "$CLIENT_SECRET" | inside write "auth/$OIDC_MOUNT/config" "oidc_discovery_url=$OIDC_ISSUER" \
    "oidc_discovery_ca_pem=$CLIENT_CA" "oidc_client_id=$OIDC_CLIENT" oidc_client_secret=- default_role=administrator 2>&1) || { sleep 2 && return 1; }
}

declare_sign_on() {
  # This also revokes the tokens of everybody who logged in by it.
  [ -n "$OIDC_ISSUER" ] || { said inside auth disable "$OIDC_MOUNT" && return; }
  step "let people log in to $INSTANCE by $OIDC_ISSUER"
  CLIENT_SECRET='' CLIENT_CA=''
  retry 60 read_client || fail "the Secret $OIDC_SECRET of $NAMESPACE cannot be read" 'run the same command again'
  there_is auth "$OIDC_MOUNT/" || said inside auth enable "-path=$OIDC_MOUNT" -listing-visibility=unauth oidc
  # First, so that a group is shut out also while the provider is away.
  said inside write "auth/$OIDC_MOUNT/role/administrator" - <<<"$OIDC_ROLE"
  retry "$WAIT_SECONDS" tell_provider && return 0
  say "$REFUSED"
  fail "$INSTANCE gets no description of the login provider $OIDC_ISSUER; everything else in it is set up" \
    "see that the provider runs and that pods reach it by that name, and run the same command again; or remove \`login\` of $INSTANCE until then"
}
