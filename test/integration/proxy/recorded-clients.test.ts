import { createCluster } from 'redis'
import { describe, expect, it } from 'vitest'
import { clusterClient } from '../../tools/support/cluster-client.ts'
import { isMissing, run } from '../../tools/support/program.ts'
import { startProxy } from '../../tools/support/running-proxy.ts'
import { isKindMissing, KIND_NAMES } from '../../tools/support/server-kinds.ts'
import { byTier, variants } from '../../tools/support/tier.ts'
import { TribCluster } from '../trib/trib-cluster.ts'
import { appendWith, appendWithPython, outcomeOf, untilAllGoOn } from './appenders.ts'
import { handOver, losePrimary, reshard } from './upheavals.ts'

const BENCHMARK_REQUESTS = byTier(10_000, 30_000)

describe.each(variants(['redis-server', 'valkey-9'], 'valkey-9'))(
  'cluster clients through a recording proxy',
  (kind) => {
    it.skipIf(
      isKindMissing(kind, 'recorded clients') ||
        ['redis-benchmark', '/usr/lib/python3/dist-packages/redis'].some((program) =>
          isMissing(program, 'recorded clients'),
        ),
    )(
      `lose nothing in a reshard and two failovers of ${KIND_NAMES[kind]}`,
      { timeout: 300_000 },
      async ({ onTestFinished }) => {
        const cluster = await TribCluster.start(kind, { primaries: 3, replicas: 1 })
        onTestFinished(() => cluster.stop())
        const proxy = await startProxy(['--trace', cluster.address(2)])
        onTestFinished(async () => void (await proxy.process.stop()))
        const ioredis = clusterClient([{ host: '127.0.0.1', port: proxy.port }], { slotsRefreshTimeout: 5000 }).on(
          'error',
          () => undefined,
        )
        const nodeRedis = await createCluster({
          rootNodes: [{ url: `redis://127.0.0.1:${proxy.port}` }],
          defaults: { disableOfflineQueue: true },
        })
          .on('error', () => undefined)
          .connect()
        onTestFinished(() => (ioredis.disconnect(), nodeRedis.destroy()))
        const appenders = [
          appendWith('ioredis', (list, value) => ioredis.rpush(list, value)),
          appendWith('node-redis', (list, value) => nodeRedis.rPush(list, value)),
          appendWithPython('redis-py', 'RedisCluster', proxy.port),
        ]
        onTestFinished(async () => void (await Promise.all(appenders.map(({ stop }) => stop()))))
        // It ends when a replica becomes a primary, also without a proxy. So it runs during the reshard, and again after each failover.
        const benchmark = async (requests: number): Promise<void> => {
          const { code, stdout, stderr } = await run(
            'redis-benchmark',
            ['--cluster', '-p', String(proxy.port), '-q', '-c', '9', '-n', String(requests), '-t', 'set', '-r', '1000'],
            { timeoutMs: 120_000 },
          )
          expect([code, stdout], stderr).toEqual([0, expect.stringContaining('requests per second')])
        }

        await untilAllGoOn(appenders, 200)
        await Promise.all([reshard(cluster), benchmark(BENCHMARK_REQUESTS)])
        await untilAllGoOn(appenders)
        await handOver(cluster, 1)
        await untilAllGoOn(appenders)
        await benchmark(1000)
        await losePrimary(cluster, 2)
        await untilAllGoOn(appenders, 200)
        await Promise.all(appenders.map(({ stop }) => stop()))

        const report = await proxy.stop()
        for (const appender of appenders) expect((await outcomeOf(appender, cluster)).lost, appender.name).toBe(0)
        // A client that had learnt a node's own address would have gone past the proxy.
        const commandsOf = (name: string): number =>
          report.libraries.find((library) => library.name.startsWith(name))!.counts.commands
        expect(commandsOf('ioredis')).toBeGreaterThanOrEqual(appenders[0]!.acknowledged())
        expect(commandsOf('node-redis')).toBeGreaterThanOrEqual(appenders[1]!.acknowledged())
        expect(report.totals.commands).toBeGreaterThanOrEqual(
          appenders.reduce((sum, { acknowledged }) => sum + acknowledged(), 0.9 * BENCHMARK_REQUESTS),
        )
        expect(proxy.process.output()).toMatch(
          /"command":"rpush ioredis:\d+ \d+".*"kind":"moved".*"reason":"moved".*"outcome":"reply"/,
        )
        process.stdout.write(
          `recording, ${KIND_NAMES[kind]}: ${JSON.stringify({ ...Object.fromEntries(appenders.map((each) => [each.name, [each.acknowledged(), each.errors().length]])), ...report.totals })}\n`,
        )
      },
    )
  },
)
