import { databaseSizesIn } from '../../client/replies/info.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { numberIn, type InfoFields } from '../asking.ts'
import type { NodeMetrics } from './history-data.ts'

/** One answer to INFO. */
export interface Reading {
  /** When it came, by a clock that never jumps. */
  readonly atMs: number
  readonly fields: InfoFields
}

/** The last two readings of a node. */
export interface NodeReadings {
  readonly node: NodeLabel
  readonly now: Reading
  readonly before: Reading | undefined
}

/** CONFIG RESETSTAT sets all of these back. A busy counter may have passed its old value again, so one that fell speaks for all. */
const COUNTERS = [
  'total_commands_processed',
  'total_connections_received',
  'total_net_input_bytes',
  'total_net_output_bytes',
  'keyspace_hits',
  'keyspace_misses',
  'evicted_keys',
  'expired_keys',
  'rejected_connections',
]
/** A server's clock that disagrees with ours by more than this factor has been set. */
const MAX_CLOCK_FACTOR = 4
/** Offsets that were told further apart differ by what was written in between. */
const SAME_MOMENT_MS = 500

/** A node's metrics, all but its lag. Rates are unknown for the one step in which its counters started again. */
export function metricsOf(now: Reading, before: Reading | undefined): NodeMetrics {
  const levels = {
    usedBytes: amount(now, 'used_memory'),
    clientCount: amount(now, 'connected_clients'),
    keyCount: keyCountIn(now),
  }
  if (before === undefined) return { ...levels, ...ownRates(now) }
  const rate = (name: string): number | undefined => ratePerS(name, now, before)
  const [hits, misses] = [rate('keyspace_hits'), rate('keyspace_misses')]
  return {
    ...levels,
    opsPerS: rate('total_commands_processed'),
    hitShare: hits === undefined || misses === undefined || hits + misses === 0 ? undefined : hits / (hits + misses),
    cpuShare: cpuShare(now, before),
    inBytesPerS: rate('total_net_input_bytes'),
    outBytesPerS: rate('total_net_output_bytes'),
    evictionsPerS: rate('evicted_keys'),
    expiriesPerS: rate('expired_keys'),
  }
}

/** An empty database has no line. Neither has any on a server that tells nothing of its keys. */
function keyCountIn({ fields }: Reading): number | undefined {
  const sizes = databaseSizesIn(fields)
  return sizes.length === 0 && !fields.has('expired_keys')
    ? undefined
    : sizes.reduce((sum, { keyCount }) => sum + keyCount, 0)
}

function ratePerS(counter: string, now: Reading, before: Reading): number | undefined {
  const wasReset = COUNTERS.some((name) => (amount(now, name) ?? Infinity) < (amount(before, name) ?? 0))
  return wasReset ? undefined : growthPerS(counter, now, before)
}

/** How far a replica is behind. Offsets of different histories can't be compared, as before a full resync. */
export function lagBytes(replica: Reading, primary: Reading): number | undefined {
  const history = replica.fields.get('master_replid')
  const isSameHistory =
    history === primary.fields.get('master_replid') || history === primary.fields.get('master_replid2')
  const [copied, written] = [amount(replica, 'slave_repl_offset'), amount(primary, 'master_repl_offset')]
  const isSameMoment = Math.abs(primary.atMs - replica.atMs) <= SAME_MOMENT_MS
  // The replica may have answered a moment after its primary.
  return !isSameHistory || !isSameMoment || copied === undefined || written === undefined
    ? undefined
    : Math.max(0, written - copied)
}

export function amount({ fields }: Reading, name: string): number | undefined {
  const value = numberIn(fields.get(name))
  return value !== undefined && value >= 0 ? value : undefined
}

/** The first reading has nothing to be compared with, but the server measures some rates itself. */
function ownRates(now: Reading): NodeMetrics {
  const bytes = (name: string): number | undefined => {
    const kilobytes = amount(now, name)
    return kilobytes === undefined ? undefined : kilobytes * 1024
  }
  return {
    opsPerS: amount(now, 'instantaneous_ops_per_sec'),
    inBytesPerS: bytes('instantaneous_input_kbps'),
    outBytesPerS: bytes('instantaneous_output_kbps'),
  }
}

/** 1 is one core. CONFIG RESETSTAT leaves these counters alone. */
function cpuShare(now: Reading, before: Reading): number | undefined {
  const [system, user] = [growthPerS('used_cpu_sys', now, before), growthPerS('used_cpu_user', now, before)]
  return system === undefined || user === undefined ? undefined : system + user
}

function growthPerS(counter: string, now: Reading, before: Reading): number | undefined {
  const [to, from] = [amount(now, counter), amount(before, counter)]
  const stepMs = msBetween(now, before)
  if (
    to === undefined ||
    from === undefined ||
    to < from ||
    stepMs <= 0 ||
    now.fields.get('run_id') !== before.fields.get('run_id')
  )
    return undefined
  return ((to - from) * 1000) / stepMs
}

/** By the server's clock if it can be, because an answer may have been held up on its way. */
function msBetween(now: Reading, before: Reading): number {
  const hereMs = now.atMs - before.atMs
  const thereMs = ((amount(now, 'server_time_usec') ?? NaN) - (amount(before, 'server_time_usec') ?? NaN)) / 1000
  return thereMs > hereMs / MAX_CLOCK_FACTOR && thereMs < hereMs * MAX_CLOCK_FACTOR ? thereMs : hereMs
}
