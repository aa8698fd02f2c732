import { describe, expect, it } from 'vitest'
import { NameSet } from '../../../src-main/keys/compare/name-set.ts'
import { Suspect } from '../../../src-main/keys/compare/rounds.ts'

/** @param reading of source and target, by its number; they are 400 ms apart */
function outcomeOf(reading: (at: number) => [number, number], lagMs = 2000): [string, number] {
  const suspect = new Suspect({ lagMs, aspects: [(a, b) => (a === b ? undefined : { kind: 'value', detail: '' })] })
  for (let at = 0; ; at++) {
    const outcome = suspect.note(...reading(at), 400 * at)
    if (outcome !== undefined) return [outcome.kind ?? outcome, at + 1]
  }
}

describe('a key that looked different', () => {
  it.each([
    ['the target catches up', (at) => [1, at < 5 ? 0 : 1], ['equal', 6]],
    ['both stand still', () => [1, 0], ['value', 8]],
    ['only the source is written', (at) => [at + 1, 0], ['value', 8]],
    ['the target follows at a distance', (at) => [at + 1, at], ['changing', 16]],
    ['both come to rest apart', (at) => [Math.min(at, 3) + 1, Math.min(at, 3)], ['value', 11]],
  ])('is settled when %s', (_, reading, expected) => {
    expect(outcomeOf(reading)).toEqual(expected)
  })

  it('is not reported before the lag is over', () => {
    expect(outcomeOf(() => [1, 0], 4000)).toEqual(['value', 11])
  })
})

it('a set of names knows each one again, and no other', () => {
  const names = new NameSet()
  const all = ['', '\0', '\0\0', ...Array.from({ length: 200_000 }, (_, at) => `user:${at}`)]
  expect([all.every((name) => names.add(name)), all.some((name) => names.add(name)), names.size]).toEqual([
    true,
    false,
    all.length,
  ])
})
