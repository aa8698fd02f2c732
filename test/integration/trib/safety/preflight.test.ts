import { randomBytes } from 'node:crypto'
import { Redis } from 'ioredis'
import { describe, expect, it, onTestFinished } from 'vitest'
import { slotscope } from '../../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { TribCluster } from '../trib-cluster.ts'
import { leaveStrays, namesIn, operationIn, sizesOf, slotsAt, threePrimaries, writeMixed } from './filled-cluster.ts'
import { ROUNDS } from './rounds.ts'

const LOGIN = ['--user', 'limited', '-a', 'secret']
const WHAT = 'what trib asks before it moves keys'
const reshard = (cluster: TribCluster, slots: number, ...more: string[]) => [
  'reshard',
  cluster.address(0),
  '--from',
  cluster.ids[0]!,
  '--to',
  cluster.ids[1]!,
  '--slots',
  String(slots),
  '--yes',
  ...more,
]

/** Stops a reshard when its first slots have moved. @returns what it printed */
async function stopped(cluster: TribCluster, signal: NodeJS.Signals, args: readonly string[]): Promise<string> {
  let isSent = false
  const { stdout } = await slotscope(['trib', ...args, '--json'], {
    env: { XDG_DATA_HOME: cluster.journalFolder },
    onOutput(text, child) {
      if (!isSent && text.includes('"slot-moved"')) isSent = child.kill(signal)
    },
  })
  return stdout
}

