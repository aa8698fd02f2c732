import type { DeployFile } from '../deploy-data.ts'
import type { Deployment } from '../deployment.ts'
import { SETTINGS_FUNCTIONS } from './settings-reader.ts'

/* Scripts are POSIX sh, and use only the tools that both Debian's slim image and BusyBox have. */

/** The largest value of repl-diskless-sync-delay. Unlike an ACL rule, a delay needs no user in the configuration, which would rule out an aclfile. */
export const HELD_SYNC_SECONDS = 2_147_483_647

export function script(path: string, purpose: string, body: string): DeployFile {
  return { path, text: `#!/bin/sh\n${purpose.replaceAll(/^/gm, '# ')}\nset -eu\n${body}`, isExecutable: true }
}

/** A script that uses common.sh beside it. */
export function clusterScript(path: string, purpose: string, body: string): DeployFile {
  return script(path, purpose, `HERE=$(dirname "$0")\n. "$HERE/common.sh"\n\n${body}`)
}

/** @param secrets the folder with the password and the certificates, as a word of the shell */
export function commonScript({ server, needsPassword, tls }: Deployment, secrets: string): DeployFile {
  const tlsOptions =
    tls === undefined ? '' : ' --tls --cacert "$SECRETS/ca.crt" --cert "$SECRETS/tls.crt" --key "$SECRETS/tls.key"'
  const text = String.raw`# What the other scripts share. A NODE is HOST:PORT.
SECRETS="${secrets}"

# The password goes through the environment, because everybody can read a program's arguments.
if [ -e "$SECRETS/password" ]; then
  REDIS_PASSWORD=$(tr -d '\r' < "$SECRETS/password")
  [ -n "$REDIS_PASSWORD" ] || { echo "$SECRETS/password is empty. Put the password into it, or remove it." >&2; exit 1; }
fi
${needsPassword ? ': "${REDIS_PASSWORD:?There is no password. README.md says how to make one.}"' : ': "${REDIS_PASSWORD:=}"'}
unset REDISCLI_AUTH VALKEYCLI_AUTH
[ -z "$REDIS_PASSWORD" ] || export REDISCLI_AUTH="$REDIS_PASSWORD"

TIMEOUT=
! command -v timeout >/dev/null || TIMEOUT='timeout 5'
cli() { $TIMEOUT ${server}-cli${tlsOptions} "$@"; }

${SETTINGS_FUNCTIONS}own_address() { echo "$(setting cluster-announce-ip "$@"):$(setting ${tls === undefined ? 'port' : 'tls-port'} "$@")"; }

${FUNCTIONS}`
  return { path: 'common.sh', text }
}

