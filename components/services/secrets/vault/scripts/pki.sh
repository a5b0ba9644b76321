# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # parts of a script are joined, and parameters come before: see ../set-up.ts
# A certificate authority inside of Vault. It is never removed: devices trust it.

declare_pki() {
  [ -n "$PKI_DOMAINS" ] || return 0
  step "set up the certificate authority of $INSTANCE"
  there_is secrets "$PKI_MOUNT/" || said inside secrets enable "-path=$PKI_MOUNT" -max-lease-ttl=87600h pki
  # Vault refuses a second issuer of the same name, so a read that failed by chance makes no second root.
  inside read "$PKI_MOUNT/issuer/root" >/dev/null 2>&1 ||
    said inside write "$PKI_MOUNT/root/generate/internal" issuer_name=root "common_name=$PKI_NAME" key_type=ec key_bits=384 ttl=87600h
  said inside write "$PKI_MOUNT/roles/server" "allowed_domains=$PKI_DOMAINS" allow_bare_domains=true allow_subdomains=true \
    allow_localhost=false allow_ip_sans=false client_flag=false ttl=8760h max_ttl=8760h key_type=ec key_bits=256
}
