import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { type Finished, slotscope } from '../../../tools/support/program.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import { expectServed, fillSlots, slotRun } from './move-lab.ts'

/** As `slotscope … | head -n 1` would. */
const withoutReader = (args: readonly string[], dataFolder: string): Promise<Finished> =>
  slotscope(args, {
    env: { XDG_DATA_HOME: dataFolder },
    timeoutMs: 40_000,
    onOutput: (_, child) => child.stdout!.destroy(),
  })

describe.skipIf(isKindMissing('redis-7.4', 'output that nobody reads'))(
  'when the reader of the output has ended',
  () => {
    it('a move and a backup go on to their end', async () => {
      const { cluster, source, target } = await threePrimaries('redis-7.4')
      const [slots, backup] = [slotRun(0, 20), join(cluster.journalFolder, 'backup')]
      await fillSlots(source, slots, 50)
      expect(
        (
          await withoutReader(
            [
              'trib',
              'reshard',
              cluster.address(0),
              '--to',
              cluster.ids[1]!,
              '--ranges',
              '0-19',
              '--yes',
              '--throttle',
              '1000',
            ],
            cluster.journalFolder,
          )
        ).code,
      ).toBe(0)
      await expectServed(target, slots, 50)
      expect((await withoutReader(['trib', 'backup', cluster.address(0), backup], cluster.journalFolder)).code).toBe(0)
      await target.call('flushall')
      await cluster.trib('restore', cluster.address(0), backup)
      expect(await sizesOf(target)).toEqual([1000])
    })

    it('check still fails, and a command that is cut short does not succeed', async () => {
      const { cluster, source } = await threePrimaries('redis-7.4')
      await source.call('cluster', 'setslot', 0, 'migrating', cluster.ids[1]!)
      expect((await withoutReader(['trib', 'check', cluster.address(0)], cluster.journalFolder)).code).toBe(1)
      expect(
        (
          await withoutReader(
            ['cli', '-p', String(source.port), '-r', '100', '-i', '0.1', 'ping'],
            cluster.journalFolder,
          )
        ).code,
      ).toBe(141)
    })
  },
)
