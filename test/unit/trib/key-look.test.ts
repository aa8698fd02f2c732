import { describe, expect, it } from 'vitest'
import { keyLook } from '../../../src-main/trib/key-look.ts'
import { TribNode } from '../../../src-main/trib/trib-node.ts'
import { PHRASES } from '../../tools/support/people-data/people-values.ts'
import { PaperCluster, type PaperReply } from './operation/paper-cluster.ts'

const bytesOf = (text: string): string => Buffer.from(text).toString('latin1')

/** What is said of key `k`, of which the node replies this. */
async function lookAt(replies: Readonly<Record<string, PaperReply>>): Promise<string> {
  const cluster = new PaperCluster('a')
  const { asked } = cluster.node('a')
  Object.assign(cluster.node('a').replies, { 'PTTL k': -1, ...replies })
  const node = await TribNode.connect({ host: '127.0.0.1', port: 7001 }, cluster.access)
  asked.length = 0
  try {
    return await keyLook(node, 'k')
  } finally {
    node.close()
    // A node that is only taking the slot in would send us away.
    expect(asked.filter((_, i) => i % 2 === 0)).toEqual(Array.from({ length: asked.length / 2 }, () => 'ASKING'))
  }
}

describe('a key is shown by its kind, its size, its life and how its value begins', () => {
  it.each<[string, Record<string, PaperReply>]>([
    ['string, 5 bytes, lives for ever: hallo', { 'TYPE k': 'string', 'STRLEN k': 5, 'GETRANGE k 0 60': 'hallo' }],
    [
      'string, 5 bytes, 90 s to live: hallo',
      { 'TYPE k': 'string', 'PTTL k': 90_000, 'STRLEN k': 5, 'GETRANGE k 0 60': 'hallo' },
    ],
    [
      'list, 4 elements, 1 ms to live: a, b, c, d',
      { 'TYPE k': 'list', 'PTTL k': 0, 'LLEN k': 4, 'LRANGE k 0 4': ['a', 'b', 'c', 'd'] },
    ],
    ['list, 2 elements, lives for ever: 0, 1', { 'TYPE k': 'list', 'LLEN k': 2, 'LRANGE k 0 4': ['0', '1'] }],
    [
      'list, 9 elements, lives for ever: a, b, c, d, …',
      { 'TYPE k': 'list', 'LLEN k': 9, 'LRANGE k 0 4': ['a', 'b', 'c', 'd', 'e'] },
    ],
    [
      'hash, 1000 fields, lives for ever: field, value',
      { 'TYPE k': 'hash', 'HLEN k': 1000, 'HSCAN k 0 COUNT 2': ['512', ['field', 'value']] },
    ],
    [
      'hash, 1 fields, lives for ever: field, value',
      { 'TYPE k': 'hash', 'HLEN k': 1, 'HSCAN k 0 COUNT 2': ['0', ['field', 'value']] },
    ],
    [
      'set, 2 members, lives for ever: one, two',
      { 'TYPE k': 'set', 'SCARD k': 2, 'SSCAN k 0 COUNT 4': ['0', ['one', 'two']] },
    ],
    [
      'zset, 2 members, lives for ever: one, 1, two, 2',
      { 'TYPE k': 'zset', 'ZCARD k': 2, 'ZRANGE k 0 1 WITHSCORES': ['one', '1', 'two', '2'] },
    ],
    [
      'stream, 7 entries, lives for ever: 5-1, field, value',
      { 'TYPE k': 'stream', 'XLEN k': 7, 'XREVRANGE k + - COUNT 1': [['5-1', ['field', 'value']]] },
    ],
    ['ReJSON-RL, lives for ever', { 'TYPE k': 'ReJSON-RL' }],
    ['gone meanwhile', { 'TYPE k': 'none', 'PTTL k': -2 }],
  ])('%s', async (line, replies) => {
    expect(await lookAt(replies)).toBe(line)
  })

  it('or the error is told that the node replied', async () => {
    await expect(
      lookAt({ 'TYPE k': new Error('LOADING Redis is loading the dataset in memory') }),
    ).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7001 replied to TYPE: LOADING Redis is loading the dataset in memory'],
    })
    await expect(
      lookAt({ 'TYPE k': 'string', 'STRLEN k': 5, 'GETRANGE k': new Error('NOPERM') }),
    ).rejects.toMatchObject({ lines: ['[ERR] Node 127.0.0.1:7001 replied to GETRANGE: NOPERM'] })
  })
})

describe('a value', () => {
  const excerptOf = async (value: string): Promise<string> =>
    (await lookAt({ 'TYPE k': 'string', 'STRLEN k': value.length, 'GETRANGE k 0 60': value.slice(0, 61) })).replace(
      /^.*?for ever: /,
      '',
    )

  it.each(PHRASES.filter((phrase) => /^[\p{L}\p{M}]+$/u.test(phrase)))(
    'is readable in any script: %s',
    async (phrase) => {
      expect(await excerptOf(bytesOf(phrase))).toBe(phrase)
    },
  )

  it.each([
    ['a'.repeat(60), 'a'.repeat(60)],
    ['a'.repeat(61), `${'a'.repeat(60)}…`],
    [`a${'忠'.repeat(30)}`, `a${'忠'.repeat(19)}…`],
    [`a${'🙂'.repeat(30)}`, `a${'🙂'.repeat(14)}…`],
  ])('is cut between two characters: %s', async (text, shown) => {
    expect(await excerptOf(bytesOf(text))).toBe(shown)
  })

  it('that is no text is escaped, and cut all the same', async () => {
    expect(await excerptOf('\xff\x01'.repeat(40))).toBe(`"${String.raw`\xff\x01`.repeat(30)}"…`)
  })
})
