#!/usr/bin/env bash
# Copies a folder into a volume of a stopped app, and compares the checksum of every file.
# It never changes the folder, and never overwrites data in the volume other than its own unfinished copy.
# shellcheck disable=SC2016 # Single-quoted scripts run in the pod.
set -euo pipefail

fail() {
  echo "$*" >&2
  exit 1
}
[ $# -eq 4 ] || fail "usage: move-volume.sh FOLDER NAMESPACE APP VOLUME"
folder=$1 namespace=$2 app=$3 volume=$4
pod=$app-move
[ -d "$folder" ] || fail "$folder is not a folder"
exec 9<"$folder"
flock -n 9 || fail "another copy of $folder is running"

deployment=$(kubectl -n "$namespace" get deployment "$app" -o json)
jq -e '.spec.replicas == 0 and (.status.replicas // 0) == 0' <<<"$deployment" >/dev/null ||
  fail "$app is running: set stopped to true in the stack file, and run pulumi up"

remove_pod() { kubectl -n "$namespace" delete pod "$pod" --ignore-not-found >/dev/null; }
remove_pod
trap remove_pod EXIT
# With the app's user, nodes and all its volumes: a node's own volume is created where its first pod runs.
jq --arg name "$pod" --arg image "@IMAGE@" '.spec.template.spec | [.volumes[] | select(.persistentVolumeClaim)] as $volumes | {
  apiVersion: "v1", kind: "Pod", metadata: {name: $name},
  spec: {affinity, tolerations, securityContext, volumes: $volumes, automountServiceAccountToken: false, terminationGracePeriodSeconds: 1,
    containers: [.containers[0] | {name: "move", image: $image, command: ["sleep", "604800"], securityContext,
      volumeMounts: [$volumes[] | {name, mountPath: "/volumes/\(.name)"}]}]}}' <<<"$deployment" |
  kubectl -n "$namespace" create -f - >/dev/null
kubectl -n "$namespace" wait --for=condition=Ready --timeout=10m "pod/$pod" >/dev/null

there() { kubectl -n "$namespace" exec -i "$pod" -- sh -ec 'cd "$0"; '"$1" "/volumes/$volume"; }
content='find . -mindepth 1 \( -path ./lost+found -o -path "./.isthmus-*" \) -prune -o'
listing="$content -type f -exec sha256sum {} +; $content \\( -type d -o -type l \\) -print"
# Both lists are made alike: GNU's sha256sum escapes backslashes and newlines in names, BusyBox's does not.
sorted() { tr '\0' '\n' | LC_ALL=C sort; }
wanted=$(cd "$folder" && sh -ec "${listing/sha256sum/sha256sum -z}" | sorted)
found=$(there "$listing" </dev/null | sorted)

if [ "$found" != "$wanted" ]; then
  [ -z "$found" ] || there 'test -e .isthmus-moving' </dev/null ||
    fail "the volume $volume already holds other data, and nothing was copied"
  (cd "$folder" && sh -ec "$content -print0" | tar --create --numeric-owner --no-recursion --null --files-from -) |
    there 'touch .isthmus-moving; tar -xf -; sync -f .'
  found=$(there "$listing" </dev/null | sorted)
  diff <(echo "$wanted") <(echo "$found") >&2 || fail "the volume $volume differs from $folder: is its container stopped?"
fi
there 'rm -f .isthmus-moving' </dev/null
echo "the volume $volume equals $folder: $(grep -c . <<<"$wanted" || true) files, folders and links"
