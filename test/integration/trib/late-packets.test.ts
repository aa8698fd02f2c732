import { setTimeout as delay } from 'node:timers/promises'
import type { Cluster } from 'ioredis'
import { afterEach, describe, expect } from 'vitest'
import { REAL_KINDS, type ServerKind } from '../../tools/support/server-kinds.ts'
import { SlowBus } from '../../tools/support/slow-bus.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { itOn } from './on-kinds.ts'
import { wrongSamples, writeSamples } from './sample-data.ts'
import { TAGS } from './slot-worker.ts'
import { TribCluster } from './trib-cluster.ts'

const KINDS: readonly ServerKind[] = [...REAL_KINDS, 'slotscope']
const KEYS = Array.from({ length: 200 }, (_, i) => `{${TAGS[i % TAGS.length]!}}:${i}`)
/** Links that stand still for some seconds must not be dropped with their packets. */
const PATIENT = ['--cluster-node-timeout', '60000']
/** Less than trib waits for an answer to a ping, and for a node to hear of a new owner. */
const LATE_MS = 1000
const IMPORTING = /\[3-<-/

let cluster: TribCluster
let client: Cluster
/** Before the first node. */
let bus: SlowBus

async function start(kind: ServerKind): Promise<void> {
  cluster = await TribCluster.start(kind, { primaries: 3, extra: PATIENT })
  client = cluster.client()
  const [first, ...others] = cluster.nodes
  bus = await SlowBus.start(first!.port + 10_000)
  await first!.call('config', 'set', 'cluster-announce-bus-port', bus.port)
  for (const node of others) await first!.call('cluster', 'meet', '127.0.0.1', node.port)
  const connected = new RegExp(`@${bus.port}\\b.* connected`)
  for (const node of others)
    await until(
      'the link leads through the slow bus',
      async () => connected.test(await node.text('cluster', 'nodes')),
      30_000,
    )
  await writeSamples(client, KEYS)
}

afterEach(async () => {
  client.disconnect()
  await cluster.stop()
  await bus.close()
})

/** Takes its time, so that the test can act while the slots are open. */
async function reshard(from: number, to: number, seconds = 2): Promise<void> {
  const { code, stdout, stderr } = await cluster.trib(
    'reshard',
    '--from',
    cluster.ids[from]!,
    '--to',
    cluster.ids[to]!,
    '--slots',
    String(TAGS.length),
    '--migration',
    'keys',
    '--throttle',
    String(KEYS.length / seconds),
    '--yes',
    cluster.address(2),
  )
  expect(code, stdout + stderr).toBe(0)
}

async function says(index: number, words: RegExp): Promise<boolean> {
  return words.test(await cluster.nodes[index]!.text('cluster', 'nodes'))
}

/** Begins a move. Once its slots are open, the second node's packets to the first are kept back. */
async function beginUnheard(from: number, to: number, seconds?: number): Promise<{ readonly ended: Promise<void> }> {
  const ended = reshard(from, to, seconds)
  await Promise.race([ended, until('the slots are open', () => says(to, IMPORTING), 60_000)])
  bus.hold(cluster.ids[1]!)
  return { ended }
}

async function expectAllAtFirst(): Promise<void> {
  // Nothing shows when the node has read the last late packet.
  await delay(300)
  expect([await cluster.nodes[0]!.text('dbsize'), await cluster.keyTotal()]).toEqual([String(KEYS.length), KEYS.length])
  expect(await wrongSamples(client, KEYS)).toEqual([])
}

describe('slots that move there and back keep their keys', () => {
  // On Redis 7.0, trib can't make packets harmless that are this late (SERVERS.md).
  const newer = KINDS.filter((kind) => kind !== 'redis-server')

  itOn(
    variants(newer, 'redis-8', 'valkey-9', 'slotscope'),
    'on %s, when the packets of the first move arrive during the second',
    async (kind) => {
      await start(kind)
      await (
        await beginUnheard(0, 1)
      ).ended
      const back = reshard(1, 0)
      await until(
        'the slots are open, or trib waits for the packets',
        async () => (await says(0, IMPORTING)) || (await cluster.nodes[0]!.text('pubsub', 'channels')) !== '',
        60_000,
      )
      bus.release()
      await back
      await expectAllAtFirst()
    },
  )

  itOn(
    variants(KINDS, 'redis-server', 'valkey-8'),
    'on %s, when the packets of each move arrive after it',
    async (kind) => {
      await start(kind)
      const there = await beginUnheard(0, 1)
      await until('all keys have moved', async () => (await cluster.nodes[0]!.text('dbsize')) === '0', 60_000)
      await delay(LATE_MS)
      bus.release()
      await there.ended
      // Long enough for a ping in which the old owner still claims the slots.
      await (
        await beginUnheard(1, 0, 5)
      ).ended
      bus.release()
      await expectAllAtFirst()
    },
  )
})
