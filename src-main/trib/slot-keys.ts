import { NAME_FRAME_BYTES } from '../client/scan.ts'
import type { Bytes } from '../shared/bytes.ts'
import { greatest } from '../shared/extremes.ts'
import { keySlot } from '../shared/key-slot.ts'
import { listedKeys } from './key-scan.ts'
import { portionsOf } from './mover/brief-portions.ts'
import { countSelected, firstKeysInSlots } from './mover/slot-commands.ts'
import { memoryFacts, RESERVE_BYTES, roomIn } from './preflight/room.ts'
import { readableBytes, replyLimitBytes, SHARE_OF_ROOM } from './read-portions.ts'
import type { TribNode } from './trib-node.ts'

/*
 * GETKEYSINSLOT has no cursor. Its reply blocks the node, and counts as memory for which the node may evict keys. So the names of several
 * slots are asked for in portions, and those of a slot that has too many for one reply are found with SCAN.
 */

/** A server lists this many in less than a tenth of a second. */
const MAX_NAMES = 100_000
/** This many are listed without a look at the node's memory. */
const FEW_NAMES = 32

/** How many names are wanted of each slot. */
export type SlotLimits = ReadonlyMap<number, number>

/** Names of keys, by slot. */
export type SlotNames = ReadonlyMap<number, readonly Bytes[]>

/**
 * The keys of each slot in the selected database, up to a limit for each slot.
 * @throws TribRefusal, ConnectFailure
 */
export async function keysInSlots(
  node: TribNode,
  slots: readonly number[],
  limits: readonly number[],
): Promise<Bytes[][]> {
  const found = new Map(slots.map((slot) => [slot, new Set<Bytes>()]))
  for await (const portion of namesInSlots(node, new Map(slots.map((slot, i) => [slot, limits[i]!]))))
    for (const [slot, names] of portion) for (const name of names) found.get(slot)!.add(name)
  return slots.map((slot) => [...found.get(slot)!])
}

/** The same, portion by portion. A name may come twice. @throws TribRefusal, ConnectFailure */
export async function* namesInSlots(node: TribNode, limits: SlotLimits): AsyncGenerator<SlotNames> {
  const mostNames = await namesAtOnce(node, limits)
  const large = [...limits.keys()].filter((slot) => limits.get(slot)! > mostNames)
  const counts = large.length === 0 ? [] : await countSelected(node, large)
  const crowded = new Map(
    large.flatMap((slot, i) =>
      counts[i]! > mostNames ? [[slot, limits.get(slot)! < counts[i]! ? limits.get(slot)! : Infinity] as const] : [],
    ),
  )
  yield* listNames(node, new Map([...limits].filter(([slot]) => !crowded.has(slot))), mostNames)
  yield* scanNames(node, crowded)
}

/** For a caller that can do with fewer keys than the limit. @throws TribRefusal, ConnectFailure */
export async function someKeysInSlot(node: TribNode, slot: number, limit: number): Promise<Bytes[]> {
  const mostNames = await namesAtOnce(node, new Map([[slot, limit]]))
  return (await firstKeysInSlots(node, [slot], [Math.min(limit, mostNames)]))[0]!
}

/** How many names of these slots fit into the replies to one write. @throws TribRefusal, ConnectFailure */
export async function namesAtOnce(node: TribNode, limits: SlotLimits): Promise<number> {
  const wanted = [...limits.keys()].filter((slot) => limits.get(slot)! > 0)
  const isFew = limits.values().reduce((sum, limit) => sum + limit, 0) <= FEW_NAMES
  const mostBytes = isFew ? Infinity : await nameBytesAt(node)
  if (mostBytes === Infinity) return MAX_NAMES
  const sampled = wanted.filter((_, i) => i % Math.ceil(wanted.length / FEW_NAMES) === 0)
  const shares = sampled.map(() => Math.ceil(FEW_NAMES / sampled.length))
  const lengths = (await firstKeysInSlots(node, sampled, shares)).flat().map(({ length }) => length)
  const fitting = mostBytes / (greatest([0, ...lengths]) + NAME_FRAME_BYTES)
  return Math.min(MAX_NAMES, Math.ceil(fitting))
}

/** A full node that evicts nothing refuses clients' writes instead. One that doesn't tell its room may be full. */
async function nameBytesAt(node: TribNode): Promise<number> {
  const [facts, limitBytes] = await Promise.all([memoryFacts(node), replyLimitBytes(node)])
  const freeBytes = facts === undefined ? 0 : (roomIn(facts)?.freeBytes ?? Infinity)
  return Math.max(RESERVE_BYTES, Math.min(freeBytes, limitBytes)) * SHARE_OF_ROOM
}

/** By GETKEYSINSLOT, and no more than `mostNames` of a slot. @throws TribRefusal, ConnectFailure */
export async function* listNames(node: TribNode, limits: SlotLimits, mostNames: number): AsyncGenerator<SlotNames> {
  const limitOf = (slot: number): number => Math.min(limits.get(slot)!, mostNames)
  const all = [...limits.keys()]
  for (const slots of portionsOf(all, all.map(limitOf), mostNames)) {
    const names = await firstKeysInSlots(node, slots, slots.map(limitOf))
    yield new Map(slots.map((slot, i) => [slot, names[i]!]))
  }
}

/**
 * By one SCAN of the node, which ends early if all limits are reached. For a user who may not scan, a node that is not known to evict
 * lists each slot in one reply.
 * @throws TribRefusal, ConnectFailure
 */
export async function* scanNames(node: TribNode, limits: SlotLimits): AsyncGenerator<SlotNames> {
  if (limits.size === 0) return
  if (!(await mayScan(node)) && (await readableBytes(node)) === Infinity) return yield* listWhole(node, limits)
  const left = new Map(limits)
  for await (const keys of listedKeys(node)) {
    const portion = new Map<number, Bytes[]>()
    for (const [slot, names] of Map.groupBy(keys, keySlot)) {
      const leftCount = left.get(slot)
      if (leftCount === undefined) continue
      portion.set(slot, names.slice(0, leftCount))
      if (names.length < leftCount) left.set(slot, leftCount - names.length)
      else left.delete(slot)
    }
    yield portion
    if (left.size === 0) return
  }
}

async function* listWhole(node: TribNode, limits: SlotLimits): AsyncGenerator<SlotNames> {
  for (const [slot, limit] of limits) {
    const [count = 0] = await countSelected(node, [slot])
    yield* listNames(node, new Map([[slot, limit]]), count + FEW_NAMES)
  }
}

async function mayScan(node: TribNode): Promise<boolean> {
  return (await node.send(['SCAN', '0', 'COUNT', '1'])).type !== 'error'
}
