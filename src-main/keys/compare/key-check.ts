import { type Bytes, detached } from '../../shared/bytes.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import { compareMessages } from '../messages/compare.ts'
import type { Finding } from './compare-data.ts'
import { contentDifference, expiryDifference, isFound, keptState, type KeyState } from './key-state.ts'
import type { KeySource } from './live-keys.ts'
import { readPairs } from './read-pairs.ts'
import { inRounds, type RoundRules, Suspect } from './rounds.ts'
import type { RunContext } from './run-context.ts'
import type { Pair } from './sides.ts'

/** Beyond these, the scan waits until the open keys are settled. */
const MAX_OPEN = { keyCount: 50_000, sizeBytes: 16 * 1024 * 1024 }
const KEYS_A_STEP = 1000

/** Compares keys of one database, and reads those that differ again until they are settled. */
export class KeyCheck {
  readonly #db: number
  readonly #context: RunContext
  readonly #rules: RoundRules<KeyState>
  #open = new Map<Bytes, Suspect<KeyState>>()
  #openBytes = 0
  #settling: Promise<void> | undefined

  constructor(db: number, context: RunContext) {
    const { expiryToleranceMs, lagMs } = context.choices
    this.#db = db
    this.#context = context
    this.#rules = {
      aspects: [
        (one, other) => contentDifference(one, other, expiryToleranceMs),
        (one, other) => expiryDifference(one, other, expiryToleranceMs),
      ],
      isFinal: ({ kind, detail }) => kind === 'unchecked' && detail !== compareMessages.opaqueType,
      lagMs,
    }
  }

  /** For two deployments. Call `settle` at the end. @returns the keys that neither side has @throws the signal's reason */
  async check(sides: Pair<KeySource>, keys: readonly Bytes[], onEqual?: (key: Bytes) => void): Promise<Bytes[]> {
    await this.#settling
    const absent = await this.#read(sides, keys, (key, finding, source, target) => {
      if (finding === undefined) return this.#close(key, 'equal', onEqual)
      const suspect = new Suspect(this.#rules)
      const outcome = suspect.note(keptState(source), keptState(target))
      if (outcome !== undefined) return this.#close(key, outcome)
      this.#open.set(detached(key), suspect)
      this.#openBytes += key.length + bytesOf(source) + bytesOf(target)
      this.#context.tally.openCount++
    })
    if (this.#open.size >= MAX_OPEN.keyCount || this.#openBytes >= MAX_OPEN.sizeBytes) await this.settle(sides)
    return absent
  }

  /** For a file, which no write will catch up with. @returns the keys that neither side has @throws the signal's reason */
  checkOnce(sides: Pair<KeySource>, keys: readonly Bytes[]): Promise<Bytes[]> {
    return this.#read(sides, keys, (key, finding) =>
      this.#close(key, finding?.kind === 'changing' ? { ...finding, kind: 'unchecked' } : (finding ?? 'equal')),
    )
  }

  /** @throws the signal's reason */
  settle(sides: Pair<KeySource>): Promise<void> {
    const open = this.#open
    const before = this.#settling
    this.#open = new Map()
    this.#openBytes = 0
    const round = (): Promise<void> => this.#round(sides, open)
    return (this.#settling = (async () => {
      await before
      await inRounds(this.#rules.lagMs, this.#context.signal, () => open.size > 0, round)
    })())
  }

  async #round(sides: Pair<KeySource>, open: Map<Bytes, Suspect<KeyState>>): Promise<void> {
    const { tally, signal } = this.#context
    const keys = [...open.keys()]
    for (let at = 0; at < keys.length; at += KEYS_A_STEP) {
      await readPairs(sides, keys.slice(at, at + KEYS_A_STEP), (key, source, target) => {
        const outcome = signal.aborted ? undefined : open.get(key)!.note(keptState(source), keptState(target))
        if (outcome === undefined) return
        open.delete(key)
        tally.openCount--
        if (outcome !== 'equal' || (source !== undefined && target !== undefined)) this.#close(key, outcome)
      })
      await tally.flush()
      signal.throwIfAborted()
    }
  }

  async #read(
    sides: Pair<KeySource>,
    keys: readonly Bytes[],
    take: (key: Bytes, finding: Finding | undefined, source: KeyState, target: KeyState) => void,
  ): Promise<Bytes[]> {
    const { tally, signal } = this.#context
    const [content, expiry] = this.#rules.aspects
    const absent: Bytes[] = []
    await readPairs(sides, keys, (key, source, target) => {
      const finding = content!(source, target) ?? expiry!(source, target)
      if (finding === undefined && (source === undefined || target === undefined)) absent.push(key)
      else if (!signal.aborted) take(key, finding, source, target)
    })
    await tally.flush()
    signal.throwIfAborted()
    return absent
  }

  #close(key: Bytes, outcome: Finding | 'equal', onEqual?: (key: Bytes) => void): void {
    const { tally } = this.#context
    if (outcome !== 'equal') return tally.add({ of: 'key', db: this.#db, name: exactText(key), ...outcome })
    tally.equalKeyCount++
    onEqual?.(key)
  }
}

function bytesOf(state: KeyState): number {
  return isFound(state) ? (state.dump?.length ?? 0) : 0
}
