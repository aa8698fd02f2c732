import type { DeployFile } from '../../deploy-data.ts'
import type { Deployment } from '../../deployment.ts'
import { allowSyncsScript } from '../../scripts/allow-syncs-script.ts'
import { rangeWords } from '../../scripts/create-script.ts'
import { preStopScript, type StopTimes } from '../../scripts/failover-scripts.ts'
import { cliScript, probeScript, startNodeScript, THROUGH_ENTRYPOINT } from '../../scripts/node-scripts.ts'
import {
  BEFORE_START_PURPOSE,
  CHOOSE_BY_HAND,
  EXIT_WITH_KEYS,
  PROMOTE_NEWEST,
  REPLACE_LOST_PRIMARY,
  SPARES_REPLICAS,
} from '../../scripts/recovery-scripts.ts'
import { clusterScript, commonScript } from '../../scripts/script.ts'
import { namesOf, PORTS, SHARDS_FOLDER, TLS_FOLDER } from './names.ts'

/** A StatefulSet replaces a replica that is gone, so its primary waits for it. */
const STOP_TIMES = { replicaSeconds: 60, drainSeconds: 5 } as const
/** Time for pre-stop.sh to fail over, and for the server to save. A long rewrite of the append-only file is cut off. */
export const GRACE_SECONDS = 180
/**
 * A rollout deletes a pod whether or not those with lower numbers are ready, and only the hook can hold it back. Without persistence, that wait is all that keeps the keys.
 * A hook can't tell a rollout from the end of its cluster, so the README's command for that gives the pods no time.
 */
const HOLD_SECONDS = 3600

/** Only an export that needs the hold gets it: a server that hangs, or can't save, ignores SIGTERM, and its deleted pod stays for all of this time. */
export function graceSeconds({ isPersistent }: Deployment): number {
  return GRACE_SECONDS + (isPersistent ? 0 : HOLD_SECONDS)
}

function stopTimes({ isPersistent }: Deployment): StopTimes {
  return isPersistent ? STOP_TIMES : { ...STOP_TIMES, replicaSeconds: HOLD_SECONDS }
}

/** Without persistence, the first pod also waits for a former primary that is still down. */
const EXPECT_PLANNED_REPLICAS = `. "$HERE/pods.sh"
[ -z "$(other_pods "$SHARD")" ] || expects_replica=yes
`

/** With the times above, the wait fits into the grace period. */
const WAIT_FOR_TURN = `# An apply can remove a shard's last pods and replace another one at the same moment. So pods that stop together do it from the highest number down,
# and the slots end up with one whose volume stays in use. The server's title tells the others.
number=\${POD_NAME##*-}
[ "$number" = 0 ] || expects_replica=yes
has_turn() {
  view=$(ask "$self" cluster nodes)
  has "$view" '.* myself,.*' || return 1
  for mate in $(echo "$view" | awk -v port=":\${self##*:}@" 'index($2, port) && $3 !~ /myself|(^|,)fail|noaddr/ { sub(/@.*/, "", $2); print $2 }'); do
    title=$(ask "$mate" config get proc-title-template)
    has "$title" proc-title-template || is_down "$mate" || return 1
    other=$(echo "$title" | sed -n 's/.* stopping pod \\([0-9]*\\).*/\\1/p')
    [ "\${other:-0}" -le "$number" ] || return 1
  done
}
(must "$self" config set proc-title-template "{title} stopping pod $number") || echo 'The other pods will not wait for this one.'
# Their hooks may start a little later.
sleep 3
within 90 has_turn || echo 'A pod with a higher number is still stopping.'

`

/** Each pod joins the cluster by itself. A Job could not be applied twice, and would not run again when pods come back at new addresses. */
export function podScripts(deployment: Deployment): DeployFile[] {
  return [
    startNodeScript(
      `${deployment.layout.name}.$POD_NAMESPACE`,
      `SERVER_PID=$$ sh "$HERE/join.sh" &\n${THROUGH_ENTRYPOINT}`,
    ),
    beforeStartScript(),
    allowSyncsScript('. "$HERE/pods.sh"\nmates() { nodes_of $(other_pods "$SHARD"); }\n'),
    JOIN,
    probeScript(),
    preStopScript(stopTimes(deployment), `${deployment.isPersistent ? '' : EXPECT_PLANNED_REPLICAS}${WAIT_FOR_TURN}`),
    cliScript('127.0.0.1', '"${SELF##*:}"', '. "$HERE/pods.sh"\n'),
    podsScript(deployment),
    commonScript(deployment, TLS_FOLDER),
  ]
}

