import { join } from 'node:path'
import { Redis } from 'ioredis'
import { describe, expect, it, onTestFinished } from 'vitest'
import { ProfileStore } from '../../../../src-main/profiles/profile-store.ts'
import { startNodes } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { WatchedSource } from '../live-import/watched-source.ts'
import { threePrimaries } from './filled-cluster.ts'

const LIBRARY = "#!lua name=app\nredis.register_function('app', function() return 'carried' end)"

/** A live import that has copied a key and a library, and asks whether to switch over. */
async function followingImport(strangerPort?: number) {
  const [source, { cluster }] = await Promise.all([WatchedSource.start('redis-7.4'), threePrimaries('redis-7.4')])
  onTestFinished(() => source.stop())
  const [old, next] = [source.servers[0]!, source.servers[1]!]
  const sentinel = new Redis({ port: source.sentinelPorts[0]!, host: '127.0.0.1', enableReadyCheck: false })
  onTestFinished(() => sentinel.disconnect())
  await old.call('function', 'load', LIBRARY)
  await old.call('set', 'before', 'v')
  const from = strangerPort
    ? ['--from-connection', 'astray']
    : ['--from-sentinel', `127.0.0.1:${source.sentinelPorts[0]}`]
  if (strangerPort) {
    const at = (port: number) => ({ host: '127.0.0.1', port })
    const natMap = [{ announced: at(next.port), actual: at(strangerPort) }]
    const seeds = [at(source.sentinelPorts[0])]
    new ProfileStore(join(cluster.journalFolder, 'slotscope/connections.json')).addAll([
      {
        name: 'astray',
        seeds,
        sentinelGroup: 'mymaster',
        natMap,
        environment: 'none',
        readOnly: false,
        trustsAnnounced: false,
      },
    ])
  }
  const run = new ImportProcess(['import', '--live', ...from, cluster.address(0)], cluster.journalFolder)
  await run.says('now follows')
  const failOver = async (): Promise<void> => {
    await until(
      'a replica can take over',
      () =>
        sentinel.call('sentinel', 'failover', 'mymaster').then(
          () => true,
          () => false,
        ),
      30_000,
    )
    await until(
      'the sentinel has chosen',
      async () =>
        String(await sentinel.call('sentinel', 'get-master-addr-by-name', 'mymaster')).endsWith(`,${next.port}`),
      30_000,
    )
  }
  return { cluster, old, next, run, failOver }
}

describe.skipIf(isKindMissing('redis-7.4', 'a live import beside a planned failover'))(
  'a live import from sentinels',
  () => {
    it(
      'does not follow a failover to an unrelated server at the new primary’s address',
      { timeout: 120_000 },
      async () => {
        const [stranger] = await startNodes('redis-7.4', 1, ['--save', ''])
        onTestFinished(() => stranger.stop())
        await stranger.call('mset', 'other:1', 'v', 'other:2', 'v')
        const { cluster, run, failOver } = await followingImport(stranger.port)
        await failOver()
        const connectionCount = async () =>
          Number(/total_connections_received:(\d+)/.exec(await stranger.text('info', 'stats'))[1])
        const before = await connectionCount()
        await until(
          'it has tried that server several times',
          async () => (await connectionCount()) > before + 6,
          60_000,
        )
        expect([await cluster.keyTotal(), run.output.includes('Copying 2 keys')]).toEqual([1, false])
      },
    )

    it(
      'goes to the primary that they name during the switch-over, and carries its functions',
      { timeout: 120_000 },
      async () => {
        const { cluster, old, next, run, failOver } = await followingImport()

        // The switch-over waits for that of another import, which leaves the sentinels time to choose.
        await old.call('client', 'setname', 'slotscope-trib:another')
        await old.call('config', 'resetstat')
        run.answer('yes')
        await until(
          'it waits for its turn',
          async () => (await old.text('info', 'commandstats')).includes('cmdstat_client|setname'),
          30_000,
        )
        await failOver()
        await next.call('set', 'after', 'v')
        await old.call('client', 'setname', '')
        expect(await run.end(), run.output).toBe(0)

        expect(run.output.match(/have chosen another primary/g), run.output).toHaveLength(1)
        expect(run.output.match(/(?<=Copying \d+ keys from DB 0 of )\S+/g), run.output).toEqual(
          [old, next].map(({ port }) => `127.0.0.1:${port}`),
        )
        expect(run.output).toContain(`The cluster has all of 127.0.0.1:${next.port}`)
        expect(await cluster.keyTotal()).toBe(2)
        await expect(next.call('set', 'later', 'v')).rejects.toThrow('NOREPLICAS')
        expect(await Promise.all(cluster.nodes.map((node) => node.call('fcall', 'app', 0)))).toEqual([
          'carried',
          'carried',
          'carried',
        ])
      },
    )

    it('goes to the primary that they have named just before the answer', { timeout: 120_000 }, async () => {
      const { next, run, failOver } = await followingImport()
      await failOver()
      run.answer('yes')
      const code = await run.end()

      expect(
        run.output.match(/have chosen another primary/g)?.length ?? 0,
        'how often it says that the sentinels have chosen another primary',
      ).toBeLessThan(2)
      expect(code, run.output).toBe(0)
      expect(run.output).toContain(`The cluster has all of 127.0.0.1:${next.port}`)
    })
  },
)
