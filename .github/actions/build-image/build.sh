#!/usr/bin/env bash
# Builds and pushes an image. Its inputs are described in action.yml.
set -euo pipefail

if [ "$(id -u)" = 0 ]; then
    echo "A Containerfile's commands would run as this machine's root: let the runner run as another user." >&2
    exit 1
fi

# Names on GitHub may have capitals, those of images may not.
image=${REPOSITORY,,}:$TAG
list=localhost/isthmus-build-$$
scratch=$(mktemp -d)
trap 'podman manifest rm "$list" >/dev/null 2>&1 || true; rm -rf "$scratch"' EXIT

# The password is on no command line, in no build's environment, and not on the runner afterwards.
export REGISTRY_AUTH_FILE=$scratch/auth.json
export -n REGISTRY_PASSWORD
podman login --username "$REGISTRY_USER" --password-stdin "${image%%/*}" <<<"$REGISTRY_PASSWORD"

podman manifest create "$list" >/dev/null
# No cache: Podman 4.3 takes a layer of one platform for the next, and the list then lacks one of them.
for platform in ${PLATFORMS//,/ }; do
    podman build --layers=false --platform "$platform" --manifest "$list" "$CONTEXT"
done
podman manifest push --all --digestfile "$scratch/digest" "$list" "docker://$image"
echo "image=$image@$(cat "$scratch/digest")" | tee -a "$GITHUB_OUTPUT"