/** What `shards` in pods.sh reads. */
export function shardsTable(deployment: Deployment): string {
  return deployment.shards
    .map((shard, index) => `${namesOf(deployment).statefulSet(index)} ${shard.replicaCount + 1} ${rangeWords(shard)}\n`)
    .join('')
}

function podsScript(deployment: Deployment): DeployFile {
  const { nodesService } = namesOf(deployment)
  const text = `# The StatefulSet of each shard, its number of pods, and the slots that it gets when the cluster is created. An apply changes this in running pods.
shards() { cat ${SHARDS_FOLDER}/shards; }
SHARD=\${POD_NAME%-*}

# port_of POD
port_of() (shard=\${1%-*}; echo $((${PORTS.client} + \${shard##*-})))
SELF=127.0.0.1:$(port_of "$POD_NAME")

# other_pods [SHARD]
other_pods() { shards | awk -v only="\${1:-}" -v self="$POD_NAME" 'only == "" || $1 == only { for (n = 0; n < $2; n++) if ($1 "-" n != self) print $1 "-" n }'; }

# The address of a pod that answers. DNS may still give an address that another pod has by now, so the node must state the pod's name.
node_of() (
  node=$(getent hosts "$1.${nodesService}" | awk -v port="$(port_of "$1")" '{ print $1 ":" port; exit }')
  [ -n "$node" ] && ask "$node" config get syslog-ident | grep -qxF "$1.$POD_NAMESPACE" && echo "$node"
)
# nodes_of POD...: only a pod's own answer counts, because the address in DNS or nodes.conf may be an old one.
nodes_of() { for each in "$@"; do node_of "$each" || echo unknown; done; }
`
  return { path: 'pods.sh', text }
}

function beforeStartScript(): DeployFile {
  return clusterScript(
    'before-start.sh',
    BEFORE_START_PURPOSE,
    `. "$HERE/pods.sh"
STATE=/data/nodes.conf
[ "$(setting dir "$@")" = /data ] || fail "The scripts need 'dir /data'."

${EXIT_WITH_KEYS}
${PROMOTE_NEWEST}
mates() { for mate in $(other_pods "$SHARD"); do node_of "$mate" || return 1; done; }

${SPARES_REPLICAS}
may_start() (
  nodes=$(nodes_of $(other_pods "$SHARD"))
  ids=$(for node in $nodes; do [ "$node" = unknown ] || id_of "$node" || :; done)
  # A replica may be a pod of another StatefulSet.
  for id in $(listed_replicas 1); do has "$ids" "$id" || { nodes=$(nodes_of $(other_pods)); break; }; done
  spares_replicas $nodes
)
if [ -n "$OWN_ID" ]; then
  until may_start; do
    echo "Waiting until a replica has taken over, or each has answered that it has no keys. If none takes over, choose one yourself. ${CHOOSE_BY_HAND}. If all pods of the shard say this, its keys are gone: in all but one, remove /data/nodes.conf, and delete those pods."
    sleep 2
  done
  exit 0
fi

# This pod has no keys, so a replica that waits for its primary takes over first.
is_orphan() (
  node=$(node_of "$1") && state=$(ask "$node" info) && has "$state" 'db[0-9]*:keys=.*' || exit 1
  # Its primary is surely gone, and a replica that has restarted would not stand for election by itself.
  if has "$state" "master_host:$POD_IP"; then nodes=$(mates) && promote_newest $nodes; exit 0; fi
  # With its old id, this pod would be followed to any address.
  [ -s "$STATE" ] && has "$state" master_link_status:down
)
has_primary() { ! is_orphan "$1"; }
for pod in $(other_pods "$SHARD"); do
  # With a new id this pod may start anyway, since it then sends no copy.
  [ -s "$STATE" ] || { within 10 has_primary "$pod" || :; continue; }
  while is_orphan "$pod"; do
    echo "Waiting until $pod, which has keys, or another replica takes over. If none does, choose one yourself. ${CHOOSE_BY_HAND}."
    sleep 2
  done
done
`,
  )
}

const RECONNECT_SECONDS = 3

