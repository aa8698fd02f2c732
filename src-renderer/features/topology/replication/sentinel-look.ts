import type { Sentinel } from '../../../../src-main/contract/model.ts'
import type { HealthShape, Tone } from '../node-health.ts'

export type OpinionWord = 'fine' | 'suspected' | 'down' | 'failingOver' | 'silent'

const LOOKS: Readonly<Record<OpinionWord, { readonly tone: Tone; readonly shape: HealthShape }>> = {
  fine: { tone: 'ok', shape: 'check' },
  suspected: { tone: 'warn', shape: 'bang' },
  down: { tone: 'bad', shape: 'cross' },
  failingOver: { tone: 'bad', shape: 'dots' },
  silent: { tone: 'muted', shape: 'question' },
}

/** How to show what a sentinel believes of the primary. */
export function opinionLook(opinion: Sentinel['opinion']): {
  readonly word: OpinionWord
  readonly tone: Tone
  readonly shape: HealthShape
} {
  const word = wordOf(opinion)
  return { word, ...LOOKS[word] }
}

function wordOf(opinion: Sentinel['opinion']): OpinionWord {
  if (opinion === undefined) return 'silent'
  if (opinion.isFailingOver) return 'failingOver'
  if (opinion.isDown) return 'down'
  return opinion.isSuspected ? 'suspected' : 'fine'
}

/** More than half. As many votes are needed to lead a failover. */
export function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1
}
