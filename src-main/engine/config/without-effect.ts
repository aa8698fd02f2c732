/** Settings of Redis 7.0 that are checked, shown and rewritten, but change nothing in this node. Most of them tune what only a program in C has. */
export const WITHOUT_EFFECT: ReadonlySet<string> = new Set([
  'active-defrag-cycle-max', 'active-defrag-cycle-min', 'active-defrag-ignore-bytes', 'active-defrag-max-scan-fields', 'active-defrag-threshold-lower',
  'active-defrag-threshold-upper', 'active-expire-effort', 'activerehashing', 'always-show-logo', 'aof-rewrite-incremental-fsync', 'aof_rewrite_cpulist',
  'bgsave_cpulist', 'bio_cpulist', 'crash-log-enabled', 'crash-memcheck-enabled', 'disable-thp', 'dynamic-hz', 'hz', 'ignore-warnings', 'io-threads',
  'io-threads-do-reads', 'jemalloc-bg-thread', 'lazyfree-lazy-expire', 'lazyfree-lazy-server-del', 'lazyfree-lazy-user-del', 'lazyfree-lazy-user-flush',
  'list-compress-depth', 'list-max-listpack-size', 'oom-score-adj', 'oom-score-adj-values', 'proc-title-template', 'propagation-error-behavior',
  'rdb-save-incremental-fsync', 'replica-ignore-disk-write-errors', 'replica-lazy-flush', 'sanitize-dump-payload', 'server_cpulist', 'set-proc-title',
  'socket-mark-id', 'syslog-enabled', 'syslog-facility', 'syslog-ident', 'tcp-keepalive', 'tls-session-cache-size', 'use-exit-on-panic', 'watchdog-period',
])
