import { describe, expect, it } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import { isLoopback, parseAddress } from '../../../src-main/shared/address.ts'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { CommandTable } from '../../../src-main/client/commands/command-table.ts'
import { argumentText, commandText, replySummary } from '../../../src-main/client/commands/command-text.ts'
import { neighbourAddresses } from '../../../src-main/profiles/nat-candidates.ts'
import { bareHost, hostForm } from '../../../src-main/client/transport/typed-address.ts'
import { displayText } from '../../../src-main/shared/quoting/display-text.ts'
import { withHiddenSecrets } from '../../../src-main/client/commands/hidden-secrets.ts'
import { keysOfList } from '../../../src-main/lab/key-list.ts'
import { fieldMap, parseKeySpec, positionsOf } from '../../../src-main/client/commands/key-spec.ts'
import { preferredEndpointType } from '../../../src-main/client/replies/preferred-endpoints.ts'
import { parseRedirect } from '../../../src-main/client/redirect.ts'
import { SlotTable } from '../../../src-main/client/router/slot-table.ts'
import { readSlotStats } from '../../../src-main/client/replies/slot-stats.ts'
import { tagSkew } from '../../../src-main/lab/tag-skew.ts'
import { textOfBrowser, textOfFile } from '../../../src-main/shared/user-text.ts'

type Plain = string | number | null | readonly Plain[]

function reply(value: Plain): RespValue {
  if (value === null) return { type: 'nil' }
  if (typeof value === 'string') return { type: 'bulk', bytes: value }
  return typeof value === 'number'
    ? { type: 'integer', value: BigInt(value) }
    : { type: 'array', items: value.map(reply) }
}

const ID = 'a'.repeat(40)
const at = (port: number, host = 'h') => ({ host, port })

describe('an address', () => {
  it.each(['7000', 'h:+1', 'h:1x', 'h:0', 'h:65536'])('has no port in %s', (text) =>
    expect(parseAddress(text)).toBeUndefined(),
  )
  it.each(['[a', 'a]', 'a[b]', '[a]b'])('keeps brackets that are not around its host: %s', (host) =>
    expect([parseAddress(`${host}:65535`), bareHost(host)]).toEqual([at(65535, host), host]),
  )
  it.each([
    ['127.100.20.3', true],
    ['::ffff:127.0.0.1', true],
    ['a127.0.0.1', false],
    ['127.0.0.1.invalid', false],
  ])('is loopback only as a whole: %s', (host, is) => expect(isLoopback(host)).toBe(is))
  it.each([
    ['1::ffff:1:2', '1::ffff:1:2'],
    ['::ffff:1:2:3', '::ffff:1:2:3'],
    ['::FFFF:a01:203', '10.1.2.3'],
    ['FE80::1%lo', 'fe80::1%lo'],
  ])('has one spelling: %s', (host, form) => expect(hostForm(host)).toBe(form))
  it.each(['ERR MOVED 1 h:1', 'MOVED 1 h:1 now', 'MOVED 16384 h:1', 'ASK 1 h:0'])('is no redirect in %s', (text) =>
    expect(parseRedirect(text, 'h')).toBeUndefined(),
  )

  it('has neighbours among ports that exist: two on each side for a missing node, from six to 64', () => {
    const ports = (port: number, missing = 0): number[] =>
      neighbourAddresses(
        at(port),
        undefined,
        Array.from({ length: missing }, () => at(9)),
      ).map((one) => one.port)
    expect([ports(2), ports(65534).slice(0, 3), ports(1000, 5).length, ports(1000, 40).length]).toEqual([
      [3, 1, 4, 5, 6, 7, 8],
      [65535, 65533, 65532],
      1 + 20,
      1 + 128,
    ])
  })
})

