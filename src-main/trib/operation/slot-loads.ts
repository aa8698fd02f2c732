import { keySlot } from '../../shared/key-slot.ts'
import { replyBytes, replyItems } from '../../resp/reply-value.ts'
import { fieldMap } from '../../client/commands/key-spec.ts'
import type { ClusterView } from '../cluster-view.ts'
import { countsBySlot, sampleNames } from '../key-sample.ts'
import { tribMessages } from '../messages/trib.ts'
import { keySizes } from '../mover/key-sizes.ts'
import { countKeys, LONG_TIMEOUT_MS } from '../mover/slot-commands.ts'
import type { PlanPrimary } from '../plan/plan-primary.ts'
import { bytesPerKey } from '../preflight/room.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'

export type LoadMeasure = 'keys' | 'memory' | 'cpu'

const MEASURED_KEYS = 200_000

/** Names of the fields in CLUSTER SLOT-STATS (Valkey 8, Redis 8.2). */
const STAT_NAMES: Readonly<Record<LoadMeasure, string>> = { keys: 'key-count', memory: 'memory-bytes', cpu: 'cpu-usec' }

/**
 * The load of each slot. Keys are counted. Memory and processor time come from SLOT-STATS, if the server has it. Without it, memory is
 * estimated from the sizes of keys.
 * @throws TribRefusal if the servers can't tell
 */
export async function readSlotLoads(
  view: ClusterView,
  primaries: readonly PlanPrimary[],
  measure: LoadMeasure,
): Promise<Map<number, number>> {
  const loads = await Promise.all(
    primaries.map(({ nodeId, slots }) => {
      const { node } = view.loaded.find(({ myself }) => myself.nodeId === nodeId)!
      return loadsOfNode(node, slots, measure)
    }),
  )
  return new Map(loads.flat())
}

async function loadsOfNode(
  node: TribNode,
  slots: readonly number[],
  measure: LoadMeasure,
): Promise<[slot: number, load: number][]> {
  const stats = measure === 'keys' ? undefined : await slotStats(node, measure)
  if (stats !== undefined) return slots.map((slot) => [slot, stats.get(slot) ?? 0])
  if (measure === 'cpu') throw new TribRefusal('COMMAND_FAILED', [tribMessages.noSlotStats(node.name)])
  const counts = await countKeys(node, slots)
  return measure === 'memory' ? measuredBytes(node, slots, counts) : slots.map((slot, i) => [slot, counts[i]!])
}

async function slotStats(node: TribNode, measure: LoadMeasure): Promise<Map<number, number> | undefined> {
  const reply = await node.send(['CLUSTER', 'SLOT-STATS', 'SLOTSRANGE', '0', '16383'], LONG_TIMEOUT_MS)
  const rows = replyItems(reply)
  if (rows === undefined) return undefined
  const stats = new Map<number, number>()
  for (const row of rows) {
    const [slot, fields] = replyItems(row) ?? []
    const value = fieldMap(fields).get(STAT_NAMES[measure])
    if (value !== undefined) stats.set(Number(replyBytes(slot)), Number(replyBytes(value)))
  }
  return stats.size === 0 ? undefined : stats
}

/** Keys that can't be measured, or that the sample has missed, count with the node's bytes per key. */
async function measuredBytes(
  node: TribNode,
  slots: readonly number[],
  counts: readonly number[],
): Promise<[slot: number, load: number][]> {
  const found = new Map<number, { readonly keyCount: number; readonly sizeBytes: number }>()
  const usualBytes = await bytesPerKey(node)
  for await (const { database, names } of sampleNames(node, countsBySlot(slots, counts), MEASURED_KEYS)) {
    for (const [i, size] of (await keySizes(database, names)).entries()) {
      const slot = keySlot(names[i]!)
      const { keyCount = 0, sizeBytes = 0 } = found.get(slot) ?? {}
      found.set(slot, { keyCount: keyCount + 1, sizeBytes: sizeBytes + (size || usualBytes) })
    }
  }
  return slots.map((slot, i) => {
    const { keyCount = 1, sizeBytes = usualBytes } = found.get(slot) ?? {}
    return [slot, (counts[i]! * sizeBytes) / keyCount]
  })
}
