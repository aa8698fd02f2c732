import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { SetValue } from '../../../../../src-main/engine/keyspace/types/set-value.ts'
import { SortedSetValue } from '../../../../../src-main/engine/keyspace/types/sorted-set-value.ts'

const names = (count: number, prefix = 'm'): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${index}`)

describe('a set', () => {
  it('says whether a member is new, and whether there was one', () => {
    const set = new SetValue(['a'])
    expect([
      set.add('a'),
      set.add('b'),
      set.has('b'),
      set.has('c'),
      set.size,
      set.delete('a'),
      set.delete('a'),
      [...set.members],
    ]).toEqual([false, true, true, false, 2, true, false, ['b']])
  })

  it('gives few integers in their order, and later members behind them', () => {
    const integers = new SetValue(['10', '-5', '9', '100'])
    expect([[...integers.values()], integers.scan(0, 1)]).toEqual([
      ['-5', '9', '10', '100'],
      { next: 0, members: ['-5', '9', '10', '100'] },
    ])
    integers.add('b')
    expect([...integers.values()]).toEqual(['-5', '9', '10', '100', 'b'])
  })

  it('orders integers of 64 bits as Redis does, beyond what doubles can tell apart, too', async () => {
    const [most, least] = [2n ** 63n - 1n, -(2n ** 63n)]
    const near = (middle: bigint): fc.Arbitrary<bigint> => fc.bigInt({ min: middle - 5n, max: middle + 5n })
    const integer = fc.oneof(
      fc.bigInt({ min: least, max: most }),
      near(0n),
      near(2n ** 53n),
      near(-(2n ** 53n)),
      near(most - 5n),
      near(least + 5n),
    )
    await fc.assert(
      fc.property(fc.uniqueArray(integer), (integers) => {
        const inOrder = integers.toSorted((a, b) => (a < b ? -1 : 1)).map(String)
        expect([...new SetValue(integers.map(String)).values()]).toEqual(inOrder)
      }),
    )
  })

  it('is scanned from the start again after a scan came to its end', () => {
    const set = new SetValue(names(300))
    expect([...set.scan(0, 1000).members].sort()).toEqual(names(300).sort())
    set.add('new')
    set.delete('m0')
    const { next, members } = set.scan(0, 1000)
    expect([next, [...members].sort()]).toEqual([0, ['new', ...names(300).slice(1)].sort()])
  })
})

describe('a sorted set', () => {
  const abc = (): SortedSetValue =>
    new SortedSetValue([
      ['b', 2],
      ['a', 1],
      ['c', 3],
    ])

  it('moves a member to another score, and leaves it where the score is the same', () => {
    const set = abc()
    expect([set.add('a', 1), set.add('a', 5), set.add('d', 0)]).toEqual([false, false, true])
    expect([set.entries(), set.score('a'), set.score('x'), set.rank('a'), set.rank('x'), set.size]).toEqual([
      [
        ['d', 0],
        ['b', 2],
        ['c', 3],
        ['a', 5],
      ],
      5,
      undefined,
      3,
      undefined,
      4,
    ])
    expect([set.delete('b'), set.delete('b'), set.entries()]).toEqual([
      true,
      false,
      [
        ['d', 0],
        ['c', 3],
        ['a', 5],
      ],
    ])
  })

  it('shows ranges from either end, and stops when told to', () => {
    const set = abc()
    const visited = (start: number, stop: number, reverse: boolean, last?: string): string => {
      let seen = ''
      set.visit(start, stop, reverse, (member, score) => {
        seen += `${member}${score}`
        return member !== last
      })
      return seen
    }
    expect([
      visited(0, 2, false),
      visited(0, 2, true),
      visited(1, 1, false),
      visited(1, 1, true),
      visited(2, 1, false),
      visited(2, 1, true),
    ]).toEqual(['a1b2c3', 'c3b2a1', 'b2', 'b2', '', ''])
    expect([visited(0, 2, false, 'b'), visited(0, 2, true, 'b')]).toEqual(['a1b2', 'c3b2'])
    expect([set.at(0), set.at(2), set.entries(1), set.entries(0, 1), new SortedSetValue().entries()]).toEqual([
      ['a', 1],
      ['c', 3],
      [
        ['b', 2],
        ['c', 3],
      ],
      [
        ['a', 1],
        ['b', 2],
      ],
      [],
    ])
  })

  it('forgets the sign of a zero only while it is compact, as Redis does', () => {
    const set = new SortedSetValue([['a', -0]])
    expect(Object.is(set.score('a'), 0)).toBe(true)
    set.expand()
    set.add('b', -0)
    expect([Object.is(set.score('b'), -0), set.encoding()]).toEqual([true, 'skiplist'])
  })

  it('is given whole and in order by a scan while it is compact, and then in pieces', () => {
    const set = abc()
    expect(set.scan(0, 1)).toEqual({ next: 0, members: ['a', 'b', 'c'] })
    const large = new SortedSetValue(names(1000).map((name, index) => [name, index] as const))
    const first = large.scan(0, 10)
    const gone = names(1000).find((name) => !first.members.includes(name))!
    large.delete(gone)
    large.add('new', 1)
    const rest = large.scan(first.next, 10_000)
    const found = new Set([...first.members, ...rest.members])
    expect([first.next > 0, rest.next, found.has(gone), names(1000).filter((name) => !found.has(name))]).toEqual([
      true,
      0,
      false,
      [gone],
    ])
    expect([...large.scan(0, 10_000).members].sort()).toEqual([...large.scores.keys()].sort())
  })

  it('orders many members of equal score by their bytes, and finds every rank and range', async () => {
    const step = fc.record({ isDeletion: fc.boolean(), number: fc.nat(600), score: fc.integer({ min: 0, max: 3 }) })
    await fc.assert(
      fc.property(fc.array(step, { minLength: 800, maxLength: 1200 }), fc.nat(), fc.nat(), (steps, one, other) => {
        const set = new SortedSetValue()
        const model = new Map<string, number>()
        const change = ({ isDeletion, number, score }: (typeof steps)[number]): void => {
          if (isDeletion) expect(set.delete(`m${number}`)).toBe(model.delete(`m${number}`))
          else {
            set.add(`m${number}`, score)
            model.set(`m${number}`, score)
          }
        }
        const compare = (): void => {
          const sorted = [...model].sort((a, b) => a[1] - b[1] || (a[0] < b[0] ? -1 : 1))
          expect(set.entries()).toEqual(sorted)
          expect(sorted.findIndex(([member], rank) => set.rank(member) !== rank)).toBe(-1)
          if (sorted.length === 0) return
          const [start, stop] = [one % sorted.length, other % sorted.length].sort((a, b) => a - b) as [number, number]
          expect(set.entries(start, stop)).toEqual(sorted.slice(start, stop + 1))
          const reversed: [string, number][] = []
          set.visit(start, stop, true, (member, score) => void reversed.push([member, score]))
          expect(reversed.reverse()).toEqual(sorted.slice(start, stop + 1))
          const [border, least] = sorted[start]!
          expect(set.countWhile((score, member) => score < least || (score === least && member < border))).toBe(start)
          expect([set.countWhile(() => true), set.countWhile(() => false)]).toEqual([sorted.length, 0])
        }
        for (const [index, one] of steps.entries()) {
          change(one)
          if (index % 200 === 0) compare()
        }
        compare()
        // What is left goes bit by bit, so that neighbours are joined.
        for (const member of [...model.keys()].filter((_, index) => index % 5 !== 0)) {
          set.delete(member)
          model.delete(member)
        }
        compare()
      }),
      { numRuns: 15 },
    )
  })
})
