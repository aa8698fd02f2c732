import { describe, expect, it } from 'vitest'
import { planByLoad } from '../../../../src-main/trib/plan/load-plan.ts'

interface Loaded {
  readonly weight?: number
  /** By slot. */
  readonly loads: Readonly<Record<number, number>>
}

/** What moves between primaries a, b, c …: `a>b 1,2`. */
function movesOf(primaries: readonly Loaded[], thresholdPercent = 2): string[] {
  const loads = new Map(
    primaries.flatMap((one) => Object.entries(one.loads).map(([slot, load]) => [Number(slot), load] as const)),
  )
  const nodes = primaries.map(({ weight = 1, loads: own }, i) => ({
    nodeId: 'abcd'[i]!,
    name: `10.0.0.${i}:7000`,
    replicaCount: 0,
    weight,
    slots: Object.keys(own).map(Number),
  }))
  return planByLoad(nodes, loads, thresholdPercent).map(
    ({ sourceId, targetId, slots }) => `${sourceId}>${targetId} ${slots.join()}`,
  )
}

const ofTen = (first: number, count: number) =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [first + i, 10]))

describe('the load of slots is evened out', () => {
  it('by the heaviest that fit, and they move in their order', () => {
    expect(movesOf([{ loads: { 1: 10, 2: 20, 3: 30, 4: 40 } }, { loads: {} }])).toEqual(['a>b 1,4'])
    expect(movesOf([{ loads: { 7: 0 } }, { loads: { 1: 20, 2: 30, 3: 40, 4: 10 } }])).toEqual(['b>a 3,4'])
  })

  it('from the most loaded to the least loaded, whoever that is after each slot', () => {
    expect(
      movesOf([{ loads: ofTen(0, 7) }, { loads: ofTen(10, 1) }, { loads: ofTen(20, 5) }, { loads: ofTen(30, 3) }]),
    ).toEqual(['a>b 0,1', 'a>d 2', 'c>b 20'])
  })

  it('by weight; a primary without weight gives away all that has load', () => {
    expect(
      movesOf([
        { weight: 3, loads: ofTen(0, 4) },
        { weight: 1, loads: ofTen(10, 4) },
      ]),
    ).toEqual(['b>a 10,11'])
    expect(movesOf([{ weight: 0, loads: { 1: 5, 2: 0, 3: 5 } }, { loads: { 4: 5 } }])).toEqual(['a>b 1,3'])
  })

  it('no further than the threshold asks for', () => {
    expect(movesOf([{ loads: ofTen(0, 10) }, { loads: {} }], 30)).toEqual(['a>b 0,1,2,3'])
    expect(movesOf([{ loads: ofTen(0, 6) }, { loads: ofTen(10, 4) }], 20)).toEqual([])
    expect(movesOf([{ loads: ofTen(0, 6) }, { loads: ofTen(10, 4) }], 19)).toEqual(['a>b 0'])
  })

  it('also where only the smaller of two is far from its share', () => {
    const light = { weight: 1, loads: { 100: 1, 101: 1, 102: 1, 103: 1, 104: 1 } }
    expect(movesOf([{ weight: 9, loads: { ...ofTen(0, 9), 9: 5 } }, light], 20)).toEqual(['a>b 9'])
    expect(
      movesOf(
        [
          { weight: 9, loads: { ...ofTen(0, 8), 9: 5 } },
          { ...light, loads: { ...light.loads, 105: 10 } },
        ],
        20,
      ),
    ).toEqual(['b>a 100,101,102'])
  })

  it.each<[string, Loaded[]]>([
    ['the heaviest slot alone is more than the others should have', [{ loads: { 1: 100, 2: 0 } }, { loads: {} }]],
    ['there is one primary', [{ loads: { 1: 100, 2: 50 } }]],
    ['there is none', []],
    [
      'nobody has weight',
      [
        { weight: 0, loads: { 1: 10, 2: 10 } },
        { weight: 0, loads: {} },
      ],
    ],
    ['there is no load', [{ loads: { 1: 0, 2: 0 } }, { loads: {} }]],
  ])('by nothing where %s', (_, primaries) => {
    expect(movesOf(primaries)).toEqual([])
  })
})
