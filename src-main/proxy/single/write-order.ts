import type { Bytes } from '../../engine/bytes.ts'
import type { NodeAddress } from '../../explorer/hop-trace.ts'
import { type CommandFacts, isScript } from '../command-facts.ts'
import type { NodeLink } from '../node-link.ts'
import { errorReply } from '../replies.ts'
import { LaterWrites } from './later-writes.ts'

export const OVERTAKEN_BY_OTHER = errorReply('TRYAGAIN This command has waited for a node, and could now overwrite what another client has written since. It has not run.')
export const OVERTAKEN_IN_PART = errorReply('TRYAGAIN This command has waited for a node, and could now overwrite what another client has written since. It may have run in part.')

/** Commands that arrive within this time are simply concurrent. */
const CONCURRENT_MS = 100
const MOST_SILENCE_MS = 30_000
/** They add to a value, take from it, or depend on it. Among each other, any order keeps what each has done. */
const KEEPING = /^((h|z)?(incr|decr)(by|byfloat)?|[lr]pushx?|[sx]add|pfadd|append|h?setnx|b?([lrsz]m?pop(min|max|lpush)?|lmove)|x(ack|readgroup|claim|autoclaim)|s?publish)$/
const EXPIRING = /^p?expire(at)?$/
/** Stands for all keys of a node. */
const ALL = Symbol('all keys')
/** Each listed key takes memory that the budget doesn't count. */
const MOST_LISTED_KEYS = 16

interface Writer {
  /** It has commands that have waited for a node. */
  readonly isDelayed: boolean
}

/** A command or transaction that changes keys. */
export class Write {
  readonly writer: Writer
  /** When it reached the proxy. */
  readonly arrivedAtMs: number
  readonly keys: readonly (Bytes | typeof ALL)[]
  readonly slot: CommandFacts['slot']
  /** Where it goes next. */
  node: NodeAddress | undefined
  /** The link that it was sent on, until its outcome is there. */
  sentOn: NodeLink | undefined
  isListed = false
  readonly #commands: readonly CommandFacts[]
  #sentAtMs = 0
  #change: PromiseWithResolvers<void> | undefined

  private constructor(commands: readonly CommandFacts[], writer: Writer, arrivedAtMs: number) {
    this.#commands = commands
    this.writer = writer
    this.arrivedAtMs = arrivedAtMs
    this.keys = commands.length === 1 ? keysOf(commands[0]!) : commands.flatMap(keysOf)
    this.slot = commands.find(({ slot }) => slot !== undefined)?.slot
  }

  /** @returns undefined if the commands change no key */
  static of(commands: readonly CommandFacts[], writer: Writer, arrivedAtMs: number): Write | undefined {
    const write = new Write(commands, writer, arrivedAtMs)
    return write.keys.length === 0 ? undefined : write
  }

  /** The keys under which other writes find it. */
  get listedKeys(): Write['keys'] {
    return this.keys.length > MOST_LISTED_KEYS ? [ALL] : this.keys
  }

  /** The keys whose values or expiries it sets or removes, whatever they were. */
  get overwrittenKeys(): Write['keys'] {
    return this.#commands.filter(({ name }) => isOverwriting(name)).flatMap(keysOf)
  }

  /** The same, without those of which it sets only the expiry. */
  get replacedKeys(): Write['keys'] {
    return this.#commands.filter(({ name }) => isOverwriting(name) && !EXPIRING.test(name)).flatMap(keysOf)
  }

