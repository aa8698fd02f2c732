import type { Bytes } from '../shared/bytes.ts'
import { SLOT_COUNT } from '../shared/key-slot.ts'
import { replyItems, type RespValue } from '../resp/reply-value.ts'
import type { ClusterNodeLine } from '../client/replies/nodes.ts'
import { databaseSizes, inEachDatabase } from './databases.ts'
import { LONG_TIMEOUT_MS, sendInPortions, textOrRefuse } from './mover/slot-commands.ts'
import type { OperationContext } from './operation/operation-context.ts'
import { waitFor } from './operation/wait-joined.ts'
import { slotsOf } from '../shared/slots.ts'
import { tribMessages } from './messages/trib.ts'
import { roomAt, unknownRoom } from './preflight/room.ts'
import type { NodeView, TribNode } from './trib-node.ts'

/** The keys of one node, in all its databases. */
export interface NodeKeys {
  /** Only slots with keys, whether the node serves them or not. */
  readonly bySlot: ReadonlyMap<number, number>
  /** Keys that are in the node's total and in no slot's count. Since 8.4, Redis says 0 for slots that a node neither serves nor imports. */
  readonly hiddenCount: number
  /** So many more may be hidden: where the count is no transaction, keys that clients delete meanwhile cancel out hidden ones. */
  readonly doubtCount?: number | undefined
}

/** Without a transaction, clients write between the counts. The smallest difference of this many looks is the one to trust. */
const LOOKS = 5
/** More than a transaction of one command for each slot takes. */
const TRANSACTION_BYTES = 8_000_000
const TRIM_MS = 600_000
const POLL_MS = 50

export type Waiting = Pick<OperationContext, 'onEvent'> & Partial<Pick<OperationContext, 'signal'>>

/**
 * Counts a node's keys slot by slot, and compares the sum with its total. Both are read in one transaction, so clients can't write between.
 * @param myself the node's own line of CLUSTER NODES
 * @throws TribRefusal, ConnectFailure
 */
export async function readNodeKeys(node: TribNode, myself: ClusterNodeLine): Promise<NodeKeys> {
  const served = servedSlots(myself)
  const bySlot = new Map<number, number>()
  let [hiddenCount, doubtCount] = [0, 0]
  for (const database of await inEachDatabase(node)) {
    const keys = await readDatabase(database, served)
    for (const [slot, count] of keys.bySlot) bySlot.set(slot, (bySlot.get(slot) ?? 0) + count)
    hiddenCount += keys.hiddenCount
    doubtCount += keys.doubtCount ?? 0
  }
  return { bySlot, hiddenCount, doubtCount }
}

/** How many of these keys belong to slots that the node neither serves nor imports. No client can reach them. */
export function strayCountOf({ bySlot, hiddenCount }: NodeKeys, myself: ClusterNodeLine): number {
  const served = new Set(servedSlots(myself))
  return [...bySlot].reduce((sum, [slot, count]) => (served.has(slot) ? sum : sum + count), hiddenCount)
}

/**
 * Waits until a node has deleted the keys of slots that have left it by an atomic migration. Redis does that key by key while a client
 * uses CLIENT TRACKING. Until then INFO counts them, and they look like strays.
 * @throws TribRefusal JOIN_TIMEOUT, CANCELLED; ConnectFailure
 */
export function waitForTrim(node: TribNode, { onEvent, signal }: Waiting): Promise<void> {
  return waitFor(
    { onEvent, signal },
    async () => (isTrimming(await node.view()) ? tribMessages.stillDeleting(node.name) : undefined),
    TRIM_MS,
    POLL_MS,
  )
}

/**
 * A node's keys, and its view at that moment, when it is not trimming and no slot is changing hands.
 * @throws TribRefusal, ConnectFailure
 */
export async function readSettledKeys(node: TribNode, context: Waiting): Promise<NodeKeys & NodeView> {
  for (let count = 1; ; count++) {
    await waitForTrim(node, context)
    const before = await node.view()
    const keys = await readNodeKeys(node, before.myself)
    const after = await node.view()
    const isSettled =
      !isTrimming(before) &&
      !isTrimming(after) &&
      servedSlots(before.myself).join() === servedSlots(after.myself).join()
    if (isSettled || count === LOOKS) return { ...keys, ...after }
  }
}

