import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { smallKeys, writeRouted } from '../../../tools/support/routed-writer.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { byTier } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import type { TribCluster } from '../../trib/trib-cluster.ts'
import { cluster, compared } from './compare-lab.ts'
import { planted } from './planted.ts'

const KEY_COUNT = byTier(20_000, 1_000_000)
const LONG = { timeout: 900_000 }
const isSkipped = (['redis-8.8', 'valkey-9'] as const).some((kind) => isKindMissing(kind, 'comparing clusters'))

async function filledPair(keyCount: number, replicas = 0): Promise<[TribCluster, TribCluster]> {
  const pair = await Promise.all([cluster('redis-8.8', 3, replicas), cluster('valkey-9', byTier(3, 5))])
  const expiresAtMs = Date.now() + 86_400_000
  for (const { nodes } of pair) await writeRouted(nodes[0], smallKeys(keyCount, expiresAtMs))
  return pair
}

/** Writes every type to the source, and the same to the target a little later. @returns what stops it, and gives the number of commands */
function writeToBoth(pair: readonly TribCluster[], lagMs: number): () => Promise<number> {
  const [source, target] = pair.map((each) => each.client())
  let [isOver, count] = [false, 0]
  const commandsOf = (at: number): (string | number)[][] => [
    ['INCR', 'hot'],
    ['SET', `user:${(at * 70) % KEY_COUNT}`, at],
    ['SET', `fresh:${at}`, at, 'PX', 5000],
    ['DEL', `fresh:${at - 20}`],
    ['RPUSH', `queue:${at % 7}`, at],
    ['HINCRBY', `counts:${at % 50}`, `f${at % 3}`, 1],
    ['SADD', `tags:${at % 20}`, at],
    ['ZINCRBY', 'ranking', 0.1, `m${at % 300}`],
    ['XADD', `events:${at % 5}`, 'MAXLEN', 50, `${at + 1}-0`, 'n', at],
  ]
  const send = (client, at: number) => Promise.all(commandsOf(at).map((words) => client.call(...words)))
  const writing = (async () => {
    let copied: Promise<unknown> = Promise.resolve()
    for (let at = 0; !isOver; at++, await sleep(5)) {
      count += (await send(source, at)).length
      const due = sleep(lagMs)
      copied = copied.then(() => due).then(() => send(target, at))
    }
    await copied
  })()
  const stop = async (): Promise<number> => {
    isOver = true
    await writing
    return count
  }
  onTestFinished(async () => {
    await stop()
    for (const client of [source, target]) client.disconnect()
  })
  return stop
}

describe.skipIf(isSkipped)('compare of a cluster of Redis 8.8 and one of Valkey 9.1', () => {
  it(`finds each of 100 planted differences among ${KEY_COUNT} keys, and nothing else`, LONG, async () => {
    const [source, target] = await filledPair(KEY_COUNT)
    const plan = planted(10)
    await writeRouted(source.nodes[0], plan.both)
    await writeRouted(target.nodes[0], plan.both)
    const before = await compared(source.nodes[0], target.nodes[1])
    expect([before.code, before.listed, before.result.equalKeyCount]).toEqual([0, [], KEY_COUNT + 90])
    await writeRouted(target.nodes[0], plan.target)
    const { code, listed, result } = await compared(source.nodes[0], target.nodes[1])
    expect([code, listed, result.equalKeyCount, result.verdict]).toEqual([1, plan.listed, KEY_COUNT, 'different'])
  })

  it('reports no difference while both are written, but one that was planted among the writes', LONG, async () => {
    const pair = await filledPair(KEY_COUNT)
    const [source, target] = [pair[0].nodes[0], pair[1].nodes[0]]
    const stop = writeToBoth(pair, 100)
    const lasting = ({ listed }): string[] => listed.filter((line) => !line.startsWith('changing '))
    const busy = await compared(source, target, '--lag', '3')
    expect([busy.code, lasting(busy), busy.result.gaps]).toEqual([0, [], []])
    await writeRouted(target, [['SET', 'user:1', 'wrong']])
    expect(lasting(await compared(source, target, '--lag', '3'))).toEqual(['value user:1'])
    expect(await stop()).toBeGreaterThan(500)
    expect((await compared(source, target, '--lag', '3')).listed).toEqual(['value user:1'])
  })

  it('follows a failover', LONG, async () => {
    const [source, target] = await filledPair(20_000, 1)
    const replica = source.nodes.at(-1)
    for (const node of source.nodes.slice(0, 3)) await node.call('wait', 1, 20_000)
    await source.nodes[0].call('config', 'resetstat')
    const comparing = compared(source.nodes[0], target.nodes[0], '--speed', 'normal')
    await until('it reads', async () => (await source.nodes[0].text('info', 'commandstats')).includes('cmdstat_dump'))
    await replica.call('cluster', 'failover')
    const { code, listed, result } = await comparing
    expect([code, listed, result.equalKeyCount]).toEqual([0, [], 20_000])
  })

  it('does not call a cluster equal whose shard is down, and wants each library on each primary', LONG, async () => {
    const [source, target] = await filledPair(30)
    const library = "#!lua name=lib\nredis.register_function('f', function() return 1 end)"
    for (const node of [...source.nodes, ...target.nodes.slice(1)]) await node.call('function', 'load', library)
    expect((await compared(source.nodes[0], target.nodes[0])).lines).toEqual([
      { of: 'library', name: 'lib', kind: 'missing', detail: `not on ${target.address(0)}` },
    ])
    await target.nodes[2].crash()
    const { code, result } = await compared(source.nodes[0], target.nodes[0], '--no-functions')
    expect([code, result.verdict, result.gaps.join()]).toEqual([
      1,
      'incomplete',
      expect.stringContaining('did not finish'),
    ])
  })
})
