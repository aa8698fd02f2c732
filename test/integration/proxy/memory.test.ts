import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { slotscope } from '../../tools/support/program.ts'
import type { RunningProxy } from '../../tools/support/running-proxy.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { byTier } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { TribCluster } from '../trib/trib-cluster.ts'
import { clientAt, MODES, portFor, proxyFor } from './proxy-lab.ts'
import { CLOSED, LATE } from './raw-client.ts'

const MB = 1024 ** 2
const CLIENTS = 50
const VALUE = 'x'.repeat(MB)

/** The most that the process has had in memory. */
function peakMbOf({ process }: RunningProxy): number {
  return Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${process.child.pid}/status`, 'utf8'))![1]) / 1024
}

describe.skipIf(process.platform !== 'linux' || isKindMissing('redis-7.4', 'the memory of a proxy')).each(MODES)(
  'the memory of a proxy: %s',
  (mode) => {
    let cluster: TribCluster

    beforeAll(
      async () =>
        void (cluster = await TribCluster.start('redis-7.4', {
          primaries: 3,
          extra: ['--cluster-node-timeout', '60000', '--client-output-buffer-limit', 'pubsub', '4mb', '0', '0'],
        })),
    )
    afterAll(() => cluster?.stop())

    async function start(...args: string[]): Promise<{ proxy: RunningProxy; port: number }> {
      const proxy = await proxyFor(mode, [...args, cluster.address(0)])
      return { proxy, port: portFor(proxy, cluster.nodes[0]!) }
    }

    it('stays within its budget beside stalled subscribers and growing transactions, and serves the others', async () => {
      const { proxy, port } = await start()
      const idleMb = peakMbOf(proxy)
      const [stalled, queueing] = [1, 2].map(() => Array.from({ length: CLIENTS }, () => clientAt(port)))
      const [other, listener] = [clientAt(port), clientAt(port)]
      await Promise.all([
        listener.ask('SUBSCRIBE small'),
        ...stalled!.map((client) => client.ask('SUBSCRIBE large')),
        ...queueing!.map((client) => client.ask('MULTI')),
      ])
      for (const { socket } of stalled!) socket.pause()
      let isOver = false
      const publish = async (): Promise<void> => {
        for (let count = 0; count < 16; count++) await cluster.nodes[0]!.call('publish', 'large', VALUE)
      }
      const load = Promise.all([publish(), ...queueing!.map((client) => client.flood(['SET', 'b', VALUE], 8))]).finally(
        () => (isOver = true),
      )
      let rounds = 0
      while (!isOver) {
        expect(await other.say('INCR {b}served', 'PUBLISH small x')).toEqual([`:${++rounds}`, ':1'])
        expect(await listener.read(1)).toEqual([expect.stringContaining('small')])
      }
      await load
      await Promise.all(queueing!.map((client) => client.read(8)))
      const grownMb = peakMbOf(proxy) - idleMb
      process.stdout.write(
        `memory, ${mode}: ${JSON.stringify({ idleMb, grownMb, rounds, disconnected: queueing!.filter(({ isClosed }) => isClosed).length })}\n`,
      )
      expect(grownMb).toBeLessThan(256)
      stalled![0]!.socket.resume()
      await until('a stalled subscriber that has missed messages is disconnected', () => stalled![0]!.isClosed)
      if (mode === 'single')
        await until('the shell has the reason', () =>
          proxy.process.output().includes('a node has dropped its subscriptions'),
        )
      if (mode === 'single')
        await until('the shell names a client that held much memory', () =>
          /Disconnected 127.0.0.1:\d+: it held much memory while all clients together needed more than 256 MB/.test(
            proxy.process.output(),
          ),
        )
    })

    it('keeps no whole keys for its report', async () => {
      const { proxy, port } = await start('--max-memory-mb', '64')
      const [idleMb, client] = [peakMbOf(proxy), clientAt(port)]
      for (let at = 0; at < byTier(1000, 2000); at++) await client.ask(['GET', `${at}:${'k'.repeat(100_000)}`])
      expect(peakMbOf(proxy) - idleMb).toBeLessThan(64)
    })

    it.runIf(mode === 'single')(
      'stays within a small budget with long split commands, and with large replies from several nodes',
      async () => {
        const { proxy, port } = await start('--max-memory-mb', '64')
        const idleMb = peakMbOf(proxy)
        const keys = Array.from({ length: 10_000 }, (_, at) => `key:${at}`)
        const client = clientAt(port)
        expect(await client.ask(['MSET', ...keys.flatMap((key) => [key, key])])).toBe('+OK')
        const replies = await Promise.all(Array.from({ length: 10 }, () => clientAt(port).ask(['MGET', ...keys])))
        expect(replies.map((reply) => reply.split('\r\n').filter((line) => line.startsWith('key:')))).toEqual(
          Array(10).fill(keys),
        )
        expect(await client.ask(['DEL', ...keys, 'key:0'])).toBe(':10000')
        await client.say(...['a', 'b', 'c'].map((key) => ['SET', key, 'x'.repeat(100_000)]))
        await cluster.nodes[2]!.call('client', 'pause', 1000)
        expect(
          new Set(
            (await client.say(...Array.from({ length: 600 }, (_, at) => `GET ${'abc'[at % 3]}`))).map(
              ({ length }) => length,
            ),
          ),
        ).toEqual(new Set([100_009]))
        expect(peakMbOf(proxy) - idleMb).toBeLessThan(64)
      },
    )

    it('disconnects a client that needs more than its own limit, and tells it why', async () => {
      const { proxy, port } = await start('--max-client-memory-mb', '8')
      const reason = expect.stringMatching(
        /^-ERR The proxy has closed this connection: it needed more than the 8 MB that one client may use/,
      )
      await cluster.nodes[0]!.call('setrange', '{b}huge', 5 * MB, 'x')
      expect(await clientAt(port).say(['SET', 'b', 'x'.repeat(5 * MB)], 'PING')).toEqual([reason, CLOSED])
      expect(await clientAt(port).say('GET {b}huge', 'PING')).toEqual([reason, CLOSED])
      expect((await proxy.stop()).findings).toMatchObject([{ code: 'disconnected', count: 2 }])
    })

    it('carries more than its limit for clients that keep reading, or read late', async () => {
      const { port } = await start('--max-client-memory-mb', '32')
      const [writer, late, piping] = [clientAt(port), clientAt(port), clientAt(port)]
      await writer.flood(['SET', 'b', VALUE], 40)
      expect(new Set(await writer.read(40))).toEqual(new Set(['+OK']))
      late.socket.pause()
      late.write(...Array.from({ length: 40 }, () => 'GET b'))
      expect(await late.read(1, 1000)).toEqual([LATE])
      late.socket.resume()
      expect(new Set((await late.read(40)).map(({ length }) => length))).toEqual(new Set([MB + 10]))
      // It reads nothing until it has written all, and its replies don't fit into the system's buffers.
      piping.socket.pause()
      piping.write(...Array.from({ length: 7 }, () => 'GET b'))
      await piping.flood(['SET', '{b}2', VALUE], 30)
      piping.socket.resume()
      expect((await piping.read(37)).at(-1)).toBe('+OK')
      // The same with small requests, whose replies are more than its limit.
      piping.socket.pause()
      await piping.flood(['GETRANGE', 'b', '0', '1000'], 30_000)
      piping.socket.resume()
      expect((await piping.read(30_000)).at(-1)).toHaveLength(1008)
    })
  },
)

it.each([
  [['--max-memory-mb', '1'], 'from 32 to'],
  [['--max-client-memory-mb', '300'], 'more than the 256'],
])('a proxy refuses %j', async (args, words) => {
  expect(await slotscope(['proxy', '--port', '0', ...args, '127.0.0.1:1'])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(words),
  })
})
