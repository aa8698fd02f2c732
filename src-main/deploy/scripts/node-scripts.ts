import type { DeployFile } from '../deploy-data.ts'
import { clusterScript, HELD_SYNC_SECONDS } from './script.ts'
import { useSyncUser } from './sync-user.ts'

/** The official images' entrypoint loads the modules that come with Redis 8. */
export const THROUGH_ENTRYPOINT = `# The image's entrypoint adds the modules that the image has.
! command -v docker-entrypoint.sh >/dev/null || set -- docker-entrypoint.sh "$@"
`

/**
 * @param identity of the export, as a word of the shell
 * @param first lines that run just before the server
 */
export function startNodeScript(identity: string, first = ''): DeployFile {
  return clusterScript(
    'start-node.sh',
    'start-node.sh SERVER CONF [OPTION...]: runs the server, and gives it the password through a pipe.',
    String.raw`sh "$HERE/before-start.sh" "$@"
${useSyncUser(identity)}SERVER_PID=$$ sh "$HERE/allow-syncs.sh" "$@" >/dev/null &
# With a validity factor other than 0, a replica stands for election only after a sync. The priority tells the other scripts.
if has_old_keys "$(setting dir "$@")"; then set -- "$@" --cluster-replica-validity-factor 10 --replica-priority 0; fi
set -- "$@" --repl-diskless-sync-delay ${HELD_SYNC_SECONDS}
${first}[ -n "$REDIS_PASSWORD" ] || [ -z "$own_auth" ] || exec "$@"
# Without masterauth, a replica would not log in at all.
[ -n "$REDIS_PASSWORD" ] || exec "$@" --include /dev/fd/3 3<<END
masterauth none
END

# Written as \xHH, any byte is safe in a configuration line. Every primary may become a replica, so each node gets both lines.
escaped=$(printf %s "$REDIS_PASSWORD" | od -An -v -tx1 | tr -d ' \n' | sed 's/../\\x&/g')
exec "$@" --include /dev/fd/3 3<<END
requirepass "$escaped"
masterauth "$escaped"
END
`,
  )
}

/** @param first lines that run before the client */
export function cliScript(host: string, port: number | string, first = ''): DeployFile {
  return clusterScript(
    'cli.sh',
    'cli.sh [COMMAND...]: the command-line client, logged in.',
    `${first}TIMEOUT=\ncli -c -h ${host} -p ${port} "$@"\n`,
  )
}

export function probeScript(): DeployFile {
  return clusterScript(
    'probe.sh',
    'probe.sh live|ready PORT. A node that is loading or busy is live. Ready means that the cluster is ok, and a replica is in sync.',
    `# The caller has a time limit, and BusyBox's timeout would leave a process behind each time.
TIMEOUT=
node=127.0.0.1:$2
case $1 in
  live) is_live "$node" || fail 'The node does not answer.' ;;
  # An ordinary rewrite of the append-only file leaves a replica ready, where its files tell the two apart.
  *) if is_there /data/appendonlydir/*.manifest && ! has_stale_aof /data/appendonlydir && ! has_failed_rewrite "$(ask "$node" info persistence)"; then is_in_sync "$node"; else is_ready "$node" && ! { has_stale_aof /data/appendonlydir && is_replica "$node"; }; fi || fail 'The cluster is not ok, or the node is not in sync, or has not saved its sync.' ;;
esac
`,
  )
}

/** For how long no slot must have moved before a failover. */
const QUIET_SECONDS = 2
/** The exit code of a failover that has happened, and has said what is wrong. */
const NEEDS_OPERATOR = 3

