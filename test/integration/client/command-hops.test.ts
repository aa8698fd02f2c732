import { afterEach, describe, expect, it } from 'vitest'
import { ClusterClient, type ClusterClientOptions } from '../../../src-main/client/router/cluster-client.ts'
import type { HopReply } from '../../../src-main/client/router/hop-trace.ts'
import { memoryCluster, moved } from '../../unit/client/memory-cluster.ts'
import { nodeAt, type MemoryNodes } from '../../unit/client/memory-nodes.ts'
import { withoutWaiting } from '../../unit/client/no-waiting.ts'
import { PEOPLE_NAMES } from './people-names.ts'

withoutWaiting()
const clients: ClusterClient[] = []
afterEach(() => clients.splice(0).forEach((client) => client.close()))

async function client(
  nodes: MemoryNodes,
  mode: ClusterClientOptions['mode'],
  options: Partial<ClusterClientOptions> = {},
): Promise<ClusterClient> {
  const made = new ClusterClient({ seed: nodeAt(1), path: nodes.path(), mode, ...options })
  clients.push(made)
  await made.connect()
  return made
}

describe('what a trace tells of an answer', () => {
  const long = `ERR ${'x'.repeat(1996)}`

  it.each<[string, HopReply]>([
    [
      'WRONGTYPE Operation against a key',
      { kind: 'error', code: 'WRONGTYPE', message: 'WRONGTYPE Operation against a key' },
    ],
    ['no such thing', { kind: 'error', code: 'ERR', message: 'no such thing' }],
    [`${'A'.repeat(40)} x`, { kind: 'error', code: 'A'.repeat(32), message: `${'A'.repeat(40)} x` }],
    ['CROSSSLOT Keys differ', { kind: 'crossslot', message: 'CROSSSLOT Keys differ' }],
    [long, { kind: 'error', code: 'ERR', message: long }],
    [`${long}y`, { kind: 'error', code: 'ERR', message: `${long}…` }],
  ])('is its kind and its first 2000 letters (%#)', async (error, reply) => {
    const { trace } = await (
      await client(
        memoryCluster(([name]) => (name === 'PING' ? { error } : undefined)),
        'direct',
      )
    ).sendTraced(['PING'])
    expect([trace.hops[0]!.reply, trace.outcome]).toEqual([reply, reply.kind])
  })

  it('has the first 100 keys, and all of them where there are fewer', async () => {
    const follow = await client(
      memoryCluster(() => undefined),
      'follow',
    )
    const keysOf = async (names: readonly string[]): Promise<readonly string[]> =>
      (await follow.sendTraced(['MGET', ...names])).trace.keys
    expect(await keysOf(Array.from({ length: 120 }, (_, i) => `{a}${i}`))).toEqual(
      Array.from({ length: 100 }, (_, i) => `{a}${i}`),
    )
    expect(await keysOf(PEOPLE_NAMES)).toHaveLength(PEOPLE_NAMES.length)
  })

  it('has the slot that the server named where no key was known', async () => {
    const nodes = memoryCluster(([name, second], port) =>
      second === 'GETKEYS' ? { error: 'ERR no' } : name === 'EVAL' && port === 1 ? moved(77, 2) : undefined,
    )
    expect((await (await client(nodes, 'follow')).sendTraced(['EVAL', 'x', '0'])).trace).toMatchObject({
      slot: 77,
      keys: [],
      slotTableChange: { slot: 77, after: nodeAt(2) },
    })
  })

  it('has when each node was asked and how long it took, also where none answers', async () => {
    const nodes = memoryCluster()
    const follow = await client(nodes, 'follow')
    const [sinceMs, since] = [Date.now(), performance.now()]
    await follow.sendTraced(['GET', 'a'])
    nodes.down.add(2)
    await expect(follow.sendTraced(['GET', 'key:test:2'])).rejects.toMatchObject({
      reason: 'unreachable',
      address: nodeAt(2),
    })
    const [untilMs, most] = [Date.now(), performance.now() - since]
    for (const { startedAtMs, durationMs, hops } of follow.traceLog.newest(2)) {
      expect(hops).toHaveLength(2)
      for (const [atMs, tookMs] of [
        [startedAtMs, durationMs],
        ...hops.map((hop) => [hop.sentAtMs, hop.durationMs]),
      ] as [number, number][]) {
        expect([atMs >= sinceMs, atMs <= untilMs, tookMs >= 0, tookMs <= most]).toEqual([true, true, true, true])
      }
    }
    expect(follow.traceLog.newest(1)[0]!.hops[1]!.reply).toEqual({ kind: 'unreachable', message: 'Connection refused' })
  })
})

describe('a redirect', () => {
  it('is told to whoever wants to hear of it, and hops to whoever wants to hear of them', async () => {
    const follow = await client(memoryCluster(), 'follow')
    const told: number[] = []
    expect(await follow.send(['GET', 'a'], { onHop: ({ node }) => told.push(node.port) })).toEqual({
      type: 'bulk',
      bytes: '3',
    })
    expect(await follow.send(['GET', 'b'], { onRedirect: ({ slot }) => told.push(slot) })).toEqual({
      type: 'bulk',
      bytes: '1',
    })
    expect(told).toEqual([1, 3, 3300])
  })
})
