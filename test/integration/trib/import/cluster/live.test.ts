import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { isKindMissing } from '../../../../tools/support/server-kinds.ts'
import { until } from '../../../../tools/support/until.ts'
import { writeKeys } from '../../trib-cluster.ts'
import { clusterOf, contentOf, inBackground, type Side, unfinishedOf, writesAt } from './lab.ts'

const isMissing = ['redis-6.2', 'redis-8.8', 'valkey-9'].some((kind) => isKindMissing(kind, 'an import from a cluster'))

/** Writes until it is stopped, whatever is refused. */
function keepWriting({ redis }: Side, hasFieldExpiries: boolean): () => Promise<void> {
  let isWanted = true
  const writing = (async () => {
    for (let turn = 0; isWanted; await sleep(10))
      await Promise.allSettled(writesAt(turn++, hasFieldExpiries).map((words) => redis.call(...words)))
  })()
  const stop = () => ((isWanted = false), writing)
  onTestFinished(() => void stop())
  return stop
}

async function loseFirstPrimary({ nodes }: Side): Promise<void> {
  await until('it has a replica', async () => (await nodes[0].text('info', 'replication')).includes('state=online'))
  const port = Number(/slave0:.*port=(\d+)/.exec(await nodes[0].text('info', 'replication'))[1])
  await nodes[0].crash()
  const replica = nodes.find((node) => node.port === port)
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
      0,
      expect.stringMatching(/can still write.*Not fully verified/s),
    ])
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