/** The primary is `$self`. */
const FAIL_OVER = `# Offsets can be compared only under the same replication id.
has_all_writes() (
  own=$(ask "$self" info replication) other=$(ask "$1" info replication)
  has "$own" role:master && has "$other" "master_replid:$(echo "$own" | sed -n 's/^master_replid://p')" || exit 1
  [ "$(echo "$other" | sed -n 's/^slave_repl_offset://p')" -ge "$2" ] 2>/dev/null
)
unpause() { ask "$self" client unpause >/dev/null; }

# reaches_by_bus REPLICA: a request for a failover is the one message that the primary counts by itself.
requests() { field "$self" cluster_stats_messages_mfstart_received cluster info; }
has_more_requests() (now=$(requests); [ "\${now:-0}" -gt "\${1:-0}" ])
reaches_by_bus() (before=$(requests); ask "$1" cluster failover >/dev/null; within 2 has_more_requests "$before")

# A replica loses its election if another one runs at the same moment, or if its last one was less than 4 node timeouts ago.
# It can do without votes once the primary takes no writes and all earlier ones have arrived, and if the primary will hear of it.
take_over() {
  reaches_by_bus "$1" || return 1
  ! within 1 is_replica "$self" || return 0
  [ "$(ask "$self" client pause 60000 write)" = OK ] || return 1
  within 3 has_all_writes "$1" "$(field "$self" master_repl_offset info replication)" && keeps_slots "$1" || { unpause; is_replica "$self"; return; }
  ask "$1" cluster failover takeover >/dev/null
  ! within 10 is_replica "$self" || return 0
  ! is_replica "$1" || { unpause; return 1; }
  ask "$self" client pause 86400000 write >/dev/null
  echo "$1 may have taken over, but $self has not heard of it. Its writes would be lost, so they are paused for a day. Repair the cluster bus between them, and run CLIENT UNPAUSE on $self once it is a replica." >&2
  exit ${NEEDS_OPERATOR}
}

# A replica of Redis doesn't know which slots are being moved. As a primary it would not send clients on to the keys that have left.
knows_open_slots() (own=$(open_slots "$self") && other=$(open_slots "$1") && [ "$own" = "$other" ])
follows_reshards() { ask "$1" info server | grep -Eq '^valkey_version:([89]|[1-9][0-9])'; }
slot_map() { ask "$self" cluster nodes | awk '$2 ~ /@/ && NF > 8' | cut -d ' ' -f 9- | sort | grep .; }
# Between two slots of a reshard none is open, so the slots must also be where they were in $map.
keeps_slots() { knows_open_slots "$1" && { follows_reshards "$1" || [ "$(slot_map)" = "$map" ]; }; }

# Nothing holds back a reshard that begins during the failover. Its other side still names the old primary.
check_no_slot_left() {
  ! follows_reshards "$1" || return 0
  old=$(id_of "$self") || old=''
  for peer in $(ask "$1" cluster nodes | awk '$3 !~ /(^|,)fail|noaddr/ && $4 == "-" { sub(/@.*/, "", $2); print $2 }'); do
    open_slots "$peer" | grep -q -e "-$old]" || continue
    echo "$1 has taken over from $self, but $peer has an open slot with the old primary, so keys may be out of reach. Run: slotscope trib fix" >&2
    exit ${NEEDS_OPERATOR}
  done
}

fail_over_to() {
  map=$(slot_map) && knows_open_slots "$1" || return 1
  follows_reshards "$1" || sleep ${QUIET_SECONDS}
  keeps_slots "$1" || return 1
  [ "$(ask "$1" cluster failover)" = OK ] || return 1
  within 6 is_replica "$self" || take_over "$1" || return 1
  # Writes that wait get their redirect now. Redis 6.2 would keep them waiting until the pause ends.
  unpause
  check_no_slot_left "$1"
  echo "$1 has taken over from $self."
}
`

