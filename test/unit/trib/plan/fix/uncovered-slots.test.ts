import { describe, expect, it } from 'vitest'
import { ownersFirst, planCoverage } from '../../../../../src-main/trib/plan/fix/uncovered-slots.ts'
import { factsOf, inWords, wordsOf } from './slot-words.ts'

/** What is planned for slots of which the primaries say this. */
function planFor(says: Readonly<Record<number, readonly string[]>>, slotCounts: Readonly<Record<string, number>> = {}) {
  const { none, single, several } = planCoverage(
    new Map(Object.entries(says).map(([slot, texts]) => [Number(slot), factsOf(...texts)])),
    new Map(Object.entries(slotCounts)),
  )
  return { none: none.map(inWords), single: single.map(inWords), several: several.map(inWords) }
}

describe('slots that nobody serves', () => {
  it('go to the node that has their keys', () => {
    const keysAtB = ['a', 'b, 1 keys']
    expect(planFor({ 4: keysAtB, 5: ['a, 2 keys', 'b'], 7: keysAtB, 8: keysAtB }, { a: 0, b: 100 })).toEqual({
      none: [],
      single: [
        {
          slots: [4, 7, 8],
          lines: ['>>> Covering slot 4 with B', '>>> Covering slot 7 with B', '>>> Covering slot 8 with B'],
          why: 'Nobody serves 3 slot(s), but B has their keys and takes them.',
          risk: 'None for the keys that are there.',
          steps: ['make b the owner of 3 slots: 4,7-8'],
        },
        expect.objectContaining({ slots: [5], steps: ['make a the owner of 1 slot: 5'] }),
      ],
      several: [],
    })
  })

  it('go to the nodes with the fewest slots where nobody has keys of them', () => {
    const nobody = ['a', 'b', 'c']
    const { none, single, several } = planFor({ 1: nobody, 2: nobody, 3: nobody, 4: nobody }, { a: 3, b: 1, c: 2 })
    expect([single, several]).toEqual([[], []])
    expect(none.map(({ steps }) => steps)).toEqual([
      ['make b the owner of 2 slots: 1-2'],
      ['make c the owner of 1 slot: 3'],
      ['make a the owner of 1 slot: 4'],
    ])
    expect(none[0]).toMatchObject({
      lines: ['>>> Covering slot 1 with B', '>>> Covering slot 2 with B'],
      why: 'Nobody serves 2 slot(s), and nobody has keys of them. B takes them.',
      risk: 'If a lost node held keys of them, they are not in the cluster any more.',
    })
  })

  it('count for a node that gets them because of their keys', () => {
    expect(planFor({ 1: ['a, 1 keys', 'b'], 2: ['a', 'b'] }, { a: 5, b: 5 }).none.map(({ steps }) => steps)).toEqual([
      ['make b the owner of 1 slot: 2'],
    ])
    expect(planFor({ 1: ['a, 1 keys', 'b'], 2: ['a', 'b'] }).none.map(({ steps }) => steps)).toEqual([
      ['make b the owner of 1 slot: 2'],
    ])
  })

  it("go to the node with most of their keys, which gets the others'", () => {
    expect(planFor({ 5: ['a, 1 keys', 'b, 2 keys', 'c'] })).toEqual({
      none: [],
      single: [],
      several: [
        {
          slots: [5],
          lines: ['>>> Covering slot 5 moving keys to B'],
          why: "Nobody serves slot 5, and A, B have keys of it. B has most of them and gets the others'.",
          risk: 'A key that is at two nodes with different values stops the repair; both are kept.',
          steps: [
            'tell a that b owns 1 slot: 5',
            'make b the owner of 1 slot: 5',
            'open slot 5 at a (importing)',
            'bring the keys of slot 5 from a to b',
            'close slot 5 at a',
          ],
        },
      ],
    })
  })

  it.each([
    ['claims it', ['a, 2 keys', 'b, 2 keys, from a', 'c owns it, 2 keys'], 'C'],
    ['was taking it', ['a, 2 keys', 'b, 2 keys, from a', 'c, 2 keys'], 'B'],
    ['comes first', ['a, 2 keys', 'b, 2 keys', 'c, 2 keys'], 'A'],
  ])('go, of several with equally many keys, to the one that %s', (_, says, owner) => {
    expect(planFor({ 5: says }).several[0]!.lines).toEqual([`>>> Covering slot 5 moving keys to ${owner}`])
  })
})

describe('the steps of several repairs', () => {
  const gather = (slot: number) =>
    planCoverage(new Map([[slot, factsOf('a, 1 keys', 'b, 2 keys')]]), new Map()).several[0]!.steps

  it('give all slots an owner before any is opened, which waits for gossip, and before keys are moved, because until then nodes take none', () => {
    expect(wordsOf(ownersFirst([...gather(5), ...gather(6)]))).toEqual([
      ...[5, 6].flatMap((slot) => [`tell a that b owns 1 slot: ${slot}`, `make b the owner of 1 slot: ${slot}`]),
      ...[5, 6].map((slot) => `open slot ${slot} at a (importing)`),
      ...[5, 6].flatMap((slot) => [`bring the keys of slot ${slot} from a to b`, `close slot ${slot} at a`]),
    ])
  })

  it('stay in their order where there is one repair', () => {
    const steps = [{ do: 'close-slot', slot: 5, nodeId: 'a' }, ...gather(5)] as const
    expect(ownersFirst(steps)).toEqual(steps)
  })
})
