import { hash } from 'node:crypto'
import { detached } from '../../shared/bytes.ts'
import { commandText } from '../../client/commands/command-text.ts'
import type { Hop } from '../../client/router/hop-trace.ts'
import { typedFromKey } from '../../shared/quoting/typed-key.ts'
import type { CommandFacts } from '../command-facts.ts'
import type { LibraryTally } from './library-tally.ts'

/** A command that isn't sent again within this time has ended with its redirect. */
const RETRY_TIMEOUT_MS = 2000
const MAX_OPEN = 10_000
/** The memory budget doesn't count these keys. */
const MAX_KEY_BYTES = 1024 ** 2
const STRING_BYTES = 32
const COMPARED_ARGUMENTS = 16
const COMPARED_BYTES = 256

/** What a trace shows of a command. Its values, which may be large, are not kept. */
export interface CommandSummary {
  readonly command: string
  readonly slot: number | undefined
  readonly keys: readonly string[]
}

export function summaryOf({ args, slot, keys }: CommandFacts): CommandSummary {
  return {
    command: detached(commandText(args)),
    slot: typeof slot === 'number' ? slot : undefined,
    keys: keys.slice(0, 100).map((key) => typedFromKey(detached(key.slice(0, 1000)))),
  }
}

/** A command with the hops that it has made. */
export interface Journey {
  readonly summary: CommandSummary
  readonly library: LibraryTally
  readonly hops: Hop[]
  readonly startedAtMs: number
  repliedAtMs: number
  isLoop: boolean
}

/**
 * Commands that were told to go elsewhere or to try again. A client does that on another connection and says nothing of the first attempt,
 * so a command is known again by its arguments.
 */
export class OpenJourneys {
  /** By signature, the oldest first. */
  readonly #waiting = new Map<string, Journey[]>()
  /** How many there are for each slot. Most commands need no signature, then. */
  readonly #slotCounts = new Map<number | undefined, number>()
  #count = 0
  #keyBytes = 0

  get isEmpty(): boolean {
    return this.#count === 0
  }

  /** @returns false if there is no room for it */
  keep(journey: Journey, command: CommandFacts): boolean {
    if (this.#count >= MAX_OPEN || this.#keyBytes >= MAX_KEY_BYTES) return false
    const signature = signatureOf(command)
    const others = this.#waiting.get(signature)
    if (others === undefined) this.#waiting.set(signature, [journey])
    else others.push(journey)
    this.#add(journey, 1)
    return true
  }

  /** The oldest journey that a command sent at this time can go on with. */
  take(command: CommandFacts, sentAtMs: number): Journey | undefined {
    if (!this.#slotCounts.has(typeof command.slot === 'number' ? command.slot : undefined)) return undefined
    const signature = signatureOf(command)
    const journeys = this.#waiting.get(signature) ?? []
    const at = journeys.findIndex(({ repliedAtMs }) => repliedAtMs <= sentAtMs)
    if (at === -1) return undefined
    if (journeys.length === 1) this.#waiting.delete(signature)
    this.#add(journeys[at]!, -1)
    return journeys.splice(at, 1)[0]
  }

  takeOverdue(nowMs: number): Journey[] {
    const isOverdue = ({ repliedAtMs }: Journey): boolean => nowMs - repliedAtMs > RETRY_TIMEOUT_MS
    const overdue = [...this.#waiting.values()].flat().filter(isOverdue)
    for (const [signature, journeys] of this.#waiting) {
      if (journeys.every(isOverdue)) this.#waiting.delete(signature)
      else
        this.#waiting.set(
          signature,
          journeys.filter((journey) => !isOverdue(journey)),
        )
    }
    for (const journey of overdue) this.#add(journey, -1)
    return overdue
  }

  #add({ summary: { slot, keys } }: Journey, count: number): void {
    this.#keyBytes += count * keys.reduce((sum, key) => sum + key.length + STRING_BYTES, 0)
    const slotCount = (this.#slotCounts.get(slot) ?? 0) + count
    if (slotCount === 0) this.#slotCounts.delete(slot)
    else this.#slotCounts.set(slot, slotCount)
    this.#count += count
  }
}

function signatureOf({ args }: CommandFacts): string {
  const starts = args.slice(0, COMPARED_ARGUMENTS).map((arg) => `${arg.length}:${arg.slice(0, COMPARED_BYTES)}`)
  return hash('sha1', `${args.length}:${starts.join('')}`, 'base64')
}
