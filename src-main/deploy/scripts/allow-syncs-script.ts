import type { DeployFile } from '../deploy-data.ts'
import { clusterScript, HELD_SYNC_SECONDS } from './script.ts'
import { ADMIT } from './sync-user.ts'

/*
 * A replica copies whatever answers at its primary's address, even a node that has lost its keys, or a former primary
 * that doesn't know of its successor. So until a node has its place in the cluster, it lacks the user that replicas log
 * in as, and delays full syncs.
 */

const LOG_AS_SERVER = `# Messages go where the server's do. Beside a daemon, this script must not keep the caller's pipe open.
log=$(setting logfile "$@")
case $log in
  '') [ "$(setting daemonize "$@")" != yes ] || exec 2>/dev/null ;;
  /*) exec 2>>"$log" ;;
  *) exec 2>>"$folder/$log" ;;
esac
`

const MARK_STALE_AOF = `# The server keeps no sign on disk that it has stopped saving its writes, and its next start would load older keys.
mark_stale_aof() {
  state=$(ask "$self" info persistence) mark=$aof_folder/failed-rewrite
  # A full volume may take no new file, but lets one be renamed.
  spare=$aof_folder/spare-mark
  if has_failed_rewrite "$state" || has_switched_off_aof "$self" "$state"; then [ -e "$mark" ] || mv "$spare" "$mark" 2>/dev/null || { mkdir -p "$aof_folder" && touch "$mark"; }
  elif ! has_settled_aof "$state"; then :
  elif [ -e "$mark" ]; then mv "$mark" "$spare"
  elif [ ! -e "$spare" ]; then mkdir -p "$aof_folder" && touch "$spare"; fi
  case $state in *NOAUTH* | *NOPERM*) log_in_again ;; *) refusals=0 ;; esac
}

# The password may have been changed at run time.
log_in_again() {
  [ ! -s "$SECRETS/password" ] || export REDISCLI_AUTH="$(tr -d '\\r' < "$SECRETS/password")"
  refusals=$((\${refusals:-0} + 1))
  [ "$refusals" != 2 ] || echo "$self refuses the login of allow-syncs.sh, so nothing notices if it stops writing its append-only file. Give the node its present password, and restart it." >&2
}
`

/** Defines `mates` for nodes with fixed addresses. A replica at whose address another node answers has lost its files. */
const LISTED_MATES = `mates() { echo "$view" | awk -v id="$id" '$4 == id && $3 !~ /noaddr/ { sub(/@.*/, "", $2); print $2 }'; }
`

const IS_CONFIRMED = `# opinions NODE...: a line for each. A node without this one's id in its view has no say: it may be of another cluster.
opinions() {
  for node in "$@"; do
    case $node in unknown | :*) echo silent; continue ;; esac
    ask "$node" cluster nodes | awk -v id="$id" '$1 == id && $3 !~ /myself/ { says = $9 ~ /^[0-9]/ ? "primary" : "deposed" } END { print (says == "" ? "silent" : says) }' &
  done
  wait
}
# Its own nodes.conf says nothing of a failover while it was down. A successor would know, and so would most primaries, who elected it.
is_confirmed() (
  view=$(ask "$self" cluster nodes)
  id=$(echo "$view" | awk '$3 ~ /myself/ { print $1 }' | grep .) || exit 1
  said=$(opinions $(mates))
  ! has "$said" deposed || exit 1
  has "$said" silent || exit 0
  opinions $(echo "$view" | awk '$3 !~ /myself/ && $9 ~ /^[0-9]/ { sub(/@.*/, "", $2); print $2 }') |
    awk '$1 == "primary" { votes++ } END { exit !(votes > 0 && 2 * (votes + 1) > NR + 1) }'
)
`

const UNCONFIRMED =
  'This node has started as a primary, and may have been replaced while it was down. No replica can sync from it until all other nodes of its shard, or most primaries, confirm that it still has its slots. Start them, and forget those that are gone for good.'

