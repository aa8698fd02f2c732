import type { Bytes } from '../../engine/bytes.ts'
import type { NodeAddress } from '../../explorer/hop-trace.ts'
import { type CommandFacts, isScript } from '../command-facts.ts'
import type { NodeLink } from '../node-link.ts'

const MOST_SILENCE_MS = 30_000
/** They add to a value, take from it, or depend on it. Among each other, any order keeps what each has done. */
const KEEPING = /^((h|z)?(incr|decr)(by|byfloat)?|[lr]pushx?|[sx]add|pfadd|append|h?setnx|b?([lrsz]m?pop(min|max|lpush)?|lmove)|x(ack|readgroup|claim|autoclaim)|s?publish)$/
const EXPIRING = /^p?expire(at)?$/
const NONE: readonly Bytes[] = []

/** A command or transaction that changes keys. */
export class Write {
  /** Stands for its client. */
  readonly writer: object
  /** When it reached the proxy. */
  readonly arrivedAtMs: number
  readonly keys: readonly Bytes[]
  /** The keys whose values or expiries it sets or removes, whatever they were. */
  readonly overwrittenKeys: readonly Bytes[]
  /** The same, without those of which it sets only the expiry. */
  readonly replacedKeys: readonly Bytes[]
  /** It empties its node. */
  readonly isFlush: boolean
  readonly slot: CommandFacts['slot']
  /** Where it goes next. */
  node: NodeAddress | undefined
  /** The link that it was sent on, until its outcome is there. */
  sentOn: NodeLink | undefined
  isListed = false
  #sentAtMs = 0
  #change: PromiseWithResolvers<void> | undefined

  private constructor(commands: readonly CommandFacts[], writer: object, arrivedAtMs: number) {
    const keysOf = (isCounted: (name: string) => boolean): readonly Bytes[] => {
      if (commands.length === 1) return isCounted(commands[0]!.name) ? changedKeys(commands[0]!) : NONE
      return commands.filter(({ name }) => isCounted(name)).flatMap(changedKeys)
    }
    this.writer = writer
    this.arrivedAtMs = arrivedAtMs
    this.keys = keysOf(() => true)
    this.overwrittenKeys = keysOf(isOverwriting)
    this.replacedKeys = keysOf((name) => isOverwriting(name) && !EXPIRING.test(name))
    this.isFlush = commands.some(({ name }) => name === 'flushall' || name === 'flushdb')
    this.slot = commands.find(({ slot }) => slot !== undefined)?.slot
  }

  /** @returns undefined if the commands change no key */
  static of(commands: readonly CommandFacts[], writer: object, arrivedAtMs: number): Write | undefined {
    const write = commands.every(({ isRead }) => isRead) ? undefined : new Write(commands, writer, arrivedAtMs)
    return write !== undefined && (write.isFlush || write.keys.length > 0) ? write : undefined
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

/** Where only the server can tell the keys, as of ZUNIONSTORE before Redis 7, any argument may be one. */
function changedKeys({ name, args, keys, hasKeys, isRead }: CommandFacts): readonly Bytes[] {
  if (isRead) return NONE
  if (name === 'sort') return args.filter((_, at) => at > 2 && /^store$/i.test(args[at - 1]!))
  return hasKeys && keys.length === 0 ? args.slice(1) : keys
}
