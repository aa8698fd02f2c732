import type { Cluster, Redis } from 'ioredis'
import { HOSTILE_CORPUS } from '../../../tools/support/hostile-corpus.ts'

/** What spreadsheets compute or convert, and what breaks a careless CSV. */
export const SPREADSHEET_BAIT = [
  '=1+1',
  '+1',
  '-1',
  '@SUM(1,2)',
  '=HYPERLINK("x","y")',
  "=cmd|' /C calc'!A0",
  '\t=1+1',
  '\r=1+1',
  ' =1+1',
  '＝1+1',
  'a;=1+1',
  'a,=1+1',
  'a\t=1+1',
  'a\n=1+1',
  'a",=1+1',
  '"=1+1"',
  "'=1+1",
  '{=1+1}',
  '007',
  '1e5',
  '1,5',
  '12345678901234567890',
  '(5)',
  '50%',
  '$5',
  'R$ 5',
  'USD 5',
  '1/2',
  '2024-01-02',
  '12:30',
  'TRUE',
  'false',
  'WAHR',
  'Jan 5',
  'MARCH1',
  'Sept-2',
  'Monday, January 1, 2024',
  'Mon 1/2/2024',
  'AM 10:00',
  '一月1日',
  '#N/A',
  'NaN',
  'sep=;',
  '٣',
  '１２',
  'key',
  '用户:1',
  'مفتاح',
  'ключ',
  '',
  ' ',
].map((text) => Buffer.from(text))

export const HOSTILE_NAMES = [
  ...new Set([
    ...HOSTILE_CORPUS.filter((text, index) => text.length < 2000 && (index % 4 === 0 || !text.startsWith('<'))),
    ...SPREADSHEET_BAIT.map((bait) => bait.toString('latin1')),
  ]),
].map((text) => Buffer.from(text, 'latin1'))

const ALL_BYTES = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte))

/** Each hostile text as the name and the value of a key, and a small key of each type. @returns how many there are */
export async function writeSmallKeys(client: Cluster | Redis): Promise<number> {
  await Promise.all(
    HOSTILE_NAMES.map((name, index) =>
      index % 7 === 0 ? client.set(name, name, 'EX', 50_000) : client.set(name, name),
    ),
  )
  await client.hset('t:hash', '__proto__', 'x', ALL_BYTES, ALL_BYTES, '', '', '1', 'a;b')
  await client.rpush('t:list', '=1', '', ALL_BYTES, '=1')
  await client.sadd('t:set', 1, 2, ALL_BYTES)
  await client.zadd('t:zset', '-inf', 'low', '0.1', ALL_BYTES, '1e300', 'high', '9007199254740993', 'odd')
  await client.expire('t:zset', 70_000)
  for (const id of ['1-1', '2-18446744073709551615', '3-0', '9-9'])
    await client.xadd('t:stream', id, 'f', ALL_BYTES, 'f', 'twice')
  await client.xdel('t:stream', '9-9')
  await client.xgroup('CREATE', 't:stream', ALL_BYTES, '0')
  await client.xgroup('CREATECONSUMER', 't:stream', ALL_BYTES, 'idle')
  await client.xreadgroup('GROUP', ALL_BYTES, '读者', 'COUNT', 2, 'STREAMS', 't:stream', '>')
  await client.xgroup('CREATE', 't:empty-stream', 'new', '$', 'MKSTREAM')
  return HOSTILE_NAMES.length + 6
}

/** One of each type that takes several pieces. @returns how many there are */
export async function writeLargeKeys(client: Cluster | Redis): Promise<number> {
  const members = Array.from({ length: 600 }, (_, index) =>
    Buffer.concat([
      Buffer.from(`${index}:`),
      index % 2 === 0 ? ALL_BYTES : Buffer.alloc(0),
      Buffer.from('键'.repeat(250)),
    ]),
  )
  await client.set('big:string', Buffer.concat([...members, ...members]), 'EX', 60_000)
  await client.rpush('big:list', ...members)
  await client.sadd('big:set', ...members)
  await client.hset('big:hash', ...members.flatMap((member, index) => [String(index), member]))
  await client.zadd('big:zset', ...members.flatMap((member, index) => [index / 7, member]))
  await client.expire('big:hash', 80_000)
  await Promise.all(members.map((member, index) => client.xadd('big:stream', `${index + 1}-0`, 'f', member)))
  return 6
}

/** All keys of these nodes, read with another client than ours, in a form that is the same for every kind of server. */
export async function contentsOf(nodes: readonly Redis[]): Promise<Map<string, unknown>> {
  const entries = await Promise.all(
    nodes.map(async (node) =>
      Promise.all(
        (await node.keysBuffer('*')).map(async (key) => {
          const [type, ttlS] = await Promise.all([node.type(key), node.ttl(key)])
          return [
            key.toString('latin1'),
            { type, expiry: ttlS < 0 ? 'never' : Math.round(ttlS / 10_000), value: await valueOf(node, key, type) },
          ] as const
        }),
      ),
    ),
  )
  return new Map(entries.flat())
}

async function valueOf(node: Redis, key: Buffer, type: string): Promise<unknown> {
  const ask = async <T = string[]>(name: string, ...args: (string | Buffer)[]): Promise<T> =>
    plain(await node.callBuffer(name, ...args)) as T
  const pairs = (flat: string[]): [string, string][] =>
    flat.flatMap((name, index) => (index % 2 === 0 ? [[name, flat[index + 1]!]] : []))
  if (type === 'string') return ask('get', key)
  if (type === 'list') return ask('lrange', key, '0', '-1')
  if (type === 'set') return (await ask('smembers', key)).sort()
  if (type === 'hash') return pairs(await ask('HGETALL', key)).sort()
  if (type === 'zset')
    return pairs(await ask('zrange', key, '0', '-1', 'WITHSCORES')).map(([member, score]) => [
      member,
      Number(score.replace('inf', 'Infinity')),
    ])
  const info = Object.fromEntries(pairs(await ask('xinfo', 'STREAM', key)))
  const groups = await Promise.all(
    (await ask<string[][]>('xinfo', 'GROUPS', key)).map(async (flat) => {
      const { name = '', consumers, 'last-delivered-id': lastId } = Object.fromEntries(pairs(flat))
      const pending = await ask<string[][]>('xpending', key, Buffer.from(name, 'latin1'), '-', '+', '100')
      return { name, consumers, lastId, pending: pending.map(([id, consumer, , count]) => [id, consumer, count]) }
    }),
  )
  return {
    entries: await ask('xrange', key, '-', '+'),
    groups,
    state: [info['last-generated-id'], info['entries-added'], info['max-deleted-entry-id']],
  }
}

function plain(reply: unknown): unknown {
  return Array.isArray(reply) ? reply.map(plain) : Buffer.isBuffer(reply) ? reply.toString('latin1') : reply
}