describe('what a node says of slots', () => {
  it('may name the last one, and nothing that only looks like one', () => {
    expect(
      parseClusterNodes(
        `x${ID} h:1 master\n${ID} h:1 master - 0 0 1x connected [16383->-ab] x[1->-ab] [2->-ab]x x3 4x\n${ID} h:1 master - 0 0 x1`,
      ),
    ).toMatchObject([{ configEpoch: '0', slotRanges: [], migrating: [{ slot: 16383 }] }, { configEpoch: '0' }])
  })

  it('has counts from 0 on, and bytes of either direction alone', () => {
    const rows = [
      [0, ['key-count', 0, 'key-count', -1, 'network-bytes-in', 3]],
      [16383, ['cpu-usec', '1.5', 'network-bytes-out', 4]],
      [5],
      [-1, []],
    ]
    expect([readSlotStats(reply(rows)), readSlotStats(reply('odd'))]).toEqual([
      [{ slot: 0, keyCount: 0, networkBytes: 3 }, { slot: 16383, networkBytes: 4 }, { slot: 5 }],
      undefined,
    ])
  })

  it.each<[Plain]>([
    ['odd'],
    [[0]],
    [['0', 5, ['h', 2]]],
    [[0, '5', ['h', 2]]],
    [[0, 5]],
    [[0, 5, 'odd']],
    [[0, 5, ['h', '2']]],
    [[0, 5, ['h', 0]]],
    [[0, 5, ['h', 65536]]],
  ])('changes no owner by the row %j', (row) => {
    const cache = new SlotTable()
    cache.load(reply([[-1, 16384, ['h', 65535]], row]), 'asked')
    expect([-1, 0, 16383, 16384].map((slot) => cache.ownerOf(slot))).toEqual([
      undefined,
      at(65535),
      at(65535),
      undefined,
    ])
  })

  it.each([null, '', '?'])('replaces all that was known, and means its own host by %j', (host) => {
    const cache = new SlotTable()
    cache.load(reply([[0, 9, ['h', 2, ID], ['h', 3, 'gone']]]), 'asked')
    cache.load(reply([[0, 0, [host, 1, ID]]]), 'asked')
    expect([cache.nodes(), cache.ownerOf(1), cache.nodeIdAt(at(3))]).toEqual([[at(1, 'asked')], undefined, undefined])
  })

  it.each([
    [null, 'unknown-endpoint'],
    ['?', 'hostname'],
    ['', 'ip'],
  ])('tells the preferred endpoints by one node with the host %j', (host, type) => {
    expect(
      preferredEndpointType(
        reply(['odd', [0, 1, 'odd', ['h', 1, 'other'], [host, 2, ID]]]),
        parseClusterNodes(`${ID} h:2 master`),
      ),
    ).toBe(type)
  })
})

describe('where a command has its keys', () => {
  const index = (place: number): Plain => ['type', 'index', 'spec', ['index', place]]
  const keyword = (from: number): Plain => ['type', 'keyword', 'spec', ['keyword', 'K', 'startfrom', from]]
  const spec = (begin: Plain, find: Plain = ['type', 'range']): Plain => ['begin_search', begin, 'find_keys', find]
  const counted = spec(index(1), ['type', 'keynum', 'spec', ['keynumidx', 1, 'firstkey', 2, 'keystep', 2]])

  it.each<[string, Plain, number[]]>([
    ['c x 2 a 1 b 2 c', counted, [3, 5]],
    ['c x 10 a 1 b', counted, [3, 5]],
    ['c x 1.0 a', counted, []],
    ['c x +1 a', counted, []],
    ['c k a k b', spec(keyword(2)), [4]],
    ['c k a k b c', spec(keyword(-1)), [4]],
    ['k a b', spec(keyword(-1)), []],
    ['c a b 0 0', spec(index(1), ['type', 'range', 'spec', ['lastkey', -1]]), [1, 2, 3, 4]],
    ['c a b c d e f', spec(index(1), ['type', 'range', 'spec', ['limit', 2]]), [1]],
  ])('is found in %s', (line, one, positions) =>
    expect(positionsOf(parseKeySpec(reply(one)), line.split(' '))).toEqual(positions),
  )

  it('is read from pairs, without a last name that has no value', () =>
    expect([...fieldMap(reply(['a', 1, null, 2, 'b'])).keys()]).toEqual(['a', '']))

  it('is told in order, and by the first and last place where there is nothing else', () => {
    const table = CommandTable.fromReply(
      reply([
        ['both', 0, [], 0, 0, 0, [], [], [spec(index(3)), spec(index(1))]],
        ['pop', 0, [], 1, -2, 1],
        ['two', 0, [], 1, 2, 1],
        ['never', 0, [], 1, 0, 1],
        ['bare'],
      ]),
    )
    expect(table.names().map((name) => table.keyPositionsOf([name, 'a', 'b', 'c']))).toEqual([
      [1, 3],
      [1, 2],
      [1, 2],
      [],
      [],
    ])
    expect(table.flagsOf(['bare']).size).toBe(0)
  })
})

