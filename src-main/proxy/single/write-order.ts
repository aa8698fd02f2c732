import type { Bytes } from '../../shared/bytes.ts'
import { errorReply } from '../replies.ts'
import type { ChangeKind } from './change.ts'
import { LaterWrites } from './later-writes.ts'
import type { Write } from './write.ts'

export const OVERTAKEN_BY_OTHER = errorReply(
  'TRYAGAIN This command has had to wait, and could now overwrite what another client has written since. It has not run.',
)
export const OVERTAKEN_IN_PART = errorReply(
  'TRYAGAIN This command has had to wait, and could now overwrite what another client has written since. It may have run in part.',
)

/** Commands that arrive within this time are simply concurrent. */
const CONCURRENT_MS = 100
/** Other clients wait at least so long for one that has closed. What they write afterwards is later, however soon it came. */
const OVERDUE_MS = 1000
/** Each listed key takes memory that the budget doesn't count. A write with more is listed under its slot. */
const MAX_LISTED_KEYS = 16
/** In place of the slot, for a write that has none. */
const WHOLE_NODE = -1

/** The kinds under which `LaterWrites` keeps a change of a key, and one of a single field or member. */
const KINDS = { replace: 0, expire: 1, element: 2, add: 3, oneElement: 4, pop: 5 } as const
/** The later changes of its key after which a command must not run. */
const CONFLICTS: Readonly<Record<ChangeKind, readonly ChangeKind[]>> = {
  replace: ['replace', 'expire', 'element', 'add'],
  expire: ['replace', 'expire', 'element', 'add'],
  element: ['replace', 'add'],
  add: ['replace', 'element'],
  pop: ['replace', 'element'],
}

/** A key, or a slot. */
type Place = Bytes | number

/**
 * A server runs commands as they arrive. The proxy holds those of one client, for a link, a failover or the commands before them, and serves
 * the others meanwhile. So a held write could undo a later one that was acknowledged, and many clients give up on a command without closing.
 * Each write is checked here in the moment before it is sent.
 */
export class WriteOrder {
  /** The writes that are under way or being retried, by place. Each writer has a list, in the order of their arrival. */
  readonly #open = new Map<Place, Write[][]>()
  readonly #later: LaterWrites

  constructor(sizeBytes: number) {
    this.#later = new LaterWrites(sizeBytes)
  }

  add(write: Write): void {
    if (write.isListed) return
    write.isListed = true
    for (const place of placesOf(write)) {
      const lists = this.#open.get(place)
      const own = lists?.find((list) => list[0]!.writer === write.writer)
      if (lists === undefined) this.#open.set(place, [[write]])
      else if (own === undefined) lists.push([write])
      else if (write.arrivedAtMs < own.at(-1)!.arrivedAtMs) own.unshift(write)
      else own.push(write)
    }
  }

  remove(write: Write): void {
    if (!write.isListed) return
    write.isListed = false
    write.noteChange()
    for (const place of placesOf(write)) {
      const lists = this.#open.get(place)!
      const at = lists.findIndex((list) => list[0]!.writer === write.writer)
      const own = lists[at]!
      if (own.length > 1) own.splice(own.indexOf(write), 1)
      else if (lists.length > 1) lists.splice(at, 1)
      else this.#open.delete(place)
    }
  }

  /** For a write that a node has run. One that it has refused, as for lack of rights, affects no other client. */
  noteRun({ changes, isFlush }: Write, arrivedAtMs: number): void {
    if (isFlush) this.#later.noteAll(arrivedAtMs)
    for (const { kind, keys, elements } of changes) {
      for (const key of keys) this.#later.note(KINDS[kind], key, arrivedAtMs)
      for (const element of elements) this.#later.note(KINDS.oneElement, `${keys[0]} ${element}`, arrivedAtMs)
    }
  }

  /**
   * An earlier write has to run first, and of a later one that is under way the outcome decides. Neither waits for this one, so no two wait
   * for each other. @returns the write to wait for, or undefined if this one may be sent now
   */
  obstacleTo(write: Write): Write | 'overtaken' | undefined {
    const isLate = performance.now() - write.arrivedAtMs > CONCURRENT_MS
    if (isLate && this.#isOvertaken(write)) return 'overtaken'
    let earlier: Write | undefined
    for (const place of write.isFlush ? this.#open.keys() : [...write.keys, slotOf(write), WHOLE_NODE]) {
      for (const others of this.#open.get(place) ?? []) {
        if (others[0]!.writer === write.writer) continue
        const later = isLate ? sentAfter(write, others) : undefined
        if (later !== undefined) return later.isStalled ? 'overtaken' : later
        const first = firstBefore(write, others)
        if (first !== undefined && first.arrivedAtMs > (earlier?.arrivedAtMs ?? 0)) earlier = first
      }
    }
    return earlier
  }

  /** Whether it would overwrite a later write, or change a value that one has set. */
  #isOvertaken(write: Write): boolean {
    const { changes, isFlush } = write
    const limitMs = concurrentUntilMs(write)
    if (isFlush) return this.#later.anyAtMs > limitMs
    const isLater = (kind: keyof typeof KINDS, key: Bytes): boolean =>
      this.#later.lastArrivalMs(KINDS[kind], key) > limitMs
    return changes.some(
      ({ kind, keys, elements }) =>
        keys.some((key) => CONFLICTS[kind].some((other) => isLater(other, key))) ||
        elements.some((element) => isLater('oneElement', `${keys[0]} ${element}`)),
    )
  }
}

function placesOf(write: Write): readonly Place[] {
  return write.isFlush || write.keys.length > MAX_LISTED_KEYS ? [slotOf(write)] : write.keys
}

function slotOf({ slot }: Write): number {
  return typeof slot === 'number' ? slot : WHOLE_NODE
}

function isAfter(one: Write, other: Write): boolean {
  return one.arrivedAtMs > concurrentUntilMs(other)
}

function concurrentUntilMs({ arrivedAtMs, writer }: Write): number {
  return writer.presence.hasSentAll && performance.now() - arrivedAtMs > OVERDUE_MS
    ? arrivedAtMs
    : arrivedAtMs + CONCURRENT_MS
}

/** FLUSHALL goes to each primary by itself, and of some commands only a node knows the slot. */
function mayMeet(listed: Write, write: Write): boolean {
  if (listed.keys.length > MAX_LISTED_KEYS && !write.isFlush && !write.keys.some((key) => listed.hasKey(key)))
    return false
  return (slotOf(listed) !== WHOLE_NODE && slotOf(write) !== WHOLE_NODE) || listed.node === write.node
}

/** @param others of one client */
function firstBefore(write: Write, others: readonly Write[]): Write | undefined {
  const first = isAfter(write, others[0]!) ? others.find((other) => mayMeet(other, write)) : undefined
  return first !== undefined && isAfter(write, first) && !first.isStalled ? first : undefined
}

/** @param others of one client */
function sentAfter(write: Write, others: readonly Write[]): Write | undefined {
  if (!isAfter(others.at(-1)!, write)) return undefined
  const mayUndo = (other: Write): boolean =>
    write.isFlush ||
    other.isFlush ||
    write.changes.some(({ kind }) =>
      other.changes.some(
        (later) => CONFLICTS[kind].includes(later.kind) || (kind === 'element' && later.kind === 'element'),
      ),
    )
  return others.findLast(
    (other) => other.sentOn !== undefined && isAfter(other, write) && mayMeet(other, write) && mayUndo(other),
  )
}
