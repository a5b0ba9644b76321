#!/usr/bin/env bash
# shellcheck disable=SC2034,SC2153,SC2154 # parts of a script are joined, and parameters come before: see scripts.ts
# Has the controller on this host carry the fleet's network, and lets in exactly the fleet's machines. Whom people let in stays.
# https://docs.zerotier.com/service/v1#tag/controller
OURS=isthmus/

# Takes up the stated network, or the one that is called as ours, or makes it.
find_network() {
  local one
  if [ -n "$NETWORK" ]; then
    [ "${NETWORK:0:10}" = "$ID" ] || fail "network $NETWORK is that of the controller ${NETWORK:0:10}, and the one on $NODE is $ID" \
      "leave out overlay.controller, or overlay.network: then this controller makes one; to bring a controller here, see docs/guide/overlay.md"
    api GET "controller/network/$NETWORK" >/dev/null 2>&1 || fail "the controller on $NODE has no network $NETWORK" 'correct overlay.network in Pulumi.yaml, or leave it out'
    return 0
  fi
  for one in $(api GET controller/network | { grep -oE '[0-9a-f]{16}' || true; }); do
    if [ "$(api GET "controller/network/$one" | json name)" = isthmus ]; then NETWORK=$one; fi
  done
  if [ -z "$NETWORK" ]; then
    step 'make the network'
    NETWORK=$(api POST controller/network "$SETTINGS" | json id)
  fi
}

declare -A WANTED=() PLACES=() TAKEN=()
for line in ${MEMBERS[@]+"${MEMBERS[@]}"}; do
  read -r id address place <<<"$line"
  WANTED[$id]=$address PLACES[$place]=$id
done

# Whether a place in the fleet is gone, or another machine has it now. One whose site has not told its machine yet is neither.
is_gone() {
  local one
  if [ -n "${PLACES[$1]:-}" ]; then return 0; fi
  for one in ${FLEET[@]+"${FLEET[@]}"}; do if [ "$one" = "$1" ]; then return 1; fi; done
}

# Sets GONE, and TAKEN: addresses that people gave to others.
GONE=()
look_around() {
  local id found name address
  for id in $(api GET "controller/network/$NETWORK/member" | { grep -oE '"[0-9a-f]{10}"' || true; } | tr -d '"'); do
    if [ -n "${WANTED[$id]:-}" ]; then continue; fi
    found=$(api GET "controller/network/$NETWORK/member/$id" | tr -d '[:space:]')
    name=$(json name <<<"$found")
    if [ "$(json authorized <<<"$found")" != true ]; then continue; fi
    if [ "${name#"$OURS"}" != "$name" ]; then
      if is_gone "${name#"$OURS"}"; then GONE+=("$id"); fi
      continue
    fi
    for address in $({ grep -oE '"ipAssignments":\[[^]]*' || true; } <<<"$found" | { grep -oE '[0-9]+(\.[0-9]+){3}' || true; }); do
      TAKEN[$address]="$id${name:+ ($name)}"
    done
  done
}

let_in() {
  local place id address bridges
  for place in ${PLACES[@]+"${!PLACES[@]}"}; do
    address=${WANTED[${PLACES[$place]}]}
    [ -z "${TAKEN[$address]:-}" ] || fail "$address is taken on the overlay by member ${TAKEN[$address]}, whom a person let in" \
      "set nodes.${place#*/}.overlay to another address, or give that member another one at the controller on $NODE"
  done
  for id in ${GONE[@]+"${GONE[@]}"}; do
    say "member $id has left the fleet"
    api POST "controller/network/$NETWORK/member/$id" '{"authorized":false,"ipAssignments":[]}' >/dev/null
  done
  for place in ${PLACES[@]+"${!PLACES[@]}"}; do
    id=${PLACES[$place]} bridges=false
    if [[ " $BRIDGES " == *" $place "* ]]; then bridges=true; fi
    api POST "controller/network/$NETWORK/member/$id" \
      "{\"authorized\":true,\"activeBridge\":$bridges,\"noAutoAssignIps\":true,\"ipAssignments\":[\"${WANTED[$id]}\"],\"name\":\"$OURS$place\"}" >/dev/null
  done
}

lock
need curl systemctl
# It would leave out the last ones without a word: ZT_MAX_NETWORK_RULES in include/ZeroTierOne.h.
rules=$({ grep -oE '"type":"(MATCH|ACTION)_' || true; } <<<"$SETTINGS" | wc -l)
[ "$rules" -le 1024 ] || fail "the ports on the overlay need $rules entries of flow rules, and a controller takes 1024" 'offer fewer ports on the overlay: reach.network of services'
# It would make a new network, and every machine would leave the one that phones and laptops are in.
if [ -e "$MOVED" ]; then
  read -r _ site node <"$MOVED"
  fail "the controller has moved from $NODE to $node" "set overlay.controller in Pulumi.yaml to { site: $site, node: $node }"
fi
start_controller
find_network
look_around
step "let in ${#PLACES[@]} machines"
let_in
api POST "controller/network/$NETWORK" "$SETTINGS" >/dev/null
printf 'network=%s\n' "$NETWORK"
