import { describe, expect, it } from 'vitest'
import { drawDistinct, elementAt, MemberSampler } from '../../../../src-main/engine/keyspace/member-sampler.ts'
import { SetValue } from '../../../../src-main/engine/keyspace/types/set-value.ts'
import type { Random } from '../../../../src-main/engine/ports/random.ts'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { NOW_MS, quietKeyspace } from './watched-keyspace.ts'

const names = (count: number, prefix = 'm'): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${index}`)

/** Chance that always falls on the same number. */
const always = (number: number): Random => ({ uint32: () => number, below: () => number, hex: () => '' })

function counts(draws: Iterable<string>): Map<string, number> {
  const seen = new Map<string, number>()
  for (const draw of draws) seen.set(draw, (seen.get(draw) ?? 0) + 1)
  return seen
}

describe('several random members', () => {
  const draw = (size: number, count: number, random: Seeded): string[] => {
    const set = new SetValue(names(size))
    return drawDistinct({ size, members: () => set.values(), pick: () => set.randomMember(random) }, count, random)
  }

  it.each([
    [10, 0],
    [10, 1],
    [10, 3],
    [10, 4],
    [10, 9],
    [300, 5],
    [300, 299],
  ])('of %i: %i different ones', (size, count) => {
    const random = new Seeded(3)
    const drawn = draw(size, count, random)
    expect([drawn.length, new Set(drawn).size]).toEqual([count, count])
    expect(drawn.filter((member) => !names(size).includes(member))).toEqual([])
  })

  it('are all of them, in their order, when as many are asked for', () => {
    expect(draw(10, 10, new Seeded(3))).toEqual(names(10))
    expect(draw(10, 11, new Seeded(3))).toEqual(names(10))
  })

  it.each([[2], [5]])('are each as likely as any other, %i of ten', (count) => {
    const random = new Seeded(5)
    const seen = counts(Array.from({ length: 2000 }, () => draw(10, count, random)).flat())
    for (const member of names(10)) expect(seen.get(member), member).toBeGreaterThan(200 * count * 0.8)
  })
})

describe('a member drawn from many', () => {
  it('is one that is there, whatever came and went', () => {
    const sampler = new MemberSampler(names(4))
    sampler.remove('m1')
    sampler.remove('m1')
    sampler.remove('unknown')
    sampler.add('new')
    sampler.remove('new')
    sampler.remove('m3')
    sampler.add('last')
    expect([0, 1, 2].map((position) => sampler.pick(always(position)))).toEqual(['m0', 'm2', 'last'])
    const random = new Seeded(1)
    expect([...counts(Array.from({ length: 100 }, () => sampler.pick(random))).keys()].sort()).toEqual([
      'last',
      'm0',
      'm2',
    ])
  })

  it('is found by its place', () => {
    expect([elementAt(names(3), 0), elementAt(new Set(names(3)), 2)]).toEqual(['m0', 'm2'])
    expect(() => elementAt(names(3), 3)).toThrow('no element at 3')
  })
})

describe('keys for eviction to choose from', () => {
  const keysIn = (slot: number, count: number): string[] => names(count, `{${tagOfSlot(slot)}}`)

  function filled(slots: Readonly<Record<number, number>>): ReturnType<typeof quietKeyspace>['db'] {
    const { db } = quietKeyspace()
    for (const [slot, count] of Object.entries(slots)) for (const key of keysIn(Number(slot), count)) db.set(key, 'v')
    return db
  }

  it('begin at a random slot and go round', () => {
    const db = filled({ 5: 2, 9000: 2 })
    const draw = (slot: number, count: number): string[] => db.slots.sample('all', count, always(slot))
    expect(draw(0, 3)).toEqual([...keysIn(5, 2), ...keysIn(9000, 1)])
    expect(draw(6, 3)).toEqual([...keysIn(9000, 2), ...keysIn(5, 1)])
    expect(draw(6, 5)).toEqual([...keysIn(9000, 2), ...keysIn(5, 2)])
  })

  it('come from a crowded slot one after the other, and from its start again', () => {
    const db = filled({ 5: 17 })
    const draw = (count: number): string[] => db.slots.sample('all', count, always(0))
    const all = keysIn(5, 17)
    expect([draw(5), draw(5), draw(5), draw(5)]).toEqual([
      all.slice(0, 5),
      all.slice(5, 10),
      all.slice(10, 15),
      [...all.slice(15), ...all.slice(0, 3)],
    ])
    db.delete(all[4]!)
    expect(draw(2)).toEqual([all[3], all[5]])
    expect(new Set(draw(100)).size).toBe(16)
  })

  it('come from the next slot when a crowded one has not enough', () => {
    const drawn = filled({ 5: 16, 6: 100 }).slots.sample('all', 60, always(5))
    expect([drawn.length, new Set(drawn).size]).toEqual([60, 16 + 28])
  })

  it('go on where they were also in many crowded slots, of which the oldest are forgotten', () => {
    const db = filled(Object.fromEntries(Array.from({ length: 257 }, (_, slot) => [slot, 16])))
    const first = (slot: number): string[] => db.slots.sample('all', 1, always(slot))
    for (let slot = 0; slot < 256; slot++) first(slot)
    expect([first(0), first(1)]).toEqual([[keysIn(0, 2)[1]], [keysIn(1, 2)[1]]])
    first(256)
    expect([first(255), first(0)]).toEqual([[keysIn(255, 2)[1]], [keysIn(0, 1)[0]]])
  })

  it('are never those that went to another database', () => {
    const [one, other] = [filled({ 5: 17 }), quietKeyspace().db]
    const others = names(17, `{${tagOfSlot(5)}}other`)
    for (const key of others) other.set(key, 'v')
    for (const db of [one, other]) db.slots.sample('all', 5, always(0))
    one.swapContent(other)
    const drawn = [one, other].map((db) => db.slots.sample('all', 17, always(0)).sort())
    expect(drawn).toEqual([others.sort(), keysIn(5, 17).sort()])
  })

  it('are never those that were there before a FLUSHDB', () => {
    const { db } = quietKeyspace()
    const fill = (keys: readonly string[]): void =>
      keys.forEach((key) => {
        db.set(key, 'v')
        db.setExpiry(key, NOW_MS + 1000)
      })
    fill(keysIn(5, 17))
    db.slots.sample('expiring', 5, always(0))
    db.clear()
    const fresh = names(17, `{${tagOfSlot(5)}}new`)
    fill(fresh)
    expect(db.slots.sample('expiring', 17, always(0))).toEqual(fresh)
  })

  it('are only those that expire where a policy wants these', () => {
    const db = filled({ 5: 3, 6: 3 })
    expect(db.slots.sample('expiring', 2, always(0))).toEqual([])
    db.setExpiry(keysIn(6, 3)[1]!, NOW_MS + 1000)
    expect(db.slots.sample('expiring', 2, always(0))).toEqual([keysIn(6, 3)[1]])
  })

  it('are none in an empty database', () => {
    expect([filled({}).slots.sample('all', 5, always(0)), filled({}).slots.randomKey(always(0))]).toEqual([
      [],
      undefined,
    ])
  })

  it('RANDOMKEY finds each by its number', () => {
    const db = filled({ 5: 2, 9: 1, 16_383: 2 })
    expect([0, 1, 2, 3, 4].map((number) => db.slots.randomKey(always(number)))).toEqual([
      ...keysIn(5, 2),
      ...keysIn(9, 1),
      ...keysIn(16_383, 2),
    ])
  })
})
