import { describe, expect, it, onTestFinished } from 'vitest'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { asExpected, compareKeys, readServers } from '../../../tools/support/people-data/compare-keys.ts'
import { drawPeopleKeys } from '../../../tools/support/people-data/people-keys.ts'
import { ServerData } from '../../../tools/support/people-data/server-data.ts'
import { run } from '../../../tools/support/program.ts'
import { cliProgram, isKindMissing, KIND_NAMES } from '../../../tools/support/server-kinds.ts'
import { TribCluster } from '../../trib/trib-cluster.ts'
import { byTier } from '../../../tools/support/tier.ts'

const KEY_COUNT = byTier(300, 900)
const LAST_SLOTS = [5460, 10922, 16383]

/* Each of them writes another version of the RDB format. */
for (const kind of ['redis-server', 'redis-8', 'valkey-9'] as const) {
  describe.skipIf(isKindMissing(kind, 'restoring a backup of redis-cli'))(
    `a backup that the tool of ${KIND_NAMES[kind]} made`,
    () => {
      it('is restored with every value and expiry', async () => {
        const databases = kind === 'valkey-9' ? 3 : 1
        const cluster = await TribCluster.start(kind, {
          primaries: 3,
          extra: [
            '--maxmemory-policy',
            kind === 'redis-8' ? 'allkeys-lru' : 'allkeys-lfu',
            ...(databases > 1 ? ['--cluster-databases', '3'] : []),
          ],
        })
        const data = cluster.nodes.map(({ port }) => new ServerData(port, databases))
        onTestFinished(async () => {
          for (const server of data) server.close()
          await cluster.stop()
        })
        const keys = drawPeopleKeys(new Seeded(7), {
          slots: [5, 6000, 12_000],
          databases,
          hasFieldExpiry: kind !== 'redis-server',
          nowMs: Date.now(),
          keyCount: KEY_COUNT,
        })
        await Promise.all(
          data.map((server, index) =>
            server.write(keys.filter(({ slot }) => LAST_SLOTS.findIndex((last) => slot <= last) === index)),
          ),
        )
        await cluster.nodes[0]!.call(
          'function',
          'load',
          "#!lua name=mine\nredis.register_function('one', function() return 1 end)",
        )
        const expected = asExpected(await readServers(data))
        expect(
          (await run(cliProgram(kind), ['--cluster', 'backup', cluster.address(0), cluster.journalFolder])).code,
        ).toBe(0)
        await Promise.all(cluster.nodes.map((node) => node.call('flushall')))
        await cluster.nodes[0]!.call('function', 'flush')
        expect(await cluster.trib('restore', cluster.address(1), cluster.journalFolder)).toMatchObject({ code: 0 })
        expect(await Promise.all(cluster.nodes.map((node) => node.call('fcall', 'one', 0)))).toEqual([1, 1, 1])
        expect([expected.size > 0.56 * KEY_COUNT, compareKeys(expected, await readServers(data))]).toEqual([true, []])
      })
    },
  )
}
