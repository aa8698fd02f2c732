import type { DeployFile } from '../deploy-data.ts'
import type { Deployment } from '../deployment.ts'
import type { AddressOf } from '../placement.ts'
import { clusterScript } from './script.ts'

/*
 * A replica copies whatever answers at its primary's address, even a node that has lost its keys. So no node sends a copy until it has its place
 * in the cluster. A node without keys also first lets a running replica take over.
 */

/** The largest value of repl-diskless-sync-delay. Unlike an ACL rule, a delay needs no user in the configuration, which would rule out an aclfile. */
export const HELD_SYNC_SECONDS = 2_147_483_647

export function allowSyncsScript(): DeployFile {
  return clusterScript('allow-syncs.sh', 'allow-syncs.sh SERVER CONF [OPTION VALUE...]: runs beside the server, and ends the delay of full syncs when the node has its place.\nUntil then it may be an empty node at the address of a lost primary, and a replica that copied it would lose its keys.', `self=$(own_address "$@")

has_place() {
  if is_replica "$self"; then [ "$(field "$self" master_link_status info replication)" = up ]; return; fi
  serves_slots "$self" || ask "$self" cluster nodes | awk '$3 ~ /myself/ { id = $1 } { followed[$4] } END { exit !(id != "" && id in followed) }'
}

allow() {
  delay=$(ask "$self" config get repl-diskless-sync-delay | sed -n 2p)
  [ -n "$delay" ] || return 1
  [ "$delay" = ${HELD_SYNC_SECONDS} ] || return 0
  # CONFIG REWRITE may have saved the long delay.
  usual=$(setting repl-diskless-sync-delay "$1" "$2" | grep -vx ${HELD_SYNC_SECONDS}) || :
  [ "$(ask "$self" config set repl-diskless-sync-delay "\${usual:-0}")" = OK ]
}

rounds=0
until has_place && allow "$@"; do
  # SERVER_PID ends early if the server runs as a daemon.
  kill -0 "$SERVER_PID" 2>/dev/null || within 30 is_live "$self" || exit 0
  rounds=$((rounds + 1))
  if [ "$rounds" -lt 200 ]; then sleep 0.5; else sleep 3; fi
done
`)
}

/** For a node whose nodes.conf is at `$STATE`, in a script that has the server's command line. */
const REFUSE_WITHOUT_KEYS = `folder=\${STATE%/*} aof=$(setting appendfilename "$@")
has_aof() { is_there "$folder"/*/*.manifest "$folder/\${aof:-appendonly.aof}"; }
refuse() { fail "The node in $folder has $1, and replicas would copy that. Restore its files, or move all of them away to let a replica take over."; }
[ -s "$STATE" ] || [ "$(setting appendonly "$@")" != yes ] || ! has_aof || refuse 'keys but no nodes.conf. It would claim their slots with keys that may be old'
# With its id and its slots, this node would be followed whatever keys it has.
if [ -s "$STATE" ] && [ "$(setting appendonly "$@")" = yes ] && awk '$3 ~ /myself/ && NF > 8 { found = 1 } END { exit !found }' "$STATE"; then
  has_aof || refuse 'no append-only file. It would start as an empty primary'
  ! has_stale_aof "$folder" || refuse 'not finished its append-only file after a sync. It would start as a primary with older keys'
else
  # No server reads this file again, and this node gets its keys from a primary.
  rm -f "$folder"/*/temp-*.incr
fi
`

export const BEFORE_START_PURPOSE = 'Keeps a node that comes back from replacing good keys with wrong ones, or with none.'

/** Ends the script if the node at `$STATE` has its keys on disk. */
export function exitWithKeys({ isPersistent }: Deployment): string {
  return `${REFUSE_WITHOUT_KEYS}${isPersistent ? '[ ! -s "$STATE" ] || exit 0\n' : ''}`
}

const BEST_OF = `# best_of NODE...: the replica that got furthest. A restart resets the offset, and then the number of keys decides.
best_of() (
  for node in "$@"; do
    offset=$(field "$node" slave_repl_offset info replication)
    echo "\${offset:-0} $(ask "$node" dbsize) $node"
  done | awk 'NR == 1 || $1 + 0 > offset || ($1 + 0 == offset && $2 + 0 > keys) { offset = $1 + 0; keys = $2 + 0; best = $NF } END { print best }'
)
`

/** A replica that has restarted never stands for election by itself, because it cannot tell how old its keys are. */
export const REPLACE_LOST_PRIMARY = `${BEST_OF}
# replace_lost_primary IDS NODE...: if these nodes follow a primary that is gone and has none of the IDS of all nodes, one takes over.
replace_lost_primary() (
  ids=$1; shift
  lost='' orphans=''
  for node in "$@"; do
    primary=$(primary_of "$node")
    case "- $ids" in *"$primary"*) continue ;; esac
    [ "$primary" = "\${lost:-$primary}" ] && ask "$node" cluster nodes | grep -Eq "^$primary [^ ]* [^ ]*(noaddr|fail).*connected [0-9]" || continue
    lost=$primary orphans="$orphans $node"
  done
  [ -n "$lost" ] || exit 1
  best=$(best_of $orphans)
  echo "The primary $lost has lost its files. $best takes over."
  ask "$best" cluster failover force >/dev/null
  # Too few primaries may be left to vote.
  within 6 serves_slots "$best" || ask "$best" cluster failover takeover >/dev/null
  within 6 serves_slots "$best"
)
`

/** For nodes with fixed addresses. */
export function beforeStartScript(deployment: Deployment, addressOf: AddressOf): DeployFile {
  const shards = Map.groupBy(deployment.nodes, ({ index, primaryIndex }) => primaryIndex ?? index)
  const shardLines = [...shards.values()].map((nodes) => nodes.map((node) => `${addressOf(node)} `).join(''))
  return clusterScript('before-start.sh', `before-start.sh SERVER CONF [OPTION VALUE...]\n${BEFORE_START_PURPOSE}`, `SELF=$(own_address "$@")
HOST=\${SELF%:*} PORT=\${SELF##*:}
dir=$(setting dir "$@")
STATE=\${dir:-.}/nodes.conf

# The server will say that its port is taken.
! is_live "$HOST:$PORT" || exit 0

${exitWithKeys(deployment)}
${BEST_OF}
is_orphan() (state=$(ask "$1" info) && has "$state" "master_host:$HOST" && has "$state" "master_port:$PORT" && has "$state" 'db[0-9]*:keys=.*')
SHARDS="${shardLines.join('\n')}"
orphans() { for node in $(echo "$SHARDS" | grep ":$PORT "); do ! is_orphan "$node" || echo "$node"; done; }
has_no_orphans() {
  waiting=$(orphans)
  [ -n "$waiting" ] || return 0
  best=$(best_of $waiting)
  ask "$best" cluster failover force >/dev/null
  within 6 serves_slots "$best" && sleep 1
  return 1
}

# This node has no keys, so a replica that waits for it takes over first. With a new id it may start anyway, since it then sends no copy.
[ -s "$STATE" ] || { within 10 has_no_orphans || :; exit 0; }
wait_for "a replica with the keys of $HOST:$PORT has taken over. If most primaries are down, start them, or run CLUSTER FAILOVER TAKEOVER on that replica" has_no_orphans
`)
}