const JOIN = clusterScript(
  'join.sh',
  'Runs beside the server until it knows all pods at their present addresses, and has its place in its shard.\nFor as long as the server runs, it also keeps a replica connected to the present address of its primary.',
  `. "$HERE/pods.sh"

# Sets NODES to the pods that answer, and MISSING to those that this node does not know at their address yet.
meet_all() {
  NODES='' MISSING=''
  known=$(ask "$SELF" cluster nodes)
  for pod in $(other_pods); do
    node=$(node_of "$pod") || { MISSING="$MISSING $pod"; continue; }
    NODES="$NODES $node"
    id=$(id_of "$node") || { MISSING="$MISSING $pod"; continue; }
    echo "$known" | grep -qF "$id $node@" || { ask "$SELF" cluster meet "\${node%:*}" "\${node##*:}" >/dev/null; MISSING="$MISSING $pod"; }
  done
}

follow() { [ "$(ask "$SELF" cluster replicate "$(ask "$1" cluster myid)")" = OK ] && echo "This pod is now a replica of $1."; }

# A replica of Redis that has learnt its primary's new address from a third node keeps connecting to the old one.
# This prints the primary's id and that new address.
moved_primary() (
  # BusyBox's timeout would leave a process behind each time.
  TIMEOUT=
  host=$(field "$SELF" master_host info replication | grep .) || exit 1
  ask "$SELF" cluster nodes | awk -v old="$host" '$3 ~ /myself/ { id = $4 } { sub(/@.*/, "", $2); address[$1] = $2 }
    END { host = address[id]; sub(/:[0-9]*$/, "", host); if (host == "" || host == old) exit 1; print id, address[id] }'
)
# Only a replica without keys may follow a primary without slots, as in a new shard.
reconnect() (
  moved=$(moved_primary) || exit 0
  id=\${moved% *} primary=\${moved#* }
  [ "$(id_of "$primary")" = "$id" ] && has "$(nodes_of $(other_pods))" "$primary" || exit 0
  serves_slots "$primary" || [ "$(ask "$SELF" info keyspace | grep .)" = '# Keyspace' ] || exit 0
  [ "$(moved_primary)" != "$moved" ] || [ "$(ask "$SELF" cluster replicate "$id")" != OK ] || echo "This pod now follows its primary at $primary."
)
stay_connected() { while kill -0 "$SERVER_PID" 2>/dev/null; do reconnect || :; sleep ${RECONNECT_SECONDS}; done; }

# A pod comes back at another address. So a primary has lost its volume if it does not answer, and all pods do, with other ids.
LOST_FLAGS='noaddr|fail'
${REPLACE_LOST_PRIMARY}
# Slots are dealt once: if any pod knows an owner, even one that is gone, an empty node must not take its place.
are_slots_free() {
  for node in $SELF $NODES; do
    ask "$node" cluster nodes | awk -v slot="\${1%-*}" '$3 ~ /myself/ { answered = 1 }
      { for (n = 9; n <= NF; n++) { last = split($n, ends, "-"); if ($n !~ /^\\[/ && ends[1] + 0 <= slot + 0 && slot + 0 <= ends[last] + 0) taken = 1 } }
      END { exit taken || !answered }' || return 1
  done
}

take_place() {
  if is_replica "$SELF" || serves_slots "$SELF"; then return; fi
  is_free "$SELF" || return 1
  first=$SELF mates=''
  for pod in $(other_pods "$SHARD"); do
    node=$(node_of "$pod") || continue
    if serves_slots "$node"; then follow "$node"; return; fi
    [ "$pod" != "$SHARD-0" ] || first=$node
    mates="$mates $node"
  done
  [ -z "$MISSING" ] || return 1
  # A replica of a primary that is gone has the shard's keys, so it must take over.
  ids=$(for node in $SELF $NODES; do id_of "$node" || exit 1; done) && first_id=$(id_of "$first") || return 1
  for node in $mates; do case $(primary_of "$node") in - | "$first_id") ;; *) replace_lost_primary "$ids" $mates; return 1 ;; esac; done
  if [ "$POD_NAME" != "$SHARD-0" ]; then follow "$first"; return; fi
  ranges=$(shards | awk -v shard="$SHARD" '$1 == shard { $1 = $2 = ""; print }')
  are_slots_free $ranges && add_slots "$SELF" $ranges && echo "This pod now serves the slots$ranges."
}

has_loaded() { ask "$SELF" ping | grep -qx PONG; }
until has_loaded; do sleep 0.5; done
stay_connected &
rounds=0
until meet_all; take_place && [ -z "$MISSING" ]; do
  rounds=$((rounds + 1))
  [ $((rounds % 30)) != 10 ] || echo "Still waiting for\${MISSING:- a primary or slots in this shard. If all its volumes are lost, see README.md}."
  sleep $((rounds < 60 ? 1 : 10))
done
echo "This pod has joined the cluster."
`,
)
