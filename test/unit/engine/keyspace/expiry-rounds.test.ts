import { describe, expect, it, vi } from 'vitest'
import { HashValue } from '../../../../src-main/engine/keyspace/types/hash-value.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { NOW_MS, quietKeyspace, type Watched, watchedKeyspace } from './watched-keyspace.ts'

/** Ten keys in each of some slots, all with a time to live. */
function expiringSlots(lifetimesMs: Readonly<Record<number, number>>): Watched {
  const watched = watchedKeyspace()
  for (const [slot, lifetimeMs] of Object.entries(lifetimesMs)) {
    for (let number = 0; number < 10; number++) {
      const key = `{${tagOfSlot(Number(slot))}}:${number}`
      watched.db.set(key, 'v')
      watched.db.setExpiry(key, NOW_MS + lifetimeMs)
    }
  }
  return watched
}

describe('keys that nobody asks for', () => {
  it('go some slots at a time, each round where the last one ended', () => {
    const { db, clock } = expiringSlots({ 0: 5000, 100: 50, 16_383: 50 })
    clock.pass(50)
    expect(Array.from({ length: 4 }, () => db.expireSome(10))).toEqual([0, 10, 10, 0])
    expect([db.size, db.expiries.count]).toEqual([10, 10])
  })

  it('go at once when as many may be looked at as there are', () => {
    const { db, clock } = expiringSlots({ 0: 5000, 100: 50, 16_383: 50 })
    clock.pass(50)
    expect([db.expireSome(0), db.expireSome(21)]).toEqual([0, 20])
  })

  it('go part by part where one slot has many, and those of other slots in between', () => {
    const { db, clock } = quietKeyspace()
    const add = (prefix: string, count: number, lifetimeMs: number): void => {
      for (let number = 0; number < count; number++) {
        db.set(`${prefix}${number}`, 'v')
        db.setExpiry(`${prefix}${number}`, NOW_MS + lifetimeMs)
      }
    }
    const [crowded, next] = [`{${tagOfSlot(5)}}`, `{${tagOfSlot(6)}}`]
    add(crowded, 250, 50)
    add(next, 3, 50)
    clock.pass(50)
    const removed = Array.from({ length: 5 }, (_, round) => {
      add(`${crowded}later${round}:`, 100, 5000)
      return db.expireSome(100)
    })
    // The first hundred that came later were there when the slot had its turn; for the others it does not wait.
    expect(removed).toEqual([100, 100, 50, 0, 3])
    expect([db.size, db.expiries.count]).toEqual([500, 500])
  })

  it('are looked for anew when a slot was emptied before its rest had its turn', () => {
    const { db, clock } = quietKeyspace()
    const add = (name: string): void => {
      for (let number = 0; number < 30; number++) {
        db.set(`{a}${name}${number}`, 'v')
        db.setExpiry(`{a}${name}${number}`, NOW_MS + 50)
      }
    }
    add('before')
    clock.pass(50)
    expect(db.expireSome(10)).toBe(10)
    db.clear()
    add('after')
    expect([db.expireSome(10), db.expireSome(10), db.expireSome(10), db.size]).toEqual([10, 10, 10, 0])
  })

  it('stay for the primary to delete, unless a client of the replica gave them their time', () => {
    const { db, clock, told } = watchedKeyspace()
    db.isReplica = true
    for (const [key, lifetimeMs] of [
      ['now', 100],
      ['later', 101],
      ['deleted', 100],
    ] as const) {
      db.set(key, 'v')
      db.setExpiry(key, NOW_MS + lifetimeMs)
    }
    db.delete('deleted')
    clock.pass(100)
    expect([db.expireSome(0), db.expireSome(1), db.expireSome(1)]).toEqual([0, 1, 0])
    expect([told.filter((line) => line.startsWith('expired')), db.get('later')]).toEqual([['expired now'], 'v'])
    clock.pass(1)
    expect([db.expireSome(1), db.size]).toEqual([1, 0])
  })

  it('stay on a replica that was emptied and then got them from its primary', () => {
    const { db, clock } = watchedKeyspace()
    db.isReplica = true
    db.set('a', 'ours')
    db.setExpiry('a', NOW_MS + 100)
    db.clear()
    db.seesExpired = true
    db.set('a', 'of the primary')
    db.setExpiry('a', NOW_MS + 100)
    db.seesExpired = false
    clock.pass(200)
    expect([db.expireSome(100), db.size]).toEqual([0, 1])
  })
})

