import type { Repair, SlotFact } from '../../../../../src-main/trib/plan/fix/slot-fact.ts'
import type { Step } from '../../../../../src-main/trib/plan/step.ts'
import { stepWords } from '../../../../../src-main/trib/plan/step-words.ts'
import { rangesText } from '../../../../../src-main/shared/slots.ts'
import { inEnglish } from '../../../../tools/support/in-english.ts'

/** What primaries say of a slot, one text each: `a owns it, 3 keys, to b`, `b from a`, `c`. Node a is shown as A. */
export function factsOf(...texts: readonly string[]): SlotFact[] {
  return texts.map((text) => ({
    nodeId: text[0]!,
    name: text[0]!.toUpperCase(),
    owns: text.includes('owns it'),
    keyCount: Number(/(\d+) keys/.exec(text)?.[1] ?? 0),
    migratingTo: / to (\w)/.exec(text)?.[1],
    importingFrom: / from (\w)/.exec(text)?.[1],
  }))
}

/** Each step in words, with its slots. */
export function wordsOf(steps: readonly Step[]): string[] {
  return steps.map(
    (step) =>
      `${inEnglish(stepWords(step, (nodeId) => nodeId))}${'ranges' in step ? `: ${rangesText(step.ranges)}` : ''}`,
  )
}

export function inWords({ steps, ...said }: Repair) {
  return { ...said, steps: wordsOf(steps) }
}
