import { readdirSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { Seeded } from '../../tools/fuzz/seeded.ts'
import { asExpected, compareKeys, readServers } from '../../tools/support/people-data/compare-keys.ts'
import { drawPeopleKeys } from '../../tools/support/people-data/people-keys.ts'
import { ServerData } from '../../tools/support/people-data/server-data.ts'
import type { TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES, type ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { BusyWriter } from './live-import/busy-writer.ts'
import { ImportProcess } from './live-import/import-process.ts'
import { WatchedSource } from './live-import/watched-source.ts'
import { TribCluster } from './trib-cluster.ts'

const KINDS = variants<ServerKind>(['slotscope', 'redis-server', 'valkey-9'], 'redis-server')

/** An application leaves its sentinels for a cluster, and writes all the time. */
describe.each(KINDS)('a live import: %s', (kind) => {
  describe.skipIf(isKindMissing(kind, 'live imports from real servers'))(KIND_NAMES[kind], () => {
    let source: WatchedSource
    let cluster: TribCluster

    beforeAll(async () => {
      ;[source, cluster] = await Promise.all([WatchedSource.start(kind), TribCluster.start(kind, { primaries: 3 })])
      const data = new ServerData((await source.primary()).port)
      await data.write(
        drawPeopleKeys(new Seeded(7), {
          slots: [1, 2, 9000, 16000],
          databases: 1,
          hasFieldExpiry: kind === 'valkey-9',
          nowMs: Date.now(),
          keyCount: 500,
        }),
      )
      data.close()
    })
    afterAll(async () => {
      await source?.stop()
      await cluster?.stop()
    })

    const importLive = (...options: string[]): ImportProcess =>
      new ImportProcess(
        ['import', '--live', '--from-sentinel', `127.0.0.1:${source.sentinelPorts[0]}`, ...options, cluster.address(0)],
        cluster.journalFolder,
      )
    const trib = (...args: string[]): ImportProcess => new ImportProcess(args, cluster.journalFolder)

    /** What is not in the cluster as the source has it. */
    async function differences(primary: TestNode): Promise<string[]> {
      const servers = [primary, ...cluster.nodes].map(({ port }) => new ServerData(port))
      const expected = asExpected(await readServers(servers.slice(0, 1)))
      const found = compareKeys(expected, await readServers(servers.slice(1)))
      for (const server of servers) server.close()
      expect(expected.size).toBeGreaterThan(400)
      return found.map(({ kind: what, text }) => `${what}: ${text}`)
    }

    it('survives being killed twice, loses no write, and can be taken back', async () => {
      const writer = new BusyWriter(source.sentinelPorts, 1)
      const first = importLive('--throttle', '500')
      await until('some keys are copied', async () => (await cluster.keyTotal()) > 0, 30_000)
      await first.end('SIGKILL')
      const [operation] = readdirSync(`${cluster.journalFolder}/slotscope/trib`)
        .filter((name) => name.startsWith('import-') && name.endsWith('.jsonl'))
        .map((name) => name.slice(0, -'.jsonl'.length))
      const second = trib('resume', operation!)
      await second.says('now follows')
      await second.end('SIGKILL')
      const third = trib('resume', operation!)
      await third.says('now follows')
      expect(writer.refusal).toBeUndefined()
      writer.measureAnew()
      third.answer('yes')
      expect(await third.end(), third.output).toBe(0)
      await until('the source refuses writes', () => writer.refusal)
      await writer.stop()
      const primary = await source.primary()
      expect(await differences(primary), third.output).toEqual([])
      const client = cluster.client()
      for (const [key, count] of writer.acknowledged) expect(Number(await client.get(key))).toBe(count)
      expect(writer.longestPauseMs).toBeLessThan(1000)
      await client.set('written:since', 'stays')
      client.disconnect()

      const back = trib('rollback', operation!)
      expect(await back.end(), back.output).toBe(0)
      expect(back.output).toContain('The cluster keeps 1 key. What clients wrote there does not come back')
      expect(await primary.text('set', 'again', 'yes')).toBe('OK')
      expect(await cluster.keyTotal()).toBe(1)
      for (const node of cluster.nodes) await node.call('flushall')
    })

    // The sentinels' part in it is the same everywhere.
    if (kind === 'redis-server')
      it('follows a failover, and looks at everything again', async () => {
        const writer = new BusyWriter(source.sentinelPorts, 2)
        const run = importLive()
        await run.says('now follows')
        const old = await source.failOver()
        await run.says('is the primary.', 60_000)
        const primary = await source.primary()
        expect(primary.port).not.toBe(old.port)
        const before = writer.ackCount
        await until('the application writes again', () => writer.ackCount > before + 100, 30_000)
        run.answer('yes')
        expect(await run.end(), run.output).toBe(0)
        await until('the source refuses writes', () => writer.refusal)
        await writer.stop()
        expect(await differences(primary), run.output).toEqual([])
      })
  })
})
