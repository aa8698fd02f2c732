import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { slotscope } from '../../../../tools/support/program.ts'
import { isKindMissing } from '../../../../tools/support/server-kinds.ts'
import { until } from '../../../../tools/support/until.ts'
import { writeKeys } from '../../trib-cluster.ts'
import { clusterOf, contentOf, importing, inBackground, type Side, unfinishedOf, writesAt } from './lab.ts'

const isMissing = ['redis-6.2', 'redis-8.8', 'valkey-9'].some((kind) => isKindMissing(kind, 'an import from a cluster'))

/** Writes until it is stopped, whatever is refused. It slows down after a minute, for on a busy machine the import would never catch up. */
function keepWriting({ redis }: Side, hasFieldExpiries: boolean): () => Promise<void> {
  let isWanted = true
  const slowFromMs = performance.now() + 60_000
  const writing = (async () => {
    for (let turn = 0; isWanted; await sleep(performance.now() < slowFromMs ? 10 : 200))
      await Promise.allSettled(writesAt(turn++, hasFieldExpiries).map((words) => redis.call(...words)))
  })()
  const stop = () => ((isWanted = false), writing)
  onTestFinished(() => void stop())
  return stop
}

async function replicaOf({ nodes }: Side, primary) {
  await until('it has a replica', async () => (await primary.text('info', 'replication')).includes('state=online'))
  const port = Number(/slave0:.*port=(\d+)/.exec(await primary.text('info', 'replication'))[1])
  return nodes.find((node) => node.port === port)
}

async function loseFirstPrimary(side: Side): Promise<void> {
  const replica = await replicaOf(side, side.nodes[0])
  await side.nodes[0].crash()
  await until('it is replaced', async () => (await replica.text('role')).startsWith('master'), 60_000)
}

async function restoreSaved(target: Side, output: string): Promise<void> {
  const [, folder] = /restore --replace \S+ (\S+)/.exec(output)
  await target.trib('restore', '--replace', '--yes', target.address(0), folder)
}

const live = (source: Side, target: Side, ...options: string[]) =>
  inBackground(target, 'import', target.address(0), '--from', source.address(0), '--live', ...options)