const FUNCTIONS = `ask() (node=$1; shift; cli -h "\${node%:*}" -p "\${node##*:}" "$@" 2>&1 </dev/null | tr -d '\\r')
fail() { echo "$*" >&2; exit 1; }

must() {
  reply=$(ask "$@")
  [ "$reply" = OK ] || fail "$1 replied to $2 $3: $reply"
}

# field NODE NAME COMMAND...
field() (node=$1; name=$2; shift 2; ask "$node" "$@" | sed -n "s/^$name://p")
NEWLINE='
'
# has TEXT PATTERN: a whole line matches. Probes ask this many times, so plain text is found without starting a process.
has() {
  case $2 in
    *[!a-z0-9_:-]*) printf '%s\\n' "$1" | grep -qx "$2" ;;
    *) case $NEWLINE$1$NEWLINE in *"$NEWLINE$2$NEWLINE"*) ;; *) false ;; esac ;;
  esac
}
# An error reply is an answer too. A server whose disk is full says MISCONF, and may have writes only in memory.
is_live() { ask "$1" ping | grep -Eq '^(PONG|[A-Z]{3,} )'; }
# Only a refusal shows that no server runs. One that does not answer may be stalled or cut off.
is_down() { ask "$1" ping | grep -q 'Connection refused'; }
id_of() { ask "$1" cluster myid | grep -Ex '[0-9a-f]{40}'; }
# own_line NODE: its line of CLUSTER NODES. It fails without an answer.
own_line() { ask "$1" cluster nodes | grep '^[^ ]* [^ ]* myself'; }
# The node says that it has neither slots nor a primary.
is_free() (line=$(own_line "$1") && echo "$line" | awk '{ exit $4 != "-" || NF > 8 }')
is_replica() { ask "$1" cluster nodes | grep -q myself,slave; }
# knows_replica NODE ID
knows_replica() { ask "$1" cluster nodes | grep -q "^$2 .*slave"; }
primary_of() { ask "$1" cluster nodes | awk '$3 ~ /myself/ { print $4 }'; }
primary_address() { echo "$(field "$1" master_host info replication):$(field "$1" master_port info replication)"; }
# release_order NODE OTHER: equal, newer or older, by major and minor version. Valkey has a version of Redis beside its own.
release_order() {
  { ask "$1" info server; echo other; ask "$2" info server; } | awk -F '[:.]' '
    BEGIN { sign = 1 }
    $0 == "other" { sign = -1 }
    /^(redis|valkey)_version:/ { lead[$1] += sign * ($2 * 1000 + $3); if ($1 == "redis_version") answers++ }
    END { r = lead["redis_version"] + 0; v = lead["valkey_version"] + 0; print (answers != 2 ? "unknown" : r < 0 || v < 0 ? "older" : r || v ? "newer" : "equal") }'
}
serves_slots() { ask "$1" cluster nodes | awk '$3 ~ /myself/ && $9 ~ /^[0-9]/ { found = 1 } END { exit !found }'; }
# A node that has lost its files learns who serves a slot only from that owner, so it sees all slots served once a replica has taken over.
knows_all_slots() { has "$(ask "$1" cluster info)" cluster_slots_assigned:16384; }
ids_of() { ask "$1" cluster nodes | awk '$2 ~ /@/ && $3 !~ /handshake/ { print $1 }'; }
same_cluster() { { ids_of "$1"; ids_of "$2"; } | awk 'seen[$1]++ { found = 1 } END { exit !found }'; }
open_slots() (line=$(own_line "$1") && echo "$line" | awk '{ for (at = 9; at <= NF; at++) if ($at !~ /^[0-9]/) print $at }' | sort)

# The node sees a cluster that serves all slots, and if it is a replica, it is in sync.
# A primary with neither slots nor replicas has not joined its shard yet.
is_in_sync() (
  state=$(ask "$1" cluster info; ask "$1" info replication)
  has "$state" cluster_state:ok && has "$state" cluster_slots_assigned:16384 || exit 1
  if has "$state" role:slave; then has "$state" master_link_status:up; else has "$state" 'slave[0-9]*:.*state=online.*' || serves_slots "$1"; fi
)

# has_no_rewrite INFO
has_no_rewrite() { has "$1" aof_rewrite_in_progress:0 && has "$1" aof_rewrite_scheduled:0; }
# has_failed_rewrite INFO: only the rewrite that follows a sync is scheduled again when it fails. Until it succeeds, no write is saved.
# Redis 6.2, the last with a rewrite buffer, retries at once, so there any retry counts.
has_failed_rewrite() { has "$1" aof_last_bgrewrite_status:err && { has "$1" aof_rewrite_scheduled:1 || { has "$1" aof_rewrite_in_progress:1 && has "$1" 'aof_rewrite_buffer_length:.*'; }; }; }
# has_switched_off_aof NODE INFO: INFO alone says the same while a replica loads a sync.
has_switched_off_aof() { has "$2" aof_enabled:0 && ask "$1" config get appendonly | grep -qx no; }
# has_settled_aof INFO: after a sync, and after it is switched on, the file has all keys only when a rewrite has ended.
has_settled_aof() { has "$1" aof_enabled:1 && has_no_rewrite "$1" && has "$1" aof_last_bgrewrite_status:ok; }
holds_syncs() { ask "$1" config get repl-diskless-sync-delay | grep -qx ${HELD_SYNC_SECONDS}; }
# After a full sync, a replica has its old keys on disk until it has rewritten its append-only file. As a primary it would come back with those.
is_ready() (is_in_sync "$1" && ! holds_syncs "$1" && state=$(ask "$1" info) && has "$state" aof_last_write_status:ok && { has "$state" role:master || { has_no_rewrite "$state" && has "$state" aof_last_bgrewrite_status:ok; }; })

# is_there FILE...: whether any of them exists.
is_there() { for file in "$@"; do [ ! -e "$file" ] || return 0; done; return 1; }
# has_stale_aof AOF_FOLDER: from 7.0 on, this file is there only during the rewrite that follows a full sync.
# If that fails, the server deletes the file. allow-syncs.sh then leaves a mark, as it does if the file is switched off.
has_stale_aof() { is_there "$1"/temp-*.incr "$1/failed-rewrite"; }
# has_aof_files NODE: a server of this machine goes on writing to files that were deleted, and INFO does not show it.
has_aof_files() (
  value_of() { ask "$1" config get "$2" | sed -n "/^$2\\$/{n;p;}"; }
  aof_folder=$(value_of "$1" appenddirname)
  aof=$(value_of "$1" dir)/$aof_folder/$(value_of "$1" appendfilename)
  # Redis 6.2 has one file.
  [ -n "$aof_folder" ] || { [ -f "$aof" ]; exit; }
  [ -s "$aof.manifest" ] || exit 1
  sed -n 's/^file "*\\(.*[^"]\\)"* seq [0-9]* type [bi].*/\\1/p' "$aof.manifest" | while read -r name; do [ -e "\${aof%/*}/$name" ] || exit 1; done
)
# has_saved_slots NODES_CONF
has_saved_slots() { [ -s "$1" ] && awk '$3 ~ /myself/ && NF > 8 { found = 1 } END { exit !found }' "$1"; }
# has_old_keys FOLDER: before-start.sh has moved such a file aside, and the node has not synced since.
has_old_keys() { is_there "$1"/unsynced-*.hold; }

# add_slots NODE FIRST-LAST...
add_slots() (node=$1; shift; must "$node" cluster addslots $(for range in "$@"; do seq "\${range%-*}" "\${range#*-}"; done))

# within SECONDS COMMAND...: whether the command succeeds in time.
within() (
  deadline=$(($(date +%s) + $1)); shift
  until "$@"; do
    [ "$(date +%s)" -le "$deadline" ] || exit 1
    sleep 0.3
  done
)

# wait_for WHAT COMMAND...
wait_for() (
  what=$1; shift
  within 5 "$@" || { echo "Waiting until $what."; within "\${WAIT_SECONDS:-300}" "$@"; } || fail "Gave up waiting until $what."
)

# Waiting does not help against a wrong password, or another server at the port of a node of this machine.
check_node() (
  state=$(ask "$1" info server)
  ! has "$state" '.*NOAUTH.*' || fail "$1 does not accept this password."
  has "$state" 'config_file:.*' || exit 0
  used=$(printf '%s\\n' "$state" | sed -n 's/^config_file://p')
  for conf in "$HERE/redis-\${1##*:}.conf" "$HERE/conf/redis-\${1##*:}.conf"; do
    [ ! -e "$conf" ] || [ "$used" -ef "$conf" ] || fail "Another server has $1: it was not started with $conf. Stop it, or export with another --first-port."
  done
)
`
