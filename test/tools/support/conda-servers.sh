#!/usr/bin/env bash
# test/tools/support/conda-servers.sh [KIND...]: installs servers from conda-forge into .cache/servers, or into $SLOTSCOPE_SERVERS.
# Kinds: redis-6.2 redis-7.2 redis-7.4 redis-8.6 redis-8.8 valkey-9.0; all of them when none is named. Needs micromamba, and no root.
set -euo pipefail
cd "$(dirname "$0")/../../.."
servers=${SLOTSCOPE_SERVERS:-.cache/servers}
mkdir -p "$servers/bin"
servers=$(cd "$servers" && pwd)
[ $# -gt 0 ] || set -- redis-6.2 redis-7.2 redis-7.4 redis-8.6 redis-8.8 valkey-9.0

if ! command -v micromamba >/dev/null; then
  echo "micromamba is missing, so these servers are not installed: $*" >&2
  exit 1
fi

for kind in "$@"; do
  if [[ ! $kind =~ ^(redis|valkey)-([0-9]+\.[0-9]+)$ ]]; then
    echo "Unknown kind: $kind. Name one like redis-8.8 or valkey-9.0." >&2
    exit 2
  fi
  program=${BASH_REMATCH[1]} version=${BASH_REMATCH[2]}
  if ! "$servers/bin/$kind-server" --version >/dev/null 2>&1; then
    rm -rf "${servers:?}/$kind"
    micromamba create --quiet --yes --prefix "$servers/$kind" --override-channels --channel conda-forge "$program-server=$version" >/dev/null
    ln -sfn "../$kind/bin/$program-server" "$servers/bin/$kind-server"
    ln -sfn "../$kind/bin/$program-cli" "$servers/bin/$kind-cli"
  fi
  "$servers/bin/$kind-server" --version
done
