# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # parts of a script are joined, and parameters come before: see ../set-up.ts
# Waits until the servers are open: the container beside each opens it, with the key from the Secret.

# The kubelet lays a new Secret into a pod when it looks at it next, a minute later or when the pod is changed:
# https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/#mounted-configmaps-are-updated-automatically
CLOSED=()
all_open() {
  local server empty=0
  CLOSED=()
  for server in "${SERVERS[@]}"; do
    if look "$server" && [ "${STATE[initialized]}" = false ]; then empty=$((empty + 1)); fi
    if [ "${STATE[sealed]-true}" = true ]; then CLOSED+=("$server"); fi
  done
  # Known only once each has answered, which may be a while after a start.
  [ "$empty" -lt "${#SERVERS[@]}" ] ||
    fail 'its servers have no data any more, and there is a key for what they had' \
      "to begin anew, and then restore a snapshot if you have one: k3s kubectl -n $NAMESPACE delete secret $KEYS_SECRET, and run the same command again; the key stays in the stack's outputs"
  [ "${#CLOSED[@]}" -eq 0 ]
}
most_open() { all_open || [ $((${#CLOSED[@]} * 2)) -lt "${#SERVERS[@]}" ]; }
opened() {
  all_open && return 0
  kube -n "$NAMESPACE" annotate pods "${SERVERS[@]}" --overwrite "isthmus/looked-at=$(date +%s)" >/dev/null 2>&1 || true
  retry "$WAIT_SECONDS" most_open ||
    fail "${CLOSED[*]} did not open: without a majority Vault answers nothing" \
      "on a server: k3s kubectl -n $NAMESPACE logs ${CLOSED[0]} -c keeper says why. If the key is refused, the Secret $KEYS_SECRET has that of another Vault: \`pulumi stack output unsealKeys --show-secrets\` has all that this site ever had. Then run the same command again"
  retry 30 all_open || say "${CLOSED[*]} did not open yet; the others are enough"
}
