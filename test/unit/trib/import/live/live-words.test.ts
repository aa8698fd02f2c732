import { describe, expect, it } from 'vitest'
import type { RespValue } from '../../../../../src-main/resp/reply-value.ts'
import { lastingKeysIn, whatIsMissing } from '../../../../../src-main/trib/import/live/key-counts.ts'
import { clusterWarnings, switchedLines, takenLines } from '../../../../../src-main/trib/import/live/live-words.ts'
import { mayBeStream } from '../../../../../src-main/trib/import/live/read-copies.ts'
import { chooseName, watchedNames } from '../../../../../src-main/trib/import/live/sentinel-words.ts'
import { silentCallsIn } from '../../../../../src-main/trib/import/live/silent-changes.ts'

const array = (...items: readonly RespValue[]): RespValue => ({ type: 'array', items })
const texts = (...words: readonly string[]): RespValue =>
  array(...words.map((bytes): RespValue => ({ type: 'bulk', bytes })))

describe('the primary that sentinels watch', () => {
  it('is read from their list, whatever they say in it', () => {
    expect(
      watchedNames(array(texts('ip', 'name', 'name', 'a'), texts('name', 'b'), texts('ip', '::1'), texts())),
    ).toEqual(['a', 'b'])
    expect(watchedNames({ type: 'error', message: 'ERR no' })).toEqual([])
  })

  it('is the only one, or the one that was named', () => {
    expect(chooseName('s:1', ['a'], undefined)).toBe('a')
    expect(chooseName('s:1', ['a', 'b'], 'b')).toBe('b')
  })

  it.each([
    [[], undefined, '[ERR] Sentinel s:1 watches no primary.'],
    [
      ['a', 'b\x1b'],
      undefined,
      String.raw`[ERR] Sentinel s:1 watches several primaries: a, b\x1b. Choose one with --from-name.`,
    ],
    [['a', 'b'], 'c', '[ERR] Sentinel s:1 watches no primary named c, only: a, b.'],
  ])('is refused among %j for %s', (names, wanted, line) => {
    expect(() => chooseName('s:1', names, wanted)).toThrow(
      expect.objectContaining({ code: 'BAD_ARGUMENT', lines: [line] }),
    )
  })
})

describe('the numbers of keys', () => {
  it('leave out those that expire', () => {
    const keyspace = new Map([
      ['db0', 'keys=20,expires=13,avg_ttl=5'],
      ['db2', 'keys=x'],
    ])
    expect([0, 1, 2].map((db) => lastingKeysIn(keyspace, db))).toEqual([7, 0, 0])
  })

  it.each([
    [{ source: 5, copied: 5, cluster: 9 }, undefined],
    [{ source: undefined, copied: 5, cluster: undefined }, undefined],
    [{ source: 6, copied: 5, cluster: 5 }, "The source has 6 keys that don't expire, and 5 of them were copied."],
    [{ source: 5, copied: 5, cluster: 4 }, expect.stringContaining('has only 4. Does it evict keys?')],
  ])('say what is missing: %j', (counts, words) => expect(whatIsMissing(counts)).toEqual(words))
})

describe('commands of which servers tell nothing', () => {
  const stats = (...lines: readonly string[]): Map<string, string> =>
    new Map(lines.map((name) => [`cmdstat_${name}`, 'calls=2,usec=3']))

  it('are counted, with their subcommands, and no others', () => {
    expect(silentCallsIn(stats('xgroup|create', 'xack', 'xadd', 'get'))).toEqual({
      streams: 'cmdstat_xack 2,cmdstat_xgroup|create 2',
      swaps: '0',
    })
    expect(silentCallsIn(stats('swapdb'))).toEqual({ streams: '', swaps: '2' })
  })

  it('that a cluster refuses are named once, and so are databases', () => {
    expect(clusterWarnings(stats('get', 'mset', 'eval', 'move'), [1, 3])).toEqual([
      'Keys of database 1, 3 are not copied. An import copies one database, into database 0.',
      'Clients of this server have used MSET, EVAL. In a cluster, all keys of one such command must have the same hash tag.',
      'Clients of this server have used MOVE, which a cluster refuses.',
    ])
    expect(clusterWarnings(stats('get'), [])).toEqual([])
  })
})

describe('what users read', () => {
  it('names ten keys that are in the way', () => {
    const lines = (count: number): string => takenLines(new Set(Array.from({ length: count }, (_, i) => `k${i}`)))[0]!
    expect(lines(1)).toMatch(/^The cluster has 1 key that .*: k0$/)
    expect(lines(10)).toMatch(/k9$/)
    expect(lines(12)).toMatch(/^The cluster has 12 keys that .*: k0, .*k9 and 2 more$/)
  })

  it('says at the end what to do, and how to go back', () => {
    const facts = { source: 's:1', keyCount: 2, cluster: ['a:1', 'b:2'], operationId: 'import-1', recordPath: '/x' }
    const text = (heldMs: number | undefined, isLocked: boolean): string =>
      switchedLines({ ...facts, heldMs, isLocked }).join('\n')
    expect(text(30, true)).toMatch(
      /^The cluster has all of s:1: 2 keys\. Writes had to wait for 30 ms\.\nThe old servers answer reads, and refuse writes/,
    )
    expect(text(30, true)).toMatch(/a:1, b:2\n[^]*trib rollback import-1\n/)
    expect(text(undefined, false)).toMatch(/2 keys\.\ns:1 still takes writes/)
  })
})

it('a payload may be a stream if it has one of their three types, or one that is too new to know', () => {
  expect(
    Array.from({ length: 28 }, (_, type) => type).filter((type) => mayBeStream(String.fromCharCode(type))),
  ).toEqual([15, 19, 21, 26, 27])
})
