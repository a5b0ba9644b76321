#!/usr/bin/env bash
# Gets the programs that judge network policies, each once for its version, from their Go modules: the controller that is in k3s (kube-router), and cyclonus,
# which knows the specification alone; and the Go modules whose CRDs the API server is given: k3s' Helm controller and Calico's operator.
# `install.sh` gets what is missing; `install.sh where` only prints a folder for each, laid out like /usr.
set -euo pipefail

# k3s' own fork: https://github.com/k3s-io/k3s/blob/v1.34.3%2Bk3s1/go.mod
# renovate: datasource=go depName=github.com/k3s-io/kube-router/v2
kube_router=v2.6.3-k3s1
# renovate: datasource=go depName=github.com/mattfenwick/cyclonus
cyclonus=v0.5.6
# renovate: datasource=go depName=github.com/k3s-io/helm-controller
helm_controller=v0.17.7
# That of Calico's chart (tigeraOperator.version).
# renovate: datasource=go depName=github.com/tigera/operator
operator=v1.42.3

cache=${XDG_CACHE_HOME:-$HOME/.cache}/isthmus-control-plane
kube_router_folder=$cache/kube-router-$kube_router
cyclonus_folder=$cache/cyclonus-$cyclonus
helm_controller_folder=$cache/helm-controller-$helm_controller
operator_folder=$cache/tigera-operator-$operator

case ${1:-} in
  where)
    printf '%s %s\n' kube-router "$kube_router_folder" cyclonus "$cyclonus_folder" \
      helm-controller "$helm_controller_folder" tigera-operator "$operator_folder"
    exit
    ;;
  "") ;;
  *)
    echo "usage: install.sh [where]" >&2
    exit 2
    ;;
esac

mkdir -p "$cache"
exec 9>"$cache/lock"
flock 9

keep() { # keep MODULE@VERSION FOLDER INTO: a folder of the module
  if [ -d "$3" ]; then return; fi
  go mod download "$1"
  rm -rf "$3.new"
  cp -r --no-preserve=mode "$(go env GOMODCACHE)/$1/$2" "$3.new"
  mv "$3.new" "$3"
}
keep "github.com/k3s-io/helm-controller@$helm_controller" pkg/crds/yaml/generated "$helm_controller_folder"
keep "github.com/tigera/operator@$operator" pkg/imports/crds "$operator_folder"

build() { # build MODULE@VERSION PACKAGE FILE: in the module's own folder, as a fork that keeps the name of its original cannot be installed by its path
  if [ -x "$3" ]; then return; fi
  go mod download "$1"
  mkdir -p "$(dirname "$3")"
  (cd "$(go env GOMODCACHE)/$1" && GOFLAGS="-mod=readonly -trimpath" go build -ldflags "-s -w" -o "$3.new" "$2")
  mv "$3.new" "$3"
}
build "github.com/mattfenwick/cyclonus@$cyclonus" ./cmd/cyclonus "$cyclonus_folder/bin/cyclonus"
build "github.com/k3s-io/kube-router/v2@$kube_router" ./cmd/kube-router "$kube_router_folder/bin/kube-router"
