import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { SentinelNote, TopologyChange } from '../../../../src-main/topology/topology-change.ts'
import { TopologyWatch } from '../../../../src-main/topology/topology-watch.ts'
import type { Topology, TopologyNode } from '../../../../src-main/topology/topology.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode, stopNodes, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { startSentinels, type TestSentinel } from '../../../tools/support/sentinel.ts'
import { isKindMissing, KIND_NAMES, type ServerKind } from '../../../tools/support/server-kinds.ts'
import { variants } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'

const KINDS = variants<ServerKind>(['redis-server', 'valkey-9', 'slotscope'], 'valkey-9')
/** On a busy machine, a server may be silent for a second although it is well. */
const DOWN_AFTER_MS = 3000
const watches: TopologyWatch[] = []

async function watch(port: number, password?: string): Promise<TopologyWatch> {
  const started = new TopologyWatch({
    seed: { host: '127.0.0.1', port },
    credentials: password === undefined ? undefined : { password },
    allowStandalone: true,
    busyMs: 100,
    calmMs: 200,
  })
  watches.push(started)
  await started.start()
  return started
}
afterEach(() => {
  for (const started of watches.splice(0)) started.stop()
})

const nodeAt = (topology: Topology | undefined, port: number): TopologyNode | undefined =>
  topology?.nodes.find((node) => node.port === port)
const changesIn = (seen: TopologyWatch): TopologyChange[] =>
  seen.history.since().entries.flatMap(({ changes }) => changes)
const eventsIn = (seen: TopologyWatch): SentinelNote[] => changesIn(seen).filter((change) => change.kind === 'sentinel')

/**
 * A common setup: a primary with a password, and replicas that know it and don't serve old data. One of them copies another.
 * Fills `nodes`, so that those that did start can be stopped.
 */
async function startChain(kind: ServerKind, nodes: TestNode[]): Promise<void> {
  const ports = await freePorts(4)
  const settings = (source: number | undefined): string[] => [
    '--save',
    '',
    '--repl-diskless-sync-delay',
    '0',
    '--repl-backlog-size',
    '16384',
    ...(source === undefined ? [] : ['--replicaof', `127.0.0.1 ${source}`]),
  ]
  const sources = [undefined, ports[0], ports[0], ports[1]]
  await Promise.all(
    sources.map(async (source, index) => (nodes[index] = await startNode(kind, ports[index]!, settings(source)))),
  )
  for (const node of nodes.slice(1))
    await until(
      'it follows',
      async () => (await node.text('info', 'replication')).includes('master_link_status:up'),
      30_000,
    )
  for (const node of nodes)
    await node.call('config', 'set', 'replica-serve-stale-data', 'no', 'masterauth', 'secret', 'requirepass', 'secret')
}

