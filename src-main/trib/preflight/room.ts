import { replyBytes } from '../../engine/resp/reply-value.ts'
import { parseInfoFields } from '../../explorer/cluster-nodes-text.ts'
import { sampleKeys } from '../key-sample.ts'
import { keySizes } from '../mover/big-keys.ts'
import { TribRefusal } from '../refusal.ts'
import { bytesText } from '../transcript/lines.ts'
import type { TribNode } from '../trib-node.ts'

/** How much more a node may hold. */
export interface Room {
  readonly freeBytes: number
  /** Its `maxmemory-policy`. */
  readonly policy: string
  readonly evicts: boolean
}

/** Only nodes with a limit are measured, so this may be generous. */
const MEASURED_KEYS = 10_000

/** Undefined if the node has no `maxmemory`, or doesn't say. @throws ConnectFailure */
export async function roomAt(node: TribNode): Promise<Room | undefined> {
  const info = parseInfoFields(replyBytes(await node.send(['INFO', 'memory'])) ?? '')
  const [limit, used, exempt] = ['maxmemory', 'used_memory', 'mem_not_counted_for_evict'].map((name) => Number(info.get(name) ?? 0)) as [number, number, number]
  const policy = info.get('maxmemory_policy') ?? 'noeviction'
  return limit === 0 ? undefined : { freeBytes: Math.max(0, limit - used + exempt), policy, evicts: policy !== 'noeviction' }
}

/**
 * The memory that a node's keys of some slots take, by MEMORY USAGE of a sample. Where that is forbidden, by the node's bytes per key.
 * @param counts how many keys the node has of each slot
 * @throws TribRefusal, ConnectFailure
 */
export async function sizeOfKeys(node: TribNode, counts: ReadonlyMap<number, number>): Promise<number> {
  const sample = await sampleKeys(node, counts, MEASURED_KEYS)
  let measuredBytes = 0
  for (const [database, keys] of Map.groupBy(sample, (key) => key.database)) {
    for (const size of await keySizes(await node.inDatabase(database), keys.map(({ key }) => key))) measuredBytes += size
  }
  const keyCount = [...counts.values()].reduce((sum, count) => sum + count, 0)
  return Math.round(keyCount * (measuredBytes > 0 ? measuredBytes / sample.length : await bytesPerKey(node)))
}

export async function bytesPerKey(node: TribNode): Promise<number> {
  const info = parseInfoFields(replyBytes(await node.send(['INFO', 'memory'])) ?? '')
  return Number(info.get('used_memory_dataset') ?? 0) / Math.max(1, await node.databaseSize())
}

/**
 * @returns a warning if the node will evict keys, as it may
 * @throws TribRefusal TARGET_REFUSES if the keys don't fit
 */
export function refuseWithoutRoom(name: string, room: Room, sizeBytes: number, allowsEviction: boolean): string | undefined {
  if (sizeBytes <= room.freeBytes) return undefined
  const lack = `Node ${name} has ${bytesText(room.freeBytes)} left under maxmemory, and would get about ${bytesText(sizeBytes)}.`
  if (room.evicts && allowsEviction) return `${lack} It will evict keys (${room.policy}).`
  const advice = room.evicts ? `It would evict keys (${room.policy}). Raise maxmemory, or allow that with --allow-eviction.` : 'Raise maxmemory, free some memory, or send it fewer keys.'
  throw new TribRefusal('TARGET_REFUSES', [`[ERR] ${lack}`, `      ${advice}`])
}
