import { describe, expect, it } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { Keyspace } from '../../../../src-main/engine/keyspace/keyspace.ts'
import { HashValue } from '../../../../src-main/engine/keyspace/types/hash-value.ts'
import { NOW_MS, StillClock, watchedKeyspace } from './watched-keyspace.ts'

const SLOT = keySlot('{t}')

describe('who watches a database', () => {
  // Snapshots, replicas, WATCH, tracking and keyspace events all live on this. There are {t}kept, and {t}short with 100 ms to live.
  it.each<[string, (db: Keyspace) => unknown, string[]]>([
    [
      'a new key',
      (db) => db.set('{t}new', '1'),
      ['about to change: {t}kept=k, {t}short=s that expires', 'changed {t}new', 'event new (new) {t}new'],
    ],
    [
      'a key written over',
      (db) => db.set('{t}short', '1'),
      ['about to change: {t}kept=k, {t}short=s that expires', 'changed {t}short'],
    ],
    [
      'an expiry set',
      (db) => db.setExpiry('{t}kept', NOW_MS + 5),
      ['about to change: {t}kept=k, {t}short=s that expires', 'changed {t}kept'],
    ],
    [
      'an expiry taken off',
      (db) => db.setExpiry('{t}short', undefined),
      ['about to change: {t}kept=k, {t}short=s that expires', 'changed {t}short'],
    ],
    [
      'a change in place',
      (db) => [db.beforeChange('{t}kept'), db.touched('{t}kept')],
      ['about to change: {t}kept=k, {t}short=s that expires', 'changed {t}kept'],
    ],
    ['a change beside the value', (db) => db.noted(), ['noted']],
    [
      'a key deleted',
      (db) => db.delete('{t}kept'),
      ['about to change: {t}kept=k, {t}short=s that expires', 'changed {t}kept'],
    ],
    [
      'a key deleted by DEL',
      (db) => db.deleteAndNotify('{t}kept'),
      ['about to change: {t}kept=k, {t}short=s that expires', 'changed {t}kept', 'event del (generic) {t}kept'],
    ],
    [
      'a key evicted',
      (db) => db.evict('{t}kept'),
      ['about to change: {t}kept=k, {t}short=s that expires', 'changed {t}kept', 'event evicted (evicted) {t}kept'],
    ],
    ['no key deleted', (db) => [db.delete('{t}none'), db.deleteAndNotify('{t}none')], []],
    [
      'a slot dropped',
      (db) => db.clearSlot(SLOT),
      ['about to change: {t}kept=k, {t}short=s that expires', 'changed {t}kept', 'changed {t}short'],
    ],
    ['an empty slot dropped', (db) => db.clearSlot(SLOT + 1), []],
    [
      'all keys dropped',
      (db) => db.clear(),
      ['about to change: {t}kept=k, {t}short=s that expires', 'changed {t}kept', 'changed {t}short'],
    ],
    ['keys read', (db) => [db.get('{t}kept'), db.look('{t}kept'), db.peek('{t}none'), db.has('{t}none')], []],
    [
      'keys not found',
      (db) => [db.get('{t}none'), db.look('{t}other')],
      ['event keymiss (keymiss) {t}none', 'event keymiss (keymiss) {t}other'],
    ],
  ])('is told of %s', (_, change, expected) => {
    const { db, told } = watchedKeyspace()
    db.set('{t}kept', 'k')
    db.set('{t}short', 's')
    db.setExpiry('{t}short', NOW_MS + 100)
    db.notifies = true
    const dirty = db.dirty
    told.length = 0
    change(db)
    expect(told).toEqual(expected)
    // What INFO and the save points call changes, and what goes to replicas.
    expect(db.dirty - dirty).toBe(expected.filter((line) => /^(changed|noted)/.test(line)).length)
  })

  it('is told of a key whose time has come when somebody asks for it, and once', () => {
    const { db, clock, told } = watchedKeyspace()
    db.set('short', 's')
    db.setExpiry('short', NOW_MS + 100)
    db.notifies = true
    clock.pass(100)
    told.length = 0
    expect([db.has('short'), db.has('short')]).toEqual([false, false])
    expect(told).toEqual([
      'about to change: short=s that expires',
      'changed short',
      'event expired (expired) short',
      'expired short',
    ])
  })

  it('hears of no events unless it wants them', () => {
    const { db, told } = watchedKeyspace()
    db.set('a', '1')
    db.get('none')
    db.deleteAndNotify('a')
    expect(told.filter((line) => line.startsWith('event'))).toEqual([])
  })

  it('need not listen to everything', () => {
    const db = new Keyspace(new StillClock(), { expired: () => undefined })
    db.notifies = true
    const hash = new HashValue([['f', 'v']])
    hash.setExpiry('f', NOW_MS - 1)
    db.set('h', hash)
    db.beforeChange('h')
    db.noted()
    db.expireSome(10)
    expect([db.delete('h'), db.get('h'), db.size]).toEqual([false, undefined, 0])
  })
})

describe('hits and misses', () => {
  it('count what was looked for, and nothing that the node itself looks at', () => {
    const { db } = watchedKeyspace()
    db.set('a', '1')
    for (const key of ['a', 'none']) {
      db.get(key)
      db.look(key)
      db.look(key)
      db.peek(key)
      db.has(key)
    }
    expect([db.hits, db.misses]).toEqual([3, 3])
  })
})

describe('how a string came to be', () => {
  it('is known until the key gets another value, or goes', () => {
    const { db, clock } = watchedKeyspace()
    const formAfter = (change: () => void): string => {
      db.setGrown('a', 'grown')
      db.setFormed('{a}2', '12', 'copied')
      change()
      return `${db.formOf('a')} ${db.formOf('{a}2')}`
    }
    expect(formAfter(() => undefined)).toBe('grown copied')
    expect(formAfter(() => db.set('a', 'set'))).toBe('whole copied')
    expect(formAfter(() => db.setFormed('a', 'set', 'whole'))).toBe('whole copied')
    expect(formAfter(() => db.delete('{a}2'))).toBe('grown whole')
    expect(formAfter(() => db.clearSlot(keySlot('a')))).toBe('whole whole')
    expect(
      formAfter(() => {
        db.setExpiry('a', NOW_MS + 1)
        clock.pass(1)
        db.expireSome(1)
      }),
    ).toBe('whole copied')
  })

  it('leaves a string that grew its expiry, and one put together anew none', () => {
    const { db } = watchedKeyspace()
    db.set('a', '1')
    db.setExpiry('a', NOW_MS + 100)
    db.setGrown('a', '12')
    expect([db.get('a'), db.expiresAtMs('a')]).toEqual(['12', NOW_MS + 100])
    db.setGrown('a', '34', { keepExpiry: false })
    expect([db.get('a'), db.expiresAtMs('a')]).toEqual(['34', undefined])
  })
})
