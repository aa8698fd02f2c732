import type { Bytes } from '../../shared/bytes.ts'
import { keySlot, SLOT_COUNT } from '../../shared/key-slot.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import { patternOfName } from '../browse/name-patterns.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import type { KeyFilter } from '../walk/walk-data.ts'
import type { NameTally } from './name-tally.ts'
import { isSameKey, LISTED_KEYS, LISTED_KEYS_A_TYPE, type Ranked, type ShardTally } from './shard-tally.ts'
import type { Amount, KeyGroup, SizedKey, SlotSizes } from './size-data.ts'
import { TopList } from './top-list.ts'

export interface TalliedShard<Node = NodeLabel> {
  readonly node: Node
  readonly tally: ShardTally
}

type Tables<Node> = Record<'biggest' | 'longest' | 'hottest', SizedKey<Node>[]> &
  Record<'slotsByKeys' | 'slotsBySize', SlotSizes<Node>[]> &
  Record<'types' | 'prefixes', KeyGroup[]>

const LISTED_SLOTS = 20
const LISTED_GROUPS = 100

/** The tables of a report, from the tallies of all shards. @param filter which keys were surveyed */
export function joinedTallies<Node>(
  shards: readonly TalliedShard<Node>[],
  filter: KeyFilter,
  isCluster: boolean,
): Tables<Node> {
  const top = (
    most: number,
    listOf: (tally: ShardTally) => TopList<Ranked> | undefined,
    score: 'sizeBytes' | 'length' | 'frequency',
  ): SizedKey<Node>[] => {
    const list = new TopList<readonly [Ranked, Node]>(most)
    for (const { node, tally } of shards)
      for (const ranked of listOf(tally)?.items ?? [])
        list.offer(ranked[score]!, [ranked, node], ([other]) => isSameKey(other, ranked))
    return list.items.map(([{ key, type, slot, ...figures }, node]) => ({
      ...figures,
      name: exactText(key),
      type: exactText(type),
      slot: isCluster ? slot : undefined,
      node,
    }))
  }
  const types = new Set(shards.flatMap(({ tally }) => [...tally.longest.keys()]))
  return {
    biggest: top(LISTED_KEYS, ({ biggest }) => biggest, 'sizeBytes'),
    longest: [...types]
      .flatMap((type) => top(LISTED_KEYS_A_TYPE, ({ longest }) => longest.get(type), 'length'))
      .sort((a, b) => b.length! - a.length!),
    hottest: top(LISTED_KEYS, ({ hottest }) => hottest, 'frequency'),
    slotsByKeys: isCluster ? fullestSlots(shards, 'keyCount') : [],
    slotsBySize: isCluster ? fullestSlots(shards, 'sizeBytes') : [],
    types: groups(
      shards.map(({ tally }) => tally.types),
      (type) => (/^[!-~]{1,40}$/.test(type) ? { ...filter, type } : undefined),
    ),
    prefixes: groups(
      shards.map(({ tally }) => tally.prefixes),
      (prefix) => (prefix === '' ? undefined : { ...filter, pattern: exactText(`${patternOfName(prefix)}*`) }),
    ),
  }
}

function fullestSlots<Node>(shards: readonly TalliedShard<Node>[], by: keyof Amount): SlotSizes<Node>[] {
  const list = new TopList<readonly [number, Amount, TalliedShard<Node>]>(LISTED_SLOTS)
  for (const shard of shards) {
    const { slots } = shard.tally
    const scores = by === 'keyCount' ? slots.keyCounts : slots.sizesBytes
    for (let slot = 0; slot < SLOT_COUNT; slot++)
      if (slots.keyCounts[slot]! > 0 && list.takes(scores[slot]!))
        list.offer(scores[slot]!, [slot, slots.at(slot), shard])
  }
  const { items } = list
  const tags = new Map<number, SlotSizes['tag']>()
  const listed = new Set(items.map(([slot]) => slot))
  for (const { tally } of new Set(items.map(([, , shard]) => shard))) {
    for (const [name, { count, sizeBytes }] of tally.tags.names) {
      const slot = keySlot(`{${name}}`)
      // A tag that only one key has brings nothing together.
      if (count > 1 && listed.has(slot) && 2 * (by === 'keyCount' ? count : sizeBytes) >= tally.slots.at(slot)[by])
        tags.set(slot, { name: exactText(`{${name}}`), keyCount: count })
    }
  }
  return items.map(([slot, amount, { node }]) => ({ ...amount, slot, node, tag: tags.get(slot) }))
}

function groups(tallies: readonly NameTally[], filterOf: (name: Bytes) => KeyFilter | undefined): KeyGroup[] {
  // Keys weigh in too, so that there is an order where MEMORY USAGE is refused.
  const weights = new Map<Bytes, number>()
  for (const { names } of tallies)
    for (const [name, { count, sizeBytes }] of names) weights.set(name, (weights.get(name) ?? 0) + (sizeBytes || count))
  const list = new TopList<Bytes>(LISTED_GROUPS)
  for (const [name, weight] of weights) list.offer(weight, name)
  return list.items.map((name) => {
    const keyCounts = tallies.map(({ names }) => names.get(name)?.count ?? 0)
    const sizesBytes = tallies.map(({ names }) => names.get(name)?.sizeBytes ?? 0)
    const isExact = tallies.every(({ names, hasForgotten }) => names.get(name)?.isExact ?? !hasForgotten)
    return {
      name: name === '' ? undefined : exactText(name),
      filter: filterOf(name),
      isExact,
      keyCount: sum(keyCounts),
      sizeBytes: sum(sizesBytes),
      keyCounts,
      sizesBytes,
    }
  })
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0)
}
