#!/usr/bin/env bash
# Installs Python with redis-py from conda-forge into .cache/servers, or into $SLOTSCOPE_SERVERS. Debian's redis-py is too old to name itself.
set -euo pipefail
cd "$(dirname "$0")/../../.."
servers=${SLOTSCOPE_SERVERS:-.cache/servers}
mkdir -p "$servers/bin"
servers=$(cd "$servers" && pwd)
if ! "$servers/bin/python" -c 'import redis' 2>/dev/null; then
  rm -rf "${servers:?}/python"
  micromamba create --quiet --yes --prefix "$servers/python" --override-channels --channel conda-forge python=3.13 'redis-py>=6' >/dev/null
  ln -sfn ../python/bin/python "$servers/bin/python"
fi
"$servers/bin/python" -c 'import redis; print("redis-py", redis.__version__)'
