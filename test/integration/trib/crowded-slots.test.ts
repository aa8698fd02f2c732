import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { tagOfSlot } from '../../tools/support/people-data/slot-tags.ts'
import { startSlotscope } from '../../tools/support/program.ts'
import type { TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { TribCluster } from './trib-cluster.ts'

const KEYS = Array.from({ length: 6000 }, (_, i) => `{${tagOfSlot(0)}}:ключ:${i}`)
const VALUES = KEYS.map((_, i) => (i % 500 === 0 ? '值'.repeat(i / 50) : String(i)))

for (const kind of variants(['redis-server', 'redis-8', 'slotscope'], 'redis-8', 'slotscope')) {
  describe.skipIf(isKindMissing(kind, 'copying crowded slots'))(
    `a slot with thousands of short strings on ${KIND_NAMES[kind]}`,
    () => {
      let cluster: TribCluster
      let source: TestNode
      let target: TestNode
      const reshard = (): string[] => [
        'reshard',
        cluster.address(0),
        '--from',
        cluster.ids[0]!,
        '--to',
        cluster.ids[1]!,
        '--slots',
        '1',
        '--yes',
      ]

      beforeEach(async () => {
        cluster = await TribCluster.start(kind, { primaries: 3 })
        ;[source, target] = cluster.nodes as [TestNode, TestNode]
        await source.call('mset', ...KEYS.flatMap((key, i) => [key, VALUES[i]!]))
      })
      afterEach(() => cluster.stop())

      /** The source holds the hand-over back until trib is dead. */
      async function killWithCopiesMade(words: readonly string[]): Promise<void> {
        const blockedCount = async (): Promise<number> =>
          Number(/blocked_clients:(\d+)/.exec(await source.text('info', 'clients'))![1])
        await source.call('client', 'pause', 100_000, 'write')
        const trib = startSlotscope(['trib', ...words], { env: { XDG_DATA_HOME: cluster.journalFolder } })
        await until('the hand-over waits', async () => (await blockedCount()) > 0, 60_000)
        await trib.stop('SIGKILL')
        await until('the source has dropped it', async () => (await blockedCount()) === 0)
        await source.call('client', 'unpause')
      }

      it('is handed over by its fingerprint', async () => {
        expect(await cluster.trib(...reshard())).toMatchObject({ code: 0 })
        expect((await source.text('info', 'commandstats')).match(/cmdstat_(eval|migrate):calls=\d+/g)).toEqual([
          'cmdstat_eval:calls=1',
        ])
        expect([await source.call('dbsize'), await target.call('mget', ...KEYS)]).toEqual([0, VALUES])
      })

      it('keeps what clients did between two interruptions', async () => {
        await killWithCopiesMade(reshard())
        expect(await target.call('dbsize')).toBe(KEYS.length)
        await source.call('del', KEYS[0]!)
        const resume = ['resume', /^reshard-\S+/m.exec((await cluster.trib('resume')).stdout)![0]]
        await killWithCopiesMade(resume)
        await source.call('set', KEYS[1]!, 'changed')
        expect(await cluster.trib(...resume)).toMatchObject({ code: 0 })
        expect([await source.call('dbsize'), await target.call('mget', ...KEYS)]).toEqual([
          0,
          [null, 'changed', ...VALUES.slice(2)],
        ])
      })
    },
  )
}