describe.skipIf(isMissing)('a live import from a cluster', { timeout: 240_000 }, () => {
  it.each([
    ['redis-6.2', 'redis-8.8'],
    ['redis-8.8', 'valkey-9'],
    ['valkey-9', 'redis-8.8'],
  ])('goes from 3 shards of %s to 5 of %s, through a failover on each side and a kill', async (from, to) => {
    const [source, target] = await Promise.all([clusterOf(from, 3, 1), clusterOf(to, 5, 1)])
    const isNew = from !== 'redis-6.2'
    await writeKeys(source.redis, 3000)
    const stopWriting = keepWriting(source, isNew)
    const first = live(source, target)
    await first.followed()
    await loseFirstPrimary(source)
    await first.followed(2)
    await first.running.stop('SIGKILL')
    await source.redis.del('key:1')
    const second = inBackground(target, 'resume', await unfinishedOf(target))
    await second.followed()
    await loseFirstPrimary(target)
    expect([await second.switchOver(), second.running.output()]).toEqual([
      0,
      expect.stringContaining('[OK] Verified: all'),
    ])
    await stopWriting()
    await expect(source.redis.set('late', 1)).rejects.toThrow('NOREPLICAS')
    const copied = await contentOf(target, isNew)
    expect([copied.size > 3500, copied]).toEqual([true, await contentOf(source, isNew)])
  })

  it('follows a reshard on each side, and can be taken back', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('valkey-9', 3)])
    await writeKeys(source.redis, 3000)
    const stopWriting = keepWriting(source, true)
    const run = live(source, target)
    await run.followed()
    for (const [side, way] of [
      [source, 'keys'],
      [target, 'atomic'],
    ]) {
      const [from, to] = side.nodes
      if (way === 'atomic') await from.call('cluster', 'migrateslots', 'slotsrange', 0, 999, 'node', side.ids[1])
      else
        await side.trib(
          'reshard',
          side.address(0),
          '--to',
          side.ids[1],
          '--ranges',
          '0-999',
          '--migration',
          way,
          '--yes',
        )
      await until('the slots have moved', async () => /myself.* 0-999/.test(await to.text('cluster', 'nodes')))
    }
    expect([await run.switchOver(), run.running.output()]).toEqual([0, expect.stringContaining('[OK] Verified: all')])
    await stopWriting()
    expect(await contentOf(target, true)).toEqual(await contentOf(source, true))
    expect((await target.trib('rollback', /rollback (\S+)/.exec(run.running.output())[1], '--yes')).code).toBe(0)
    expect(await source.redis.set('late', 1)).toBe('OK')
  })

  it.each(['while it follows', 'at the switch-over'])(
    'keeps the copies of a shard that is emptied %s',
    async (when) => {
      const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
      await writeKeys(source.redis, 300)
      const run = live(source, target)
      await run.followed()
      if (when === 'at the switch-over') await Promise.race([run.switchOver(), sleep(300)])
      await source.nodes[0].call('flushall')
      expect([await run.exited, run.running.output()]).toEqual([1, expect.stringContaining('may be the last ones')])
      expect(await target.keyTotal()).toBe(300)
    },
  )

  it('saves the copy of a lost key that a client writes anew behind the scan', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    await source.redis.rpush('b', 'last', 'copy')
    for (let at = 0; at < 300; at++) await source.redis.set(`{a}${at}`, at)
    const run = live(source, target, '--throttle', '100')
    await run.followed()
    await source.nodes[0].call('flushall')
    await until('it scans again', () => run.running.output().includes('Going through all keys of'))
    await sleep(500)
    await source.redis.rpush('b', 'new')
    expect([await run.switchOver(), await target.redis.lrange('b', 0, -1)]).toEqual([0, ['new']])
    await restoreSaved(target, run.running.output())
    expect(await target.redis.lrange('b', 0, -1)).toEqual(['last', 'copy'])
  })

  it('saves equal keys that the target had before, when they follow the source', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    for (const side of [source, target]) await side.redis.mset('{a}1', 'x', '{a}2', 'y')
    const run = live(source, target)
    await run.followed()
    await source.redis.del('{a}1')
    await source.redis.set('{a}2', 'z')
    expect([await run.switchOver(), await target.redis.mget('{a}1', '{a}2')]).toEqual([0, [null, 'z']])
    await restoreSaved(target, run.running.output())
    expect(await target.redis.mget('{a}1', '{a}2')).toEqual(['x', 'y'])
  })

  it('is not verified while scripts can still write at the source', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-6.2', 3), clusterOf('redis-8.8', 3)])
    await source.redis.eval("return redis.call('incr', KEYS[1])", 1, 'b')
    const run = live(source, target, '--yes')
    expect([await run.exited, run.running.output()]).toEqual([
      1,
      expect.stringMatching(/can still write.*Not fully verified/s),
    ])
  })

  it.each([
    ['redis-6.2', true],
    ['redis-8.8', false],
  ])('without INFO at %s, doubts scripts: %s', async (kind, doubts) => {
    const [source, target] = await Promise.all([clusterOf(kind, 3), clusterOf('redis-8.8', 3)])
    await source.redis.set('b', 1)
    for (const node of source.nodes) await node.call('acl', 'setuser', 'blind', 'on', '>word', '~*', '+@all', '-info')
    const run = live(source, target, '--yes', '--from-user', 'blind', '--from-pass', 'word')
    const exitCode = await run.exited
    expect([exitCode, run.running.output().includes('whether clients run scripts')], run.running.output()).toEqual([
      Number(doubts),
      doubts,
    ])
  })

  it.each(['source', 'target'])(
    'uses no primary of the %s that was replaced while it was cut off from the bus',
    async (where) => {
      const [source, target] = await Promise.all([clusterOf('valkey-9', 3, 1), clusterOf('valkey-9', 3, 1)])
      const side = where === 'source' ? source : target
      const [old] = side.nodes
      for (const node of side.nodes) await node.call('config', 'set', 'cluster-node-timeout', 60_000)
      await source.redis.set('b', 'old')
      const run = live(source, target)
      await run.followed()
      const replica = await replicaOf(side, old)
      await old.call('debug', 'drop-cluster-packet-filter', -2)
      await replica.call('cluster', 'failover', 'takeover')
      await (where === 'source' ? replica : source.nodes[0]).call('set', 'b', 'new')
      const switched = run.switchOver()
      await until('it says so', () => run.running.output().includes('has been replaced'), 60_000)
      expect(await slotscope(['compare', source.address(0), target.address(0)])).toMatchObject({
        code: 1,
        stdout: expect.not.stringContaining('Equal.'),
      })
      await old.call('debug', 'drop-cluster-packet-filter', -1)
      expect([await switched, await target.redis.get('b')], run.running.output()).toEqual([0, 'new'])
    },
  )

  it('is refused if a replica cannot load what its primary takes', async () => {
    const kinds = ['redis-8.8', 'redis-8.8', 'redis-8.8', 'redis-8.6']
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf(kinds, 3, 0, 1)])
    const [primary, , , replica] = target.nodes
    await source.redis.set('b', 1)
    await replica.call('cluster', 'meet', '127.0.0.1', primary.port)
    await until('it is a replica', () =>
      replica.call('cluster', 'replicate', target.ids[0]).then(
        () => true,
        () => false,
      ),
    )
    for (const node of target.nodes)
      await until('all know each other', async () => {
        const lines = await node.text('cluster', 'nodes')
        return /^(?:.* connected.*\n){4}$/.test(lines) && lines.includes('slave')
      })
    expect((await importing(source, target, '--live')).stderr).toContain(`Replica ${target.address(3)} cannot load`)
  })

  it('is not verified if a replica lacks keys', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3, 1)])
    const replica = await replicaOf(target, target.nodes[0])
    await source.redis.set('b', 1)
    const run = live(source, target)
    await run.followed()
    await until('it has the key', async () => (await replica.call('dbsize')) === 1)
    await replica.call('config', 'set', 'replica-read-only', 'no')
    await replica.call('flushall')
    expect([await run.switchOver(), run.running.output()]).toEqual([
      1,
      expect.stringMatching(/would lose keys.*Not fully/s),
    ])
  })

  it('is not verified without INFO at the target', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    await source.redis.set('b', 1)
    for (const node of target.nodes) await node.call('acl', 'setuser', 'default', '-info')
    const run = live(source, target, '--yes')
    expect([await run.exited, run.running.output()]).toEqual([
      1,
      expect.stringMatching(/was emptied.*Not fully verified/s),
    ])
  })

  it('follows values whose copies have other dumps', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    const [node] = source.nodes
    for (let at = 0; at < 300; at++) await node.call('vadd', '{b}vectors', 'values', 3, at, at % 7, 1, `point ${at}`)
    await node.call('xadd', '{b}stream', '*', 'a', 1)
    await node.call('xcfgset', '{b}stream', 'idmp-duration', 2)
    await node.call('xadd', '{b}stream', 'idmp', 'producer', 'id', '*', 'a', 2)
    await node.call('set', 'b', 1)
    const run = live(source, target)
    await run.followed()
    await until(
      'the ids have expired',
      async () => /iids-tracked,0/.test(String(await target.nodes[0].call('xinfo', 'stream', '{b}stream'))),
      20_000,
    )
    await node.call('del', '{b}vectors', '{b}stream')
    expect([await run.switchOver(), await target.keyTotal()], run.running.output()).toEqual([0, 1])
  })

  it('leaves what a client has written at the target, and does not switch over', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    await writeKeys(source.redis, 30)
    const run = live(source, target)
    await run.followed()
    for (const key of ['key:1', 'key:2']) await target.redis.set(key, 'newer')
    await source.redis.set('key:1', 'other')
    await source.redis.del('key:2')
    expect([await run.switchOver(), run.running.output()]).toEqual([
      1,
      expect.stringContaining('1 key is not the same'),
    ])
    expect([await target.redis.get('key:1'), await target.redis.get('key:2')]).toEqual(['newer', 'newer'])
    expect(await source.redis.set('still', 1)).toBe('OK')
  })

  it('names a database that has got keys since the plan', async () => {
    const source = await clusterOf('valkey-9', 3, 0, 0, ['--cluster-databases', '4'])
    const run = live(source, await clusterOf('redis-8.8', 3))
    await run.followed()
    await source.nodes[0].call('eval', "redis.call('select', 3); redis.call('set', KEYS[1], 1)", 1, '{b}job')
    expect([await run.switchOver(), run.running.output()]).toEqual([0, expect.stringContaining('database 3 are not')])
  })

  it('with a pattern, waits until its keys are no longer written, and locks nothing', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    for (let at = 0; at < 50; at++) await source.redis.incr(`count:${at}`)
    const stopWriting = keepWriting(source, true)
    const run = live(source, target, '--match', 'count:*', '--yes')
    await until('it waits', () => run.running.output().includes('Waiting until its clients'), 60_000)
    await stopWriting()
    for (let at = 0; at < 30; at++) await source.redis.del(`count:${at}`).then(() => sleep(100))
    expect([await run.exited, run.running.output()]).toEqual([0, expect.stringContaining('still takes writes')])
    expect(await contentOf(target)).toEqual(
      new Map([...(await contentOf(source))].filter(([key]) => key.startsWith('count:'))),
    )
  })
})