describe('fields of hashes that run out', () => {
  const hashOf = (lifetimesMs: Readonly<Record<string, number | undefined>>): HashValue => {
    const hash = new HashValue(Object.keys(lifetimesMs).map((field) => [field, 'v'] as const))
    for (const [field, lifetimeMs] of Object.entries(lifetimesMs))
      if (lifetimeMs !== undefined) hash.setExpiry(field, NOW_MS + lifetimeMs)
    return hash
  }

  it('are taken out by a primary, which tells everybody', () => {
    const { db, clock, told } = watchedKeyspace()
    db.set('h', hashOf({ short: 50, shorter: 40, kept: undefined }))
    db.notifies = true
    told.length = 0
    clock.pass(50)
    const hash = db.get('h') as HashValue
    const live = db.fields.liveHash('h', hash)
    expect([live === hash, [...hash.fields.keys()]]).toEqual([true, ['kept']])
    expect(told).toEqual([
      'about to change: h=[object Object]',
      'fields of h expired: short, shorter',
      'event hexpired (hash) h',
      'changed h',
    ])
  })

  it('take their hash along when none is left', () => {
    const { db, clock, told } = watchedKeyspace()
    db.set('h', hashOf({ short: 50 }))
    db.notifies = true
    clock.pass(50)
    expect([db.fields.liveHash('h', db.get('h') as HashValue), db.size, told.at(-1)]).toEqual([
      undefined,
      0,
      'event del (generic) h',
    ])
  })

  it('are hidden by a replica, and there for its primary', () => {
    const { db, clock, told } = watchedKeyspace()
    db.isReplica = true
    const hashes = { partly: hashOf({ short: 50, kept: undefined }), wholly: hashOf({ short: 50 }) }
    for (const [key, hash] of Object.entries(hashes)) db.set(key, hash)
    told.length = 0
    const shown = (key: keyof typeof hashes): string[] | undefined => {
      const live = db.fields.liveHash(key, hashes[key])
      return live && [...live.fields.keys()]
    }
    expect([shown('partly'), shown('wholly')]).toEqual([['short', 'kept'], ['short']])
    clock.pass(50)
    expect([shown('partly'), shown('wholly'), hashes.partly.size]).toEqual([['kept'], undefined, 2])
    db.seesExpired = true
    expect([shown('partly'), shown('wholly'), told]).toEqual([['short', 'kept'], ['short'], []])
  })

  it('go though nobody reads them, a thousand hashes a round', () => {
    const { db, clock } = watchedKeyspace()
    for (let number = 0; number < 1500; number++) db.set(`h${number}`, hashOf({ short: 50, kept: undefined }))
    db.set('h0', 'a string by now')
    clock.pass(50)
    const sizes = (): number =>
      [...db.slots.entries()].filter(({ value }) => typeof value !== 'string' && (value as HashValue).size === 2).length
    const left = [sizes()]
    for (let round = 0; round < 2; round++) {
      db.expireSome(1)
      left.push(sizes())
    }
    expect(left).toEqual([1499, 499, 0])
  })

  it('are looked for once a round, in each hash that may have some', () => {
    const { db } = watchedKeyspace()
    for (const key of ['h1', 'h2']) db.set(key, hashOf({ short: 50 }))
    db.set('without', hashOf({ kept: undefined }))
    const look = vi.spyOn(db, 'peek')
    db.expireSome(1)
    expect(look.mock.calls).toEqual([['h1'], ['h2']])
    db.expireSome(1)
    expect(look).toHaveBeenCalledTimes(4)
  })

  it('are looked for after HEXPIRE, which counts as a change', () => {
    const { db, clock, told } = watchedKeyspace()
    const hash = hashOf({ a: undefined, b: undefined })
    db.set('h', hash)
    told.length = 0
    hash.setExpiry('a', NOW_MS + 10)
    db.fields.wasSet('h')
    expect(told).toEqual(['changed h'])
    clock.pass(10)
    db.expireSome(0)
    expect(hash.size).toBe(2)
    db.expireSome(1)
    expect([...hash.fields.keys()]).toEqual(['b'])
  })
})
