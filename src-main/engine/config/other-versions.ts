import type { Bytes } from '../../shared/bytes.ts'

/*
 * What configuration files of other versions than Redis 8.0 may hold. These names are known in files and on the command line only. CONFIG GET
 * and SET don't know them, because tools ask there to find out what a server can do.
 */

/** Newer names of settings that this node has. */
export const NEWER_NAMES: ReadonlyMap<string, string> = new Map([
  ['primaryauth', 'masterauth'],
  ['primaryuser', 'masteruser'],
  ['commandlog-execution-slower-than', 'slowlog-log-slower-than'],
  ['commandlog-slow-execution-max-len', 'slowlog-max-len'],
])

/** Other names of what follows `sentinel` in a line: Redis 4's and Valkey's. */
export const OTHER_SENTINEL_NAMES: ReadonlyMap<string, string> = new Map([
  ['known-slave', 'known-replica'],
  ['primary-reboot-down-after-period', 'master-reboot-down-after-period'],
])

/** Settings that this node doesn't have. Their lines are skipped, and CONFIG REWRITE leaves them as they are. */
const SKIPPED: ReadonlySet<string> = new Set([
  // Redis before 8.0
  'gopher-enabled',
  'io-threads-do-reads',
  'list-max-ziplist-entries',
  'list-max-ziplist-value',
  'lua-replicate-commands',
  // Both Redis after 8.0 and Valkey
  'cluster-slot-stats-enabled',
  'lua-enable-deprecated-api',
  'tls-auth-clients-user',
  // Redis after 8.0
  'aof-load-corrupt-tail-max-size',
  'array-slice-size',
  'array-sparse-kmax',
  'array-sparse-kmin',
  'cluster-slot-migration-handoff-max-lag-bytes',
  'cluster-slot-migration-write-pause-timeout',
  'key-memory-histograms',
  'lookahead',
  'slowlog-entry-max-argc',
  'slowlog-entry-max-string-len',
  'stream-idmp-duration',
  'stream-idmp-maxsize',
  'vset-force-single-threaded-execution',
  'cluster-slot-migration-max-archived-tasks',
  'cluster-slot-migration-sync-buffer-drain-timeout',
  'lazyexpire-nested-arbitrary-keys',
  // Valkey 8 and 9
  'active-defrag-cycle-us',
  'availability-zone',
  'cluster-announce-client-ipv4',
  'cluster-announce-client-ipv6',
  'cluster-announce-client-port',
  'cluster-announce-client-tls-port',
  'cluster-blacklist-ttl',
  'cluster-config-save-behavior',
  'cluster-databases',
  'cluster-manual-failover-timeout',
  'cluster-slot-migration-log-max-len',
  'commandlog-large-reply-max-len',
  'commandlog-large-request-max-len',
  'commandlog-reply-larger-than',
  'commandlog-request-larger-than',
  'dual-channel-replication-enabled',
  'events-per-io-thread',
  'extended-redis-compatibility',
  'hash-seed',
  'import-mode',
  'log-format',
  'log-timestamp-format',
  'mptcp',
  'prefetch-batch-max-size',
  'rdb-version-check',
  'rdma-bind',
  'rdma-completion-vector',
  'rdma-port',
  'rdma-rx-size',
  'repl-mptcp',
  'slot-migration-max-failover-repl-bytes',
  'tls-auto-reload-interval',
  'unixsocketgroup',
])

/** The modules that come with Redis 8. A file may load them although its owner never asked for them. */
const BUNDLED_MODULE = /(?:^|\/)((?:redisbloom|redisearch|redistimeseries|rejson)\.so)$/

/** What the log calls a line that is skipped; undefined if it must not be skipped. */
export function skippedAs(name: string, words: readonly Bytes[]): string | undefined {
  if (name !== 'loadmodule') return SKIPPED.has(name) && words.length > 0 ? name : undefined
  const module = BUNDLED_MODULE.exec(words[0] ?? '')?.[1]
  return module && `loadmodule ${module}`
}
