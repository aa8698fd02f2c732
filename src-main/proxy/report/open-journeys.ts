import type { Bytes } from '../../engine/bytes.ts'
import type { Hop } from '../../explorer/hop-trace.ts'
import type { CommandFacts } from '../command-facts.ts'
import type { LibraryTally } from './library-tally.ts'

/** A command that isn't sent again within this time has ended with its redirect. */
const PATIENCE_MS = 2000
const MOST_OPEN = 10_000

/** A command with the hops that it has made. */
export interface Journey {
  readonly command: CommandFacts
  readonly library: LibraryTally
  readonly hops: Hop[]
  readonly startedAtMs: number
  repliedAtMs: number
  isLoop: boolean
}

/**
 * Commands that were told to go elsewhere or to try again. A client does that on another connection and says nothing of the first attempt,
 * so a command is known again by its bytes.
 */
export class OpenJourneys {
  /** By first key. */
  readonly #waiting = new Map<Bytes, Journey[]>()
  #count = 0

  get isEmpty(): boolean {
    return this.#count === 0
  }

  /** @returns false if there is no room for it */
  keep(journey: Journey): boolean {
    if (this.#count >= MOST_OPEN) return false
    const key = keyOf(journey.command)
    const others = this.#waiting.get(key)
    if (others === undefined) this.#waiting.set(key, [journey])
    else others.push(journey)
    this.#count++
    return true
  }

  /** The oldest journey that a command sent at this time can go on with. */
  take(command: CommandFacts, sentAtMs: number): Journey | undefined {
    const key = keyOf(command)
    const journeys = this.#waiting.get(key) ?? []
    const at = journeys.findIndex(({ command: { args }, repliedAtMs }) => repliedAtMs <= sentAtMs && args.length === command.args.length && args.every((arg, i) => arg === command.args[i]))
    if (at === -1) return undefined
    if (journeys.length === 1) this.#waiting.delete(key)
    this.#count--
    return journeys.splice(at, 1)[0]
  }

  takeOverdue(nowMs: number): Journey[] {
    const isOverdue = ({ repliedAtMs }: Journey): boolean => nowMs - repliedAtMs > PATIENCE_MS
    const all = [...this.#waiting.values()].flat()
    this.#waiting.clear()
    this.#count = 0
    for (const journey of all) if (!isOverdue(journey)) this.keep(journey)
    return all.filter(isOverdue)
  }
}

function keyOf({ keys, name }: CommandFacts): Bytes {
  return keys[0] ?? name
}
