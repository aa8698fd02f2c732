import { Cluster, Redis } from 'ioredis'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { lookAt, savedBy } from '../keys/sizes-looks.ts'
import { storyLooks } from '../story-looks.ts'
import { WAIT } from '../waiting.ts'
import { connectTo, startSandbox, Workbench } from '../workbench.ts'

const HOSTILE = '=<img src=x onerror=alert(1)>键'

describe.skipIf(isMissing(CHROMIUM, 'pub/sub and MONITOR in the page')).each(storyLooks('zh dark 1024'))(
  'pub/sub and MONITOR: $locale, $colorScheme, $width',
  (look) => {
    let workbench: Workbench
    let page: Page
    let client: Cluster
    let ports: number[]

    beforeAll(async () => {
      workbench = await Workbench.open()
      page = (await workbench.visit(look)).page
      ports = await startSandbox(page)
      client = new Cluster([{ host: '127.0.0.1', port: ports[0]! }], { slotsRefreshTimeout: 20_000 })
      await client.ping()
    }, 120_000)
    afterAll(async () => {
      client?.disconnect()
      await workbench?.close()
    })

    const textOf = (testId: string): Promise<string> => page.getByTestId(testId).innerText()
    const untilListed = (text: string): Promise<void> =>
      page.getByTestId('line-heard').filter({ hasText: text }).first().waitFor(WAIT)

    it(
      'messages show as text, a gap as a line, and a flood only draws the rows in sight',
      { timeout: 180_000 },
      async () => {
        await page.getByTestId('tab-metrics').click()
        await page.getByTestId('figures-page-pubsub').click()
        for (const [kind, name] of [
          ['pattern', 'news.*'],
          ['shard', 'orders'],
        ] as const) {
          await page.getByTestId(`subscribe-${kind}`).click()
          await page.getByTestId('subscribe-name').fill(name)
          await page.keyboard.press('Enter')
          await page.locator('[data-testid=subscription][data-state=listening]').filter({ hasText: name }).waitFor(WAIT)
        }
        await page.getByTestId('publish-kind').selectOption('shard')
        await page.getByTestId('publish-name').fill('orders')
        await page.getByTestId('publish-message').fill(HOSTILE)
        await page.getByTestId('publish').click()
        await untilListed(HOSTILE)
        expect(await textOf('published')).toMatch(/^1 /)
        await client.publish(Buffer.from('news.\xff', 'latin1'), 'a\u202eb\n')
        await untilListed('"a\\xe2\\x80\\xaeb\\n"')
        await page.getByTestId('channel').filter({ hasText: 'orders' }).waitFor(WAIT)

        await Promise.all(client.nodes('master').map((node) => node.call('client', 'kill', 'type', 'pubsub')))
        await expect.poll(() => page.getByTestId('line-back').count(), WAIT).toBe(2)
        await page.getByRole('listbox').press('Home')
        expect(await textOf('line-whole')).toBe(HOSTILE)
        await lookAt(workbench, page, look, 'pubsub')
        expect(await savedBy(page, 'lines-save')).toContain(`,orders,"""${HOSTILE}""",`)

        await page.getByTestId('lines-pause').click()
        const publisher = new Redis({ port: ports[0]! })
        onTestFinished(() => publisher.disconnect())
        // In portions: a node that is silent for five seconds counts as lost, which adds lines.
        for (let last = 1000; last <= 6000; last += 1000) {
          const script = `for at = ${last - 999}, ${last} do redis.call('publish', 'news.flood', 'number ' .. at) end`
          await publisher.eval(script, 0)
          await expect.poll(() => textOf('lines-counts'), WAIT).toContain(last.toLocaleString('en-US'))
        }
        await page.getByTestId('lines-pause').click()
        await untilListed('number 6000')
        expect([
          await textOf('lines-counts'),
          (await page.getByRole('listbox').getByRole('option').count()) < 60,
        ]).toEqual([expect.stringMatching(/5,000[^]*1,000/), true])
        await page.getByRole('listbox').press('Home')
        await untilListed('number 1001')
        await page.getByTestId('lines-end').click()
        await untilListed('number 6000')
        await page.getByTestId('lines-filter').fill('NUMBER 4242')
        await expect.poll(() => page.getByTestId('line-heard').count(), WAIT).toBe(1)
      },
    )

    it(
      'MONITOR states its cost, asks on production, counts keys, and ends with its page',
      { timeout: 180_000 },
      async () => {
        const monitorCount = async (): Promise<number> =>
          (await Promise.all(client.nodes().map((node) => node.client('LIST')))).join('').split('flags=O').length - 1
        await connectTo(page, ports[1]!, 'shop')
        await page.getByTestId('tab-metrics').click()
        await page.getByTestId('figures-page-monitor').click()
        await page.getByTestId('monitor-duration').selectOption('300')
        expect(await textOf('monitor-cost')).toMatch(/halve|减半/)
        await page.getByTestId('monitor-start').click()
        expect(await page.getByTestId('monitor-confirm').isDisabled()).toBe(true)
        await page.getByTestId('monitor-typed').fill('shop')
        await lookAt(workbench, page, look, 'monitor-ask')
        await page.getByTestId('monitor-confirm').click()
        await expect.poll(monitorCount, WAIT).toBe(3)

        for (let at = 0; at < 30; at++)
          await Promise.all([client.set(`user:${at}`, `name ${at}`), client.incr(HOSTILE)])
        await expect
          .poll(() => page.getByTestId('monitor-keys').locator('tbody tr').first().innerText(), WAIT)
          .toMatch(/^=<img.*键[^]*\s30$/)
        await lookAt(workbench, page, look, 'monitor')
        await page.getByTestId('lines-filter').fill('set user:29')
        await untilListed('set user:29 "name 29"')
        const busyCount = async (): Promise<number> => (
          await client.incr('busy'),
          page
            .locator('[data-testid^=monitor-node-]')
            .getByText(/^[1-9]/)
            .filter({ hasText: 'B/' })
            .count()
        )
        await expect.poll(busyCount, WAIT).toBeGreaterThan(0)
        expect(await savedBy(page, 'monitor-keys-save')).toContain(`\r\n"""${HOSTILE}""",no,30,exact,`)
        await page.getByTestId('figures-page-pubsub').click()
        await expect.poll(monitorCount, WAIT).toBe(0)
      },
    )
  },
)
