#!/usr/bin/env bash
# Checks the workflows: actionlint reads them as GitHub does, zizmor looks for what somebody could abuse. Gets both, each once for its version.
set -euo pipefail

# renovate: datasource=go depName=github.com/rhysd/actionlint
actionlint=v1.7.12
# renovate: datasource=pypi depName=zizmor
zizmor=1.33.1

cache=${XDG_CACHE_HOME:-$HOME/.cache}/isthmus-workflows
mkdir -p "$cache"
exec 9>"$cache/lock"
flock 9
if [ ! -x "$cache/$actionlint/actionlint" ]; then
    GOBIN="$cache/$actionlint" GOFLAGS=-trimpath go install "github.com/rhysd/actionlint/cmd/actionlint@$actionlint"
fi
if [ ! -x "$cache/$zizmor/bin/zizmor" ]; then
    rm -rf "${cache:?}/$zizmor"
    python3 -m pip install --quiet --no-deps --root-user-action=ignore --target "$cache/$zizmor" "zizmor==$zizmor"
fi
flock -u 9

"$cache/$actionlint/actionlint"
"$cache/$zizmor/bin/zizmor" --offline --quiet .github/workflows .github/actions
