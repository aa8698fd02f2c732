import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { TribCluster, countWrongKeys, writeKeys } from '../../integration/trib/trib-cluster.ts'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { byTier } from '../../tools/support/tier.ts'
import { carryOut, fromPalette, planText } from './changing.ts'
import { picturesOf } from '../pictures-of.ts'
import { WAIT } from '../waiting.ts'
import { connectTo, Workbench } from '../workbench.ts'
import { Writer } from './writer.ts'

const WHAT = 'what the page says was verified'
const KEY_COUNT = byTier(20_000, 100_000)

describe.skipIf(isMissing(CHROMIUM, WHAT) || isKindMissing('redis-8.8', WHAT))(
  'a cluster of Redis 8.8 with a writing client',
  () => {
    let cluster: TribCluster
    let workbench: Workbench
    let page: Page
    let writer: Writer

    beforeAll(async () => {
      cluster = await TribCluster.start('redis-8.8', {
        primaries: 3,
        spare: 2,
        extra: ['--cluster-node-timeout', '15000'],
      })
      const client = cluster.client()
      await writeKeys(client, KEY_COUNT).finally(() => client.disconnect())
      writer = new Writer(cluster.nodes[0]!.port)
      workbench = await Workbench.open()
      page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
      await connectTo(page, cluster.nodes[0]!.port)
    }, 120_000)
    afterAll(async () => {
      await writer?.stop()
      await workbench?.close()
      await cluster?.stop()
    })

    const addShard = (): Promise<void> =>
      fromPalette(page, 'Add nodes to the cluster', `${cluster.address(3)} ${cluster.address(4)}`)

    it('gets no shard that has no room for its keys', async () => {
      for (const spare of cluster.nodes.slice(3))
        await spare.call(
          'config',
          'set',
          'maxmemory',
          Number(/used_memory:(\d+)/.exec(await spare.text('info', 'memory'))![1]) + 3 * KEY_COUNT,
          'maxmemory-policy',
          'allkeys-lru',
        )
      await addShard()
      await expect.poll(() => page.getByTestId('change-choices').innerText(), WAIT).toContain('left under maxmemory')
      await picturesOf(page, 'verified-refused')
      await page.getByTestId('change-eviction').check()
      await expect.poll(() => planText(page), WAIT).toContain('It will evict keys')
      await page.keyboard.press('Escape')
      for (const spare of cluster.nodes.slice(3)) await spare.call('config', 'set', 'maxmemory', 0)
    })

    it('grows by a shard, and the page says what was verified', async () => {
      await addShard()
      await planText(page)
      await carryOut(page)
      const shown = await page.getByTestId('change-verified').innerText()
      const count = `${KEY_COUNT / 1000},\\d{3}`
      expect(shown).toMatch(
        new RegExp(
          String.raw`^Verified\s+${count} keys before and ${count} after, counted in [\d,]+ slots\.\s+Type and expiry of 1,00\d keys: string\.`,
        ),
      )
      await picturesOf(page, 'verified')
      const client = cluster.client()
      expect([
        await countWrongKeys(client, KEY_COUNT).finally(() => client.disconnect()),
        writer.failures,
        workbench.problems,
      ]).toEqual([0, [], []])
    })
  },
)
