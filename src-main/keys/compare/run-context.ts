import type { CompareChoices } from './compare-data.ts'
import type { CompareTally } from './compare-tally.ts'

/** What all steps of one comparison share. */
export interface RunContext {
  readonly choices: CompareChoices
  readonly tally: CompareTally
  readonly signal: AbortSignal
}

/** @param doneShare of one step, from 0 to 1 */
export type OnProgress = (doneShare: number) => void
