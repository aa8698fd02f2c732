import { execSync } from 'node:child_process'
import { afterEach, describe, expect, it } from 'vitest'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { ALL_REAL_KINDS, expiresFields, isKindMissing } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'

const ALONE = ['--save', '', '--repl-diskless-sync-delay', '0']
const FAR = 9_999_999_999_000

let nodes: TestNode[] = []
afterEach(() => stopNodes(nodes))

async function follow(replica: TestNode, primary: TestNode): Promise<void> {
  await replica.call('replicaof', '127.0.0.1', primary.port)
  await until('the link is up', async () => (await replica.text('info', 'replication')).includes('link_status:up'))
}

async function send(node: TestNode, lines: string): Promise<void> {
  for (const line of lines.split('; ')) await node.call(...line.split(' '))
}

/** Runs the commands as one script, which replicas get as a transaction. */
const together = (node: TestNode, lines: string): Promise<unknown> =>
  node.call(
    'eval',
    lines
      .split('; ')
      .map((line) => `redis.call('${line.replaceAll(' ', "','")}')`)
      .join(' '),
    0,
  )

describe.each([...ALL_REAL_KINDS.filter((kind) => kind !== 'redis-6.2'), 'slotscope' as const])(
  'a replica on %s of an embedded node',
  (kind) => {
    it.skipIf(isKindMissing(kind, 'a replica of an embedded node'))(
      'gets all writes, also beside those that it may not know',
      async () => {
        nodes = [...(await startNodes('slotscope', 1, ALONE)), ...(await startNodes(kind, 1, ALONE))]
        const [primary, replica] = nodes as [TestNode, TestNode]
        await follow(replica, primary)
        await send(primary, `HSETEX plain PXAT ${FAR} FIELDS 2 a 1 b 2; GEOADD places 1 1 in 50 50 out; SET found old`)
        await together(
          primary,
          'SET beside 1; HPERSIST plain FIELDS 1 b; GEOSEARCHSTORE found places BYPOLYGON 3 0 0 0 5 5 0',
        )
        await together(
          primary,
          `HSET old a 1 b 2; HPEXPIREAT old ${FAR} FIELDS 2 a b; COPY old copy; RENAME old new; HSET new b 3`,
        )
        await together(primary, `HSET moved a 1; HPEXPIREAT moved ${FAR} FIELDS 1 a; MOVE moved 1; HSET moved a 2`)
        await primary.call('eval', "redis.call('restore', 'restored', 500000, redis.call('dump', 'plain'))", 0)
        await send(primary, 'SET last 1')
        await until('the replica has the last write', async () => (await replica.call('exists', 'last')) === 1)

        const hashes = ['plain', 'copy', 'new', 'moved', 'restored']
        const questions = [
          'DBSIZE',
          'GET beside',
          'ZRANGE found 0 -1 WITHSCORES',
          'PEXPIRETIME restored',
          ...hashes.map((key) => `HMGET ${key} a b`),
          ...(expiresFields(kind) ? hashes.map((key) => `HPEXPIRETIME ${key} FIELDS 2 a b`) : []),
          'SELECT 1',
          'HGETALL moved',
          ...(expiresFields(kind) ? ['HPEXPIRETIME moved FIELDS 1 a'] : []),
        ].map((line) => line.split(' '))
        for (const args of questions)
          expect([args, await replica.call(...args)]).toEqual([args, await primary.call(...args)])
        expect(await primary.text('info', 'stats')).toContain('sync_full:1\r')
      },
    )
  },
)

it.skipIf(isKindMissing('redis-8', 'a replica of an embedded node'))(
  'expiries of fields after a snapshot do not count against the output limit',
  async () => {
    nodes = [...(await startNodes('slotscope', 1, ALONE)), ...(await startNodes('redis-8', 1, ALONE))]
    const [primary, replica] = nodes as [TestNode, TestNode]
    await send(primary, 'CONFIG SET repl-backlog-size 16kb')
    await primary.call('config', 'set', 'client-output-buffer-limit', 'replica 64kb 0 0')
    await primary.call(
      'eval',
      `for i = 1, 5000 do redis.call('hsetex', 'h' .. i, 'pxat', '${FAR}', 'fields', 1, 'a', i) end`,
      0,
    )
    await follow(replica, primary)
    await until('all expiries are there', async () =>
      (await replica.text('info', 'keyspace')).includes('subexpiry=5000'),
    )
    expect(await primary.text('info', 'stats')).toContain('sync_full:1\r')
  },
)

it.skipIf(isKindMissing('redis-8.8', 'its payloads'))(
  'functions from a newer payload reach an older replica',
  async () => {
    nodes = (
      await Promise.all((['redis-8.8', 'slotscope', 'redis-server'] as const).map((kind) => startNodes(kind, 1, ALONE)))
    ).flat()
    const [newer, primary, replica] = nodes as [TestNode, TestNode, TestNode]
    await follow(replica, primary)
    await newer.call(
      'function',
      'load',
      "#!lua name=lib\nredis.register_function{function_name='f', callback=function() return 7 end, flags={'no-writes'}}",
    )
    const dump = `redis-cli -p ${newer.port} -D '' --raw function dump | redis-cli -p ${primary.port} -x function restore`
    expect(execSync(dump, { encoding: 'utf8' })).toBe('OK\n')
    await until('the replica has it', async () => (await replica.call('fcall_ro', 'f', 0).catch(() => 0)) === 7)
  },
)

it('MIGRATE with REPLACE to the node itself fails and keeps the key', async () => {
  nodes = await startNodes('slotscope', 1, ALONE)
  const [node] = nodes as [TestNode]
  await send(node, 'SET k v')
  await expect(send(node, `MIGRATE 127.0.0.1 ${node.port} k 0 300 REPLACE`)).rejects.toThrow('IOERR')
  expect(await node.call('get', 'k')).toBe('v')
})