const ALLOW_SYNCS = `has_place() {
  role=$(ask "$self" info replication)
  if has "$role" role:slave; then
    needs_confirmation=''
    has "$role" master_link_status:up || { greet_primary; return 1; }
    # It may have joined another shard, while a replica of the lost primary at its address still waits.
    knows_all_slots "$self"
    return
  fi
  has "$role" role:master || return 1
  if serves_slots "$self"; then
    [ -z "$needs_confirmation" ] || is_confirmed || return 1
    needs_confirmation=''
    return 0
  fi
  is_free "$self" || return 1
  needs_confirmation=''
  knows_all_slots "$self" && ask "$self" cluster nodes | awk '$3 ~ /myself/ { id = $1 } { followed[$4] } END { exit !(id != "" && id in followed) }'
}

allow() {
  delay=$(ask "$self" config get repl-diskless-sync-delay | sed -n 2p)
  [ -n "$delay" ] || return 1
  [ "$delay" = ${HELD_SYNC_SECONDS} ] || return 0
  # CONFIG REWRITE may have saved the long delay.
  usual=$(setting repl-diskless-sync-delay "$1" "$2" | grep -vx ${HELD_SYNC_SECONDS}) || :
  [ "$(ask "$self" config set repl-diskless-sync-delay "\${usual:-0}")" = OK ]
}

# restore NAME DEFAULT SERVER CONF
restore() (value=$(setting "$1" "$3" "$4"); [ "$(ask "$self" config set "$1" "\${value:-$2}")" = OK ])
allow_failover() {
  has_old_keys "$folder" || return 0
  restore cluster-replica-validity-factor 10 "$@" && restore replica-priority 100 "$@" || return 1
  for file in "$folder"/unsynced-*.hold; do mv "$file" "\${file%.hold}" || return 1; done
}
`

/** @param mates defines the function that prints the address of each other node of the shard, or "unknown" */
export function allowSyncsScript(mates = LISTED_MATES): DeployFile {
  return clusterScript(
    'allow-syncs.sh',
    'allow-syncs.sh SERVER CONF [OPTION VALUE...]: runs beside the server, makes the user that nodes log in with, and ends the delay of full syncs when the node has its place.\nUntil then it may be an empty node or a former primary at the address of the present one, and a replica that copied it would lose its keys.\nA replica that started with old keys may take part in failovers from then on.\nFor as long as the server runs, it also marks an append-only file that the server no longer writes.',
    `# It must outlive the terminal.
trap '' HUP
self=$(own_address "$@")
folder=$(setting dir "$@")
user=$(setting masteruser "$@")
aof=$(setting appendfilename "$@") aof_folder=$(setting appenddirname "$@")
aof_folder=$folder/\${aof_folder:-appendonlydir}

${LOG_AS_SERVER}
${ADMIT}
greet_primary() {
  trouble=$(greet "$(primary_of "$self")" 2>&1)
  [ -z "$trouble" ] || [ "$trouble" = "\${said:-}" ] || echo "$trouble" >&2
  said=$trouble
}
${mates}${IS_CONFIRMED}
${ALLOW_SYNCS}
${MARK_STALE_AOF}
# SERVER_PID ends early if the server runs as a daemon. From its first answer on, its pid counts: it may stall for any time.
is_running() {
  [ -n "$pid" ] || pid=$(field "$self" process_id info server)
  kill -0 "\${pid:-$SERVER_PID}" 2>/dev/null || { [ -z "$pid" ] && within 30 is_live "$self"; }
}

end_holds() {
  rounds=0
  while :; do
    is_running || exit 0
    # Any client's PSYNC can end the delay, so the user comes late too. But Valkey needs it to move the first slots to a node.
    if { { [ -z "$needs_confirmation" ] && knows_all_slots "$self"; } || has_place; } && admit_self && has_place && allow_failover "$@" && allow "$@"; then break; fi
    rounds=$((rounds + 1))
    if [ -n "$needs_confirmation" ] && [ "$rounds" -ge 10 ] && [ -z "\${has_warned:-}" ] && serves_slots "$self"; then has_warned=yes; echo "${UNCONFIRMED}" >&2; fi
    if [ "$rounds" -lt 200 ]; then sleep 0.5; else sleep 3; fi
  done
  greet
}

pid='' needs_confirmation=''
! has_saved_slots "$folder/nodes.conf" || needs_confirmation=yes
end_holds "$@" &
# BusyBox's timeout would leave a process behind each time.
TIMEOUT=
# The shell reads no further line after this loop, because a later export may have replaced the file by then.
while is_running || exit 0; do
  ! is_there "$aof_folder"/*.manifest "$folder/\${aof:-appendonly.aof}" || mark_stale_aof || :
  sleep 2
done
`,
  )
}
