import { anyOf } from '../../../shared/text-patterns.ts'

/* In which settings the real servers differ from the parser of `slotscope node`, which knows those of all of them. */

export interface ServerVersion {
  readonly server: 'redis' | 'valkey'
  /** 702 for 7.2. */
  readonly number: number
}

/** The newest of which the settings are known. */
export const NEWEST = { redis: 808, valkey: 901 } as const
/** What a tag such as `redis:7` stands for. */
const LAST_OF_MAJOR: Readonly<Record<string, number>> = {
  'redis 2': 208,
  'redis 3': 302,
  'redis 6': 602,
  'redis 7': 704,
  'redis 8': NEWEST.redis,
  'valkey 7': 702,
  'valkey 8': 801,
  'valkey 9': NEWEST.valkey,
}
const NEVER = Infinity

/** The first Redis and the first Valkey that have these settings. Where versions between two known ones are not known, it is the earliest that may. */
const SINCE: readonly (readonly [redis: number, valkey: number, names: RegExp])[] = [
  [
    400,
    0,
    /^(activedefrag|always-show-logo|aof-use-rdb-preamble|cluster-announce-(ip|port|bus-port)|lazyfree-lazy-(eviction|expire|server-del)|lfu-.*|proto-max-bulk-len|slave-lazy-flush)$/,
  ],
  [
    602,
    0,
    anyOf(
      /^(acl-pubsub-default|cluster-allow-replica-migration|cluster-announce-tls-port|crash-.*|disable-thp)$/,
      /^(lazyfree-lazy-user-flush|maxmemory-eviction-tenacity|proc-title-template|replica-announced)$/,
      /^(sanitize-dump-payload|set-proc-title|tls-client-.*|tls-key-file-pass)$/,
    ),
  ],
  [
    700,
    0,
    anyOf(
      /^(aof-timestamp-enabled|appenddirname|bind-source-addr|busy-reply-threshold)$/,
      /^(cluster-allow-pubsubshard-when-down|cluster-announce-hostname|cluster-link-sendbuf-limit|cluster-port)$/,
      /^(cluster-preferred-endpoint-type|enable-(debug-command|module-command|protected-configs))$/,
      /^((hash|list|zset)-max-listpack-.*|latency-tracking.*|lua-enable-deprecated-api|maxmemory-clients)$/,
      /^(propagation-error-behavior|repl-diskless-sync-max-replicas|replica-ignore-disk-write-errors|shutdown-.*)$/,
      /^(socket-mark-id)$/,
    ),
  ],
  [702, 0, /^(cluster-announce-human-nodename|cluster-ping-interval|locale-collate|set-max-listpack-.*)$/],
  [704, 800, /^(.*-cpulist|hide-user-data-from-log|max-new-.*)$/],
  [800, NEVER, /^(cluster-compatibility-sample-ratio|repl-rdb-channel|replica-full-sync-buffer-limit)$/],
  [802, 800, /^(cluster-slot-stats-enabled|prefetch-batch-max-size)$/],
  [802, 900, /^tls-auth-clients-user$/],
  [
    802,
    NEVER,
    /^(aof-load-corrupt-tail-max-size|cluster-slot-migration-(?!log-).*|key-memory-histograms|lazyexpire-.*|lookahead|stream-idmp-.*|vset-.*)$/,
  ],
  [808, NEVER, /^(array-.*|slowlog-entry-.*)$/],
  [
    NEVER,
    900,
    /^(cluster-announce-client-(tls-)?port|cluster-databases|cluster-slot-migration-log-max-len|(repl-)?mptcp|slot-migration-.*)$/,
  ],
  [NEVER, 901, /^(cluster-config-save-behavior|hash-seed|tls-auto-reload-interval)$/],
  [
    NEVER,
    800,
    anyOf(
      /^(active-defrag-cycle-us|availability-zone|cluster-announce-client-ip.*|cluster-blacklist-ttl)$/,
      /^(cluster-manual-failover-timeout|commandlog-.*|dual-channel-.*|events-per-io-thread)$/,
      /^(extended-redis-compatibility|import-mode|log-(timestamp-)?format|primary(auth|user)|rdb-version-check)$/,
      /^(rdma-.*|unixsocketgroup)$/,
    ),
  ],
  [
    600,
    0,
    anyOf(
      /^(user|aclfile|acllog-max-len|active-expire-effort|.*_cpulist|cluster-allow-reads-when-down|io-threads.*)$/,
      /^(jemalloc-bg-thread|lazyfree-lazy-user-del|masteruser|oom-score-adj.*|rdb-del-sync-files|repl-diskless-load)$/,
      /^(tls-.*|tracking-table-max-keys)$/,
    ),
  ],
  [500, 0, /^(active-defrag-max-scan-fields|dynamic-hz|rdb-save-incremental-fsync|stream-node-.*|.*replica.*)$/],
]

