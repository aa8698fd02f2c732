import { Queue, Worker } from 'bullmq'
import { Redis } from 'ioredis'
import { describe, expect, it } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { isMissing } from '../../tools/support/program.ts'
import { startProxy } from '../../tools/support/running-proxy.ts'
import { isKindMissing, KIND_NAMES } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { TribCluster } from '../trib/trib-cluster.ts'
import { appendWith, appendWithPython, appendWithRedisCli, outcomeOf, untilAllGoOn } from './appenders.ts'
import { handOver, losePrimary, reshard } from './upheavals.ts'

/** Its slot moves to the second primary, which then hands over. */
const MOVING_TAG = '{3560}'
/** Its slot is on the primary that is lost. */
const STAYING_TAG = '{a}'

/** A queue with a worker. Each job has an id, so one that is added twice is there once. */
function bullmq(tag: string, port: number) {
  const connection = new Redis({ port, maxRetriesPerRequest: null })
  const queue = new Queue(tag, { connection })
  const done = new Set<string>()
  const worker = new Worker(tag, async ({ id }) => void done.add(id!), {
    connection,
    concurrency: 8,
    stalledInterval: 2000,
    lockDuration: 5000,
    maxStalledCount: 10,
    runRetryDelay: 500,
  }).on('error', () => undefined)
  const appender = appendWith(`BullMQ ${tag}`, (_, value) => queue.add('job', {}, { jobId: `job-${value}` }))
  return { appender, done, close: async () => (await worker.close(true), connection.disconnect()) }
}

describe.each(variants(['redis-server', 'valkey-9'], 'redis-server'))(
  'clients that know no clusters, through a single endpoint',
  (kind) => {
    it.skipIf(
      isKindMissing(kind, 'plain clients') ||
        ['redis-cli', '/usr/lib/python3/dist-packages/redis'].some((program) => isMissing(program, 'plain clients')),
    )(
      `lose nothing in a reshard and two failovers of ${KIND_NAMES[kind]}`,
      { timeout: 300_000 },
      async ({ onTestFinished }) => {
        expect([keySlot(MOVING_TAG), keySlot(STAYING_TAG)]).toEqual([0, 15495])
        const cluster = await TribCluster.start(kind, { primaries: 3, replicas: 1 })
        onTestFinished(() => cluster.stop())
        const proxy = await startProxy(['--single', cluster.address(2)])
        onTestFinished(async () => void (await proxy.process.stop()))
        const [piped, listener] = [new Redis({ port: proxy.port }), new Redis({ port: proxy.port })]
        const heard = new Set<string>()
        await listener
          .on('smessage', (channel, text) => heard.add(`${channel} ${text}`))
          .on('message', (channel, text) => heard.add(`${channel} ${text}`))
          .subscribe('news')
        await listener.ssubscribe(MOVING_TAG, STAYING_TAG)
        const disorder: string[] = []
        // A pipeline whose commands depend on each other, on a slot that moves.
        const inOrder = appendWith('pipeline', async (_, value) => {
          const [a, b] = [`${MOVING_TAG}:a`, `${MOVING_TAG}:b`]
          const replies = await Promise.all([
            piped.set(a, value),
            piped.set(b, value),
            piped.mget(a, b),
            piped.set(a, 'later'),
            piped.get(a),
          ])
          if (replies.join() !== `OK,OK,${value},${value},OK,later`) disorder.push(replies.join())
        })
        const lists = [appendWithRedisCli('redis-cli', proxy.port), appendWithPython('redis-py', 'Redis', proxy.port)]
        const queues = [bullmq(MOVING_TAG, proxy.port), bullmq(STAYING_TAG, proxy.port)]
        const all = [...lists, inOrder, ...queues.map(({ appender }) => appender)]
        onTestFinished(async () => {
          await Promise.all(all.map(({ stop }) => stop()))
          await Promise.all(queues.map(({ close }) => close()))
          for (const client of [piped, listener]) client.disconnect()
        })

        await untilAllGoOn(all)
        await reshard(cluster)
        await untilAllGoOn(all)
        await handOver(cluster, 1)
        await untilAllGoOn(all)
        expect(
          all.flatMap(({ errors }) => errors()),
          'no application has noticed so far',
        ).toEqual([])
        await losePrimary(cluster, 2)
        await untilAllGoOn(all)
        await Promise.all(all.map(({ stop }) => stop()))

        for (const { errors } of all) for (const error of errors()) expect(error).toContain('may or may not have run')
        for (const appender of lists) {
          const { lost, doubled } = await outcomeOf(appender, cluster)
          expect([lost, Math.max(0, doubled - appender.errors().length)], appender.name).toEqual([0, 0])
        }
        for (const { appender, done } of queues)
          await until(`all jobs of ${appender.name} are done`, () => done.size >= appender.acknowledged(), 90_000)
        expect(disorder).toEqual([])
        await until(
          'the subscriptions have followed',
          async () => (
            await Promise.all([
              piped.publish('news', 'x'),
              piped.spublish(MOVING_TAG, 'x'),
              piped.spublish(STAYING_TAG, 'x'),
            ]),
            heard.size === 3
          ),
        )
        const { totals } = await proxy.stop()
        expect(totals.moved).toBeGreaterThan(0)
        process.stdout.write(
          `single endpoint, ${KIND_NAMES[kind]}: ${JSON.stringify({ ...Object.fromEntries(all.map((each) => [each.name, [each.acknowledged(), each.errors().length]])), ...totals })}\n`,
        )
      },
    )
  },
)