  /** Resolves with its next outcome, or when it is over. */
  get changed(): Promise<void> {
    return (this.#change ??= Promise.withResolvers()).promise
  }

  /** It was sent, and its outcome may never show: its client doesn't read, or its link has been silent for longer than a failover takes. */
  get isStalled(): boolean {
    return this.sentOn !== undefined && (this.sentOn.isPaused || performance.now() - this.#sentAtMs > MOST_SILENCE_MS)
  }

  noteSent(link: NodeLink): void {
    this.sentOn = link
    this.#sentAtMs = performance.now()
  }

  noteChange(): void {
    this.sentOn = undefined
    this.#change?.resolve()
    this.#change = undefined
  }
}

function isOverwriting(name: string): boolean {
  return !KEEPING.test(name) && !isScript(name)
}

function keysOf({ name, keys, isRead }: CommandFacts): Write['keys'] {
  return name === 'flushall' || name === 'flushdb' ? [ALL] : isRead ? [] : keys
}

/**
 * A server runs commands as they arrive. The proxy holds those of one client, for a link, a failover or the commands before them, and serves
 * the others meanwhile. So a held write could undo a later one that was acknowledged, and many clients give up on a command without closing.
 * Each write is checked here in the moment before it is sent.
 */
export class WriteOrder {
  /** The writes that are under way or being retried, by key and writer, in the order of their arrival. */
  readonly #open = new Map<Write['keys'][number], Map<Writer, Write[]>>()
  readonly #written: LaterWrites
  readonly #replaced: LaterWrites
  #isWatching = false

  constructor(mostBytes: number) {
    this.#written = new LaterWrites(mostBytes / 2)
    this.#replaced = new LaterWrites(mostBytes / 2)
  }

  /** @param isWatching whether any client is delayed. Otherwise all open writes are concurrent. */
  watch(isWatching: boolean): void {
    if (this.#isWatching && !isWatching) for (const table of [this.#written, this.#replaced]) table.clear()
    this.#isWatching = isWatching
  }

  add(write: Write): void {
    if (write.isListed) return
    write.isListed = true
    for (const key of write.listedKeys) {
      if (!this.#open.has(key)) this.#open.set(key, new Map())
      const own = this.#open.get(key)!.get(write.writer)
      if (own === undefined) this.#open.get(key)!.set(write.writer, [write])
      else if (write.arrivedAtMs < own.at(-1)!.arrivedAtMs) own.unshift(write)
      else own.push(write)
    }
  }

  remove(write: Write): void {
    if (!write.isListed) return
    write.isListed = false
    write.noteChange()
    for (const key of write.listedKeys) {
      const byWriter = this.#open.get(key)!
      const own = byWriter.get(write.writer)!
      own.splice(own.indexOf(write), 1)
      if (own.length === 0) byWriter.delete(write.writer)
      if (byWriter.size === 0) this.#open.delete(key)
    }
  }

  /** For a write that a node has run. One that it has refused, as for lack of rights, affects no other client. */
  noteRun(write: Write): void {
    if (!this.#isWatching) return
    for (const key of write.keys) this.#written.note(key === ALL ? undefined : key, write.arrivedAtMs)
    for (const key of write.replacedKeys) this.#replaced.note(key === ALL ? undefined : key, write.arrivedAtMs)
  }

  /**
   * An earlier write has to run first, and of a later one that is under way the outcome decides. Neither waits for this one, so no two wait
   * for each other. @returns the write to wait for, or undefined if this one may be sent now
   */
  obstacleTo(write: Write): Write | 'overtaken' | undefined {
    if (!this.#isWatching) return undefined
    if (write.writer.isDelayed && this.#isOvertaken(write)) return 'overtaken'
    const later = write.writer.isDelayed ? this.#sentAfter(write) : undefined
    return later === undefined ? this.#lastBefore(write) : later.isStalled ? 'overtaken' : later
  }

  /** Whether it would overwrite a later write, or change a value that one has set. */
  #isOvertaken({ keys, overwrittenKeys, arrivedAtMs }: Write): boolean {
    const isLaterIn = (table: LaterWrites, key: Bytes | typeof ALL): boolean => table.lastArrivalMs(key === ALL ? undefined : key) - arrivedAtMs > CONCURRENT_MS
    return overwrittenKeys.some((key) => isLaterIn(this.#written, key)) || keys.some((key) => isLaterIn(this.#replaced, key))
  }

  #sentAfter(write: Write): Write | undefined {
    const isLater = ({ arrivedAtMs }: Write): boolean => arrivedAtMs - write.arrivedAtMs > CONCURRENT_MS
    const overwrites = write.overwrittenKeys.length > 0
    for (const others of this.#othersOn(write)) {
      const sent = isLater(others.at(-1)!) ? others.findLast((other) => other.sentOn !== undefined && isLater(other) && mayMeet(other, write) && (overwrites || other.replacedKeys.length > 0)) : undefined
      if (sent !== undefined) return sent
    }
    return undefined
  }

  #lastBefore(write: Write): Write | undefined {
    let last: Write | undefined
    for (const others of this.#othersOn(write)) {
      const first = others.find((other) => mayMeet(other, write))
      const isBefore = first !== undefined && write.arrivedAtMs - first.arrivedAtMs > CONCURRENT_MS && !first.isStalled
      if (isBefore && first.arrivedAtMs > (last?.arrivedAtMs ?? -Infinity)) last = first
    }
    return last
  }

  *#othersOn({ listedKeys: keys, writer }: Write): Generator<readonly Write[]> {
    for (const key of keys.includes(ALL) ? this.#open.keys() : [...keys, ALL] as const) {
      for (const [other, writes] of this.#open.get(key) ?? []) if (other !== writer) yield writes
    }
  }
}

/** FLUSHALL goes to each primary by itself, and any other write has one slot. */
function mayMeet(one: Write, other: Write): boolean {
  return one.slot === undefined || other.slot === undefined ? one.node === other.node : one.slot === other.slot
}
