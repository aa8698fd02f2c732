import { Cluster } from 'ioredis'
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { HOSTILE_CORPUS } from '../../tools/support/hostile-corpus.ts'
import { isMissing } from '../../tools/support/program.ts'
import { seriousFindings } from '../accessible.ts'
import { fromMenuOf } from '../drills/breaking.ts'
import { storyLooks } from '../story-looks.ts'
import { WAIT } from '../waiting.ts'
import { startSandbox, Workbench } from '../workbench.ts'
import { showView } from '../../tools/support/views.ts'

const LOOKS = storyLooks('en light 1024')
const MARKUP = '<img src=x onerror=alert(1)>键'
const USER_COUNT = 3000

describe.skipIf(isMissing(CHROMIUM, 'the list of keys in the page')).each(LOOKS)(
  'the keys of a cluster: $locale, $colorScheme, $width',
  { timeout: 180_000 },
  (look) => {
    let workbench: Workbench
    let page: Page
    let cluster: Cluster

    beforeAll(async () => {
      workbench = await Workbench.open()
      page = (await workbench.visit(look)).page
      page.on('dialog', (dialog) => workbench.problems.push(dialog.message()))
      const [port] = await startSandbox(page)
      cluster = new Cluster([{ host: '127.0.0.1', port: port! }], { slotsRefreshTimeout: 20_000 })
    }, 120_000)
    afterAll(async () => {
      cluster?.disconnect()
      await workbench?.close()
    })

    const labels = (): Promise<string[]> => page.getByTestId('key-label').allTextContents()
    const row = (label: string): Locator =>
      page.getByRole('treeitem').filter({ has: page.getByText(label, { exact: true }) })

    async function untilFound(count: number): Promise<void> {
      const shown = page.locator('[data-testid=keys-count][data-state=ended]')
      await expect.poll(async () => (await shown.allTextContents()).join().replace(/\D/g, ''), WAIT).toBe(String(count))
    }

    async function search(pattern: string, count: number): Promise<void> {
      await page.keyboard.press('Control+f')
      await page.keyboard.press('Delete')
      await page.keyboard.insertText(pattern)
      await page.keyboard.press('Enter')
      await untilFound(count)
    }

    /** Nothing is wider than its place, axe finds nothing, and no name has run as code. */
    async function lookAt(name: string): Promise<void> {
      await screenshot(page, `keys-${name}-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
      expect(
        await page
          .locator('main header, #view-panel, #view-panel form, [role=tree]')
          .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth + 1).length),
      ).toBe(0)
      expect(await seriousFindings(page, '#view-panel')).toEqual([])
      expect(await page.evaluate(() => 'taken' in window)).toBe(false)
      expect(workbench.problems).toEqual([])
    }

    it('shows the keys of all primaries as a tree, by mouse and by keyboard', async () => {
      await page.getByTestId('tab-keys').click()
      await untilFound(0)
      await lookAt('empty')
      await Promise.all([
        ...Array.from({ length: USER_COUNT }, (_, at) => cluster.set(`user:${at}`, `用户 ${at}`)),
        ...Array.from({ length: 4 }, (_, at) => cluster.hset(`shop:cart:${at}`, 'apples', at)),
        cluster.set('shop:offer', '20 %', 'EX', 1800),
        cluster.rpush('shop:队列', 'a', 'b'),
        cluster.set(MARKUP, MARKUP),
        cluster.set(Buffer.from([0xac, 0xed, 0, 5]), 'java'),
      ])
      await page.getByTestId('keys-refresh').click()
      await untilFound(USER_COUNT + 8)
      expect(await labels()).toEqual(['shop', 'user', MARKUP, '"\\xac\\xed\\x00\\x05"'])
      expect(await page.getByTestId('folder-count').allTextContents()).toEqual(['6', '3,000'])
      const found = await page.getByTestId('walk-shard').locator('.count').allInnerTexts()
      const sizes = await Promise.all(cluster.nodes('master').map((node) => node.dbsize()))
      expect(found.map((each) => Number(each.replace(/\D/g, ''))).sort()).toEqual(sizes.sort())

      await page.getByTestId('key-rows').focus()
      await page.keyboard.press('ArrowRight')
      await row('cart').waitFor()
      for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key)
      await expect.poll(() => row('offer').innerText(), WAIT).toMatch(/(30 min|29 min( \d+ s)?)\s+string\s+\d+ B/)
      expect(await row('offer').getAttribute('aria-selected')).toBe('true')
      await row('user').click()
      await row('10').waitFor()
      await expect.poll(() => row('10').getByTestId('key-type').innerText(), WAIT).toBe('string')
      await lookAt('tree')
      await page.keyboard.press('End')
      await expect
        .poll(async () => (await labels()).slice(-3), WAIT)
        .toEqual(['2999', MARKUP, '"\\xac\\xed\\x00\\x05"'])
      expect(await page.getByRole('treeitem').count()).toBeLessThan(40)
      await cluster.del('user:2999')
      await row('2999').locator('.gone').waitFor()
    })

    it('searches by pattern, name, type, expiry and slot', async () => {
      await page.getByTestId('keys-flat').click()
      await search('user:10?', 10)
      await search(MARKUP, 1)
      await page.locator('[role=treeitem][aria-selected=true]').waitFor()
      await page.getByTestId('keys-page-sizes').click()
      await page.getByTestId('sizes-start').click()
      // Rows change their places while it runs.
      await page.locator('[data-testid=sizes-summary][data-state=done]').waitFor(WAIT)
      await page.getByRole('button', { name: 'shop:队列' }).first().click()
      // The list still has the key that was found by its name, and must not open that one again.
      await expect.poll(() => page.getByTestId('value-panel').innerText(), WAIT).toContain('shop:队列')
      await search('cart', 4)
      expect(await page.getByTestId('keys-pattern').inputValue()).toBe('*cart*')
      await lookAt('no-name')
      await search('', USER_COUNT + 7)
      await page.getByTestId('keys-type').selectOption('list')
      await expect.poll(labels, WAIT).toEqual(['shop:队列'])
      await page.getByTestId('keys-type').selectOption('')
      await page.getByTestId('keys-expiry').selectOption('3600')
      await expect.poll(labels, WAIT).toEqual(['shop:offer'])
      await page.getByTestId('keys-expiry').selectOption('any')
      await page.getByTestId('keys-slots').fill('20000')
      expect(await page.getByTestId('keys-search').isDisabled()).toBe(true)
      await lookAt('bad-slot')
      await page.getByTestId('keys-slots').fill(String(keySlot('user:7')))
      await page.keyboard.press('Enter')
      await expect.poll(labels, WAIT).toEqual(['user:7'])
      await page.getByTestId('keys-slots').fill('')
    })

    it('deletes a folder and nothing else, stopped once and run again, and lists what is left', async () => {
      const job = (state: string): Locator => page.locator(`[data-testid=bulk-job][data-state=${state}]`)
      const deleteEntry = page.getByTestId('menu').getByTestId('action-keys-delete')
      await page.getByTestId('keys-tree').click()
      await search('user:1*', 1111)
      await row('user').click({ button: 'right' })
      expect(await deleteEntry.getAttribute('aria-disabled')).toBe('true')
      await page.keyboard.press('Escape')
      await search('', USER_COUNT + 7)
      await row('user').click({ button: 'right' })
      await lookAt('menu')
      await deleteEntry.click()
      const primaries = cluster.nodes('master')
      await primaries[0]!.call('CLIENT', 'PAUSE', '8000', 'WRITE')
      await page.getByTestId('bulk-start').click()
      await page.getByTestId('bulk-stop').click()
      await primaries[0]!.call('CLIENT', 'UNPAUSE')
      await job('stopped').waitFor()
      await cluster.set('user:late', 'x')
      await page.getByTestId('bulk-again').click()
      await page.getByTestId('bulk-start').click()
      await job('complete').waitFor()
      await page.getByTestId('keys-page-browse').click()
      await untilFound(8)
      expect(await labels()).toEqual([
        'shop',
        'cart',
        '0',
        '1',
        '2',
        '3',
        'offer',
        '队列',
        MARKUP,
        '"\\xac\\xed\\x00\\x05"',
      ])
      await page.getByTestId('keys-flat').click()
    })

    it('shows hostile names as text, in rows of one height', async () => {
      await Promise.all(HOSTILE_CORPUS.map((name) => cluster.set(Buffer.from(`odd:${name}`, 'latin1'), 'x')))
      await search('odd:*', HOSTILE_CORPUS.length)
      for (let next = 0; next < HOSTILE_CORPUS.length;) {
        await page.getByTestId('key-rows').evaluate((list, top) => list.scrollTo({ top }), 28 * next)
        await page.locator(`[data-testid=key-row][data-index="${next}"]`).waitFor()
        const inSight = await page.getByTestId('key-row').evaluateAll((all) =>
          all.map((each) => ({
            index: each.getAttribute('data-index'),
            text: each.textContent,
            heightPx: each.clientHeight,
            foreignCount: each.querySelectorAll('bdi *').length,
          })),
        )
        next = Number(inSight.at(-1)!.index) + 1
        expect(
          inSight.filter(
            ({ text, heightPx, foreignCount }) =>
              /[\p{Cc}\p{Cf}]/u.test(text.replace(/[\n\t]/g, '')) || heightPx !== 28 || foreignCount > 0,
          ),
        ).toEqual([])
      }
      await lookAt('hostile')
    })

    it('names a primary that does not answer, and goes on with its replica', async () => {
      const [victim] = cluster.nodes('master')
      await victim!.wait(1, 10_000)
      cluster.disconnect()
      await showView(page, 'topology')
      await fromMenuOf(page, [victim!.options.port!], 'sandbox-kill')
      await page.getByTestId('tab-keys').click()
      await page.getByTestId('keys-refresh').click()
      await expect
        .poll(() => page.getByTestId('walk-troubles').innerText(), WAIT)
        .toContain(`127.0.0.1:${victim!.options.port}`)
      await lookAt('waiting')
      await untilFound(HOSTILE_CORPUS.length)
      expect(await page.getByTestId('walk-troubles').innerText()).toBe('')
    })
  },
)
