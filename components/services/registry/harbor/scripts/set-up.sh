#!/usr/bin/env bash
# shellcheck disable=SC2034,SC2154 # parts of a script are joined, and parameters come before: see ../set-up.ts
# Makes in Harbor what is declared, on any k3s server: projects, caches of other registries, robot accounts and when it cleans up. Nothing is taken away but robots of ours,
# and what people set of other things is left as it is. Its API: https://github.com/goharbor/harbor/blob/v2.15.1/api/v2.0/swagger.yaml
require_api
# It waits long, and changes nothing of this host.
ISTHMUS_LOCK=/run/isthmus.$INSTANCE.lock
lock

# What core runs for us, which has the password and the address in its environment.
# shellcheck disable=SC2016 # the shell in the pod reads it
CALL='exec curl -sS --max-time 60 ${INTERNAL_TLS_TRUST_CA_PATH:+--cacert "$INTERNAL_TLS_TRUST_CA_PATH"} -u "admin:$HARBOR_ADMIN_PASSWORD" -H "Content-Type: application/json" -X "$1" --data-binary @- -w "\n%{http_code}" "$CORE_LOCAL_URL/api/v2.0/$2"'

# ask METHOD PATH [BODY]: what Harbor answers, into STATUS and ANSWER. kubectl alone waits for ever for a node that is gone.
ask() {
  STATUS=000
  ANSWER=$(printf %s "${3-}" | timeout -k 5 90 k3s kubectl --kubeconfig "$K3S_ETC/k3s.yaml" -n "$NAMESPACE" \
    exec -i "deployment/$INSTANCE-core" -c core -- sh -c "$CALL" curl "$1" "$2" 2>&1 9>&-) || return 1
  STATUS=${ANSWER##*$'\n'} ANSWER=${ANSWER%$'\n'*}
}

# made "what" METHOD PATH [BODY]: fails, and says why, where Harbor does not do it.
made() {
  local what=$1
  shift
  ask "$@" && [[ $STATUS == 20[01] ]] && return 0
  say "$what: $STATUS $ANSWER"
  return 1
}
must() { made "$@" || fail "Harbor refused $1" 'the line above names the cause; fix it and run the same command again'; }

# leaf PATH: of the last answer; nothing where it is not there.
leaf() {
  local path value
  while IFS=$'\t' read -r path value; do [ "$path" != "$1" ] || printf %s "$value"; done < <(json_leaves <<<"$ANSWER")
}

lets_in() { ask GET users/current && [ "$STATUS" = 200 ]; }
step "wait until $INSTANCE answers"
retry "$WAIT_SECONDS" lets_in || {
  say "$STATUS $ANSWER"
  [ "$STATUS" != 401 ] || fail "$INSTANCE does not let its administrator in: he has another password than $KEYS_SECRET says" \
    "give him that one, or log in and set it: k3s kubectl -n $NAMESPACE get secret $KEYS_SECRET -o go-template='{{.data.HARBOR_ADMIN_PASSWORD | base64decode}}'"
  fail "$INSTANCE does not answer" "see why: k3s kubectl -n $NAMESPACE logs deployment/$INSTANCE-core; then run the same command again"
}

# project NAME PUBLIC BYTES RULES [REGISTRY]: as it is declared, whether it is there or not. Without rules every image stays.
project() {
  local name=$1 settings id kept policy quota registry
  settings="\"metadata\":{\"public\":\"$2\"}"
  must "to look for the project $name" GET "projects?q=name%3D$name"
  if [ -z "$(leaf 0.project_id)" ]; then
    made "the project $name" POST projects "{\"project_name\":\"$name\",$settings,\"storage_limit\":$3${5:+,\"registry_id\":$5}}" || return 1
    must "to look for the project $name" GET "projects?q=name%3D$name"
  fi
  id=$(leaf 0.project_id) kept=$(leaf 0.metadata.retention_id) registry=$(leaf 0.registry_id)
  if [ "${registry:-0}" != "${5:-0}" ]; then
    say "the project $name was made otherwise, and cannot become ${5:+a cache}${5:-one of its own}: delete it in Harbor, or rename it"
    return 1
  fi
  must "settings of $name" PUT "projects/$id" "{$settings}"
  must "to look for the quota of $name" GET "quotas?reference=project&reference_id=$id"
  quota=$(leaf 0.id)
  [ -z "$quota" ] || must "a quota of $name" PUT "quotas/$quota" "{\"hard\":{\"storage\":$3}}"
  policy="\"algorithm\":\"or\",\"rules\":$4,\"trigger\":{\"kind\":\"Schedule\",\"settings\":{\"cron\":\"$CLEAN_UP\"}},\"scope\":{\"level\":\"project\",\"ref\":$id}"
  case "$kept/$4" in
    '/[]') ;;
    */'[]') must "to keep all images of $name" DELETE "retentions/$kept" ;;
    /*) must "what $name keeps" POST retentions "{$policy}" ;;
    *) must "what $name keeps" PUT "retentions/$kept" "{\"id\":$kept,$policy}" ;;
  esac
}

# robot NAME PERMISSIONS: Harbor makes up a password of its own first.
robot() {
  local name=$1 id rest
  rest="\"level\":\"system\",\"description\":\"$MARK\",\"disable\":false,\"duration\":-1,\"permissions\":$2"
  must "to look for the robot $name" GET "robots?q=name%3D$name"
  id=$(leaf 0.id)
  if [ -n "$id" ]; then
    must "rights of the robot $name" PUT "robots/$id" "{\"name\":\"$(leaf 0.name)\",$rest}"
  else
    must "the robot $name" POST robots "{\"name\":\"$name\",$rest}"
    id=$(leaf id)
  fi
  must "a password of the robot $name" PATCH "robots/$id" "{\"secret\":\"${PASSWORDS[$name]}\"}"
}

# Those with our mark that are not declared any more.
dismiss() {
  local path value declared=' ' at
  local -A ids=() names=()
  for ((at = 0; at < ${#ROBOTS[@]}; at += 2)); do declared+="${ROBOTS[at]} "; done
  must 'to list robots' GET "robots?q=description%3D$MARK&page_size=100"
  while IFS=$'\t' read -r path value; do
    case $path in *.*.*) ;; *.id) ids[${path%.id}]=$value ;; *.name) names[${path%.name}]=${value#*'$'} ;; esac
  done < <(json_leaves <<<"$ANSWER")
  for at in "${!ids[@]}"; do
    [[ $declared != *" ${names[$at]} "* ]] || continue
    say "the robot ${names[$at]} is not declared any more"
    must "to remove ${names[$at]}" DELETE "robots/${ids[$at]}"
  done
}

declare -A PASSWORDS=()
read_passwords() {
  local said path value
  said=$(kube -n "$NAMESPACE" get secret "$ROBOTS_SECRET" -o json 2>&1) || return 1
  while IFS=$'\t' read -r path value; do
    [[ $path == data.* ]] || continue
    value=$(base64 -d <<<"$value")
    PASSWORDS[${path#data.}]=$value
    ISTHMUS_SECRET_VALUES+=("$value")
  done < <(json_leaves <<<"$said")
}

# Needs nothing of the source, which may be lost. The policy is disabled, as Harbor deletes none that is running.
stop_following() {
  local id running
  must 'to look for its replication' GET "replication/policies?q=name%3D$SOURCE"
  id=$(leaf 0.id)
  [ -n "$id" ] || return 0
  must 'to disable its replication' PUT "replication/policies/$id" \
    "{\"name\":\"$SOURCE\",\"enabled\":false,\"trigger\":{\"type\":\"manual\"},\"src_registry\":{\"id\":$(leaf 0.src_registry.id)}}"
  must 'to look for a running replication' GET "replication/executions?policy_id=$id&status=InProgress"
  running=$(leaf 0.id)
  [ -z "$running" ] || must 'to stop the running replication' PUT "replication/executions/$running"
}

# upsert COLLECTION CREATE UPDATE: the entry that is named $SOURCE.
upsert() {
  must "to list $1" GET "$1?q=name%3D$SOURCE"
  if [ -z "$(leaf 0.id)" ]; then made "$SOURCE" POST "$1" "$2"; else made "$SOURCE" PUT "$1/$(leaf 0.id)" "$3"; fi
}

follow() {
  local policy
  ANSWER=$(kube -n "$NAMESPACE" get secret "$SOURCE_SECRET" --ignore-not-found -o json) || return 1
  if [ -z "$ANSWER" ]; then
    say 'nothing is copied until the other site is linked'
    return 0
  fi
  upsert registries "$(leaf data.create | base64 -d)" "$(leaf data.update | base64 -d)" || return 1
  must 'to list registries' GET "registries?q=name%3D$SOURCE"
  policy="{\"src_registry\":{\"id\":$(leaf 0.id)},${POLICY#'{'}"
  upsert replication/policies "$policy" "$policy"
}

# Before any robot may push: a copy would overwrite what it pushed.
[ -n "$POLICY" ] || stop_following

step "make projects of $INSTANCE"
for ((at = 0; at < ${#PROJECTS[@]}; at += 4)); do
  project "${PROJECTS[@]:at:4}" || fail "the project ${PROJECTS[at]} is not as it is declared" 'the line above names the cause'
done

step "make robots of $INSTANCE"
retry 60 read_passwords || fail "the Secret $ROBOTS_SECRET of $NAMESPACE cannot be read" 'run the same command again'
for ((at = 0; at < ${#ROBOTS[@]}; at += 2)); do robot "${ROBOTS[at]}" "${ROBOTS[at + 1]}"; done
dismiss
must 'when to clean up' PUT system/gc/schedule "{\"schedule\":{\"type\":\"Custom\",\"cron\":\"$COLLECT\"},\"parameters\":{\"delete_untagged\":false,\"workers\":1}}"

# cache REGISTRY TYPE URL PUBLIC RULES: Harbor asks the registry first whether it is well. One that is there keeps the login that a person gave it.
cache() {
  must "to look for the registry $1" GET "registries?q=name%3D$1"
  if [ -z "$(leaf 0.id)" ]; then
    made "the registry $1" POST registries "{\"name\":\"$1\",\"type\":\"$2\",\"url\":\"$3\",\"insecure\":false}" || return 1
    must "to look for the registry $1" GET "registries?q=name%3D$1"
  fi
  project "$1" "$4" -1 "$5" "$(leaf 0.id)"
}

# Last, and each for itself: one that does not answer today keeps nothing else from being made.
step "make caches of $INSTANCE"
failed=''
for ((at = 0; at < ${#CACHES[@]}; at += 5)); do cache "${CACHES[@]:at:5}" || failed+=" ${CACHES[at]}"; done
if [ -n "$POLICY" ]; then
  step "set up replication to $INSTANCE"
  follow || fail "$INSTANCE cannot follow the other site" 'the line above says why; run the same command again once the Harbor there answers'
fi
[ -z "$failed" ] || fail "there is no cache of$failed" 'the lines above say why; run the same command again once the site has internet and they answer'
