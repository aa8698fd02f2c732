/** Slots that are open at the same time, with the number of keys that each had when they were counted. */
export interface SlotChunk {
  readonly slots: readonly number[]
  readonly counts: readonly number[]
}

/** A node writes nodes.conf once per turn of its event loop, however many slots changed in it. So it is cheaper to change many at a time. */
const MAX_SLOTS = 512
const FIRST_SLOTS = 64
const MIN_SLOTS = 8
/** How long the state changes of one chunk may keep the nodes busy. If they take longer, nodes miss pings, and others take them for failed. */
const TARGET_MS = 250
/** In open slots clients pay for ASK, so not too many keys are in open slots at once. */
const MAX_KEYS = 128_000

/**
 * Chooses how many slots change their state together. Every slot that is handed over is broadcast to all nodes, which costs more the more
 * nodes there are. So the size adapts to what it costs here. The time of the smallest chunk doesn't count as cost: it is spent on round
 * trips, and on a slow link or a busy machine chunks would shrink until they were nothing but waiting.
 */
export class ChunkSize {
  /** What the nodes' memory allows. */
  mostSlots = Infinity
  private slots = FIRST_SLOTS
  /** What a chunk takes however small it is. It is measured when a chunk has taken too long, and again after a far too long one. */
  private fixedMs: number | undefined

  get current(): number {
    return Math.min(this.slots, this.mostSlots)
  }

  /** @param tookMs how long it took to open and hand over this many slots */
  learn(slotCount: number, tookMs: number): void {
    if (slotCount <= MIN_SLOTS) {
      this.fixedMs = tookMs
      this.slots = MIN_SLOTS * 2
    } else if (tookMs > (this.fixedMs === undefined ? TARGET_MS : this.fixedMs + 2 * TARGET_MS)) {
      this.slots = MIN_SLOTS
    } else {
      this.fixedMs &&= Math.min(this.fixedMs, tookMs)
      const fitting = Math.floor((slotCount * TARGET_MS) / Math.max(tookMs - (this.fixedMs ?? 0), 1))
      this.slots = Math.max(MIN_SLOTS, Math.min(fitting, this.slots * 2, MAX_SLOTS))
    }
  }
}

/**
 * Cuts a move into chunks: many slots in each while they are empty, few when they are full. Keeps the order of the slots.
 * @param size is read anew for each chunk
 * @param keysPerSecond the throttle. A chunk has a second's worth of keys, because a stop finishes the open slots at full speed, and
 * because a failover hides the keys of slots that wait for their hand-over.
 */
export function* chunksOf(
  slots: readonly number[],
  counts: readonly number[],
  size: { readonly current: number },
  keysPerSecond: () => number | undefined = () => undefined,
): Generator<SlotChunk> {
  let first = 0
  let keys = 0
  for (let i = 0; i < slots.length; i++) {
    const mostKeys = Math.min(keysPerSecond() ?? MAX_KEYS, MAX_KEYS)
    const isFull = i > first && (i - first >= size.current || keys + counts[i]! > mostKeys)
    if (isFull) {
      yield { slots: slots.slice(first, i), counts: counts.slice(first, i) }
      first = i
      keys = 0
    }
    keys += counts[i]!
  }
  if (first < slots.length) yield { slots: slots.slice(first), counts: counts.slice(first) }
}
