import type { Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { WAIT } from '../waiting.ts'
import { openShop, type Shop, SHOP_KIND, WIDE } from './shop.ts'

const WHAT = 'everyday tasks'
const CATALOG = {
  version: 1,
  items: Array.from({ length: 20_000 }, (_, id) => ({ id, name: `item ${id}`, price: 9.5, stock: 12 })),
}

describe.skipIf(isMissing(CHROMIUM, WHAT) || isKindMissing(SHOP_KIND, WHAT))(
  'from a cold start, in at most six actions besides typing',
  { timeout: 120_000 },
  () => {
    let shop: Shop
    let page: Page
    /** Clicks, choices in a drop-down, and keys or chords. */
    let actionCount: number

    beforeAll(async () => {
      shop = await openShop()
      await shop.page.context().close()
      const { client } = shop
      await client.set('catalog', JSON.stringify(CATALOG))
      await client.rpush('queue', ...Array.from({ length: 2000 }, () => 'x'.repeat(1000)))
      await client.set('invoice-acme-2026', 'paid')
      for (let id = 1; id <= 200; id++)
        await client.hset(`user:${id}`, 'name', `User ${id}`, 'email', `${id}@example.com`)
      for (let id = 1; id <= 5; id++) await client.set(`temp:${id}`, id)
    }, 180_000)
    afterAll(() => shop?.close())
    beforeEach(async () => {
      page = (await shop.workbench.visit(WIDE)).page
      await shop.workbench.crashAndStartAgain(page)
      shop.workbench.problems.length = actionCount = 0
      await click('rail-saved')
      await page.locator('[data-testid^=node-health-]').nth(2).waitFor()
    }, 120_000)
    afterEach(async () => {
      expect(shop.workbench.problems).toEqual([])
      await page.context().close()
    })

    const counted = (action: Promise<unknown>) => (actionCount++, action)
    const click = (target: string | Locator) =>
      counted((typeof target === 'string' ? page.getByTestId(target) : target).first().click())
    const press = (key: string) => counted(page.keyboard.press(key))
    const shows = (testId: string, text: string) =>
      page.getByTestId(testId).filter({ hasText: text }).first().waitFor(WAIT)

    /** Into the field that has the focus by itself. */
    async function type(field: string, text: string) {
      await page.locator(`${field}:focus`).waitFor(WAIT)
      await page.keyboard.insertText(text)
    }

    async function search(text: string) {
      await click('tab-keys')
      await type('[data-testid=keys-pattern]', text)
      await press('Enter')
    }

    it('edit a JSON value of 1 MB', async () => {
      await search('catalog')
      await click('value-edit')
      const digit = await page.getByTestId('value-draft').locator('.cm-line').nth(1).getByText('1', { exact: true })
      await counted(digit.dblclick())
      await page.keyboard.insertText('2')
      await press('Control+Enter')
      await page.getByTestId('value-draft').waitFor({ state: 'detached' })
      expect([actionCount, (await shop.client.get('catalog')) === JSON.stringify({ ...CATALOG, version: 2 })]).toEqual([
        6,
        true,
      ])
    })

    it('delete five chosen keys', async () => {
      const before = await shop.cluster.keyTotal()
      await search('temp:*')
      await page
        .locator('[data-testid=keys-count][data-state=ended]')
        .filter({ hasText: /^5 keys/ })
        .waitFor()
      await click('keys-select-all')
      await click('keys-delete-selected')
      await click('value-dialog-submit')
      await page.getByTestId('value-dialog').waitFor({ state: 'detached' })
      expect([actionCount, before - (await shop.cluster.keyTotal()), await shop.client.exists('temp:3')]).toEqual([
        6, 5, 0,
      ])
    })

    it('find the busiest node and its slowest command', async () => {
      const busy = shop.cluster.nodes[1]
      await busy.call('debug', 'sleep', 0.3)
      const load = setInterval(() => void Promise.all(Array.from({ length: 50 }, () => busy.call('ping'))), 20)
      try {
        await click('tab-metrics')
        await click('figures-sort-opsPerS')
        const first = page.getByTestId('figures-table').locator('tbody tr').first()
        await first.filter({ hasText: `:${busy.port}` }).waitFor(WAIT)
        await click('figures-page-slow')
        await counted(page.getByTestId('figures-node').selectOption({ index: 2 }))
        await click('figures-sort-took')
        await first.filter({ hasText: /debug sleep/i }).waitFor(WAIT)
      } finally {
        clearInterval(load)
      }
      expect(actionCount).toBe(6)
    })

    it('find a key’s slot and node', async () => {
      await search('user:42')
      await shows('value-facts', '15880')
      await shows('value-facts', shop.cluster.address(2))
      expect(actionCount).toBe(3)
    })

    it('open the key whose name contains a word', async () => {
      await search('acme')
      await shows('keys-count', '1 key')
      await click(page.getByTestId('key-row').filter({ hasText: 'acme' }))
      await shows('value-text', 'paid')
      expect(actionCount).toBe(4)
    })

    it('change a field of a hash', async () => {
      await search('user:7')
      await click(page.getByRole('button', { name: 'Edit email' }))
      await type('[data-testid=row-draft]', 'new@example.com')
      await press('Enter')
      await shows('member-row', 'new@example.com')
      expect([actionCount, await shop.client.hget('user:7', 'email')]).toEqual([5, 'new@example.com'])
    })

    it('make a key expire', async () => {
      await search('user:8')
      await click('value-expiry')
      await counted(page.getByTestId('value-dialog').locator('[name=unit]').selectOption('s'))
      await click('value-dialog-submit')
      await shows('value-ttl', 'in ')
      expect([actionCount, (await shop.client.ttl('user:8')) > 0]).toEqual([6, true])
    })

    it('duplicate a key', async () => {
      await search('user:9')
      await click('value-duplicate')
      await type('[name=name]', ':copy')
      await press('Enter')
      await shows('value-name', 'user:9:copy')
      expect([actionCount, await shop.client.hget('user:9:copy', 'name')]).toEqual([5, 'User 9'])
    })

    it('find the largest key', async () => {
      await click('tab-keys')
      await click('keys-sort')
      await click('action-keys-sort-size')
      await expect.poll(() => page.getByTestId('key-label').first().innerText(), WAIT).toBe('queue')
      expect(actionCount).toBe(4)
    })

    it('run a Lua script on a key', async () => {
      await click('tab-keys')
      await click('keys-page-commands')
      await click('commands-mode-lua')
      await type(
        '[data-testid=commands-draft][aria-label="Lua script"]',
        "local name = redis.call('HGET', KEYS[1], 'name')\nlocal email = redis.call('HGET', KEYS[1], 'email')\nreturn name .. ' ' .. email",
      )
      await click('commands-keys')
      await type('[data-testid=commands-keys]', 'user:1')
      await press('Control+Enter')
      await shows('commands-result', 'User 1 1@example.com')
      expect(actionCount).toBe(6)
    })
  },
)
