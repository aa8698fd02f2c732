import { setTimeout as sleep } from 'node:timers/promises'
import { compareMessages } from '../messages/compare.ts'
import type { Finding } from './compare-data.ts'

/** Compares two states in one respect, such as the value or the expiry. It also tells whether one side has changed. */
export type Aspect<State> = (one: State, other: State) => Finding | undefined

/** So many readings in a row must differ. A value that flips between two states rarely does so by chance. */
export const STREAK = 8
const MAX_READINGS = 2 * STREAK

interface Streak<State> {
  readonly source: State
  readonly target: State
  readonly sinceMs: number
  length: number
  hasSourceChanged: boolean
  hasTargetChanged: boolean
}

export interface RoundRules<State> {
  readonly aspects: readonly Aspect<State>[]
  /** Whether another reading would be of no use. */
  readonly isFinal?: (finding: Finding) => boolean
  /** How long a difference must last. */
  readonly lagMs: number
}

/**
 * Something that looked different on the two sides. While both sides change, the target may just be behind. It is different for good only
 * if it stays so while one side stands still.
 */
export class Suspect<State> {
  readonly #rules: RoundRules<State>
  readonly #streaks: (Streak<State> | undefined)[] = []
  #readingCount = 0

  constructor(rules: RoundRules<State>) {
    this.#rules = rules
  }

  /** @returns undefined if it must be read again */
  note(source: State, target: State, nowMs = performance.now()): Finding | 'equal' | undefined {
    const findings = this.#rules.aspects.map((aspect) => aspect(source, target))
    if (findings.every((finding) => finding === undefined)) return 'equal'
    const lasting = findings.filter((finding, at) => this.#lasts(at, finding, source, target, nowMs))
    const final = findings.find((finding) => finding && this.#rules.isFinal?.(finding)) ?? lasting[0]
    // One side never let itself be read, and the other stood still all the while, so it is not following.
    if (final?.kind === 'changing') return { kind: 'unchecked', detail: compareMessages.oneSideChanging(final.detail) }
    if (final !== undefined || ++this.#readingCount < MAX_READINGS) return final
    return { kind: 'changing', detail: compareMessages.keptChanging }
  }

  #lasts(at: number, finding: Finding | undefined, source: State, target: State, nowMs: number): boolean {
    const aspect = this.#rules.aspects[at]!
    let streak = finding && this.#streaks[at]
    if (streak !== undefined) {
      streak.hasSourceChanged ||= aspect(streak.source, source) !== undefined
      streak.hasTargetChanged ||= aspect(streak.target, target) !== undefined
    }
    if (finding !== undefined && (streak === undefined || (streak.hasSourceChanged && streak.hasTargetChanged)))
      streak = { source, target, sinceMs: nowMs, length: 0, hasSourceChanged: false, hasTargetChanged: false }
    this.#streaks[at] = streak
    return streak !== undefined && ++streak.length >= STREAK && nowMs - streak.sinceMs >= this.#rules.lagMs
  }
}

/** Rests before each round, until none is needed. @throws the signal's reason */
export async function inRounds(
  lagMs: number,
  signal: AbortSignal,
  isOpen: () => boolean,
  round: () => Promise<void>,
): Promise<void> {
  for (let startedAtMs = performance.now(); isOpen(); await round()) {
    // Rests of uneven length don't fall in step with a writer's timer.
    const restMs = (lagMs / (STREAK - 1)) * (1 + Math.random() / 4) - (performance.now() - startedAtMs)
    await sleep(Math.max(0, restMs), undefined, { signal }).catch(() => signal.throwIfAborted())
    startedAtMs = performance.now()
  }
}

/** Reads one thing until it is settled. @throws the signal's reason */
export async function settle<State>(
  rules: RoundRules<State>,
  signal: AbortSignal,
  read: () => Promise<readonly [State, State]>,
): Promise<Finding | 'equal'> {
  const suspect = new Suspect(rules)
  let outcome = suspect.note(...(await read()))
  await inRounds(
    rules.lagMs,
    signal,
    () => outcome === undefined,
    async () => void (outcome = suspect.note(...(await read()))),
  )
  return outcome!
}
