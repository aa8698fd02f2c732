import type { Precaution, ReviewCode } from './review-data.ts'

/* The files may be those of servers that already hold keys, so advice comes with the steps that keep them. */

export const PRECAUTIONS: Readonly<Record<Precaution, string>> = {
  'append-only': 'A server that starts with appendonly yes ignores its snapshot. If it holds keys, then before the edit and any restart, run CONFIG SET appendonly yes, and wait until INFO persistence shows no rewrite in progress or scheduled, and aof_last_bgrewrite_status:ok.',
  'other-settings': 'If the servers hold keys, first make sure that the change leaves dir, dbfilename, appendonly, appendfilename, replicaof, maxmemory and the announced addresses as they last ran with: with others, a server may lose its keys.',
  'first-sync': 'A replica drops its keys when it reaches its primary. If the servers hold keys, first stop the writes, run SAVE on each and copy the file away, and make the one whose keys you want the primary.',
  'present-primary': 'If the servers already run, first stop the writes and the sentinels. Ask ROLE which is the primary now (of several, the one whose keys you want), and name it in each replicaof and "sentinel monitor" line. It must have no replicaof itself. Start the sentinels last.',
  'same-names': 'If the servers hold keys, keep the names of the project, the workloads and the volumes: under a new name a server gets an empty volume.',
  'eviction': 'Keep maxmemory well above used_memory of INFO. When a server reaches it, it deletes keys, unless maxmemory-policy is noeviction: then it refuses writes.',
  'lost-primary': 'If a primary is stopped, first copy its folder away. If DBSIZE shows its keys on a replica, run CLUSTER FAILOVER TAKEOVER there before the primary starts, or the replica would copy an older state. Otherwise start the primary with its files. Slots that trib fix gives to another primary come without their keys.',

  'new-place': 'A server starts empty in a new place, and its replicas copy that.',
  'new-address': 'While addresses change, a replica may reach the wrong primary and replace its keys.',
  'new-cluster': 'Keep a cluster that exists: do not empty a node or remove its nodes.conf.',
  'other-version': 'An older version may not load the saved keys, nor may the other product if they are from a Redis after 7.2 or a Valkey after 8.1. Choose a server that loads those of all.',
  'failover': 'During this change, a failover may promote a replica that lacks keys.',
  'restart': 'A restart or a new container may lose keys here.',
  'new-servers': 'If the servers hold keys, leave them and their files as they are. Start new ones from a corrected and reviewed copy, with their own project or namespace, ports, folders and volumes, and no address of an old server. Stop the writes, and save each old primary with redis-cli --rdb NAME.rdb (a replica that is cut off refuses that: if it has the keys, run SAVE and copy the file). A new cluster takes the folder of these files with slotscope trib restore. Any other primary must start from its file with appendonly no; turn that on with CONFIG SET before you do in its settings. Remove the old servers only when DBSIZE shows all keys on the new ones.',
}

/** Dangers against which no short steps help. Advice that has one is for new servers only. */
const DANGERS: readonly Precaution[] = ['new-place', 'new-address', 'new-cluster', 'other-version', 'failover', 'restart']

/** What decides whether servers can be changed in place. */
export interface Safety {
  /** Whether all servers come back from a restart with their keys and roles. */
  readonly isRestartSafe: boolean
  /** Whether they would with appendonly yes. */
  readonly isAppendOnlySafe: boolean
  readonly hasFailover: boolean
}

const CONNECTS = ['first-sync', 'failover', 'restart'] as const
const MOVES = ['new-address'] as const
const SETS = ['other-settings', 'restart'] as const
const CREATES = ['new-cluster'] as const
const WATCHES = ['present-primary', 'restart'] as const
const RESTARTS = ['restart'] as const

