import { createHash } from 'node:crypto'
import type { Deployment } from '../deployment.ts'

/*
 * A replica copies any server at its primary's address that lets it log in. So nodes log in as a user that only their own cluster has.
 * It is made at run time, because a user in the configuration would rule out an aclfile.
 */

const PREFIX = 'sync-'

export function isSyncUser(user: string | undefined): boolean {
  return user?.startsWith(PREFIX) === true
}

/** What tells this export from others that could get one of its addresses, as a word of the shell. */
export function identityOf({ layout, hosts }: Deployment): string {
  return `${layout.name}.${createHash('sha256').update(`${hosts.join()}:${layout.firstPort}`).digest('hex').slice(0, 8)}`
}

/** Adds the login to the server's command line. A user that the operator has set stays. */
export function useSyncUser(identity: string): string {
  return `# Only nodes of this cluster have this user, so another server at the primary's address refuses the sync.
case $(setting masteruser "$@") in '' | ${PREFIX}*) set -- "$@" --masteruser "${PREFIX}${identity}" ;; esac
own_auth=$(setting masterauth "$@")
`
}

/** For the node `$self`, whose files are in `$folder` and which logs in as `$user`. */
export const ADMIT = `# admit NODE ID USER: makes the user there, but only if that server is the node with this id. If it fails, $reply says why.
admit() {
  case $3 in ${PREFIX}*) ;; *) return 0 ;; esac
  reply=$(ask "$1" cluster myid)
  [ -n "$2" ] && [ "$reply" = "$2" ] || { reply="it is not known to be $2. CLUSTER MYID gave: $reply"; return 1; }
  reply=$(if [ -n "$REDIS_PASSWORD" ]; then printf '>%s' "$REDIS_PASSWORD"; else printf nopass; fi |
    cli -h "\${1%:*}" -p "\${1##*:}" -x acl setuser "$3" on allkeys allchannels allcommands resetpass 2>&1) && has "$reply" 'OK.*'
}
admit_self() { [ -n "\${is_admitted:-}" ] || { [ -s "$folder/nodes.conf" ] && admit "$self" "$(awk '$3 ~ /myself/ { print $1 }' "$folder/nodes.conf")" "$user" && is_admitted=yes; }; }

# A node that is down greets the others when it starts.
admit_or_say() { admit "$@" || { has "$reply" '.*Connection refused.*' || echo "The user $3 was not made at $1, so a sync from there may be refused: $reply" >&2; false; }; }

# greet [ID]: in a rolling upgrade, the other nodes still have another user or none. Both sides then get the user of the other.
greet() {
  ask "$self" cluster nodes | awk -v only="\${1:-}" '$2 ~ /@/ && $3 !~ /myself|noaddr|handshake/ && (only == "" || $1 == only) { sub(/@.*/, "", $2); print $1, $2 }' | while read -r id node; do
    theirs=$(ask "$node" config get masteruser | sed -n 2p)
    [ "$theirs" = "$user" ] || { admit_or_say "$node" "$id" "$user" && admit_or_say "$self" "$(id_of "$self")" "$theirs"; } || :
  done
}
`