function isTrimming({ info }: NodeView): boolean {
  return Number(info.get('cluster_slot_migration_active_trim_running') ?? 0) > 0
}

/** The slots that a node serves or imports: it shows the keys of these. */
export function servedSlots({ slotRanges, importing }: ClusterNodeLine): number[] {
  const owned = slotsOf(slotRanges)
  return importing.length === 0 ? owned : [...new Set([...owned, ...importing.map(({ slot }) => slot)])]
}

/** Asks for no more slots than it takes to explain the total. */
async function readDatabase(node: TribNode, served: readonly number[]): Promise<NodeKeys> {
  if ((await totalOf(node)) === 0) return { bySlot: new Map(), hiddenCount: 0 }
  const isAtomic = await hasRoomForTransaction(node)
  const { keys } = await look(node, served, isAtomic)
  if (keys.hiddenCount === 0) return keys
  const all = Array.from({ length: SLOT_COUNT }, (_, slot) => slot)
  let best = await look(node, all, isAtomic)
  let mostCount = mostHidden(best.keys)
  for (let count = 1; count < LOOKS && !best.isExact && best.keys.hiddenCount > 0; count++) {
    const next = await look(node, all, false)
    mostCount = Math.max(mostCount, mostHidden(next.keys))
    if (next.keys.hiddenCount < best.keys.hiddenCount) best = next
  }
  return { ...best.keys, doubtCount: mostCount - best.keys.hiddenCount }
}

function mostHidden({ hiddenCount, doubtCount = 0 }: NodeKeys): number {
  return hiddenCount + doubtCount
}

/** Queued commands count as used memory, and a full node would evict keys for them. */
async function hasRoomForTransaction(node: TribNode): Promise<boolean> {
  const room = await roomAt(node)
  return room === undefined ? (await unknownRoom(node)) === undefined : room.freeBytes > TRANSACTION_BYTES
}

interface Look {
  readonly keys: NodeKeys
  readonly isExact: boolean
}

async function look(node: TribNode, slots: readonly number[], isAtomic: boolean): Promise<Look> {
  const counting = slots.map((slot) => ['CLUSTER', 'COUNTKEYSINSLOT', String(slot)])
  const exact = isAtomic ? await inTransaction(node, [['DBSIZE'], ...counting]) : undefined
  if (exact !== undefined)
    return { keys: keysOf(node, slots, exact.slice(1), Number(textOrRefuse(exact[0]!, node, 'DBSIZE'))), isExact: true }
  const before = await totalOf(node)
  const replies = await sendInPortions(node, counting)
  const after = await totalOf(node)
  const [least, most] = [
    keysOf(node, slots, replies, Math.min(before, after)),
    keysOf(node, slots, replies, Math.max(before, after)),
  ]
  return { keys: { ...least, doubtCount: most.hiddenCount - least.hiddenCount }, isExact: false }
}

function keysOf(node: TribNode, slots: readonly number[], replies: readonly RespValue[], totalCount: number): NodeKeys {
  const counts = replies.map((reply) => Number(textOrRefuse(reply, node, 'CLUSTER COUNTKEYSINSLOT')))
  const bySlot = new Map(slots.flatMap((slot, i) => (counts[i]! > 0 ? [[slot, counts[i]!] as const] : [])))
  return {
    bySlot,
    hiddenCount: Math.max(
      0,
      counts.reduce((left, count) => left - count, totalCount),
    ),
  }
}

/** The keys of the selected database; by INFO for users who may not run DBSIZE. */
async function totalOf(node: TribNode): Promise<number> {
  const reply = await node.send(['DBSIZE'], LONG_TIMEOUT_MS)
  if (reply.type === 'integer') return Number(reply.value)
  return (await databaseSizes(node)).find(({ database }) => database === node.database)?.keyCount ?? 0
}

/**
 * Sends a transaction in one write, so that nothing else on this connection gets into it.
 * @returns undefined if it is refused: the connection is read-only, this user may not, or the server's memory is full
 * @throws ConnectFailure
 */
export async function inTransaction(
  node: TribNode,
  commands: readonly (readonly Bytes[])[],
): Promise<readonly RespValue[] | undefined> {
  const replies = await node.sendAll([['MULTI'], ...commands, ['EXEC']], LONG_TIMEOUT_MS)
  const items = replyItems(replies.at(-1))
  return items?.length === commands.length ? items : undefined
}
