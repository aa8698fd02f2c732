#!/usr/bin/env bash
# Installs Kubernetes' control plane, kubectl and etcd from conda-forge into .cache/servers/kubernetes, or into $SLOTSCOPE_SERVERS. Needs micromamba, and no root.
set -euo pipefail
cd "$(dirname "$0")/../../.."
servers=${SLOTSCOPE_SERVERS:-.cache/servers}
mkdir -p "$servers"
prefix=$(cd "$servers" && pwd)/kubernetes

is_installed() {
  for program in etcd kube-apiserver kube-controller-manager kube-scheduler kubectl; do [ -x "$prefix/bin/$program" ] || return 1; done
}

if ! is_installed; then
  if ! command -v micromamba >/dev/null; then
    echo "micromamba is missing, so Kubernetes is not installed." >&2
    exit 1
  fi
  rm -rf "$prefix"
  micromamba create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge kubernetes-server=1.34 kubernetes-client=1.34 etcd >/dev/null
fi
"$prefix/bin/kube-apiserver" --version
