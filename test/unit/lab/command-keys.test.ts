import { describe, expect, it } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import type { ClusterClient } from '../../../src-main/client/router/cluster-client.ts'
import { commandKeys } from '../../../src-main/lab/command-keys.ts'
import { CommandTable } from '../../../src-main/client/commands/command-table.ts'

type Plain = string | number | readonly Plain[]
const reply = (value: Plain): RespValue =>
  typeof value === 'string'
    ? { type: 'bulk', bytes: value }
    : typeof value === 'number'
      ? { type: 'integer', value: BigInt(value) }
      : { type: 'array', items: value.map(reply) }
const table = (...rows: Plain[]): CommandTable => CommandTable.fromReply(reply(rows))

/** A row of COMMAND as servers from 7.0 on have it. */
function row(
  name: string,
  specs: readonly Plain[],
  flags: readonly string[] = [],
  subcommands: readonly Plain[] = [],
): Plain {
  return [name, -2, flags, 1, 1, 1, [], [], specs, subcommands]
}
const index = (at: number): Plain => ['type', 'index', 'spec', ['index', at]]
const keyword = (word: string, from: number): Plain => ['type', 'keyword', 'spec', ['keyword', word, 'startfrom', from]]
const range = (last: number, step = 1, limit = 0): Plain => [
  'type',
  'range',
  'spec',
  ['lastkey', last, 'keystep', step, 'limit', limit],
]
const counted = (at: number, first: number): Plain => [
  'type',
  'keynum',
  'spec',
  ['keynumidx', at, 'firstkey', first, 'keystep', 1],
]
const spec = (begin: Plain, find: Plain, ...flags: string[]): Plain => [
  'flags',
  flags,
  'begin_search',
  begin,
  'find_keys',
  find,
]

describe('the keys of a command, by the specifications of the server', () => {
  const known = (): CommandTable =>
    table(
      row('get', [spec(index(1), range(0))]),
      row('del', [spec(index(1), range(-1))]),
      row('mset', [spec(index(1), range(-1, 2))]),
      row('lmove', [spec(index(1), range(1))]),
      row('xread', [spec(keyword('STREAMS', 1), range(-1, 1, 2))]),
      row('georadius', [
        spec(index(1), range(0)),
        spec(keyword('STORE', 6), range(0)),
        spec(keyword('STOREDIST', 6), range(0)),
      ]),
      row('migrate', [spec(index(3), range(0)), spec(keyword('KEYS', -2), range(-1))]),
      row('zunionstore', [spec(index(1), range(0)), spec(index(2), counted(0, 1))]),
      row('eval', [spec(index(2), counted(0, 1))]),
      row('sort', [
        spec(index(1), range(0)),
        spec(['type', 'unknown', 'spec', []], ['type', 'unknown', 'spec', []], 'incomplete'),
      ]),
      row('half', [spec(index(1), range(0), 'INCOMPLETE')]),
      row('spublish', [spec(index(1), range(0), 'not_key')]),
      row('odd', [spec(index(1), ['type', 'newer', 'spec', []])]),
      row('odder', [spec(['type', 'newer', 'spec', []], range(0))]),
      row('xinfo', [], [], [row('xinfo|stream', [spec(index(2), range(0))])]),
    )

  it.each([
    ['GET k', [1]],
    ['del a b c', [1, 2, 3]],
    ['mset a 1 b 2', [1, 3]],
    ['lmove a b LEFT RIGHT', [1, 2]],
    ['xread COUNT 2 streams a b 0 0', [4, 5]],
    ['xread COUNT 2', []],
    ['georadius k 1 2 3 km storedist d', [1, 7]],
    ['migrate h 1 "" 0 5 KEYS a b', [3, 7, 8]],
    ['zunionstore d 2 a b WEIGHTS 1 2', [1, 3, 4]],
    ['eval x 2 a b c', [3, 4]],
    ['eval x 9 a', [3]],
    ['eval x many a', []],
    ['eval x', []],
    ['get', []],
    ['sort k', undefined],
    ['half k', undefined],
    ['odd k', undefined],
    ['odder k', undefined],
    ['spublish channel message', []],
    ['xinfo STREAM k', [2]],
    ['nosuch k', undefined],
  ])('are found in %s', (line, positions) => {
    const args = line.split(' ')
    expect(known().keyPositionsOf(args)).toEqual(positions)
    expect(known().keysOf(args)).toEqual(positions?.map((at) => args[at]))
  })
})