describe.each(KINDS)('servers without cluster mode: %s', (kind) => {
  describe.skipIf(isKindMissing(kind, `replication and sentinels of ${KIND_NAMES[kind]}`))(
    'of a primary with replicas and sentinels',
    () => {
      const nodes: TestNode[] = []
      let sentinels: TestSentinel[] = []
      const port = (index: number): number => nodes[index]!.port

      beforeAll(async () => {
        await startChain(kind, nodes)
      }, 60_000)
      afterAll(async () => {
        await Promise.all(sentinels.map((sentinel) => sentinel.stop()))
        await stopNodes(nodes)
      })

      it.each([0, 1, 2, 3])('all are found from any of them (%d), and who copies whom', async (index) => {
        const seen = await watch(port(index), 'secret')
        await until('all are seen', () => seen.topology?.nodes.length === 4)
        const { topology } = seen
        expect(topology).toMatchObject({
          kind: 'replication',
          state: 'ok',
          viewOf: `127.0.0.1:${port(index)}`,
          sentinelGroups: undefined,
        })
        const sources = nodes.map(
          (node) => topology!.nodes.find(({ nodeId }) => nodeId === nodeAt(topology, node.port)?.primaryId)?.port,
        )
        expect(sources).toEqual([undefined, port(0), port(0), port(1)])
        expect(topology!.shards).toMatchObject([
          { letter: 'A', primaryId: nodeAt(topology, port(0))!.nodeId, replicaIds: { length: 3 } },
        ])
      })

      it('offsets, backlog and links are told as they run', async () => {
        const seen = await watch(port(3), 'secret')
        const before = nodeAt(seen.topology, port(0))!.replication!
        expect(before.backlog).toMatchObject({ sizeBytes: 16384 })
        await nodes[0]!.call('set', 'key:test:1', 'x'.repeat(1000))
        await until(
          'the leaf of the chain has it, too',
          () => (nodeAt(seen.topology, port(3))?.replication?.offset ?? 0) >= before.offset + 1000,
        )
        expect(nodeAt(seen.topology, port(3))?.replication?.link).toMatchObject({
          state: 'connected',
          isReadOnly: true,
          next: undefined,
        })
      })

      it('a replica that returns soon gets what it missed, and one that returns late gets everything anew', async () => {
        const seen = await watch(port(0), 'secret')
        const replica = nodes[2]!
        const cut = async (): Promise<void> => {
          await replica.call('config', 'set', 'masterauth', 'wrong')
          await nodes[0]!.call('client', 'kill', 'type', 'replica')
          await until(
            'the page knows',
            () => nodeAt(seen.topology, replica.port)?.replication?.link?.state === 'connect',
          )
        }
        const heal = (): Promise<unknown> => replica.call('config', 'set', 'masterauth', 'secret')
        const nextOf = () => nodeAt(seen.topology, replica.port)?.replication?.link?.next
        await cut()
        expect(nodeAt(seen.topology, replica.port)).toMatchObject({
          role: 'replica',
          health: 'ok',
          trouble: { kind: 'link-down' },
        })
        expect(nextOf()).toMatchObject({ how: 'partial', why: 'backlog' })
        await heal()
        const resyncs = () =>
          changesIn(seen).filter(
            (change) => change.kind === 'resynced' && change.replica?.address === `127.0.0.1:${replica.port}`,
          )
        await until('it is back', () => resyncs().length === 1)
        expect(resyncs()).toMatchObject([{ how: 'partial', why: 'backlog' }])
        await cut()
        // Servers cut their backlog by whole blocks, so it may hold a little more than its size.
        for (let i = 0; i < 100; i++) await nodes[0]!.call('set', `key:test:${i}`, 'y'.repeat(1000))
        await until('the backlog has moved on', () => nextOf()?.why === 'overrun')
        expect(nextOf()!.missedBytes).toBeGreaterThan(16384)
        await heal()
        await until('it is back again', () => resyncs().length === 2)
        expect(resyncs()[1]).toMatchObject({ how: 'full', why: 'overrun' })
        expect(changesIn(seen).map((change) => change.kind)).toEqual(expect.arrayContaining(['unlinked', 'linked']))
      }, 60_000)

      it('its sentinels are found from a replica, and the steps of a failover are recorded', async () => {
        sentinels = await startSentinels(port(0), {
          kind,
          downAfterMs: DOWN_AFTER_MS,
          more: ['auth-pass mymaster secret'],
        })
        const fromReplica = await watch(port(2), 'secret')
        // The sentinels need no password, unlike the servers that they watch.
        const fromSentinel = await watch(sentinels[1]!.port, 'secret')
        await until(
          'the sentinels have introduced themselves',
          () => fromReplica.topology?.sentinelGroups?.[0]?.sentinels.length === 3,
        )
        for (const { topology } of [fromReplica, fromSentinel]) {
          expect(topology!.nodes.map((node) => node.port)).toEqual(
            nodes.map((node) => node.port).toSorted((a, b) => a - b),
          )
          expect(topology!.sentinelGroups).toMatchObject([
            { name: 'mymaster', quorum: 2, downAfterMs: DOWN_AFTER_MS, primaryId: nodeAt(topology, port(0))!.nodeId },
          ])
        }
        for (const seen of [fromReplica, fromSentinel])
          await until('all sentinels are content', () =>
            seen.topology?.sentinelGroups?.[0]?.sentinels.every(
              ({ opinion }) => opinion?.isSuspected === false && opinion.othersKnown === 2,
            ),
          )
        expect([fromReplica.topology!.kind, fromSentinel.topology!.kind]).toEqual(['replication', 'sentinel'])
        await until('all sentinels are listened to', async () =>
          (await Promise.all(sentinels.map((one) => listenersOf(one.port)))).every((count) => count >= 2),
        )
        await nodes[0]!.call('client', 'pause', 4 * DOWN_AFTER_MS, 'all')
        for (const seen of [fromReplica, fromSentinel]) {
          const switched = await until(
            'all sentinels tell the new primary',
            () => {
              const events = eventsIn(seen).filter(({ event }) => event.name === '+switch-master')
              return events.length === 3 && events[0]
            },
            60_000,
          )
          const names = eventsIn(seen).map(({ event }) => event.name)
          expect(names).toEqual(
            expect.arrayContaining([
              '+sdown',
              '+odown',
              '+vote-for-leader',
              '+elected-leader',
              '+selected-slave',
              '+promoted-slave',
              '+switch-master',
            ]),
          )
          expect(switched.event).toMatchObject({
            group: 'mymaster',
            about: { role: 'primary', address: `127.0.0.1:${port(0)}` },
          })
          await until(
            'the old primary is a replica',
            () => nodeAt(seen.topology, port(0))?.role === 'replica' && nodeAt(seen.topology, port(0))?.health === 'ok',
            60_000,
          )
          expect(seen.topology!.shards).toMatchObject([{ letter: 'A' }])
        }
      }, 180_000)
    },
  )
})

/** How many clients subscribe to a sentinel's events. */
async function listenersOf(port: number): Promise<number> {
  const node = new (await import('ioredis')).Redis({ port, host: '127.0.0.1', enableReadyCheck: false })
  const list = String(await node.call('client', 'list'))
  node.disconnect()
  return list.split('\n').filter((line) => line.includes(' psub=1 ')).length
}