describe.skipIf(
  (['redis-6.2', 'redis-7.4', 'redis-8.6', 'redis-8.8'] as const).some((kind) => isKindMissing(kind, WHAT)),
)('before keys move', () => {
  it.each(ROUNDS)('a target that cannot load them is refused, whichever way they would go (round %i)', async () => {
    const { cluster, source, target } = await threePrimaries(['redis-8.8', 'redis-8.6'])
    await writeMixed(source, namesIn(5461, 200))
    for (const args of [
      reshard(cluster, 3000),
      reshard(cluster, 3000, '--migration', 'atomic'),
      reshard(cluster, 3000, '--dry-run'),
      ['del-node', cluster.address(1), cluster.ids[0]!, '--drain', '--yes'],
    ]) {
      const { code, stderr } = await cluster.trib(...args)
      expect([await sizesOf(source, target), await slotsAt(source)]).toEqual([[200, 0], '0-5460'])
      expect([code, stderr]).toEqual([1, expect.stringContaining('cannot load keys of type')])
    }
  })

  it('so is a new shard that cannot, before it joins', async () => {
    const { cluster, source } = await threePrimaries(['redis-8.8', 'redis-8.8', 'redis-8.8', 'redis-8.6'], 1)
    await writeMixed(source, namesIn(5461, 200))
    const { code, stderr } = await cluster.trib(
      'grow',
      cluster.address(0),
      cluster.address(3),
      '--replicas',
      '0',
      '--yes',
    )
    expect([await cluster.keyTotal(), await source.text('cluster', 'info')]).toEqual([
      200,
      expect.stringContaining('cluster_known_nodes:3'),
    ])
    expect([code, stderr]).toEqual([1, expect.stringContaining('cannot load keys of type')])
  })

  it.each([
    ['redis-8.6', 'redis-8.8', 'SIGINT', []],
    ['redis-6.2', 'redis-7.4', 'SIGKILL', ['--throttle', '2000']],
  ] as const)(
    'the plan says that a move from %s to %s cannot be rolled back; a rollback is refused, and resume ends it',
    async (older, newer, signal, more) => {
      const { cluster, source, target } = await threePrimaries([older, newer])
      await writeMixed(source, namesIn(3000, 4000))
      // An atomic migration must not end before the signal comes.
      await source.call('config', 'set', 'rdb-key-save-delay', 5000)
      const printed = await stopped(cluster, signal, reshard(cluster, 3000, ...more))
      await source.call('config', 'set', 'rdb-key-save-delay', 0)
      const operationId = /"operationId":"([^"]+)"/.exec(printed)![1]!
      const back = await cluster.trib('rollback', operationId, '--yes')
      expect([back.code, back.stderr]).toEqual([1, expect.stringContaining('cannot load keys of type')])
      const on = await cluster.trib('resume', operationIn(back.stderr))
      expect([on.code, await sizesOf(source, target)], on.stderr).toEqual([0, [0, 4000]])
      expect(printed).toContain('This move cannot be rolled back')
      expect(on.stdout).toContain('4000 keys before and 4000 after')
    },
  )

  it('a node keeps its last slot while no other has its functions', async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    const library = '#!lua name=own\nredis.register_function("own", function() return 1 end)'
    await source.call('function', 'load', library)
    const drain = () => cluster.trib('del-node', cluster.address(1), cluster.ids[0]!, '--drain', '--yes')
    expect([await drain(), await slotsAt(source)]).toMatchObject([
      { code: 1, stderr: expect.stringContaining('would lose function libraries') },
      '0-5460',
    ])
    await target.call('function', 'load', library.replace('return 1', 'return 2'))
    expect((await drain()).code).toBe(1)
    await target.call('function', 'load', 'replace', library)
    expect(await drain()).toMatchObject({ code: 0, stdout: expect.stringContaining('1 function library') })
  })

  it('a replica that has failed to run a command of its primary does not take over', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4', 1)
    const replica = cluster.nodes[3]!
    expect(
      (
        await cluster.trib(
          'add-node',
          cluster.address(3),
          cluster.address(0),
          '--replica',
          '--master-id',
          cluster.ids[0]!,
        )
      ).code,
    ).toBe(0)
    // The replica has another type under this name, as if it had missed a command.
    await replica.call('debug', 'populate', 1, '{b}')
    await source.call('hset', '{b}:0', 'field', 'value')
    await source.call('wait', 1, 10_000)
    expect(await cluster.trib('failover', cluster.address(3), '--yes')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('has failed to run 1 command(s)'),
    })
    expect(await slotsAt(source)).toBe('0-5460')
  })

  it('stray keys that the target hides are kept', async () => {
    const { cluster, source, target } = await threePrimaries('redis-8.8')
    await source.call('set', '{b}own', 'value')
    await leaveStrays(target, cluster.ids[0]!, ['{b}1', '{b}2', '{b}3', '{b}4', '{b}5'])
    const { code, stdout, stderr } = await cluster.trib(
      'reshard',
      cluster.address(0),
      '--to',
      cluster.ids[1]!,
      '--ranges',
      '3300',
      '--yes',
    )
    expect([code, await target.call('cluster', 'countkeysinslot', 3300)], stdout + stderr).toEqual([0, 6])
  })

  it('a target without room is refused, and one that evicts does so only if that is allowed', async () => {
    const { cluster, source, target } = await threePrimaries('redis-8.8')
    await writeMixed(source, namesIn(200, 3500), 'v'.repeat(2000))
    const usedBytes = Number(/used_memory:(\d+)/.exec(await target.text('info', 'memory'))![1])
    for (const policy of ['noeviction', 'allkeys-lru']) {
      await target.call('config', 'set', 'maxmemory', usedBytes + 2_000_000, 'maxmemory-policy', policy)
      const { code, stderr } = await cluster.trib(...reshard(cluster, 200))
      expect([await sizesOf(source, target), await slotsAt(source)]).toEqual([[3500, 0], '0-5460'])
      expect([code, stderr]).toEqual([1, expect.stringContaining('left under maxmemory')])
    }
    const { code, stdout, stderr } = await cluster.trib(...reshard(cluster, 200, '--allow-eviction'))
    expect([code, stdout.split('\n').slice(-3).join('\n')], stderr).toEqual([
      0,
      expect.stringMatching(/[1-9]\d+ evicted/),
    ])
  })
})

async function limitUser(cluster: TribCluster, ...rules: string[]): Promise<void> {
  for (const node of cluster.nodes)
    await node.call('acl', 'setuser', 'limited', 'reset', 'on', '>secret', '~*', '&*', '+@all', ...rules)
}

/** A server takes 25 kB of its room at the first call of each command otherwise. */
const NO_HISTOGRAMS = ['--latency-tracking', 'no']

