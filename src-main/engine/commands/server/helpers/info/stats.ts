import type { NodeStats } from '../../../../stats.ts'
import type { CommandContext } from '../../../context.ts'

/** Always 0, because V8 moves objects itself and has no defragmentation to report. */
const DEFRAG_LINES = [
  'active_defrag_hits',
  'active_defrag_misses',
  'active_defrag_key_hits',
  'active_defrag_key_misses',
  'total_active_defrag_time',
  'current_active_defrag_time',
].map((name) => `${name}:0`)

export function statsLines({ node }: CommandContext): readonly string[] {
  const {
    stats,
    tracking,
    replication: { counters },
  } = node
  return [
    `total_connections_received:${stats.connectionsReceived}`,
    `total_commands_processed:${stats.commandsProcessed}`,
    `instantaneous_ops_per_sec:${stats.opsPerSecond}`,
    ...trafficLines(stats),
    `rejected_connections:${stats.connectionsRejected}`,
    `sync_full:${counters.full}`,
    `sync_partial_ok:${counters.partialAccepted}`,
    `sync_partial_err:${counters.partialRefused}`,
    `expired_subkeys:${stats.expiredFields}`,
    `expired_keys:${stats.expiredKeys}`,
    // Always 0, because each expiry cycle checks whole slots and is never cut short.
    'expired_stale_perc:0.00',
    'expired_time_cap_reached_count:0',
    `expire_cycle_cpu_milliseconds:${Math.round(stats.expireCycleMs)}`,
    `evicted_keys:${stats.evictedKeys}`,
    `evicted_clients:${stats.evictedClients}`,
    `evicted_scripts:${stats.evictedScripts}`,
    `total_eviction_exceeded_time:${Math.round(node.evictor.exceededMs.total)}`,
    `current_eviction_exceeded_time:${Math.round(node.evictor.exceededMs.current)}`,
    `keyspace_hits:${stats.keyspaceHits}`,
    `keyspace_misses:${stats.keyspaceMisses}`,
    ...pubsubLines(node),
    'latest_fork_usec:0',
    'total_forks:0',
    `migrate_cached_sockets:${node.migrationTargets.openCount}`,
    `slave_expires_tracked_keys:${node.databases.reduce((sum, db) => sum + db.expiries.own.size, 0)}`,
    ...DEFRAG_LINES,
    `tracking_total_keys:${tracking.keyCount}`,
    `tracking_total_items:${tracking.itemCount}`,
    `tracking_total_prefixes:${tracking.prefixCount}`,
    // Errors that commands from the primary's stream have caused. A replica should have none.
    `unexpected_error_replies:${stats.streamErrors}`,
    `total_error_replies:${stats.errorReplies}`,
    // Always 0, because RESTORE decodes every payload completely, and there is no second, deeper check.
    'dump_payload_sanitizations:0',
    `total_reads_processed:${stats.readsProcessed}`,
    `total_writes_processed:${stats.writesProcessed}`,
    'io_threaded_reads_processed:0',
    'io_threaded_writes_processed:0',
    `client_query_buffer_limit_disconnections:${stats.inputLimitDisconnections}`,
    `client_output_buffer_limit_disconnections:${stats.outputLimitDisconnections}`,
    // Always 0, because replies are written to strings that grow, not to buffers of a fixed size.
    'reply_buffer_shrinks:0',
    'reply_buffer_expands:0',
    ...eventLoopLines(stats),
    `acl_access_denied_auth:${stats.denials.auth}`,
    `acl_access_denied_cmd:${stats.denials.command}`,
    `acl_access_denied_key:${stats.denials.key}`,
    `acl_access_denied_channel:${stats.denials.channel}`,
  ]
}

export function threadsLines({ node: { clients, stats } }: CommandContext): readonly string[] {
  return [`io_thread_0:clients=${clients.count},reads=${stats.readsProcessed},writes=${stats.writesProcessed}`]
}

/** The event loop may serve other nodes, too. So a cycle is a turn in which this node served requests, and its duration is that of the commands. */
function pubsubLines({ pubsub }: CommandContext['node']): string[] {
  return [
    `pubsub_channels:${pubsub.channelCount('channel')}`,
    `pubsub_patterns:${pubsub.patternCount}`,
    `pubsubshard_channels:${pubsub.channelCount('shard')}`,
  ]
}

function eventLoopLines(stats: NodeStats): string[] {
  const turnsPerSecond = stats.perSecond('turns')
  const meanMicroseconds = turnsPerSecond === 0 ? 0 : stats.perSecond('commandMicroseconds') / turnsPerSecond
  return [
    `eventloop_cycles:${stats.turns}`,
    `eventloop_duration_sum:${Math.round(stats.commandMicroseconds + stats.expireCycleMs * 1000)}`,
    `eventloop_duration_cmd_sum:${Math.round(stats.commandMicroseconds)}`,
    `instantaneous_eventloop_cycles_per_sec:${Math.round(turnsPerSecond)}`,
    `instantaneous_eventloop_duration_usec:${Math.round(meanMicroseconds)}`,
  ]
}

function trafficLines(stats: NodeStats): string[] {
  return [
    `total_net_input_bytes:${stats.totalInputBytes}`,
    `total_net_output_bytes:${stats.totalOutputBytes}`,
    `total_net_repl_input_bytes:${stats.replicationInputBytes}`,
    `total_net_repl_output_bytes:${stats.replicationOutputBytes}`,
    `instantaneous_input_kbps:${stats.kilobytesPerSecond('inputBytes').toFixed(2)}`,
    `instantaneous_output_kbps:${stats.kilobytesPerSecond('outputBytes').toFixed(2)}`,
    `instantaneous_input_repl_kbps:${stats.kilobytesPerSecond('replicationInputBytes').toFixed(2)}`,
    `instantaneous_output_repl_kbps:${stats.kilobytesPerSecond('replicationOutputBytes').toFixed(2)}`,
  ]
}

export function errorstatsLines({ node }: CommandContext): readonly string[] {
  return [...node.stats.errorsByCode].map(([code, count]) => `errorstat_${code}:count=${count}`)
}
