import { WAY_OPTIONS } from '../../shared/way-options.ts'

/** One option of a subcommand: all its spellings, and whether a value follows. */
export interface OptionSpec {
  readonly name: string
  /** redis-trib's spelling first, then those of redis-cli and valkey-cli. */
  readonly spellings: readonly string[]
  readonly takesValue: boolean
  /** May be given several times. Words with `=` that follow belong to it, too (redis-cli's --cluster-weight). */
  readonly isRepeated?: boolean | undefined
  readonly meaning?: string | undefined
}

function option(name: string, takesValue: boolean, meaning?: string, extra: readonly string[] = []): OptionSpec {
  return { name, spellings: [`--${name}`, `--cluster-${name}`, ...extra], takesValue, meaning }
}

/** An option that only Slotscope has, so it has one spelling. */
function own(name: string, takesValue: boolean, meaning: string): OptionSpec {
  return { name, spellings: [`--${name}`], takesValue, meaning }
}

export const REPLICAS = option('replicas', true, 'replicas for each primary')
export const YES = option('yes', false, 'do not ask')
export const OWNERS = option('search-multiple-owners', false, 'also look for slots and keys that several nodes have')
export const UNREACHABLE = option(
  'fix-with-unreachable-masters',
  false,
  'treat the slots of unreachable primaries as lost',
  ['--cluster-fix-with-unreachable-primaries'],
)
export const LOOK_AT: OptionSpec = {
  ...own('look-at', true, 'where nodes with new addresses run now, as host:port,host:port'),
  isRepeated: true,
}
export const SKIP_BACKUP = own('skip-backup', false, 'join such nodes without saving the keys that replicas drop')
export const ACCEPT_LOSS = own(
  'accept-data-loss',
  false,
  'join such nodes even if that drops the better copy of a shard',
)
export const FROM = option('from', true, 'ids of the sources, separated by commas, or all')
export const TO = option('to', true, 'id of the target')
export const SLOTS = option('slots', true, 'how many slots')
export const RANGES = own('ranges', true, 'which slots, as 0-99,300 (instead of --from and --slots)')
export const TIMEOUT = option('timeout', true, "MIGRATE's timeout in milliseconds")
export const PIPELINE = option('pipeline', true, 'keys in one MIGRATE (default: as many as take 15 ms)')
export const REPLACE = option('replace', false, 'overwrite keys that the target has with another value')
export const WEIGHT: OptionSpec = {
  name: 'weight',
  spellings: ['--weight', '--cluster-weight'],
  takesValue: true,
  isRepeated: true,
  meaning: 'node=weight, may be repeated',
}
export const AUTO_WEIGHTS = option('auto-weights', false, 'accepted for redis-trib 3.x: every primary weighs the same')
export const USE_EMPTY = option('use-empty-masters', false, 'also give slots to primaries that have none', [
  '--cluster-use-empty-primaries',
])
export const SIMULATE = option('simulate', false, 'show what would be moved')
export const THRESHOLD = option('threshold', true, 'by how many percent a primary may differ (default: 2)')
export const BY = own('by', true, 'what to balance: slots (default), keys, memory or cpu')
export const SLAVE: OptionSpec = {
  name: 'slave',
  spellings: ['--slave', '--cluster-slave', '--replica', '--cluster-replica'],
  takesValue: false,
  meaning: 'add it as a replica',
}
export const MASTER_ID = option('master-id', true, 'id of its primary (default: the one with the fewest replicas)', [
  '--cluster-primary-id',
  '--cluster-primaries-id',
])
export const DRAIN = own('drain', false, 'move its slots to the other primaries first')
export const SHUTDOWN = own('shutdown', false, 'shut down the removed node, as redis-trib did, instead of resetting it')
export const ONLY_MASTERS: OptionSpec = {
  name: 'only-masters',
  spellings: ['--only-masters', '--cluster-only-masters', '--cluster-only-primaries'],
  takesValue: false,
  meaning: 'ask primaries only',
}
export const ONLY_REPLICAS: OptionSpec = {
  name: 'only-replicas',
  spellings: ['--only-replicas', '--cluster-only-replicas'],
  takesValue: false,
  meaning: 'ask replicas only',
}
export const IMPORT_FROM = option('from', true, 'host:port of the server, or of any node of another cluster')
export const FROM_USER = option('from-user', true, 'user name at the source')
export const FROM_PASS = option('from-pass', true, 'password at the source')
export const FROM_ASKPASS = option('from-askpass', false, 'ask for that password')
/** What must be given again to resume or roll back an import, because journals keep no passwords. */
export const SOURCE_SECRETS = '--from-user and --from-pass, or SLOTSCOPE_FROM_AUTH for the password'
export const FROM_SENTINEL = own(
  'from-sentinel',
  true,
  'host:port of a sentinel that watches the server to import from',
)
export const FROM_NAME = own('from-name', true, 'the name by which sentinels know its primary (default: the only one)')
export const FROM_SENTINEL_USER = own('from-sentinel-user', true, 'user name at the sentinels')
export const FROM_SENTINEL_PASS = own(
  'from-sentinel-pass',
  true,
  'password at the sentinels (default: that of the source)',
)
export const SENTINEL_SECRETS =
  '--from-sentinel-user and --from-sentinel-pass, or SLOTSCOPE_FROM_SENTINEL_AUTH for the password'