/** Lines that real servers take and the node refuses, with the first Redis and Valkey that do. */
const NEWER_VALUES: readonly (readonly [redis: number, valkey: number, line: RegExp])[] = [
  [400, 0, /^activedefrag yes$/i],
  [802, NEVER, /^maxmemory-policy (volatile|allkeys)-lrm$/i],
  [802, NEVER, /^repl-diskless-load flushdb$/i],
  [NEVER, 800, /^repl-diskless-load flush-before-load$/i],
  [NEVER, 800, /^io-threads (1\d\d|2[0-4]\d|25[0-6])$/],
  [NEVER, 900, /^shutdown-on-sig(int|term)( (default|save|nosave|now|force|safe|failover))+$/i],
  [802, NEVER, /^notify-keyspace-events [Ag$lshzxeKEtmdnocaSTIV]+$/],
]

/** Of the settings that the node only skips, those that take yes or no, and those that take a text. The others take a number. */
const YES_OR_NO =
  /^(gopher-enabled|io-threads-do-reads|lua-.*|hide-user-data-from-log|key-memory-histograms|vset-.*|dual-channel-.*|extended-redis-compatibility|import-mode|(repl-)?mptcp|repl-rdb-channel|lazyexpire-.*)$/
const ANY_TEXT = anyOf(
  /^(.*-cpulist|cluster-announce-(human-nodename|client-ip.*)|cluster-slot-stats-enabled)$/,
  /^(cluster-config-save-behavior|locale-collate|tls-auth-clients-user|availability-zone|hash-seed|log-.*)$/,
  /^(rdb-version-check|unixsocketgroup)$/,
)

/** The version that an image's tag stands for. */
export function versionOfTag(server: ServerVersion['server'], tag: string): ServerVersion {
  const [, major, minor] = /^v?(\d+)(?:\.(\d+))?/.exec(tag) ?? []
  if (major === undefined) return { server, number: NEWEST[server] }
  return {
    server,
    number:
      minor === undefined
        ? (LAST_OF_MAJOR[`${server} ${major}`] ?? Number(major) * 100)
        : Number(major) * 100 + Number(minor),
  }
}

export function versionText({ server, number }: ServerVersion): string {
  return `${server === 'redis' ? 'Redis' : 'Valkey'} ${Math.floor(number / 100)}.${number % 100}`
}

/** False where the version is not known. */
export function isBefore(version: ServerVersion | undefined, number: number): boolean {
  return version !== undefined && version.number < number
}

export function lacksSetting(version: ServerVersion, name: string): boolean {
  if (name === 'gopher-enabled') return version.number < 600 || version.number >= 700
  const since = SINCE.find(([, , names]) => names.test(name))
  return since !== undefined && version.number < since[version.server === 'redis' ? 0 : 1]
}

export function takesNewerValue(version: ServerVersion | undefined, line: string): boolean {
  return NEWER_VALUES.some(
    ([redis, valkey, pattern]) =>
      pattern.test(line) && !isBefore(version, version?.server === 'redis' ? redis : valkey),
  )
}

/** Why a server would refuse the words of a setting that the node skips. */
export function refusalOfSkipped(name: string, words: readonly string[]): string | undefined {
  if (name === 'rdma-bind') return undefined
  if (words.length !== 1) return 'wrong number of arguments'
  if (YES_OR_NO.test(name)) return /^(yes|no)$/i.test(words[0]!) ? undefined : "argument must be 'yes' or 'no'"
  return ANY_TEXT.test(name) || /^-?\d+[kmg]?b?$/i.test(words[0]!) ? undefined : 'argument must be a number'
}

/** Whether both are known, and the first is an earlier release of the same server. */
export function isOlder(one: ServerVersion | undefined, other: ServerVersion | undefined): boolean {
  return one !== undefined && one.server === other?.server && one.number < other.number
}

/** Whether a replica surely can't load the snapshot of a primary of the other product. Redis 7.2 up to Valkey 8.1 share a format, and Valkey 9.1 falls back to it. */
export function refusesSnapshot(replica: ServerVersion, primary: ServerVersion): boolean {
  if (replica.server === primary.server) return false
  return primary.server === 'redis' ? primary.number >= 704 : primary.number === 900 || replica.number < 702
}
