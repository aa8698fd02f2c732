import { describe, expect, it } from 'vitest'
import { moveKey } from '../../../../src-main/engine/commands/generic/helpers/key-place.ts'
import { type FrequencyRules, KeyUses } from '../../../../src-main/engine/keyspace/key-uses.ts'
import type { Keyspace } from '../../../../src-main/engine/keyspace/keyspace.ts'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { type StillClock, type Watched, watchedKeyspace } from './watched-keyspace.ts'

/** lfu-log-factor and lfu-decay-time. */
const RULES: FrequencyRules = { logFactor: 10, decayMinutes: 1 }

function tracked(kind: 'lru' | 'lfu', rules: FrequencyRules = RULES): Watched {
  const watched = watchedKeyspace()
  watched.db.set('before', 'v')
  pass(watched, 5)
  watched.db.uses.track(new KeyUses(kind, new Seeded(1), () => rules))
  return watched
}

function pass({ db, clock }: { db: Keyspace; clock: StillClock }, seconds: number): void {
  clock.pass(seconds * 1000)
  db.expireSome(0)
}

describe('OBJECT IDLETIME', () => {
  it('under an LRU policy counts from the last use of the very key', () => {
    const watched = tracked('lru')
    const { db } = watched
    db.set('{a}1', 'v')
    db.set('{a}2', 'v')
    pass(watched, 10)
    db.get('{a}2')
    pass(watched, 3)
    db.peek('{a}1')
    db.look('{a}1')
    expect(['{a}1', '{a}2', 'before', 'none'].map((key) => db.uses.idleSeconds(key))).toEqual([13, 3, 13, 0])
  })

  it('else counts from the last use of a key in the same slot', () => {
    const watched = watchedKeyspace()
    const { db } = watched
    db.set('{a}1', 'v')
    db.set('b', 'v')
    pass(watched, 10)
    db.set('{a}2', 'v')
    pass(watched, 3)
    expect([db.uses.idleSeconds('{a}1'), db.uses.idleSeconds('b')]).toEqual([3, 13])
    expect(db.uses.frequency('b')).toBeUndefined()
  })

  it('leaves out clients that asked for it', () => {
    const watched = tracked('lru')
    pass(watched, 10)
    watched.db.keepsUses = true
    watched.db.get('before')
    expect(watched.db.uses.idleSeconds('before')).toBe(10)
  })

  it('is never below zero, though the clock went back', () => {
    for (const watched of [tracked('lru'), watchedKeyspace()]) {
      watched.db.set('a', 'v')
      watched.clock.pass(-10_000)
      expect(watched.db.uses.idleSeconds('a')).toBe(0)
    }
  })

  it('goes with the key: a new one of the same name has no past', () => {
    const watched = tracked('lru')
    pass(watched, 10)
    watched.db.delete('before')
    expect(watched.db.uses.idleSeconds('before')).toBe(0)
    watched.db.uses.setPast('before', { idleSeconds: 100 })
    watched.db.uses.setPast('before', { frequency: 7 })
    expect([watched.db.uses.idleSeconds('before'), watched.db.uses.frequency('before')]).toEqual([100, undefined])
  })
})

describe('a key written over', () => {
  // What redis-server 7.0 replies to OBJECT IDLETIME and OBJECT FREQ. Else eviction would begin with the keys that are written all the time.
  it.each<[string, (db: Keyspace) => void, number, number]>([
    ['by SET', (db) => db.set('before', 'after'), 0, 8],
    ['by INCR', (db) => [db.get('before'), db.set('before', '1', { keepExpiry: true, isChange: true })], 0, 8],
    ['by SET with KEEPTTL', (db) => db.set('before', 'after', { keepExpiry: true }), 0, 8],
    ['by APPEND', (db) => [db.get('before'), db.setGrown('before', 'longer')], 0, 8],
    ['by GETSET', (db) => [db.get('before'), db.set('before', 'after')], 0, 11],
  ])('%s was used', (_, write, idleSeconds, frequency) => {
    const [recent, frequent] = [tracked('lru'), tracked('lfu', { logFactor: 0, decayMinutes: 0 })]
    for (const watched of [recent, frequent]) {
      pass(watched, 10)
      for (let time = 0; time < 3; time++) write(watched.db)
    }
    expect([recent.db.uses.idleSeconds('before'), frequent.db.uses.frequency('before')]).toEqual([
      idleSeconds,
      frequency,
    ])
  })

  it('by a client that asked not to count was not', () => {
    const watched = tracked('lru')
    pass(watched, 10)
    watched.db.keepsUses = true
    watched.db.set('before', 'after')
    expect(watched.db.uses.idleSeconds('before')).toBe(10)
  })

  it('and one that was never there has no past to count from', () => {
    const watched = tracked('lru')
    watched.db.get('none')
    pass(watched, 10)
    expect(watched.db.uses.idleSeconds('none')).toBe(0)
  })
})

