import { describe, expect, it } from 'vitest'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { keepAccount } from '../../../../src-main/engine/keyspace/database-memory.ts'
import { KeyUses } from '../../../../src-main/engine/keyspace/key-uses.ts'
import type { Keyspace } from '../../../../src-main/engine/keyspace/keyspace.ts'
import { HashValue } from '../../../../src-main/engine/keyspace/types/hash-value.ts'
import { emptyDatabasesOf } from '../../../../src-main/engine/node-keyspace.ts'
import { NOW_MS, type Watched, watchedKeyspace } from './watched-keyspace.ts'

/** Ours has a, {a}2 and an expiring hash; theirs b and c, of which both expire. */
function twoDatabases(): { ours: Watched; theirs: Watched } {
  const [ours, theirs] = [watchedKeyspace(), watchedKeyspace()]
  ours.db.set('a', '1')
  ours.db.setGrown('{a}2', 'grown')
  const hash = new HashValue([
    ['short', 'v'],
    ['long', 'v'],
  ])
  hash.setExpiry('short', NOW_MS + 50)
  ours.db.set('h', hash)
  for (const key of ['b', 'c']) {
    theirs.db.set(key, key)
    theirs.db.setExpiry(key, NOW_MS + 100)
  }
  ours.told.length = theirs.told.length = 0
  return { ours, theirs }
}

const keysOf = (db: Keyspace): string[] =>
  [...db.slots.entries()].map(({ key, expiresAtMs }) => `${key}${expiresAtMs === undefined ? '' : ' expires'}`).sort()

describe('two databases exchanged', () => {
  it("have each other's keys, with their expiries and how they came to be", () => {
    const { ours, theirs } = twoDatabases()
    const dirty = ours.db.dirty
    ours.db.swapContent(theirs.db)
    expect([keysOf(ours.db), keysOf(theirs.db)]).toEqual([
      ['b expires', 'c expires'],
      ['a', 'h', '{a}2'],
    ])
    expect([ours.db.size, theirs.db.size, ours.db.expiries.count, theirs.db.expiries.count]).toEqual([2, 3, 2, 0])
    expect([ours.db.get('b'), ours.db.get('a'), theirs.db.get('a'), theirs.db.get('b')]).toEqual([
      'b',
      undefined,
      '1',
      undefined,
    ])
    expect([ours.db.formOf('{a}2'), theirs.db.formOf('{a}2')]).toEqual(['whole', 'grown'])
    expect(ours.db.dirty).toBe(dirty + 1)
  })

  it('tell both watchers before, of each slot in which either has a key', () => {
    const { ours, theirs } = twoDatabases()
    ours.db.swapContent(theirs.db)
    const before = (watched: Watched): string[] =>
      watched.told.map((line) => line.replace('about to change: ', '').replace('[object Object]', 'hash')).sort()
    expect([before(ours), before(theirs)]).toEqual([
      ['', '', 'a=1, {a}2=grown', 'h=hash'],
      ['', '', 'b=b that expires', 'c=c that expires'],
    ])
  })

  it('let keys and fields run out where they are now', () => {
    const { ours, theirs } = twoDatabases()
    ours.db.swapContent(theirs.db)
    for (const { clock } of [ours, theirs]) clock.pass(100)
    expect([ours.db.expireSome(100), theirs.db.expireSome(100)]).toEqual([2, 0])
    expect([keysOf(ours.db), keysOf(theirs.db)]).toEqual([[], ['a', 'h', '{a}2']])
    expect([...(theirs.db.get('h') as HashValue).fields.keys()]).toEqual(['long'])
  })

  it('of a replica: let keys run out where they are now, if its own clients gave them their time', () => {
    const { ours, theirs } = twoDatabases()
    ours.db.isReplica = theirs.db.isReplica = true
    theirs.db.setExpiry('b', NOW_MS + 100)
    ours.db.swapContent(theirs.db)
    for (const { clock } of [ours, theirs]) clock.pass(100)
    expect([ours.db.expireSome(100), theirs.db.expireSome(100)]).toEqual([1, 0])
    expect(keysOf(ours.db)).toEqual(['c expires'])
  })

  it('know when their keys were last used', () => {
    const { ours, theirs } = twoDatabases()
    for (const { clock, db } of [ours, theirs]) {
      clock.pass(7000)
      db.expireSome(0)
    }
    theirs.db.get('b')
    ours.db.swapContent(theirs.db)
    expect([ours.db.uses.idleSeconds('b'), ours.db.uses.idleSeconds('c'), theirs.db.uses.idleSeconds('a')]).toEqual([
      0, 7, 7,
    ])
  })

  it('keep their accounts of memory and of uses right', () => {
    const { ours, theirs } = twoDatabases()
    keepAccount(ours.db, true)
    keepAccount(theirs.db, true)
    const [bytes, theirBytes] = [ours.db.account!.bytes, theirs.db.account!.bytes]
    ours.db.uses.track(new KeyUses('lru', new Seeded(1), () => ({ logFactor: 10, decayMinutes: 1 })))
    ours.clock.pass(7000)
    theirs.clock.pass(7000)
    ours.db.swapContent(theirs.db)
    expect([ours.db.account!.bytes, theirs.db.account!.bytes]).toEqual([theirBytes, bytes])
    expect(theirs.db.uses.idleSeconds('a')).toBe(7)
  })
})

it('data loaded beside what a replica serves takes its place with sizes and uses known', () => {
  const { db: served, clock } = watchedKeyspace()
  keepAccount(served, true)
  served.uses.track(new KeyUses('lfu', new Seeded(1), () => ({ logFactor: 10, decayMinutes: 1 })))
  served.set('k', 'v')
  const { bytes } = served.account!
  const [loaded] = emptyDatabasesOf({ clock, databases: [served] })
  loaded!.set('k', 'v')
  loaded!.uses.setPast('k', { frequency: 100 })
  served.swapContent(loaded!)
  expect([served.account?.bytes, served.uses.frequency('k')]).toEqual([bytes, 100])
})
