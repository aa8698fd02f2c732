import { beforeEach, describe, expect, it } from 'vitest'
import type { Bytes } from '../../../../src-main/shared/bytes.ts'
import { typesOf, valueTexts } from '../../../../src-main/trib/mover/value-texts.ts'
import { DataCluster } from './data/data-cluster.ts'
import type { DataServer } from './data/data-server.ts'
import { contentOf, keyOf, SLOTS, TAGS, writeEveryKind } from './data/people.ts'
import { array, bulk, failed } from './data/replies.ts'

const [SLOT] = SLOTS
const KEY = keyOf(TAGS[0], '忠誠')

let cluster: DataCluster
let source: DataServer
let target: DataServer

beforeEach(() => {
  cluster = DataCluster.start(SLOTS)
  ;({ source, target } = cluster)
  target.importing.set(SLOT, source.nodeId)
})

/** What the two nodes have under these keys. */
async function textsOfBoth(keys: readonly Bytes[]): Promise<(Bytes | undefined)[][]> {
  const ends = await cluster.ends()
  return [await valueTexts(ends.source, keys), await valueTexts(ends.target, keys)]
}

/** Commands without the key, which comes after the first word, or after the second of a command with a subcommand. */
function write(server: DataServer, commands: readonly string[]): void {
  for (const command of commands) {
    const words = command.split(' ')
    const at = words[0] === 'XGROUP' ? 2 : 1
    const text = words[0] === 'XREADGROUP' ? command.replace('KEY', KEY).split(' ') : words.toSpliced(at, 0, KEY)
    expect(server.run(...text)).not.toMatch(/^-/)
  }
}

const STREAM = ['XADD 1-0 a 1', 'XADD 2-0 b 2', 'XGROUP CREATE group 0']
const read = (consumer: string): string => `XREADGROUP GROUP group ${consumer} COUNT 1 STREAMS KEY >`

describe('equal values have equal texts', () => {
  it('of every type, whichever node has them', async () => {
    for (const server of [source, target]) writeEveryKind(server, TAGS[0], 3)
    const keys = [...contentOf(source).keys()]
    const [here, there] = await textsOfBoth(keys)
    expect(there).toEqual(here)
    expect(new Set(here).size).toBe(keys.length)
    // It tells how a node keeps a value, which may differ.
    expect(source.heard.some((command) => command.startsWith('DUMP'))).toBe(false)
  })

  it.each([
    ['a hash in another order', ['HSET a 1 b 2 c 3'], ['HSET c 3 b 2 a 1']],
    ['a set in another order', ['SADD a b c'], ['SADD c b a']],
    ['a sorted set that was made in another order', ['ZADD 1 a 2 b'], ['ZADD 2 b 1 a']],
    ['a list that was longer', ['RPUSH a b'], ['RPUSH a b c', 'RPOP']],
    [
      'a stream whose group knows otherwise how many entries it has read',
      STREAM,
      [...STREAM.slice(0, 2), 'XGROUP CREATE group 0 ENTRIESREAD 0'],
    ],
  ])('%s', async (_, here, there) => {
    write(source, here)
    write(target, there)
    const [one, other] = await textsOfBoth([KEY])
    expect(one![0]).toBeDefined()
    expect(other).toEqual(one)
  })

  it('a stream that was read at another time', async () => {
    write(source, [...STREAM, 'XGROUP CREATECONSUMER group ann'])
    target.clock.set(source.clock.nowMs() + 77)
    write(target, [...STREAM, 'XGROUP CREATECONSUMER group ann'])
    const [one, other] = await textsOfBoth([KEY])
    expect(other).toEqual(one)
  })
})

it.each([
  ['strings', ['SET one'], ['SET other']],
  ['a string that looks like a list', ['RPUSH a'], ['SET ["a"]']],
  ['a set and a list', ['SADD a'], ['RPUSH a']],
  ['lists in another order', ['RPUSH a b'], ['RPUSH b a']],
  ['lists that are cut in other places', ['RPUSH a,b'], ['RPUSH a b']],
  ['values of a hash that have changed places', ['HSET a 1 b 2'], ['HSET a 2 b 1']],
  ['fields and values that are cut in other places', ['HSET a b,c'], ['HSET a,b c']],
  ['members of a set', ['SADD a b'], ['SADD a c']],
  ['scores', ['ZADD 1 a'], ['ZADD 2 a']],
  ['entries of a stream', ['XADD 1-0 a 1'], ['XADD 1-0 a 2']],
  ['a stream with a group, and one without', STREAM.slice(0, 2), STREAM],
  ['names of groups', STREAM, [...STREAM.slice(0, 2), 'XGROUP CREATE other 0']],
  ['how far a group has come', STREAM, [...STREAM, 'XGROUP SETID group 2-0']],
  [
    'who has read an entry',
    [...STREAM, read('ann'), 'XGROUP CREATECONSUMER group bob'],
    [...STREAM, read('bob'), 'XGROUP CREATECONSUMER group ann'],
  ],
  [
    'names of consumers',
    [...STREAM, 'XGROUP CREATECONSUMER group ann'],
    [...STREAM, 'XGROUP CREATECONSUMER group bob'],
  ],
])('different values have different texts: %s', async (_, here, there) => {
  write(source, here)
  write(target, there)
  const [one, other] = await textsOfBoth([KEY])
  expect(one).not.toEqual(other)
})