describe('OBJECT FREQ', () => {
  it('stays with a key that gets another name or database', () => {
    const { db } = tracked('lfu', { logFactor: 0, decayMinutes: 0 })
    for (let use = 0; use < 10; use++) db.get('before')
    moveKey({ db, key: 'before' }, { db, key: 'renamed' })
    const other = tracked('lfu', { logFactor: 0, decayMinutes: 0 }).db
    moveKey({ db, key: 'renamed' }, { db: other, key: 'renamed' })
    expect([db.has('renamed'), other.uses.frequency('renamed')]).toEqual([false, 15])
  })

  it('begins at 5, so that new keys are not evicted at once', () => {
    const watched = tracked('lfu')
    watched.db.set('new', 'v')
    expect(['new', 'before', 'unknown'].map((key) => watched.db.uses.frequency(key))).toEqual([5, 5, 5])
  })

  it('rises with every use where lfu-log-factor is 0, up to 255', () => {
    const { db } = tracked('lfu', { logFactor: 0, decayMinutes: 0 })
    for (let use = 0; use < 10; use++) db.get('before')
    expect(db.uses.frequency('before')).toBe(15)
    for (let use = 0; use < 300; use++) db.get('before')
    expect(db.uses.frequency('before')).toBe(255)
  })

  // redis.conf: with the default factor a key has about 10 after a hundred hits, and 18 after a thousand.
  it.each([
    [100, 8, 12],
    [1000, 15, 21],
  ])('after %i hits is between %i and %i', (hits, least, most) => {
    const { db } = tracked('lfu')
    for (let use = 0; use < hits; use++) db.get('before')
    expect(db.uses.frequency('before')).toBeGreaterThanOrEqual(least)
    expect(db.uses.frequency('before')).toBeLessThanOrEqual(most)
  })

  // The chance to rise is one in (count - 5) × lfu-log-factor + 1, and a drawn number is below 2^32.
  it.each([
    [8, 2 ** 30 - 1, 9],
    [8, 2 ** 30, 8],
    [6, 2 ** 31 - 1, 7],
    [6, 2 ** 31, 6],
    [5, 2 ** 32 - 1, 6],
    [2, 2 ** 32 - 1, 3],
    [254, 0, 255],
    [255, 0, 255],
  ])('of %i after a use for which %i was drawn is %i', (count, drawn, expected) => {
    const { db } = watchedKeyspace()
    db.uses.track(
      new KeyUses('lfu', { uint32: () => drawn, below: () => 0, hex: () => '' }, () => ({
        logFactor: 1,
        decayMinutes: 0,
      })),
    )
    db.set('key', 'v')
    db.uses.setPast('key', { frequency: count })
    db.get('key')
    expect(db.uses.frequency('key')).toBe(expected)
  })

  it.each([
    [1, [100, 100, 99, 97, 0]],
    [3, [100, 100, 100, 99, 34]],
    [0, [100, 100, 100, 100, 100]],
  ])('falls by one every lfu-decay-time of %i minutes', (decayMinutes, expected) => {
    const watched = tracked('lfu', { logFactor: 10, decayMinutes })
    const { db, clock } = watched
    clock.pass(60_000 - (clock.nowMs() % 60_000))
    db.uses.setPast('before', { frequency: 100, idleSeconds: 9 })
    expect(
      [0, 59, 1, 120, 60 * 196].map((seconds) => {
        clock.pass(seconds * 1000)
        return db.uses.frequency('before')
      }),
    ).toEqual(expected)
  })

  it('counts on from where the decay left it', () => {
    const watched = tracked('lfu', { logFactor: 0, decayMinutes: 1 })
    watched.db.uses.setPast('before', { frequency: 100 })
    pass(watched, 600)
    watched.db.get('before')
    expect(watched.db.uses.frequency('before')).toBe(91)
    pass(watched, 60)
    expect(watched.db.uses.frequency('before')).toBe(90)
  })

  it('is told no more once the policy goes by something else', () => {
    const { db } = tracked('lfu')
    db.uses.track(undefined)
    expect(db.uses.frequency('before')).toBeUndefined()
  })
})