/** Each failover moves a primary to another machine, until one machine may have most of them. */
export function failBackScript(primaries: readonly string[]): DeployFile {
  return clusterScript(
    'fail-back.sh',
    'Makes the first primary of each shard its primary again, so that the primaries are spread over the machines.',
    `${FAIL_OVER}
version_of() { ask "$1" info server | grep -E '^(redis|valkey)_version:'; }
fail_back() {
  is_replica "$1" || return 0
  self=$(field "$1" master_host info replication):$(field "$1" master_port info replication)
  own=$(version_of "$1") && other=$(version_of "$self") || return 1
  # An older server may not read a newer one's snapshot, and empties itself before it finds that out.
  [ "$own" = "$other" ] || { echo "$1 stays a replica until $self has the same version."; return 0; }
  is_ready "$1" && fail_over_to "$1"
}

sh "$HERE/wait-ready.sh"
for first in ${primaries.map((address) => `"${address}"`).join(' ')}; do
  within 30 fail_back "$first" || { [ $? != ${NEEDS_OPERATOR} ] || exit 1; false; } || fail "$first has not become a primary again. One machine may have most of the primaries. No failover is done while a slot is being moved."
done
sh "$HERE/wait-ready.sh"
`,
  )
}

export interface StopTimes {
  /** How long a primary waits for a replica that can take over: a number, or a word of the shell. */
  readonly replicaSeconds: number | string
  /** How long the node goes on redirecting clients. */
  readonly drainSeconds: number
}

/** @param first lines that run before the node hands over */
export function preStopScript({ replicaSeconds, drainSeconds }: StopTimes, first = ''): DeployFile {
  return clusterScript(
    'pre-stop.sh',
    'pre-stop.sh NODE: a primary fails over to a replica that is in sync. It ends with 1 if none took over.\nThe node must be stopped afterwards: until it restarts, it takes no part in failovers.',
    `self=$1
check_node "$self"
! is_down "$self" || exit 0

is_staying() { ask "$1" config get cluster-replica-no-failover | grep -qx no; }
# A primary never starts without an append-only file that it had. Nothing shows whether a snapshot is the last one.
keeps_aof() { ask "$self" config get appendonly | grep -qx yes && [ "$(persistence server "$(field "$self" config_file info server)")" = aof ]; }
has_written_aof() { has_no_rewrite "$(ask "$self" info persistence)" || is_down "$self"; }

${FAIL_OVER}
# A node without slots has nothing to hand over. One that does not answer may have some.
hand_over() {
  view=$(ask "$self" cluster nodes)
  own=$(echo "$view" | grep myself) || return 1
  check_node "$self"
  [ -n "$(echo "$own" | awk '$9 ~ /^[0-9]/')" ] || return 0
  known=$(echo "$view" | awk -v id="\${own%% *}" '$4 == id { sub(/@.*/, "", $2); print $1, $2 }')
  # A former primary that is still down is not listed as a replica, but will come back as one.
  [ -n "$known" ] || [ -z "\${expects_replica:-}" ] || return 1
  [ -n "$known" ] || keeps_aof || fail "$self has no replica, and no append-only file now or at its next start, so it could lose its keys."
  [ -n "$known" ] || { echo "$self has no replica, so its slots are down until it is back."; return 0; }
  replica=$(echo "$known" | while read -r id node; do
    if [ "$(ask "$node" cluster myid)" = "$id" ] && is_ready "$node" && is_staying "$node"; then echo "$node"; break; fi
  done)
  [ -n "$replica" ] && fail_over_to "$replica"
}

why_open() { map=$(slot_map) || return 0; sleep 1; [ -z "$(open_slots "$self")" ] && [ "$(slot_map)" = "$map" ] || echo " A slot is being moved there. Let that end, or run: slotscope trib fix"; }
must_hand_over() { within ${replicaSeconds} hand_over || { [ $? != ${NEEDS_OPERATOR} ] || exit 1; false; } || fail "No replica that is in sync has taken over from $self.$(why_open)"; }

${first}must_hand_over
# The setting tells a primary that stops at the same time not to choose this node. It is taken back if the script does not finish.
trap 'ask "$self" config set cluster-replica-no-failover no >/dev/null' EXIT
trap 'exit 1' HUP INT TERM
ask "$self" config set cluster-replica-no-failover yes >/dev/null
# Clients learn of the new primary from this node's redirects.
sleep ${drainSeconds}
must_hand_over
# A server refuses to stop while it writes its first append-only file after a sync.
within 3600 has_written_aof || echo "$self is still rewriting its append-only file."
trap - EXIT
`,
  )
}
