#!/usr/bin/env bash
# test/tools/support/newer-servers.sh [KIND...]: puts real servers newer than this Debian's into .cache/servers, or into $SLOTSCOPE_SERVERS.
# Kinds: valkey-9 valkey-8 redis-8; all of them when none is named. Each takes about 60 MB and brings its own libraries.
# Nothing is installed: the packages of newer Debian suites are only unpacked, and apt's own lists stay as they are. Needs root.
set -euo pipefail
cd "$(dirname "$0")/../../.."
servers=${SLOTSCOPE_SERVERS:-.cache/servers}
mkdir -p "$servers/bin"
servers=$(cd "$servers" && pwd -P)
[ $# -gt 0 ] || set -- valkey-9 valkey-8 redis-8

sources=/etc/apt/sources.list.d/debian.sources
if [ ! -f "$sources" ]; then
  echo "$sources is missing: this works on Debian 12 and later only." >&2
  exit 1
fi

# Fills the array `apt` with apt-get for one suite, with lists, status and cache of its own.
use_suite() {
  local own=$servers/apt-$1
  mkdir -p "$own/lists/partial" "$own/cache/archives/partial"
  : >"$own/status"
  # The first paragraph is the main archive; the others are its updates, which other suites may not have.
  awk 'BEGIN { RS = "" } NR == 1' "$sources" | sed "s/^Suites:.*/Suites: $1/" >"$own/debian.sources"
  apt=(apt-get -qq -o APT::Sandbox::User=root -o Dir::Etc::sourcelist="$own/debian.sources" -o Dir::Etc::sourceparts=-
    -o Dir::State::lists="$own/lists" -o Dir::State::status="$own/status" -o Dir::Cache="$own/cache")
  archives=$own/cache/archives
}

# A program that finds its own libraries first, whatever the machine has.
write_launcher() {
  local root=$1 program=$2 launcher=$3 machine
  machine=$(uname -m)
  local loader
  loader=$(find "$root" -name 'ld-linux*.so.*' | head -n 1)
  printf '#!/bin/sh\nexec "%s" --library-path "%s" "%s" "$@"\n' "$loader" "$root/usr/lib/$machine-linux-gnu" "$root/usr/bin/$program" >"$launcher.new"
  chmod +x "$launcher.new"
  mv "$launcher.new" "$launcher"
}

for kind in "$@"; do
  case $kind in
    valkey-9) suite=sid program=valkey ;;
    valkey-8) suite=trixie program=valkey ;;
    redis-8) suite=trixie program=redis ;;
    *) echo "Unknown kind: $kind. There are valkey-9, valkey-8 and redis-8." >&2; exit 2 ;;
  esac
  if ! "$servers/bin/$kind-server" --version >/dev/null 2>&1; then
    use_suite "$suite"
    "${apt[@]}" update
    "${apt[@]}" install --no-install-recommends --yes --download-only "$program-server" "$program-tools" >/dev/null
    rm -rf "${servers:?}/$kind"
    mkdir "$servers/$kind"
    for package in "$archives"/*.deb; do dpkg -x "$package" "$servers/$kind"; done
    rm -f "$archives"/*.deb
  fi
  for tool in server cli benchmark check-aof check-rdb; do
    write_launcher "$servers/$kind" "$program-$tool" "$servers/bin/$kind-$tool"
  done
  "$servers/bin/$kind-server" --version
done
