import { describe, expect, it } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import { textFromBytes } from '../../../src-main/shared/text.ts'
import { answerLines } from '../../../src-main/terminal/broadcast/answers-text.ts'
import { compareFacts } from '../../../src-main/terminal/broadcast/compare.ts'
import { targetNodesIn, type Target } from '../../../src-main/terminal/broadcast/node-roll.ts'
import { codePointWidth, cutToWidth, displayWidth } from '../../../src-main/terminal/display-width.ts'
import { HistorySearch } from '../../../src-main/terminal/history-search.ts'
import { History } from '../../../src-main/terminal/history.ts'
import { STANDARD_FORMAT } from '../../../src-main/client/replies/reply-format.ts'
import { SessionState } from '../../../src-main/terminal/session-state.ts'
import { pairsOf, recordsOf } from '../../../src-main/terminal/tables/paired-replies.ts'
import { formatTable } from '../../../src-main/terminal/tables/reply-table.ts'
import { withSeed } from '../../../src-main/terminal/trib-line.ts'

const bulk = (bytes: string): RespValue => ({ type: 'bulk', bytes })
const simple = (text: string): RespValue => ({ type: 'simple', text })
const integer = (value: number): RespValue => ({ type: 'integer', value: BigInt(value) })
const array = (...items: RespValue[]): RespValue => ({ type: 'array', items })
const set = (...items: RespValue[]): RespValue => ({ type: 'set', items })
const OK = simple('OK')
const FAILED: RespValue = { type: 'error', message: 'ERR' }
const words = (line: string): string[] => line.split(' ')

describe('the state that a prompt shows', () => {
  function after(...told: (readonly [line: string, reply: RespValue])[]): unknown[] {
    const state = new SessionState(STANDARD_FORMAT, 1)
    state.connected(1)
    for (const [line, reply] of told) state.note(words(line), reply)
    return [state.db, state.wantedDb, state.inTransaction]
  }

  it.each<[string, readonly (readonly [string, RespValue])[], unknown[]]>([
    ['a database chosen', [['SELECT 5', OK]], [5, 5, false]],
    ['one that was refused', [['select 5', FAILED]], [1, 1, false]],
    ['a word too many', [['select 5 6', OK]], [1, 1, false]],
    [
      'a transaction',
      [
        ['multi', OK],
        ['select 5', simple('QUEUED')],
      ],
      [5, 5, true],
    ],
    ['one that was refused', [['multi', FAILED]], [1, 1, false]],
    ['one with a word too many', [['multi x', OK]], [1, 1, false]],
    [
      'its end',
      [
        ['multi', OK],
        ['select 5', OK],
        ['exec', array(OK)],
      ],
      [5, 5, false],
    ],
    [
      'its end that failed',
      [
        ['multi', OK],
        ['select 5', OK],
        ['exec', FAILED],
      ],
      [1, 1, false],
    ],
    [
      'its end that did nothing',
      [
        ['multi', OK],
        ['select 5', OK],
        ['exec', { type: 'nil' }],
      ],
      [1, 1, false],
    ],
    [
      'no end',
      [
        ['multi', OK],
        ['exec x', FAILED],
        ['discard x', OK],
        ['discard', FAILED],
        ['reset x', OK],
        ['reset', FAILED],
      ],
      [1, 1, true],
    ],
    [
      'an end without a beginning',
      [
        ['select 5', OK],
        ['exec', FAILED],
      ],
      [5, 5, false],
    ],
    [
      'its end without effect',
      [
        ['multi', OK],
        ['select 5', OK],
        ['discard', OK],
      ],
      [1, 1, false],
    ],
    [
      'all forgotten',
      [
        ['select 5', OK],
        ['multi', OK],
        ['reset', simple('RESET')],
      ],
      [0, 0, false],
    ],
    ['nothing of that', [['get multi', OK]], [1, 1, false]],
  ])('knows of %s', (_, told, state) => {
    expect(after(...told)).toEqual(state)
  })
})