describe('a key that is not there', () => {
  it('has no text', async () => {
    write(source, ['SET here'])
    expect(await textsOfBoth([KEY, `${KEY}:2`])).toEqual([
      ['string here', undefined],
      [undefined, undefined],
    ])
  })

  it('has none at a node that has opened the slot, and sends clients on', async () => {
    source.migrating.set(SLOT, target.nodeId)
    expect(await textsOfBoth([KEY])).toEqual([[undefined], [undefined]])
  })

  it.each(['string', 'stream'])('has none when it has gone since its type was asked: a %s', async (type) => {
    write(source, type === 'string' ? ['SET here'] : STREAM)
    source.migrating.set(SLOT, target.nodeId)
    source.when(/^(GET|XINFO)/, () => void source.run('DEL', KEY))
    expect((await textsOfBoth([KEY]))[0]).toEqual([undefined])
    expect(source.heard.some((command) => command.startsWith('DUMP'))).toBe(false)
  })
})

describe('a server that does not tell', () => {
  const NO = 'NOPERM this user has no permissions'

  it('the whole of a stream, as before Redis 6.0, is asked for its dump', async () => {
    for (const server of [source, target]) {
      write(server, STREAM)
      server.run('SET', `${KEY}:2`, 'text')
      server.when(
        /^XINFO/,
        () => failed("ERR Unknown subcommand or wrong number of arguments for 'FULL'. Try XINFO HELP."),
        9,
      )
    }
    const [one, other] = await textsOfBoth([KEY, `${KEY}:2`])
    expect(one).toEqual([
      `stream ${contentOf(source)
        .get(KEY)![0]
        .replace(/^\$\d+\r\n/, '')
        .slice(0, -2)}`,
      'string text',
    ])
    expect(other).toEqual(one)
  })

  it('a type it does not know is asked for its dump', async () => {
    write(source, ['SET here'])
    source.when(/^TYPE/, () => '+ReJSON-RL\r\n')
    expect((await textsOfBoth([KEY]))[0]![0]).toMatch(/^ReJSON-RL \0\x04here/)
  })

  it.each([
    [/^TYPE/, `[ERR] Node 127.0.0.1:7001 replied to TYPE: ${NO}`],
    [/^GET/, `[ERR] Node 127.0.0.1:7001 replied to the reading of a string: ${NO}`],
  ])('refuses: an error to %s is no missing key', async (words, line) => {
    write(source, ['SET here'])
    source.when(words, () => failed(NO))
    await expect(textsOfBoth([KEY])).rejects.toMatchObject({ code: 'COMMAND_FAILED', lines: [line] })
  })

  it('where a key is that it lacks says its type is none', async () => {
    write(source, ['SET here'])
    const ends = await cluster.ends()
    expect(await typesOf(ends.source, [KEY, `${KEY}:2`])).toEqual(['string', 'none'])
  })
})

it.each([
  ['hash', 'its pairs, sorted', array(['b', '1', 'a', '2']), ['["a","2"]', '["b","1"]']],
  ['list', 'its items, where nil is empty', `*3\r\n${bulk('b')}$-1\r\n${bulk('a')}`, ['b', '', 'a']],
  ['string', 'not empty if the key has just gone', '$-1\r\n', 'nil'],
  [
    'stream',
    'its lasting fields, each once',
    array(['length', '1', 'lag', '5', 'entries', ['1-0'], 'groups', ['odd']]),
    [
      ['length', '1'],
      ['entries', ['1-0']],
      ['groups', ['[]']],
    ],
  ],
  ['stream', 'also a field without a name or a value', '*2\r\n$-1\r\n$-1\r\n', [['', null]]],
])('the text of a %s is %s', async (type, _, reply, parts) => {
  source.when(/^TYPE/, () => `+${type}\r\n`)
  source.when(/^(HGETALL|LRANGE|GET|XINFO)/, () => reply)
  expect((await textsOfBoth([KEY]))[0]).toEqual([`${type} ${JSON.stringify(parts)}`])
})
