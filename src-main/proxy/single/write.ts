import type { Bytes } from '../../shared/bytes.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { ClientPort } from '../client/client-port.ts'
import type { CommandFacts } from '../command-facts.ts'
import type { NodeLink } from '../node-link.ts'
import { type Change, changeOf } from './change.ts'

const MAX_SILENCE_MS = 30_000

export type Writer = Pick<ClientPort, 'presence'>

/** A command or transaction that changes keys. */
export class Write {
  readonly writer: Writer
  /** When it reached the proxy. */
  readonly arrivedAtMs: number
  readonly changes: readonly Change[]
  readonly keys: readonly Bytes[]
  /** It empties its node. */
  readonly isFlush: boolean
  readonly slot: CommandFacts['slot']
  /** Where it goes next. */
  node: NodeAddress | undefined
  /** The link that it was sent on, until its outcome is there. */
  sentOn: NodeLink | undefined
  isListed = false
  #keySet: ReadonlySet<Bytes> | undefined
  #sentAtMs = 0
  #change: PromiseWithResolvers<void> | undefined

  private constructor(commands: readonly CommandFacts[], writer: Writer, arrivedAtMs: number) {
    this.writer = writer
    this.arrivedAtMs = arrivedAtMs
    this.changes = commands.filter(({ isRead }) => !isRead).map(changeOf)
    this.keys = this.changes.length === 1 ? this.changes[0]!.keys : this.changes.flatMap(({ keys }) => keys)
    this.isFlush = commands.some(({ name }) => name === 'flushall' || name === 'flushdb')
    this.slot = commands.find(({ slot }) => slot !== undefined)?.slot
  }

  /** @returns undefined if the commands change no key */
  static of(commands: readonly CommandFacts[], writer: Writer, arrivedAtMs: number): Write | undefined {
    const write = commands.every(({ isRead }) => isRead) ? undefined : new Write(commands, writer, arrivedAtMs)
    return write !== undefined && (write.isFlush || write.keys.length > 0) ? write : undefined
  }

  /** Resolves with its next outcome, or when it is over. */
  get changed(): Promise<void> {
    return (this.#change ??= Promise.withResolvers()).promise
  }

  /** It was sent, and its outcome may never show: its client doesn't read, or its link has been silent for longer than a failover takes. */
  get isStalled(): boolean {
    return this.sentOn !== undefined && (this.sentOn.isPaused || performance.now() - this.#sentAtMs > MAX_SILENCE_MS)
  }

  hasKey(key: Bytes): boolean {
    return (this.#keySet ??= new Set(this.keys)).has(key)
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
