import type { Blueprint, PlannedNode } from '../blueprint.ts'
import type { DeployFile } from '../deploy-data.ts'

/**
 * The script that makes a cluster of the started nodes. `redis-cli --cluster create` would deal the slots evenly and choose the replicas,
 * and refuses to run twice.
 * @param addressOf a node's `host:port`, as a word of the shell
 */
export function createScript({ server }: Blueprint, nodes: readonly PlannedNode[], addressOf: (node: PlannedNode) => string): DeployFile {
  const primaries = nodes.filter(({ primaryIndex }) => primaryIndex === undefined)
  const replicas = nodes.filter(({ primaryIndex }) => primaryIndex !== undefined)
  const text = `#!/bin/sh
# Makes a cluster of the running nodes. It can run again at any time: a cluster that exists keeps its slots.
set -eu
[ -z "\${REDIS_PASSWORD:-}" ] || export REDISCLI_AUTH="$REDIS_PASSWORD"

NODES="${nodes.map(addressOf).join(' ')}"
FIRST="${addressOf(nodes[0]!)}"
NEW_REPLICAS=

${functions(`${server}-cli`)}
for node in $NODES; do wait_for "$node answers" answers "$node"; done

if all_alone; then
${primaries.map((node) => `  serve "${addressOf(node)}" ${node.index + 1} ${node.slotRanges.map(([first, last]) => `${first}-${last}`).join(' ')}`).join('\n')}
fi

for node in $NODES; do meet "$node"; done
for node in $NODES; do wait_for "$node knows all nodes" knows "$node" ${nodes.length}; done
${replicas.map((node) => `follow "${addressOf(node)}" "${addressOf(nodes[node.primaryIndex!]!)}"\n`).join('')}for node in $NODES; do
  for id in $NEW_REPLICAS; do wait_for "$node knows all replicas" knows_replica "$node" "$id"; done
  wait_for "$node is ok" is_ok "$node"
done
echo "The cluster is ready at $FIRST."
`
  return { path: 'create-cluster.sh', text, isExecutable: true }
}

function functions(cli: string): string {
  return `ask() { at=$1; shift; ${cli} -h "\${at%:*}" -p "\${at##*:}" "$@"; }
info() { ask "$1" cluster info | tr -d '\\r' | sed -n "s/^$2://p"; }
answers() { [ "$(ask "$1" ping 2>/dev/null)" = PONG ]; }
knows() { [ "$(ask "$1" cluster nodes | grep -cv 'handshake\\|^$')" -ge "$2" ]; }
knows_replica() { ask "$1" cluster nodes | grep -q "^$2 .*slave"; }
is_ok() { [ "$(info "$1" cluster_state)" = ok ]; }
all_alone() { for each in $NODES; do [ "$(info "$each" cluster_known_nodes)" = 1 ] || return 1; done; }

must() {
  reply=$(ask "$@")
  [ "$reply" = OK ] || { echo "$1 replied to $2 $3: $reply" >&2; exit 1; }
}

wait_for() {
  what=$1; shift; tries=0
  until "$@"; do
    tries=$((tries + 1))
    [ "$tries" -lt 600 ] || { echo "Gave up waiting until $what." >&2; exit 1; }
    sleep 0.5
  done
}

# serve NODE EPOCH RANGE...
serve() {
  node=$1; epoch=$2; shift 2
  [ "$(info "$node" cluster_my_epoch)" != 0 ] || must "$node" cluster set-config-epoch "$epoch"
  [ "$(info "$node" cluster_slots_assigned)" != 0 ] || must "$node" cluster addslots $(for range in "$@"; do seq "\${range%-*}" "\${range#*-}"; done)
}

# CLUSTER MEET takes no host names.
meet() {
  [ "$1" != "$FIRST" ] || return 0
  host=\${FIRST%:*}
  case $host in *[!0-9.]*) host=$(getent hosts "$host" | awk '{ print $1; exit }') ;; esac
  must "$1" cluster meet "$host" "\${FIRST##*:}"
}

# follow NODE PRIMARY. A node that has slots or a primary stays as it is.
follow() {
  ask "$1" cluster nodes | awk '$3 ~ /myself/ && $3 ~ /master/ && NF == 8 { found = 1 } END { exit !found }' || return 0
  must "$1" cluster replicate "$(ask "$2" cluster nodes | awk '$3 ~ /myself/ { print ($4 == "-" ? $1 : $4) }')"
  NEW_REPLICAS="$NEW_REPLICAS $(ask "$1" cluster myid)"
}
`
}