async function leaveRoom(node: TestNode, freeBytes: number, policy: string): Promise<void> {
  await node.call(
    'config',
    'set',
    'maxmemory',
    Number(/used_memory:(\d+)/.exec(await node.text('info', 'memory'))![1]) + freeBytes,
    'maxmemory-policy',
    policy,
  )
}

describe.skipIf(
  (['redis-7.4', 'redis-8.6', 'redis-8.8', 'valkey-9'] as const).some((kind) => isKindMissing(kind, WHAT)),
)('what trib cannot see, or estimate', () => {
  it('a database that the user may not select stops a move', async () => {
    const cluster = await TribCluster.start('valkey-9', { primaries: 3, extra: ['--cluster-databases', '4'] })
    const third = new Redis({ port: cluster.nodes[0]!.port, host: '127.0.0.1', db: 3 })
    onTestFinished(() => cluster.stop().finally(() => third.disconnect()))
    await third.set('{b}1', 'value')
    for (const rules of [
      ['resetdbs', 'db=0', '-config'],
      ['resetdbs', 'db=0,3', '-info'],
      ['-select', '-config', '-info'],
    ]) {
      await limitUser(cluster, ...rules)
      const { code, stderr } = await cluster.trib(
        'reshard',
        cluster.address(0),
        '--to',
        cluster.ids[1]!,
        '--ranges',
        '3300',
        '--yes',
        ...LOGIN,
      )
      expect([await third.get('{b}1'), code, stderr]).toEqual(['value', 1, expect.stringContaining('may not select')])
    }
    await cluster.nodes[1]!.call('acl', 'setuser', 'default', 'resetdbs', 'db=0')
    expect(
      await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '3300', '--yes'),
    ).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('would get keys in database 3, which this user may not'),
    })
  })

  it('room is found out without INFO', async () => {
    const { cluster, source, target } = await threePrimaries('redis-8.8')
    await Promise.all([writeMixed(source, namesIn(1000, 2000), 'v'.repeat(2000)), limitUser(cluster, '-info')])
    await leaveRoom(target, 1_000_000, 'noeviction')
    expect([await cluster.trib(...reshard(cluster, 1000, ...LOGIN)), await sizesOf(target)]).toMatchObject([
      { code: 1, stderr: expect.stringContaining('left under maxmemory') },
      [0],
    ])
  })

  it('counting the keys of a node that is nearly full evicts none of them', async () => {
    const { cluster, source } = await threePrimaries('redis-8.8', 0, NO_HISTOGRAMS)
    await Promise.all([writeMixed(source, namesIn(5000, 5000)), limitUser(cluster, '-info')])
    await leaveRoom(source, 350_000, 'allkeys-lru')
    const { code, stderr } = await cluster.trib(
      'reshard',
      cluster.address(0),
      '--to',
      cluster.ids[1]!,
      '--ranges',
      '5400',
      '--yes',
      ...LOGIN,
    )
    expect([code, await sizesOf(source)], stderr).toEqual([0, [5000]])
  })

  it.each(['rollback', 'fix'])(
    '%s turns a half-moved slot round rather than fill a target that evicts',
    async (way) => {
      const { cluster, source, target } = await threePrimaries('redis-8.8')
      await writeMixed(
        source,
        Array.from({ length: 1500 }, (_, i) => `{b}${i}`),
        'v'.repeat(1000),
      )
      const moving = cluster.trib(
        'reshard',
        cluster.address(0),
        '--to',
        cluster.ids[1]!,
        '--ranges',
        '3300',
        '--yes',
        '--pipeline',
        '10',
        '--throttle',
        '300',
      )
      await until('keys arrive', async () => (await sizesOf(target))[0]! > 50, 60_000)
      await leaveRoom(target, 300_000, 'noeviction')
      const operationId = operationIn((await moving).stderr)
      await leaveRoom(target, 700_000, 'allkeys-lru')
      const { code, stdout, stderr } = await (way === 'fix'
        ? cluster.trib('fix', cluster.address(0), '--yes')
        : cluster.trib('rollback', operationId))
      expect([code, await sizesOf(source, target), await slotsAt(source)], stdout + stderr).toEqual([
        0,
        [1500, 0],
        '0-5460',
      ])
    },
  )

  it('values are read and probed without making a node evict', async () => {
    const { cluster, source, target } = await threePrimaries('redis-8.8')
    const evictions = async (): Promise<unknown[]> =>
      Promise.all([source, target].map(async (node) => /evicted_keys:\d+/.exec(await node.text('info', 'stats'))![0]))
    const move = (slot: number, ...more: string[]) =>
      cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', String(slot), '--yes', ...more)
    await Promise.all(
      Array.from({ length: 1000 }, (_, i) => source.call('set', `{b}${i}`, randomBytes(2000).toString('hex'))),
    )
    await source.call('set', '{user1000}big', randomBytes(4_000_000).toString('hex'))
    await leaveRoom(source, 1_500_000, 'allkeys-lru')
    expect([(await move(3300)).code, await evictions()]).toEqual([0, ['evicted_keys:0', 'evicted_keys:0']])
    await source.call('config', 'set', 'maxmemory', 0)
    await leaveRoom(target, 10_000_000, 'allkeys-lru')
    expect([(await move(3443)).code, await evictions()]).toEqual([1, ['evicted_keys:0', 'evicted_keys:0']])
  })

  it('a rollback compares what has moved without making the target evict', async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    for (const node of cluster.nodes) await node.call('acl', 'setuser', 'default', '-debug')
    await Promise.all(
      Array.from({ length: 1500 }, (_, i) => source.call('set', `{b}${i}`, randomBytes(5000).toString('hex'))),
    )
    await leaveRoom(target, 20_000_000, 'allkeys-lru')
    const { stderr } = await cluster.trib(
      'reshard',
      cluster.address(0),
      '--to',
      cluster.ids[1]!,
      '--ranges',
      '3300',
      '--yes',
    )
    expect([(await cluster.trib('rollback', operationIn(stderr))).code, await sizesOf(source, target)]).toEqual([
      0,
      [1500, 0],
    ])
  })

  it('slots move key by key where clients may write to another database', async () => {
    const cluster = await TribCluster.start('valkey-9', { primaries: 3, extra: ['--cluster-databases', '4'] })
    onTestFinished(() => cluster.stop())
    await writeMixed(cluster.nodes[0]!, namesIn(10, 20))
    expect(await cluster.trib(...reshard(cluster, 10, '--migration', 'atomic'))).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('has several databases'),
    })
    expect((await cluster.trib(...reshard(cluster, 10))).code).toBe(0)
    expect([await cluster.nodes[0]!.call('cluster', 'getslotmigrations'), await sizesOf(cluster.nodes[1]!)]).toEqual([
      [],
      [20],
    ])
  })

  it('keys that grow at an evicting node stop a move and an import before it evicts', async () => {
    const { cluster, source, target } = await threePrimaries('redis-8.8')
    const [outside, later] = (await startNodes('redis-8.8', 2, ['--save', ''])) as [TestNode, TestNode]
    onTestFinished(() => stopNodes([outside, later]))
    // Small keys go first, and say nothing of the others.
    await Promise.all(namesIn(100, 1000).map((name) => source.call('set', name, 1)))
    const fields = Array.from({ length: 600 }, (_, i) => [`f${i}`, i]).flat()
    for (const [node, tag] of [
      [source, 'b'],
      [outside, 'c'],
      [later, 'c'],
    ] as const) {
      await node.call('config', 'set', 'hash-max-listpack-entries', 700)
      await Promise.all(
        Array.from({ length: 300 }, (_, i) => node.call('hset', `{${tag}}${node.port}:${i}`, ...fields)),
      )
    }
    for (const args of [
      ['reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0-99,3300'],
      ['import', cluster.address(0), '--from', `127.0.0.1:${outside.port}`],
      ['import', cluster.address(0), '--from', `127.0.0.1:${later.port}`, '--live'],
    ]) {
      await leaveRoom(target, 3_000_000, 'allkeys-lru')
      const { code, stderr } = await cluster.trib(...args, '--yes')
      expect([await target.text('info', 'stats'), code, stderr]).toEqual([
        expect.stringContaining('evicted_keys:0\r'),
        1,
        expect.stringContaining('would evict keys'),
      ])
      await target.call('config', 'set', 'maxmemory', 0)
      expect(await cluster.trib('resume', operationIn(stderr), '--yes')).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('[OK] Verified'),
      })
    }
    expect(await sizesOf(source, target)).toEqual([0, 1900])
  })

  it('a replica takes over only with room for its primary’s keys, and with all of them', async () => {
    const cluster = await TribCluster.start('redis-7.4', { primaries: 3, spare: 1 })
    onTestFinished(() => cluster.stop())
    const [primary, , , replica] = cluster.nodes as [TestNode, TestNode, TestNode, TestNode]
    await writeMixed(primary, namesIn(1000, 2000), 'v'.repeat(1000))
    await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--replica', '--master-id', cluster.ids[0]!)
    const failOver = () => cluster.trib('failover', cluster.address(3), '--yes')
    await leaveRoom(replica, -1_000_000, 'allkeys-lru')
    expect(await failOver()).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('holds more than its maxmemory'),
    })
    await primary.call(
      'config',
      'set',
      'maxmemory',
      ((await replica.call('config', 'get', 'maxmemory')) as string[])[1]!,
      'maxmemory-policy',
      'noeviction',
    )
    expect((await failOver()).code).toBe(1)
    for (const node of [primary, replica]) await node.call('config', 'set', 'maxmemory', 0)
    await limitUser(cluster, '-info', '-config')
    expect(await cluster.trib('failover', cluster.address(3), '--yes', ...LOGIN)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('may not ask'),
    })
    // These keys never reach the replica.
    await primary.call('debug', 'populate', 50, '{b}')
    expect(await failOver()).toMatchObject({ code: 1, stderr: expect.stringMatching(/lacks at least \d+ key/) })
    expect([await slotsAt(primary), await sizesOf(primary)]).toEqual(['0-5460', [2050]])
  })

  it('a target whose replica cannot load the keys is refused', async () => {
    const { cluster, source, target } = await threePrimaries(['redis-8.8', 'redis-8.8', 'redis-8.8', 'redis-8.6'], 1)
    const replica = cluster.nodes[3]!
    await writeMixed(source, namesIn(1000, 200))
    await replica.call('cluster', 'meet', '127.0.0.1', target.port)
    await until('it is a replica', () =>
      replica.call('cluster', 'replicate', cluster.ids[1]!).then(
        () => true,
        () => false,
      ),
    )
    for (const node of cluster.nodes)
      await until(
        'all know each other',
        async () =>
          /^(?:.* connected.*\n){4}$/.test(await node.text('cluster', 'nodes')) &&
          (await node.text('cluster', 'nodes')).includes('slave'),
      )
    expect([await cluster.trib(...reshard(cluster, 1000)), await sizesOf(target)]).toMatchObject([
      { code: 1, stderr: expect.stringContaining(`Replica ${cluster.address(3)} cannot load keys`) },
      [0],
    ])
    const [outside] = (await startNodes('redis-8.8', 1, ['--save', ''])) as [TestNode]
    onTestFinished(() => outside.stop())
    await outside.call('hset', '{c}1', 'field', 'value')
    expect([
      await cluster.trib('import', cluster.address(0), '--from', `127.0.0.1:${outside.port}`),
      await sizesOf(outside),
    ]).toMatchObject([{ code: 1 }, [1]])
  })

  it('functions that clash make keys move one by one', async () => {
    const { cluster, source, target } = await threePrimaries('redis-8.8')
    await writeMixed(source, namesIn(100, 200))
    for (const [node, name] of [
      [source, 'a'],
      [target, 'b'],
    ] as const)
      await node.call('function', 'load', `#!lua name=${name}\nredis.register_function("f", function() return 1 end)`)
    const { code, stdout } = await cluster.trib(...reshard(cluster, 100))
    expect([code, stdout.includes('as a whole'), await sizesOf(target)]).toEqual([0, false, [200]])
  })
})
