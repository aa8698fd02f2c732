import { Cluster } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { lookAt, savedBy } from './sizes-looks.ts'
import { storyLooks } from '../story-looks.ts'
import { WAIT } from '../waiting.ts'
import { startSandbox, Workbench } from '../workbench.ts'

const HOSTILE_KEY = '=<img src=x onerror=alert(1)>键[*]:1'

describe.skipIf(isMissing(CHROMIUM, 'big and hot keys in the page')).each(storyLooks('en light 1440'))(
  'big and hot keys: $locale, $colorScheme, $width',
  (look) => {
    let workbench: Workbench

    beforeAll(async () => void (workbench = await Workbench.open()), 120_000)
    afterAll(() => workbench?.close())

    it(
      'a survey finds the big key, the hot one and the crowded slot, and each leads to its keys',
      { timeout: 240_000 },
      async () => {
        const { page } = await workbench.visit(look)
        const client = new Cluster([{ host: '127.0.0.1', port: (await startSandbox(page))[0]! }], {
          slotsRefreshTimeout: 20_000,
        })
        onTestFinished(() => client.disconnect())
        await Promise.all(Array.from({ length: 300 }, (_, at) => client.hset(`user:${at}`, 'name', 'x'.repeat(at))))
        await client.mset(Array.from({ length: 200 }, (_, at) => [`cart:{shop}:${at}`, 'x']).flat())
        await client.set(HOSTILE_KEY, 'x'.repeat(100_000))
        await client.rpush(Buffer.from('\xff\x00\xe2\x80\xae', 'latin1'), ...Array.from({ length: 900 }, String))
        for (const node of client.nodes('master'))
          if ((await node.keys('user:7')).length > 0)
            await node.call('config', 'set', 'maxmemory-policy', 'allkeys-lfu', 'lfu-log-factor', '0')
        await Promise.all(Array.from({ length: 50 }, () => client.hget('user:7', 'name')))
        const firstRow = (table: string) => page.getByTestId(`sizes-${table}`).locator('tbody tr').first()
        const openSizes = async (): Promise<void> => {
          await page.getByTestId('tab-keys').click()
          await page.getByTestId('keys-page-sizes').click()
        }

        await openSizes()
        await page.getByTestId('sizes-start').click()
        await page.locator('[data-testid=sizes-summary][data-state=done]').waitFor(WAIT)
        expect(await page.getByTestId('sizes-summary').innerText()).toContain('502')
        expect([
          await firstRow('biggest').innerText(),
          await firstRow('hottest').innerText(),
          await firstRow('slots').innerText(),
        ]).toEqual([
          expect.stringContaining(HOSTILE_KEY),
          expect.stringMatching(/^user:7\s/),
          expect.stringMatching(/\{shop\}\s+200\s/),
        ])
        expect(await page.getByTestId('sizes-no-counters').getByText('noeviction').count()).toBe(2)
        await lookAt(workbench, page, look, 'sizes')
        expect(await savedBy(page, 'sizes-biggest-save')).toContain(`\r\n"""${HOSTILE_KEY}""",no,string,`)
        await page.getByTestId('sizes-longest-type').selectOption('list')
        expect(await firstRow('longest').innerText()).toContain('"\\xff\\x00\\xe2\\x80\\xae"')
        await page.getByTestId('sizes-to-monitor').scrollIntoViewIfNeeded()
        await lookAt(workbench, page, look, 'sizes-hot')
        await page.getByTestId('sizes-to-monitor').click()
        await page.getByTestId('monitor-cost').waitFor()

        await page.getByTestId('figures-page-memory').click()
        expect(await page.getByTestId('sizes-prefixes').innerText()).toMatch(/user:\s+300\s/)
        await lookAt(workbench, page, look, 'memory')
        await page
          .getByTestId('sizes-prefixes')
          .getByRole('button', { name: HOSTILE_KEY.slice(0, -1) })
          .click()
        const foundCount = async (): Promise<number> =>
          (await page.locator('[data-testid=walk-shard][data-state=done] .count').allInnerTexts()).reduce(
            (sum, each) => sum + Number(each),
            0,
          )
        await expect.poll(foundCount, WAIT).toBe(1)

        await openSizes()
        await firstRow('slots').getByRole('button').click()
        await expect.poll(foundCount, WAIT).toBe(200)

        await openSizes()
        await page.getByTestId('sizes-filter-pattern').fill('cart:*')
        await page.getByTestId('sizes-sample').selectOption('10')
        await page.getByTestId('sizes-start').click()
        await expect
          .poll(() => page.getByTestId('sizes-summary').innerText(), WAIT)
          .toMatch(/sample: 20 of 200 keys|抽样：200 个键中的 20 个/)
      },
    )
  },
)