describe('the command table of an older server', () => {
  const oldTable = (): CommandTable =>
    table(
      ['GET', 2, ['readonly', 'fast'], 1, 1, 1],
      ['mset', -3, ['write'], 1, -1, 2],
      ['ping', -1, [], 0, 0, 0],
      ['eval', -3, ['movablekeys'], 0, 0, 0],
      ['one', 2, [], 1, 1, 0],
      [],
      'no row',
    )

  it('has first, last and step', () => {
    const old = oldTable()
    expect(
      ['get k', 'mset a 1 b 2', 'mset a', 'ping x', 'eval x 1 k', 'one k', 'get'].map((line) =>
        old.keyPositionsOf(line.split(' ')),
      ),
    ).toEqual([[1], [1, 3], [1], [], undefined, [1], []])
  })

  it('names its commands with their flags, in any case', () => {
    const old = oldTable()
    expect([
      old.size,
      old.names(),
      [...old.flagsOf(['Get', 'k'])],
      old.has(['MSET']),
      old.has(['nosuch']),
      old.has([]),
      [...old.flagsOf(['nosuch'])],
    ]).toEqual([5, ['get', 'mset', 'ping', 'eval', 'one'], ['readonly', 'fast'], true, false, false, []])
  })

  it('is empty where COMMAND is refused', () => {
    expect(CommandTable.fromReply({ type: 'error', message: 'NOPERM' }).size).toBe(0)
  })
})

describe('a pasted command line', () => {
  const client = (known: CommandTable, keys: readonly string[]): ClusterClient =>
    ({
      commandTable: () => Promise.resolve(known),
      keysOf: (args: string[]) => Promise.resolve(known.keysOf(args) ?? keys),
    }) as unknown as ClusterClient
  const known = table(row('mget', [spec(index(1), range(-1))]), row('ping', []), row('eval', [], ['movablekeys']))

  it.each([
    ['mget {u}a {u}b', 'one-slot', ['{u}a', '{u}b'], [undefined, 11826, 11826]],
    ['mget a "b"', 'crossslot', ['a', 'b'], [undefined, 15495, 3300]],
    ['PING', 'no-keys', [], [undefined]],
    ['nosuch a', 'unknown-command', [], [undefined, undefined]],
  ])('has its keys marked with their slots: %s', async (line, verdict, keys, slots) => {
    const found = await commandKeys(line, client(known, []))
    expect([found.verdict, found.keys, found.words.map(({ slot }) => slot), found.wordCount]).toEqual([
      verdict,
      keys,
      slots,
      slots.length,
    ])
  })

  it('has them marked, too, where the server alone can tell: each at the first word that it equals', async () => {
    const { words } = await commandKeys('eval a 2 a a b', client(known, ['a', 'a', 'gone']))
    expect(words.map(({ text, slot }) => [text, slot])).toEqual([
      ['eval', undefined],
      ['a', 15495],
      ['2', undefined],
      ['a', 15495],
      ['a', undefined],
      ['b', undefined],
    ])
  })

  it('is shown up to its 200th word', async () => {
    const { words, wordCount } = await commandKeys(`mget ${'a '.repeat(300)}`, client(known, []))
    expect([words.length, wordCount]).toEqual([200, 301])
  })

  it.each(['', '   ', 'get "open'])('is none: %o', async (line) => {
    expect(await commandKeys(line, client(known, []))).toEqual({
      words: [],
      wordCount: 0,
      keys: [],
      verdict: 'not-a-line',
    })
  })

  it('is taken for a command where the server does not tell which it knows', async () => {
    expect((await commandKeys('get a', client(CommandTable.fromReply({ type: 'nil' }), ['a']))).verdict).toBe(
      'one-slot',
    )
  })
})