describe('replies in pairs and records', () => {
  it.each([
    ['hgetall k', true],
    ['config get x', true],
    ['zrange k 0 1 WITHSCORES', true],
    ['hrandfield k 2 withvalues', true],
    ['lrange k 0 1', false],
    ['withscores x', false],
  ])('are those of some commands: %s (%s)', (line, is) => {
    expect(pairsOf(words(line), array(bulk('a'), bulk('1'))) !== undefined).toBe(is)
    expect([pairsOf(words(line), array(bulk('a'))), pairsOf(words(line), set(bulk('a'), bulk('1')))]).toEqual([
      undefined,
      undefined,
    ])
  })

  const record = (...names: string[]): RespValue => array(...names.flatMap((name) => [bulk(name), integer(1)]))
  it('are records where all have the same names', () => {
    const counts = [
      array(record('a', 'b'), record('a', 'b')),
      set(record('a'), record('a')),
      array(array(simple('a'), integer(1)), record('a')),
    ].map((reply) => recordsOf(reply)?.length)
    expect(counts).toEqual([2, 2, 2])
    const none = [
      array(record('a')),
      array(record('a', 'b'), record('b', 'a')),
      array(record('a', 'a'), record('a', 'a')),
      array(record('a'), bulk('x')),
      array(array(integer(1), integer(2)), array(integer(1), integer(2))),
      array(array(), array()),
      array(),
      bulk('x'),
      { type: 'map' as const, entries: [[bulk('k'), record('a')] as const] },
    ]
    expect(none.map(recordsOf)).toEqual(none.map(() => undefined))
  })

  it('are columns where lists of one length come together, as arrays or sets', () => {
    const rows = (reply: RespValue): string => textFromBytes(formatTable(['x'], reply)).split('\n')[0]!
    expect([
      rows(array(set(integer(1), integer(2)), array(integer(1), integer(2)))),
      rows(array(array(integer(1)), array(integer(2)))),
      rows(array(integer(1), array(integer(1), integer(2)))),
    ]).toEqual(['# │ 1 │ 2', '# │ value', '# │ value'])
  })
})

describe('nodes that are asked together', () => {
  const id = (letter: string): string => letter.repeat(40)
  const NODES = [
    `${id('a')} :7000@1 myself,master - 0 0 1 connected 5-9`,
    `${id('b')} h:7001@1 myself,master - 0 0 1 connected 0-4`,
    `${id('c')} h:7002@1 slave ${id('f')} 0 0 1 connected`,
    `${id('d')} h:7003@1 slave ${id('a')} 0 0 1 connected`,
    `${id('e')} :7004@1 master - 0 0 1 connected`,
  ].join('\n')
  it.each<[Target, string[]]>([
    ['all', ['h:7001', 'asked:1', 'h:7003', ':7004', 'h:7002']],
    ['masters', ['h:7001', 'asked:1', ':7004']],
    ['replicas', ['h:7003', 'h:7002']],
  ])('are those that are meant, replicas without their primary last (%s)', (target, expected) => {
    expect(targetNodesIn(NODES, { host: 'asked', port: 1 }, target).map(({ host, port }) => `${host}:${port}`)).toEqual(
      expected,
    )
  })

  it('have columns as wide as what they say', () => {
    const nodes = [1, 2].map((port) => ({ nodeId: '', host: 'h', port, role: 'primary' as const }))
    const rows = compareFacts([
      [
        { label: 'a', value: 'longer than the name' },
        { label: 'b', value: '1' },
      ],
      [
        { label: 'a', value: 'longer than the name' },
        { label: 'b', value: '1' },
      ],
    ])
    const lines = answerLines({ command: 'x', target: 'all', nodes, rows, cutRowCount: 3 }).map((line) =>
      line.replace(/\x1b\[\d*m/g, ''),
    )
    expect(lines).toEqual([
      '     h:1                   h:2',
      '  a  longer than the name  longer than the name',
      '  b  1                     1',
      '2 nodes: the same answer; 3 lines not shown',
    ])
  })
})

describe('a line on the screen', () => {
  it('is as wide as its characters', () => {
    expect(['a', 'é', '\u0301', '\u200d', '键', '\uac00', '\uff01', '😀', '\u00ad', '☎'].map(codePointWidth)).toEqual([
      1, 1, 0, 0, 2, 2, 2, 2, 1, 1,
    ])
    expect([
      displayWidth('a键e\u0301'),
      cutToWidth('a键b', 2),
      cutToWidth('a键b', 3),
      cutToWidth('abc', 2),
      cutToWidth('abc', -1),
    ]).toEqual([4, 'a', 'a键', 'ab', ''])
  })
})

describe('a search in the history', () => {
  it('goes back and forth, and says where nothing is found', () => {
    const history = new History()
    for (const line of ['get a', 'set b', 'get c']) history.add(line)
    const search = new HistorySearch(history, 'typed')
    expect([search.found, search.prompt]).toEqual(['typed', "(reverse-i-search)`': "])
    search.type('get')
    const found = [search.found]
    for (const direction of ['older', 'older', 'newer', 'newer'] as const) {
      search.step(direction)
      found.push(`${search.found}${search.failed ? '!' : ''}`)
    }
    expect(found).toEqual(['get c', 'get a', 'get a!', 'get c', 'get c!'])
    search.type('x')
    expect([search.failed, search.prompt]).toEqual([true, "(failed reverse-i-search)`getx': "])
    search.erase()
    expect([search.query, search.found, search.failed]).toEqual(['get', 'get c', false])
  })
})

describe('a trib line', () => {
  it('stays as it is where it asks for help or says nothing', () => {
    const seed = { host: 'h', port: 1 }
    expect([withSeed([], seed), withSeed(['check', '--help'], seed), withSeed(['check'], seed)]).toEqual([
      [],
      ['check', '--help'],
      ['check', 'h:1'],
    ])
  })
})
