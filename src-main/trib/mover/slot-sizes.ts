import { inEachDatabase } from '../databases.ts'
import type { BigKey } from '../event.ts'
import { listNames, namesAtOnce, scanNames, type SlotLimits, type SlotNames } from '../slot-keys.ts'
import type { TribNode } from '../trib-node.ts'
import type { BigKeyWatch } from './big-keys.ts'
import { keySizes } from './key-sizes.ts'
import { countInPortions, countSelected } from './slot-commands.ts'

/** Room for keys created since they were counted. */
const MORE_KEYS = 16
/** A scan also measures slots with this share of the names that fit. A node's room varies, and each of them might cause another scan. */
const SCANNED_SHARE = 1 / 2
/** What a scan has found is used for this long, or for this many times as long as it took. */
const FRESH_MS = 60_000
const FRESH_SCAN_TIMES = 20

export interface SlotSize {
  sizeBytes: number
  readonly bigKeys: BigKey[]
}

interface Scanned {
  readonly sizes: ReadonlyMap<number, SlotSize>
  readonly staleAtMs: number
}

/** Measures every key of the slots of one move, chunk by chunk. Slots with too many keys to be listed share one scan of the source. */
export class SlotSizes {
  private readonly source: TribNode
  /** Those of the move that no chunk has had yet. */
  private readonly comingSlots: Set<number>
  private readonly endIfStopped: () => Promise<void>
  /** By database. */
  private readonly scans = new Map<number, Scanned>()

  constructor(source: TribNode, slots: readonly number[], endIfStopped: () => Promise<void>) {
    this.source = source
    this.comingSlots = new Set(slots)
    this.endIfStopped = endIfStopped
  }

  /** One entry for each database in which a slot has keys. @throws TribRefusal, ConnectFailure */
  async of(slots: readonly number[], watch: BigKeyWatch): Promise<(readonly [number, SlotSize])[]> {
    const found: (readonly [number, SlotSize])[] = []
    for (const database of await inEachDatabase(this.source))
      found.push(...(await this.inDatabase(database, slots, watch)))
    for (const slot of slots) this.comingSlots.delete(slot)
    return found
  }

  private async inDatabase(
    node: TribNode,
    slots: readonly number[],
    watch: BigKeyWatch,
  ): Promise<(readonly [number, SlotSize])[]> {
    const counts = await countSelected(node, slots)
    const limits = new Map(
      slots.flatMap((slot, i) => (counts[i]! > 0 ? [[slot, counts[i]! + MORE_KEYS] as const] : [])),
    )
    const mostNames = await namesAtOnce(node, limits)
    const crowded = [...limits.keys()].filter((slot) => limits.get(slot)! > mostNames)
    for (const slot of crowded) limits.delete(slot)
    const scanned = await this.scanned(node, crowded, mostNames, watch)
    const listed = await this.measure(node, listNames(node, limits, mostNames), watch)
    return [...listed, ...crowded.map((slot) => [slot, scanned.get(slot)!] as const)]
  }

  private async scanned(
    node: TribNode,
    crowded: readonly number[],
    mostNames: number,
    watch: BigKeyWatch,
  ): Promise<ReadonlyMap<number, SlotSize>> {
    const earlier = this.scans.get(node.database)
    const known = earlier !== undefined && performance.now() < earlier.staleAtMs ? earlier.sizes : new Map()
    if (crowded.every((slot) => known.has(slot))) return known
    const startedAtMs = performance.now()
    const coming = [...this.comingSlots]
    const counts = await countInPortions(node, coming)
    const slots = [...crowded, ...coming.filter((_, i) => counts[i]! > mostNames * SCANNED_SHARE)]
    const limits: SlotLimits = new Map(slots.map((slot) => [slot, Infinity]))
    const found = await this.measure(node, scanNames(node, limits), watch)
    const sizes = new Map(slots.map((slot) => [slot, found.get(slot) ?? { sizeBytes: 0, bigKeys: [] }]))
    const nowMs = performance.now()
    this.scans.set(node.database, {
      sizes,
      staleAtMs: nowMs + Math.max(FRESH_MS, FRESH_SCAN_TIMES * (nowMs - startedAtMs)),
    })
    return sizes
  }

  private async measure(
    node: TribNode,
    portions: AsyncIterable<SlotNames>,
    watch: BigKeyWatch,
  ): Promise<Map<number, SlotSize>> {
    const sizes = new Map<number, SlotSize>()
    for await (const portion of portions) {
      await this.endIfStopped()
      const all = await keySizes(node, [...portion.values()].flat())
      let at = 0
      for (const [slot, names] of portion) {
        const own = all.slice(at, (at += names.length))
        const size = sizes.get(slot) ?? { sizeBytes: 0, bigKeys: [] }
        size.sizeBytes += own.reduce((sum, each) => sum + each, 0)
        size.bigKeys.push(...watch.bigOf(slot, names, own))
        sizes.set(slot, size)
      }
    }
    return sizes
  }
}
