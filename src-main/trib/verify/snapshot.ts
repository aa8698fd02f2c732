import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { inEachDatabase, keyCountOf } from '../databases.ts'
import { librariesIfListed } from '../function-libraries.ts'
import { countsBySlot, lookAtKeys, sampleKeys, type SampledKey } from '../key-sample.ts'
import { countKeys } from '../mover/slot-commands.ts'
import { readNodeKeys, strayCountOf, type NodeKeys } from '../node-keys.ts'
import { slotsOf } from '../../shared/slots.ts'
import type { NodeView, TribNode } from '../trib-node.ts'
import { keysInSlots } from '../slot-keys.ts'

/** A node whose keys count: a primary, or the replica of one that is gone. */
export interface Holder extends NodeView {
  readonly node: TribNode
}

export interface NodeSnapshot {
  readonly nodeId: string
  readonly name: string
  readonly keyCount: number
  readonly servesSlots: boolean
  /** Keys of slots that it neither serves nor imports. */
  readonly strayCount: number
  /** It may have so many more of those. */
  readonly doubtCount?: number | undefined
  /** Keys that are in no slot's count: it hides them, or only some slots were counted. */
  readonly hiddenCount: number
  /** The names of its function libraries; undefined if this user may not list them. */
  readonly libraries?: readonly Bytes[] | undefined
}

/** What some nodes held at one time. Plain data, because it is kept for resume and rollback. */
export interface Snapshot {
  readonly nodes: readonly NodeSnapshot[]
  /** Only slots with keys. A key that several nodes have counts once. */
  readonly counts: readonly (readonly [slot: number, keyCount: number])[]
  /** Slots of which several nodes have keys. */
  readonly sharedSlots: readonly number[]
  readonly sample: readonly SampledKey[]
}

export interface SnapshotScope {
  /** Without them, all keys of the nodes are counted, and compared with their totals. */
  readonly slots?: readonly number[] | undefined
  /** Keys are sampled in these slots; without them, in all. */
  readonly sampledSlots?: readonly number[] | undefined
  readonly sampleSize: number
}

interface Counted {
  readonly holder: Holder
  readonly bySlot: ReadonlyMap<number, number>
  readonly facts: NodeSnapshot
}

/** @throws TribRefusal, ConnectFailure */
export async function takeSnapshot(holders: readonly Holder[], scope: SnapshotScope): Promise<Snapshot> {
  const counted = await Promise.all(holders.map((holder) => countAt(holder, scope.slots)))
  const bySlot = Map.groupBy(
    counted.flatMap((one) => [...one.bySlot.keys()].map((slot) => ({ slot, one }))),
    ({ slot }) => slot,
  )
  const counts: [number, number][] = []
  const sharedSlots: number[] = []
  for (const [slot, found] of bySlot) {
    if (found.length > 1) sharedSlots.push(slot)
    counts.push([
      slot,
      found.length === 1
        ? found[0]!.one.bySlot.get(slot)!
        : await countDistinct(
            slot,
            found.map(({ one }) => one),
          ),
    ])
  }
  return {
    nodes: counted.map(({ facts }) => facts),
    counts,
    sharedSlots,
    sample: await drawSample(counted, new Set(sharedSlots), scope),
  }
}

async function countAt(holder: Holder, slots: readonly number[] | undefined): Promise<Counted> {
  const { node, myself } = holder
  const keys = slots === undefined ? await readNodeKeys(node, myself) : await countSome(node, slots)
  const { bySlot, hiddenCount, doubtCount } = keys
  const keyCount = [...bySlot.values()].reduce((sum, count) => sum + count, hiddenCount)
  const libraries = await librariesIfListed(node)
  return {
    holder,
    bySlot,
    facts: {
      nodeId: myself.nodeId,
      name: node.name,
      keyCount,
      servesSlots: myself.slotRanges.length > 0,
      hiddenCount,
      strayCount: strayCountOf(keys, myself),
      doubtCount,
      libraries: libraries && [...libraries.keys()],
    },
  }
}

async function countSome(node: TribNode, slots: readonly number[]): Promise<NodeKeys> {
  const counts = await countKeys(node, slots)
  return {
    bySlot: countsBySlot(slots, counts),
    hiddenCount: counts.reduce((left, count) => left - count, await keyCountOf(node)),
  }
}

async function countDistinct(slot: number, all: readonly Counted[]): Promise<number> {
  const names = new Set<string>()
  for (const { holder, bySlot } of all) {
    for (const database of await inEachDatabase(holder.node)) {
      const [keys = []] = await keysInSlots(database, [slot], [bySlot.get(slot)! * 2])
      for (const key of keys) names.add(`${database.database} ${key}`)
    }
  }
  return names.size
}

/** Where two nodes have a key, the user or the repair decides which one stays, so those slots are left out. */
async function drawSample(
  counted: readonly Counted[],
  shared: ReadonlySet<number>,
  { sampledSlots, sampleSize }: SnapshotScope,
): Promise<SampledKey[]> {
  if (sampleSize === 0) return []
  const wanted = sampledSlots && new Set(sampledSlots)
  const counts = counted.map(
    ({ bySlot }) => new Map([...bySlot].filter(([slot]) => !shared.has(slot) && wanted?.has(slot) !== false)),
  )
  const totals = counts.map((own) => [...own.values()].reduce((sum, count) => sum + count, 0))
  const total = Math.max(
    sampleSize,
    totals.reduce((sum, count) => sum + count, 0),
  )
  return (
    await Promise.all(
      counted.map(({ holder }, i) => sampleKeys(holder.node, counts[i]!, Math.ceil((sampleSize * totals[i]!) / total))),
    )
  ).flat()
}

/**
 * Looks for keys as a client would: at the owner of their slot, and where that sends it on, at the node that imports the slot.
 * @returns undefined for a key about which no node answers
 * @throws TribRefusal, ConnectFailure
 */
export async function findKeys(
  holders: readonly Holder[],
  keys: readonly Pick<SampledKey, 'database' | 'key'>[],
): Promise<(SampledKey | undefined)[]> {
  const found: (SampledKey | undefined)[] = keys.map(() => undefined)
  for (const isImport of [false, true]) {
    for (const { node, myself } of holders) {
      const slots = new Set(isImport ? myself.importing.map(({ slot }) => slot) : slotsOf(myself.slotRanges))
      const open = [...keys.keys()].filter(
        (i) => (found[i]?.type ?? 'none') === 'none' && slots.has(keySlot(keys[i]!.key)),
      )
      for (const [database, places] of Map.groupBy(open, (i) => keys[i]!.database)) {
        const answers = await lookAtKeys(
          await node.inDatabase(database),
          places.map((i) => keys[i]!.key),
          isImport ? slots : undefined,
        )
        places.forEach((place, i) => (found[place] = answers[i] ?? found[place]))
      }
    }
  }
  return found
}