describe('a list of keys', () => {
  it.each([
    ['a quote at one end', 'key,ttl\na",1\n"b,2', ['a"', '"b']],
    ['a quote alone', 'key,ttl\n",1', ['"']],
    ['an empty row in its table', 'a\tb\n\t\nc\td', ['a', 'b', 'c', 'd']],
    ['a title with empty cells', 'Title,,\nkey,ttl\na,1', ['a']],
    ['a title that says key', 'key\nttl,key\n1,a', ['a']],
    ['a full row among titles, so no header', 'x\na,b\nkey,ttl', ['x', 'a,b', 'key,ttl']],
    ['ten rows of titles, so no header', `${'x\n'.repeat(10)}key,ttl`, [...'x'.repeat(10), 'key,ttl']],
    ['ten empty lines, so no header', `${'\n'.repeat(10)}key\na`, ['key', 'a']],
    ['alike cells and empty ones', 'u1,,u22', ['u1', 'u22']],
    ['only one row of alike cells', 'u1,u2\na,b', ['u1,u2', 'a,b']],
    ['a type in only one row', 'a,b\nc,set\nd,e', ['a,b', 'c,set', 'd,e']],
    ['a single row with a comma', 'a,set', ['a,set']],
    ['a number with a comma in quotes', '"1,5"', ['1,5']],
    ['a title, and empty lines at its end', 'My keys\n\na\n\n', ['a']],
    ['a first word before a gap', 'first\n\na', ['first', 'a']],
    ['a space in its first key', 'a b\nc\nd', ['a b', 'c', 'd']],
  ])('may have %s', (_, text, keys) => expect(keysOfList(text)).toEqual(keys))

  it.each(['name,kind\na,set', 'a\t5'])('is refused if it has types or numbers and no header: %j', (text) =>
    expect(() => keysOfList(text)).toThrow('none is called "key"'),
  )

  it.each([
    [29, 29, 'few'],
    [30, 16, 'one-tag'],
    [30, 15, 'even'],
  ])('of %d, %d with one tag, is judged %s', (count, tagged, verdict) => {
    expect(
      tagSkew(
        Array.from({ length: count }, (_, i) => (i < tagged ? `{a}${i}` : `k${i}`)),
        [],
        () => undefined,
      ).verdict,
    ).toBe(verdict)
  })

  it('shows its 20 largest tags and slots', () => {
    const { tags, slots } = tagSkew([...Array.from({ length: 25 }, (_, i) => `{${i}}`), '{24}b'], [], () => undefined)
    expect([tags.length, slots.length, tags[0]!.tag, slots[0]!.keyCount]).toEqual([20, 20, '24', 2])
  })
})

describe('a file without a mark', () => {
  it.each([
    ['one in 20 characters is ASCII', `a\0${'bb'.repeat(19)}`, 'utf16le'],
    ['fewer are', `a\0${'bb'.repeat(20)}`, 'utf8'],
    ['four times as many zeros are on one side', 'a\0a\0a\0a\0\0a', 'utf16le'],
    ['only three times as many are', 'a\0a\0a\0\0a', 'utf8'],
  ] as const)('is told by its zeros: %s', (_, text, encoding) =>
    expect(textOfFile(Buffer.from(text))).toBe(Buffer.from(text).toString(encoding)),
  )

  it.each([
    [0xfe, 0x61],
    [0x61, 0xfe],
    [0x61, 0xff],
  ])('is not taken for UTF-16 by half a mark: %d %d', (first, second) =>
    expect(() => textOfFile(Buffer.from([first, second]))).toThrow('encoding is unknown'),
  )
  it('keeps a mark that is in its middle', () => expect(textOfBrowser('a\ufeffb')).toBe('a\ufeffb'))
  it.each([
    ['\ufffd\ufffdabc', 'UTF-8, and'],
    ['\ufffda\0b\0', 'UTF-8 but in UTF-16, and'],
  ])('is refused once a browser has lost characters: %j', (text, words) =>
    expect(() => textOfBrowser(text)).toThrow(words),
  )
})

describe('what is shown', () => {
  it('is cut only when it is too long', () => {
    const x = (count: number): string => 'x'.repeat(count)
    expect([commandText([x(200)]), commandText([x(199), 'y']), argumentText(x(201))]).toEqual([
      x(200),
      `${x(199)}…`,
      `"${x(200)}"`,
    ])
    expect(
      [
        reply(x(80)),
        reply(x(81)),
        { type: 'simple', text: x(81) } as const,
        { type: 'error', message: x(81) } as const,
      ].map(replySummary),
    ).toEqual([`"${x(80)}"`, `"${x(80)}…"`, `${x(80)}…`, `(error) ${x(80)}…`])
    expect([displayText('abc', 3), displayText('abcd', 3)]).toEqual([
      { text: 'abc', isExact: true },
      { text: 'abc…', isExact: false },
    ])
  })

  it.each([
    'get setuser a',
    'acl getuser a',
    'rpush set requirepass a',
    'rpush set a requirepass b',
    'config get requirepass a',
    'config set requirepass',
    'sentinel config get requirepass a',
    'sentinel master set requirepass a',
    'rpush a b c d e auth f',
  ])('has nothing to hide in %s', (line) => {
    expect(withHiddenSecrets(line.split(' '))).toBeUndefined()
  })
})