export const SOURCE_WAYS = WAY_OPTIONS.map(({ name }) => own(`from-${name}`, true, `as --${name}, for the source`))
/** Never written to a journal as they are. */
export const SOURCE_LOGIN: readonly OptionSpec[] = [
  ...SOURCE_WAYS,
  FROM_USER,
  FROM_PASS,
  FROM_ASKPASS,
  FROM_SENTINEL_USER,
  FROM_SENTINEL_PASS,
]
export const LIVE = own(
  'live',
  false,
  'copy while clients go on writing, follow their changes, and switch over when you say so',
)
export const COPY = option('copy', false, 'leave the keys at the source')
export const MATCH = own('match', true, 'copy only the keys that match this pattern')
export const FROM_DB = own('from-db', true, 'database at the source (default: 0)')
export const PARTIAL = own('partial', false, 'also restore a backup that was not finished')
export const RENEW_TTL = own(
  'renew-ttl',
  false,
  'give each key the time to live it had at the backup, even if it has expired since',
)
export const FORCE = own('force', false, 'do not wait for the primary')
export const TAKEOVER = own('takeover', false, 'do not ask the other primaries either')
export const ONLY_IF_DOWN = own('only-if-down', false, 'refuse either if the primary serves clients')
export const MOVE_BIG_KEYS = own(
  'move-big-keys',
  false,
  'move keys that stop their node for longer than a quarter of the node timeout',
)
export const ALLOW_EVICTION = own('allow-eviction', false, 'go on although a node that gets keys has to evict others')
export const ACCEPT_MISSING_KEYS = own(
  'accept-missing-keys',
  false,
  "go on without the keys that are missing, also at an import's source",
)
export const THROTTLE = own('throttle', true, 'at most this many keys a second')
export const MIGRATION = own(
  'migration',
  true,
  'how slots move: atomic (as a whole), keys (key by key) or auto (default: as a whole if both nodes can)',
)
/** Redis's primaries accept no writes for up to 5 s after they have joined (CLUSTER_WRITABLE_DELAY, CLUSTER_MAX_REJOIN_DELAY). */
export const WAIT = own('wait', false, 'wait until every node says cluster_state:ok')
export const ZONE: OptionSpec = {
  ...own('zone', true, 'NAME=NODE[,NODE...]: the nodes of a zone, by host, host:port or id; may be repeated'),
  isRepeated: true,
}
export const MACHINE: OptionSpec = {
  ...own('machine', true, 'the same for nodes that share a machine (default: those with the same IP)'),
  isRepeated: true,
}
export const SENTINEL = own('sentinel', true, 'host:port of one of its sentinels, if it has any')
export const SENTINEL_LOGIN: readonly OptionSpec[] = [
  own('sentinel-user', true, 'user name at the sentinels'),
  own('sentinel-pass', true, 'their password, or SLOTSCOPE_SENTINEL_AUTH (default: that of the servers)'),
]
export const NO_REWRITE = own('no-rewrite', false, 'do not save the new roles with CONFIG REWRITE')
export const DRY_RUN = own('dry-run', false, 'show the plan and change nothing')
export const PLAN_OUT = own('plan-out', true, 'save the plan in a file')
export const PLAN = own('plan', true, 'run a saved plan')
export const JOURNAL_DIR = own('journal-dir', true, 'where journals and locks are kept')

/** Options of every subcommand that changes a cluster. */
export const CHANGE_OPTIONS: readonly OptionSpec[] = [YES, DRY_RUN, PLAN_OUT, PLAN, JOURNAL_DIR]
/** Options of every subcommand that moves slots. */
export const MOVE_OPTIONS: readonly OptionSpec[] = [
  ...CHANGE_OPTIONS,
  TIMEOUT,
  PIPELINE,
  REPLACE,
  MOVE_BIG_KEYS,
  THROTTLE,
  MIGRATION,
  ALLOW_EVICTION,
]

export const TLS_OPTION_NAMES = [
  'tls',
  'cacert',
  'cacertdir',
  'tls-ciphers',
  'tls-ciphersuites',
  'cert',
  'key',
  'sni',
  'insecure',
]

/** Options of every subcommand. */
export const COMMON_OPTIONS: readonly OptionSpec[] = [
  { name: 'pass', spellings: ['--pass', '-a'], takesValue: true },
  { name: 'user', spellings: ['--user'], takesValue: true },
  { name: 'askpass', spellings: ['--askpass'], takesValue: false },
  { name: 'json', spellings: ['--json'], takesValue: false },
  ...TLS_OPTION_NAMES.map((name) => ({
    name,
    spellings: [`--${name}`],
    takesValue: name !== 'tls' && name !== 'insecure',
  })),
  ...WAY_OPTIONS.map(({ name, meaning }) => own(name, true, meaning)),
  { name: 'no-auth-warning', spellings: ['--no-auth-warning'], takesValue: false },
  // Scripts for redis-cli give these to every subcommand, also to those that have no use for them.
  { name: 'yes', spellings: ['--cluster-yes'], takesValue: false },
  { name: 'timeout', spellings: ['--cluster-timeout'], takesValue: true },
  { name: 'verbose', spellings: ['--verbose'], takesValue: false },
]
