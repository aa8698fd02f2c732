import { randomBytes } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { namesIn, sizesOf, threePrimaries } from './filled-cluster.ts'
import { fill, leaveRoom, numberIn, withServer } from './import-lab.ts'
import { expectSuccess, fillSlots } from './move-lab.ts'

const WHAT = 'servers with unusual settings'

it.skipIf(isKindMissing('redis-8.8', WHAT))('keys move one by one to a node without RESTORE', async () => {
  const { cluster, source, target } = await threePrimaries('redis-8.8', 0, ['--rename-command', 'restore', 'hidden'])
  await source.call('hset', '{b}', 'field', 'value')
  expectSuccess(await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '3300', '--yes'))
  expect(await target.call('hget', '{b}', 'field')).toBe('value')
})

describe.skipIf(isKindMissing('redis-7.4', WHAT))('a node that evicts', () => {
  it('gets no lists that it would not compress', async () => {
    const { cluster, server, from } = await withServer()
    const [source, target] = [cluster.nodes[0]!, cluster.nodes[1]!]
    for (const node of [source, server]) await node.call('config', 'set', 'list-compress-depth', 1)
    await Promise.all([fillSlots(source, [0], 10), server.call('rpush', '{c}', 'item')])
    await target.call('config', 'set', 'maxmemory', '100mb', 'maxmemory-policy', 'allkeys-lru')
    const move = ['reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0']
    for (const args of [move, from])
      expect(await cluster.trib(...args, '--yes')).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('would not compress lists'),
      })
    await target.call('config', 'set', 'list-compress-depth', 1)
    expectSuccess(await cluster.trib(...move, '--yes'))
  })

  it.each(['set-max-intset-entries', 'set-max-listpack-entries', 'hash-max-ziplist-entries', 'zset-max-ziplist-value'])(
    'gets no keys from a source with a much higher %s',
    async (setting) => {
      const { cluster, source, target } = await threePrimaries('redis-7.4')
      await source.call('config', 'set', setting, 100_000)
      await fillSlots(source, [0], 10)
      await target.call('config', 'set', 'maxmemory', '100mb', 'maxmemory-policy', 'allkeys-lru')
      const move = ['reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0', '--yes']
      expect(await cluster.trib(...move)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining(`Set its ${setting} to 100000`),
      })
      await target.call('config', 'set', setting, 100_000)
      expectSuccess(await cluster.trib(...move))
    },
  )

  it('does not take over if it has evicted keys as a replica', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4', 1, ['--repl-diskless-sync-delay', '0'])
    const replica = cluster.nodes[3]!
    expectSuccess(
      await cluster.trib(
        'add-node',
        cluster.address(3),
        cluster.address(0),
        '--replica',
        '--master-id',
        cluster.ids[0]!,
        '--yes',
      ),
    )
    await fill(source, ['{b}'], 'value')
    await until('it has the key', async () => (await sizesOf(replica))[0] === 1)
    await replica.call(
      'config',
      'set',
      'replica-ignore-maxmemory',
      'no',
      'maxmemory-policy',
      'allkeys-lru',
      'maxmemory',
      1,
    )
    await until('it has evicted it', async () => (await numberIn(replica, 'evicted_keys')) > 0)
    await replica.call('config', 'set', 'maxmemory', 0)
    await source.call('append', '{b}', 'more')
    expect(await cluster.trib('failover', cluster.address(3), '--yes')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('by itself'),
    })
  })

  it('gets overwritten values back only if it has room for them', async () => {
    const { cluster, server, from } = await withServer()
    const [owner, names] = [cluster.nodes[0]!, namesIn(5000, 200)]
    await Promise.all([fill(owner, names, randomBytes(10_000).toString('hex')), fill(server, names, 'small')])
    const operation = /trib rollback (\S+)/.exec(
      (await cluster.trib(...from, '--live', '--replace', '--yes')).stdout,
    )![1]!
    await leaveRoom(owner, 2_000_000)
    const { code, stderr } = await cluster.trib('rollback', operation, '--yes')
    expect([code, stderr, await numberIn(owner, 'evicted_keys')]).toEqual([
      1,
      expect.stringContaining('left under maxmemory'),
      0,
    ])
    await owner.call('config', 'set', 'maxmemory', 0)
    expectSuccess(await cluster.trib('rollback', operation, '--yes'))
    expect(await owner.call('strlen', names[0]!)).toBe(20_000)
  })

  it('gets overwritten values back only while it has room for them', async () => {
    const { cluster, server, from } = await withServer()
    const [owner, names] = [cluster.nodes[0]!, namesIn(5000, 200)]
    // Such a set takes many times the bytes of its payload once it is no intset.
    const members = Array.from({ length: 500 }, (_, i) => i)
    await Promise.all([...names.map((name) => owner.call('sadd', name, ...members)), fill(server, names, 'small')])
    const operation = /trib rollback (\S+)/.exec(
      (await cluster.trib(...from, '--live', '--replace', '--yes')).stdout,
    )![1]!
    await owner.call('config', 'set', 'set-max-intset-entries', 0)
    await leaveRoom(owner, 2_000_000)
    const { code, stderr } = await cluster.trib('rollback', operation, '--yes')
    expect([code, stderr, await numberIn(owner, 'evicted_keys')]).toEqual([
      1,
      expect.stringContaining('would evict keys for the next ones'),
      0,
    ])
    await owner.call('config', 'set', 'maxmemory', 0)
    expectSuccess(await cluster.trib('rollback', operation, '--yes'))
    expect(new Set(await Promise.all(names.map((name) => owner.call('scard', name))))).toEqual(new Set([500]))
  })
})

it.skipIf(isKindMissing('redis-7.4', WHAT))('a live import copies what its source loads from a file', async () => {
  const { cluster, server, live } = await withServer()
  await server.call('set', '{b}', 'saved')
  await server.call('save')
  await server.call('set', '{b}', 'later')
  const running = live()
  await running.says('now follows')
  await server.call('debug', 'reload', 'nosave')
  await expect.poll(() => cluster.nodes[0]!.call('get', '{b}'), { timeout: 20_000 }).toBe('saved')
  await running.end('SIGINT')
})

it.skipIf((['redis-6.2', 'valkey-8', 'redis-7.4'] as const).some((kind) => isKindMissing(kind, WHAT))).each([
  ['redis-6.2', 0],
  ['valkey-8', 1],
  ['redis-7.4', 0],
] as const)('a plan names a source of %s without MIGRATE, and ends with %i', async (kind, code) => {
  const { cluster, source } = await threePrimaries(kind)
  await source.call('set', '{b}', 'value')
  await source.call('acl', 'setuser', 'default', '-migrate')
  const planned = await cluster.trib(
    'reshard',
    cluster.address(0),
    '--to',
    cluster.ids[1]!,
    '--ranges',
    '3300',
    '--dry-run',
  )
  expect([planned.code, planned.stdout + planned.stderr]).toEqual([
    code,
    expect.stringContaining('may not run MIGRATE'),
  ])
})
