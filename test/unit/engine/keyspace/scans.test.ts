import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { ScanBuckets } from '../../../../src-main/engine/keyspace/scan-buckets.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { quietKeyspace } from './watched-keyspace.ts'

const names = (count: number, prefix = 'm'): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${index}`)

function scanned(buckets: ScanBuckets, count: number, from = 0): { members: string[]; calls: number; most: number } {
  const members: string[] = []
  let [position, calls, most] = [from, 0, 0]
  do {
    const found: string[] = []
    position = buckets.collect(position, count, found)
    members.push(...found)
    most = Math.max(most, found.length)
    calls++
  } while (position !== 0)
  return { members, calls, most }
}

describe('members in the order of a scan', () => {
  it('are each given once, whatever came and went before', async () => {
    const change = fc.record({ isRemoval: fc.boolean(), member: fc.nat(300).map((number) => `m${number}`) })
    await fc.assert(
      fc.property(
        fc.nat(200),
        fc.array(change, { maxLength: 500 }),
        fc.integer({ min: 1, max: 50 }),
        (size, changes, count) => {
          const buckets = new ScanBuckets(names(size), size)
          const model = new Set(names(size))
          for (const { isRemoval, member } of changes) {
            if (isRemoval) buckets.remove(member)
            else if (!model.has(member)) buckets.add(member)
            if (isRemoval) model.delete(member)
            else model.add(member)
          }
          expect(scanned(buckets, count).members.sort()).toEqual([...model].sort())
        },
      ),
      { numRuns: 60 },
    )
  })

  it('stay few in each piece, though ever more come', () => {
    const buckets = new ScanBuckets([], 0)
    for (const member of names(20_000)) buckets.add(member)
    const { calls, most, members } = scanned(buckets, 1)
    expect(members).toHaveLength(20_000)
    // About eight to a piece, and after a growth four times as many.
    expect(calls).toBeGreaterThan(20_000 / 40)
    expect(calls).toBeLessThan(20_000 / 4)
    expect(most).toBeLessThan(80)
  })

  it('keep their places while the pieces become more', () => {
    const buckets = new ScanBuckets(names(1000), 1000)
    const first: string[] = []
    const position = buckets.collect(0, 500, first)
    for (const member of names(20_000, 'new')) buckets.add(member)
    const rest = scanned(buckets, 100, position).members.filter((member) => member.startsWith('m'))
    expect([...first, ...rest].sort()).toEqual(names(1000).sort())
  })
})

describe('SCAN', () => {
  it('goes on in the slot where it stopped', () => {
    const { db } = quietKeyspace()
    for (const slot of [0, 7, 16_383]) for (const key of names(3, `{${tagOfSlot(slot)}}`)) db.set(key, 'v')
    const first = db.scans.next(0, 3)
    const second = db.scans.next(first.next, 1)
    expect([first.keys, second.keys, db.scans.next(second.next, 4)]).toEqual([
      names(3, `{${tagOfSlot(0)}}`),
      names(3, `{${tagOfSlot(7)}}`),
      { next: 0, keys: names(3, `{${tagOfSlot(16_383)}}`) },
    ])
    expect(db.scans.next(0, 1000)).toEqual({
      next: 0,
      keys: [...first.keys, ...second.keys, ...names(3, `{${tagOfSlot(16_383)}}`)],
    })
  })

  it.each([
    [511, 1],
    [512, 20],
  ])('gives a slot of %i keys in at least %i pieces, without keys that went and with new ones', (count, least) => {
    const { db } = quietKeyspace()
    const keys = names(count, '{a}')
    for (const key of keys) db.set(key, 'v')
    const first = db.scans.next(0, 1)
    const left = keys.filter((key) => !first.keys.includes(key))
    for (const key of left.slice(0, 100)) db.delete(key)
    for (const key of names(100, '{a}new')) db.set(key, 'v')
    const found = [...first.keys]
    let calls = 1
    for (let cursor = first.next; cursor !== 0; calls++) {
      const piece = db.scans.next(cursor, 1)
      found.push(...piece.keys)
      cursor = piece.next
    }
    expect(calls).toBeGreaterThanOrEqual(least)
    expect(found.filter((key) => !key.includes('new')).sort()).toEqual([...first.keys, ...left.slice(100)].sort())
    expect(found.some((key) => key.includes('new'))).toBe(count >= 512)
  })

  it('finds nothing left of a slot that was dropped on the way, and then what is new in it', () => {
    const { db } = quietKeyspace()
    for (const key of names(1000, '{a}')) db.set(key, 'v')
    const { next } = db.scans.next(0, 10)
    db.clear()
    expect(db.scans.next(next, 10)).toEqual({ next: 0, keys: [] })
    for (const key of names(600, '{a}new')) db.set(key, 'v')
    expect(db.scans.next(0, 10_000).keys.sort()).toEqual(names(600, '{a}new').sort())
  })
})
