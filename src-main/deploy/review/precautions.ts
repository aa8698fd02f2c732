import type { Precaution, ReviewCode } from './review-data.ts'

/* The files may be those of servers that already hold keys, so advice comes with the steps that keep them. */

const AWAIT_REWRITE = 'run CONFIG SET appendonly yes, and wait until INFO persistence shows no rewrite in progress or scheduled, and aof_last_bgrewrite_status:ok'

export const PRECAUTIONS: Readonly<Record<Precaution, string>> = {
  'append-only': `A server that starts with appendonly yes ignores its snapshot. If it holds keys, then before the edit and any restart, ${AWAIT_REWRITE}.`,
  'new-place': `A server starts empty in a new place, and its replicas copy that. If the servers hold keys, then before any restart stop the writes, save each one's keys with redis-cli --rdb FILE, and copy its nodes.conf if it has one. Stop them all, put each one's files in its new place under the names that it loads, and start with appendonly no. Where that was yes, ${AWAIT_REWRITE}, before you set it back.`,
  'other-settings': 'If the servers hold keys, first make sure that the change leaves dir, dbfilename, appendonly, appendfilename and replicaof as they last ran with: with others, a server may start empty.',
  'first-sync': 'A replica drops its keys when it reaches its primary. If the servers hold keys, first run SAVE on each and copy the file away, and make the one whose keys you want the primary.',
  'present-primary': 'If the servers already run, first ask ROLE which is the primary now, and name that one in each replicaof and "sentinel monitor" line. It must have no replicaof itself.',
  'new-cluster': 'If the servers hold keys, do not empty them or remove a nodes.conf for this. Keep a cluster that exists, or create one of new nodes and copy the keys there.',
  'new-address': 'In a cluster that exists, change one node at a time, and wait until the others see it again.',
  'same-names': 'If the servers hold keys, keep the names of the project, the workloads and the volumes: under a new name a server gets an empty volume.',
  'eviction': 'If it holds keys, keep maxmemory above used_memory of INFO: below that, it evicts keys or refuses writes.',
  'other-version': 'If the servers hold keys, only upgrade: an older version or the other product may not load their files. To change the product, copy the keys to new servers.',
  'lost-primary': 'First bring back a stopped primary, but only with its saved keys. Without them, run CLUSTER FAILOVER TAKEOVER on its replica before it starts. Slots that go to another primary come without their keys.',
  'restart': 'A restart or a new container may lose keys here. If there are any, first save each primary\'s with redis-cli --rdb FILE.',
}

const CONNECTS = ['first-sync', 'restart'] as const
const MOVES = ['new-address', ...CONNECTS] as const
const SETS = ['other-settings', 'restart'] as const
const CREATES = ['new-cluster'] as const
const WATCHES = ['present-primary'] as const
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
  'too-few-replicas': CONNECTS, 'http-probe': CONNECTS, 'port-not-published': CONNECTS, 'published-port-unused': CONNECTS,

  'same-port': MOVES, 'same-address': MOVES, 'outside-subnet': MOVES, 'announces-loopback': MOVES, 'announces-nobody': MOVES,
  'bus-port-too-high': ['new-address', 'restart'], 'announced-port': ['new-address', 'restart'], 'inside-address': ['new-address', 'restart'], 'addresses-not-kept': ['new-address', 'restart'],

  'sentinel-hostname': WATCHES, 'sentinel-file': WATCHES, 'quorum-too-high': WATCHES, 'same-sentinel-id': WATCHES, 'few-sentinels': WATCHES, 'monitors-nothing': WATCHES, 'shared-sentinel-file': WATCHES,
  'roles-not-kept': ['present-primary', 'restart'],

  'cluster-off': CREATES, 'not-created': CREATES, 'old-state': CREATES, 'too-few-primaries': CREATES, 'few-primaries': CREATES, 'unknown-member': CREATES, 'names-in-create': CREATES, 'not-confirmed': CREATES,
  'meet-unreachable': CREATES,

  'refused-compose': ['same-names', 'restart'], 'refused-manifest': ['same-names', 'restart'], 'old-compose': ['same-names', 'restart'],
  'over-memory-limit': ['eviction', 'restart'], 'no-maxmemory': ['eviction', 'restart'], 'replica-memory': ['eviction', 'restart'],
  'foreign-snapshot': ['other-version', ...CONNECTS], 'older-replica': ['other-version', 'restart'], 'mixed-servers': ['other-version', 'restart'], 'missing-program': ['other-version', 'restart'],
  'slots-uncovered': ['lost-primary'], 'slots-failed': ['lost-primary'], 'open-slot': ['lost-primary'],

  'open-to-all': RESTARTS, 'open-user': RESTARTS, 'no-masterauth-yet': RESTARTS, 'no-masterauth-after-failover': RESTARTS, 'bus-not-published': RESTARTS, 'docker-desktop-name': RESTARTS, 'spare-port': RESTARTS,
  'probe-port': RESTARTS, 'tiny-value': RESTARTS, 'create-ends-container': RESTARTS, 'create-repeats': RESTARTS, 'removes-data': RESTARTS,

  // These advise no change.
  'no-nodes': [], 'standalone': [], 'sentinel-inside-address': [], 'taken-from': [], 'taken-dockerfile': [], 'taken-variables': [], 'node-failing': [], 'missing-file': [], 'unknown-value': [], 'unknown-setting': [], 'unknown-image': [],
  'unknown-command': [], 'unread-script': [], 'no-server-found': [], 'elsewhere': [], 'which-machine': [], 'unused-file': [], 'other-deployment': [], 'template': [], 'operator': [], 'unread-part': [],
  'run-time-step': [], 'edited-export': [], 'script-fails': [], 'second-start-differs': [],
}

/** @param isRestartSafe whether all servers come back with their keys and roles */
export function precautionsOf(code: ReviewCode, isRestartSafe: boolean): Precaution[] {
  return NEEDED[code].filter((precaution) => precaution !== 'restart' || !isRestartSafe)
}