/** Every code is here, so that no new advice goes without this decision. */
const NEEDED: Readonly<Record<ReviewCode, readonly Precaution[]>> = {
  'no-persistence': ['append-only', 'restart'],

  'same-data-file': ['new-place'], 'same-nodes-file': ['new-place'], 'same-volume-folder': ['new-place'], 'named-after-container': ['new-place'], 'keys-not-kept': ['new-place'], 'state-not-kept': ['new-place'],
  'read-only-data': ['new-place'],

  'unreadable': SETS, 'odd-blank': SETS, 'file-encoding': SETS, 'refused-setting': SETS, 'missing-mount': SETS, 'missing-copy': SETS, 'no-such-file': SETS, 'image-variable': SETS, 'crlf-script': SETS,
  'no-interpreter': SETS, 'fails-second-start': SETS, 'ignored-variable': SETS, 'failing-command': SETS, 'mount-refuses': SETS, 'made-by-script': ['other-settings'], 'unset-variable': ['other-settings'],

  'replica-cycle': CONNECTS, 'unknown-primary': CONNECTS, 'no-masterauth': CONNECTS, 'no-masteruser': CONNECTS, 'wrong-password': CONNECTS, 'protected-mode': CONNECTS, 'binds-loopback': CONNECTS, 'binds-foreign': CONNECTS,
  'tls-incomplete': CONNECTS, 'no-common-network': CONNECTS, 'service-without-pods': CONNECTS, 'ignored-password': CONNECTS, 'blocks-script': CONNECTS, 'container-ends': CONNECTS, 'no-replica': CONNECTS,
  'too-few-replicas': CONNECTS, 'http-probe': CONNECTS,

  'same-port': MOVES, 'same-address': MOVES, 'outside-subnet': MOVES, 'announces-loopback': MOVES, 'no-address': MOVES, 'announces-nobody': MOVES,
  'bus-port-too-high': MOVES, 'announced-port': MOVES, 'inside-address': MOVES, 'addresses-not-kept': MOVES, 'port-not-published': MOVES, 'published-port-unused': MOVES, 'bus-not-published': MOVES,

  'sentinel-hostname': WATCHES, 'sentinel-file': WATCHES, 'quorum-too-high': WATCHES, 'same-sentinel-id': WATCHES, 'few-sentinels': WATCHES, 'monitors-nothing': WATCHES, 'shared-sentinel-file': WATCHES,
  'roles-not-kept': WATCHES,

  'cluster-off': CREATES, 'not-created': CREATES, 'old-state': CREATES, 'too-few-primaries': CREATES, 'few-primaries': CREATES, 'unknown-member': CREATES, 'names-in-create': CREATES, 'not-confirmed': CREATES,
  'member-twice': CREATES, 'meet-unreachable': CREATES,

  'refused-compose': ['same-names', 'restart'], 'refused-manifest': ['same-names', 'restart'], 'repeated-key': [], 'old-compose': ['same-names', 'restart'],
  'over-memory-limit': ['eviction', 'restart'], 'no-maxmemory': ['eviction', 'restart'], 'replica-memory': ['eviction', 'restart'],
  'foreign-snapshot': ['other-version'], 'older-replica': ['other-version'], 'mixed-servers': ['other-version'], 'missing-program': ['other-version'],
  'slots-uncovered': ['lost-primary'], 'slots-failed': ['lost-primary'], 'open-slot': ['lost-primary'],

  'open-to-all': RESTARTS, 'open-user': RESTARTS, 'no-masterauth-yet': RESTARTS, 'no-masterauth-after-failover': RESTARTS, 'docker-desktop-name': RESTARTS, 'spare-port': RESTARTS,
  'probe-port': RESTARTS, 'tiny-value': RESTARTS, 'create-ends-container': RESTARTS, 'create-repeats': RESTARTS, 'removes-data': RESTARTS,

  // These advise no change.
  'no-nodes': [], 'standalone': [], 'sentinel-inside-address': [], 'taken-from': [], 'taken-dockerfile': [], 'taken-variables': [], 'node-failing': [], 'missing-file': [], 'unknown-value': [], 'unknown-setting': [], 'unknown-image': [],
  'unknown-command': [], 'unread-script': [], 'no-server-found': [], 'elsewhere': [], 'which-machine': [], 'unused-file': [], 'other-deployment': [], 'template': [], 'operator': [], 'unread-part': [],
  'run-time-step': [], 'edited-export': [], 'script-fails': [], 'second-start-differs': [],
}

export function precautionsOf(code: ReviewCode, { isRestartSafe, isAppendOnlySafe, hasFailover }: Safety): Precaution[] {
  const mayRestart = NEEDED[code].includes('append-only') ? isAppendOnlySafe : isRestartSafe
  const needed = NEEDED[code].filter((precaution) => (precaution === 'restart' ? !mayRestart : precaution !== 'failover' || hasFailover))
  const danger = needed.find((precaution) => DANGERS.includes(precaution))
  // New servers can evict keys too.
  return danger === undefined ? needed : [...needed.filter((precaution) => precaution === 'eviction'), danger, 'new-servers']
}
