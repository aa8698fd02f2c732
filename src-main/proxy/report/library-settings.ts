import type { FindingCode, ProxyMode } from './report-data.ts'

/** recovery: it does not find a new primary. retries: it gives up on commands during a failover. reconnects: it connects without a pause. */
export type SettingCode = FindingCode | 'recovery' | 'retries' | 'reconnects'

type Settings = Readonly<Partial<Record<SettingCode, string>>>

const RETRY_IN_JAVASCRIPT =
  'const retry = (send, n = 100) => send().catch((e) => (n ? sleep(200).then(() => retry(send, n - 1)) : Promise.reject(e)))'

/** By the name that each library gives in CLIENT SETINFO. Frameworks add their own in brackets behind it. */
const SETTINGS: readonly (readonly [name: RegExp, settings: Settings])[] = [
  [
    /^(ioredis|iovalkey)/i,
    {
      redirects: 'new Cluster(nodes, { slotsRefreshInterval: 5000 })',
      'stale-table': 'new Cluster(nodes, { slotsRefreshInterval: 5000, slotsRefreshTimeout: 5000 })',
      'moved-loop': 'new Cluster(nodes, { retryDelayOnMoved: 100 })',
      crossslot: 'await Promise.all(keys.map((key) => cluster.get(key)))',
      'replica-moved': "new Cluster(nodes, { scaleReads: 'slave' })",
      'replica-reads': "new Cluster(nodes, { scaleReads: 'master' })",
      'crossslot-transaction': 'client.pipeline() in place of client.multi()',
      churn: 'export const cluster = new Cluster(nodes)',
      recovery: 'new Cluster(nodes, { slotsRefreshInterval: 5000, redisOptions: { commandTimeout: 2000 } })',
      // It never sends a command again that has timed out.
      retries: `new Cluster(nodes, { maxRedirections: 100, retryDelayOnFailover: 200, retryDelayOnClusterDown: 200 }); /* commandTimeout */ ${RETRY_IN_JAVASCRIPT}`,
      reconnects:
        'new Cluster(nodes, { retryDelayOnFailover: 200, clusterRetryStrategy: (n) => Math.min(100 * n, 2000) })',
    },
  ],
  [
    /^node-redis/i,
    {
      redirects: 'createCluster({ rootNodes })',
      'stale-table': 'createCluster({ rootNodes })',
      'moved-loop': 'createCluster({ rootNodes, maxCommandRedirections: 32 })',
      crossslot: 'await Promise.all(keys.map((key) => cluster.get(key)))',
      'replica-moved': 'createCluster({ rootNodes, useReplicas: true })',
      'replica-reads': 'createCluster({ rootNodes, useReplicas: false })',
      churn: 'export const cluster = await createCluster({ rootNodes }).connect()',
      recovery: 'createCluster({ rootNodes, topologyRefreshOnReconnectionAttemptStrategy: 500 })',
      retries: RETRY_IN_JAVASCRIPT,
      reconnects:
        'createCluster({ rootNodes, defaults: { socket: { reconnectStrategy: (n) => Math.min(100 * n, 2000) } } })',
    },
  ],
  [
    /^(redis|valkey)-py/i,
    {
      redirects: 'RedisCluster(host, port, reinitialize_steps=1)',
      'stale-table': 'RedisCluster(host, port, reinitialize_steps=1)',
      'crossslot-transaction': 'client.pipeline(transaction=False)',
      recovery: 'RedisCluster(startup_nodes=all_nodes, socket_timeout=2)',
      // The cluster client takes only the count from its own `retry`, and uses that up without a pause.
      retries:
        'Retry(ConstantBackoff(0.2), 100, (RedisError,)).call_with_retry(lambda: cluster.get(key), lambda error: None)',
      'replica-moved': 'RedisCluster(host, port, read_from_replicas=True)',
      'replica-reads': 'RedisCluster(host, port, read_from_replicas=False)',
    },
  ],
  [
    /^lettuce/i,
    {
      redirects: 'ClusterTopologyRefreshOptions.builder().enableAllAdaptiveRefreshTriggers()',
      'stale-table':
        'ClusterTopologyRefreshOptions.builder().enableAllAdaptiveRefreshTriggers().enablePeriodicRefresh()',
      recovery: 'ClusterTopologyRefreshOptions.builder().enableAllAdaptiveRefreshTriggers().enablePeriodicRefresh()',
      'replica-moved': 'connection.setReadFrom(ReadFrom.REPLICA_PREFERRED)',
      'replica-reads': 'connection.setReadFrom(ReadFrom.UPSTREAM)',
    },
  ],
  [
    /^go-redis/i,
    {
      'moved-loop': 'redis.ClusterOptions{MaxRedirects: 8}',
      'replica-moved': 'redis.ClusterOptions{ReadOnly: true}',
      'replica-reads': 'redis.ClusterOptions{ReadOnly: false, RouteByLatency: false, RouteRandomly: false}',
      churn: 'redis.ClusterOptions{MinIdleConns: 4}',
      retries: 'redis.ClusterOptions{MaxRedirects: 30, MaxRetryBackoff: time.Second}',
      reconnects: 'redis.ClusterOptions{MinRetryBackoff: 100 * time.Millisecond}',
    },
  ],
]

/** How a library's own code follows the advice for a finding. */
export function settingFor(library: string, code: SettingCode, mode: ProxyMode): string | undefined {
  // The other settings are those of cluster clients.
  if (mode === 'single' && code !== 'crossslot-transaction') return undefined
  return SETTINGS.find(([name]) => name.test(library))?.[1][code]
}
