import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import type { MetricAlert } from './history-data.ts'
import { amount, ratePerS, type Reading } from './reading.ts'

const NEARLY_FULL_SHARE = 0.9
const MUCH_LAG_BYTES = 1024 * 1024
const SAVE_STATES = ['rdb_last_bgsave_status', 'aof_last_bgrewrite_status', 'aof_last_write_status']

/** @param lastingLagBytes the lesser lag of two rounds, since one large write on its way is no trouble */
export function alertsOf(
  node: NodeLabel,
  now: Reading,
  before: Reading | undefined,
  lastingLagBytes: number,
): MetricAlert[] {
  const share = (used: number, limit: string): number => (amount(now, limit) ? used / amount(now, limit)! : 0)
  const rate = (counter: string): number => (before && ratePerS(counter, now, before)) ?? 0
  // The server leaves the buffers of replicas and of the append-only file out when it compares with maxmemory.
  const memory = share((amount(now, 'used_memory') ?? 0) - (amount(now, 'mem_not_counted_for_evict') ?? 0), 'maxmemory')
  const clients = share(amount(now, 'connected_clients') ?? 0, 'maxclients')
  const values: readonly (readonly [MetricAlert['kind'], number])[] = [
    ['save-failed', SAVE_STATES.some((name) => now.fields.get(name) === 'err') ? 1 : 0],
    ['rejected', rate('rejected_connections')],
    ['memory', memory >= NEARLY_FULL_SHARE ? memory : 0],
    ['clients', clients >= NEARLY_FULL_SHARE ? clients : 0],
    ['evictions', rate('evicted_keys')],
    ['lag', lastingLagBytes >= MUCH_LAG_BYTES ? lastingLagBytes : 0],
  ]
  return values.filter(([, value]) => value > 0).map(([kind, value]) => ({ kind, node, value }))
}
