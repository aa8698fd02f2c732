import type { Bytes } from '../engine/bytes.ts'
import { SLOT_COUNT } from '../engine/key-slot.ts'
import { replyItems, type RespValue } from '../engine/resp/reply-value.ts'
import type { ClusterNodeLine } from '../explorer/cluster-nodes-text.ts'
import { inEachDatabase, keyCountOf } from './databases.ts'
import { PATIENT_MS, textOrRefuse } from './mover/slot-commands.ts'
import { slotsOf } from './plan/slot-ranges.ts'
import type { TribNode } from './trib-node.ts'

/** The keys of one node, in all its databases. */
export interface NodeKeys {
  /** Only slots with keys, whether the node serves them or not. */
  readonly bySlot: ReadonlyMap<number, number>
  /** Keys that are in the node's total and in no slot's count. Since 8.4, Redis says 0 for slots that a node neither serves nor imports. */
  readonly hiddenCount: number
}

/** Without a transaction, clients write between the counts. The smallest difference of this many looks is the one to trust. */
const LOOKS = 5

/**
 * Counts a node's keys slot by slot, and compares the sum with its total. Both are read in one transaction, so clients can't write between.
 * @param myself the node's own line of CLUSTER NODES
 * @throws TribRefusal, ConnectFailure
 */
export async function readNodeKeys(node: TribNode, myself: ClusterNodeLine): Promise<NodeKeys> {
  const served = [...slotsOf(myself.slotRanges), ...myself.importing.map(({ slot }) => slot)]
  const bySlot = new Map<number, number>()
  let hiddenCount = 0
  for (const database of await inEachDatabase(node)) {
    const keys = await readDatabase(database, [...new Set(served)])
    for (const [slot, count] of keys.bySlot) bySlot.set(slot, (bySlot.get(slot) ?? 0) + count)
    hiddenCount += keys.hiddenCount
  }
  return { bySlot, hiddenCount }
}

/** How many of these keys belong to slots that the node neither serves nor imports. No client can reach them. */
export function strayCountOf({ bySlot, hiddenCount }: NodeKeys, myself: ClusterNodeLine): number {
  const served = new Set([...slotsOf(myself.slotRanges), ...myself.importing.map(({ slot }) => slot)])
  return [...bySlot].reduce((sum, [slot, count]) => (served.has(slot) ? sum : sum + count), hiddenCount)
}

/** Asks for no more slots than it takes to explain the total. */
async function readDatabase(node: TribNode, served: readonly number[]): Promise<NodeKeys> {
  for (const slots of [[], served]) {
    const { keys } = await look(node, slots)
    if (keys.hiddenCount === 0) return keys
  }
  const all = Array.from({ length: SLOT_COUNT }, (_, slot) => slot)
  let best = await look(node, all)
  for (let count = 1; count < LOOKS && !best.isExact && best.keys.hiddenCount > 0; count++) {
    const next = await look(node, all)
    if (next.keys.hiddenCount < best.keys.hiddenCount) best = next
  }
  return best.keys
}

async function look(node: TribNode, slots: readonly number[]): Promise<{ readonly keys: NodeKeys; readonly isExact: boolean }> {
  const counting = slots.map((slot) => ['CLUSTER', 'COUNTKEYSINSLOT', String(slot)])
  const exact = await inTransaction(node, [['DBSIZE'], ...counting])
  const [total, ...replies] = exact ?? (await node.sendAll([['DBSIZE'], ...counting], PATIENT_MS))
  const counts = replies.map((reply) => Number(textOrRefuse(reply, node, 'CLUSTER COUNTKEYSINSLOT')))
  const totalCount = total?.type === 'integer' ? Number(total.value) : await keyCountOf(node)
  const bySlot = new Map(slots.flatMap((slot, i) => (counts[i]! > 0 ? [[slot, counts[i]!] as const] : [])))
  return { keys: { bySlot, hiddenCount: Math.max(0, counts.reduce((left, count) => left - count, totalCount)) }, isExact: exact !== undefined }
}

/** @returns undefined if the server refuses the transaction: this user may not, or its memory is full */
async function inTransaction(node: TribNode, commands: readonly (readonly Bytes[])[]): Promise<readonly RespValue[] | undefined> {
  if (commands.length === 1) return node.sendAll(commands, PATIENT_MS)
  const replies = await node.sendAll([['MULTI'], ...commands, ['EXEC']], PATIENT_MS)
  const items = replyItems(replies.at(-1))
  return items?.length === commands.length ? items : undefined
}
