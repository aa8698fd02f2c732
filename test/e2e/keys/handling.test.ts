import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { picturesOf } from '../pictures-of.ts'
import { WAIT } from '../waiting.ts'
import { openShop, type Shop, SHOP_KIND } from './shop.ts'
import { savedBy } from './sizes-looks.ts'

const WHAT = 'handling keys'
const HOSTILE = '<img src=x onerror=alert(1)>键'

describe.skipIf(isMissing(CHROMIUM, WHAT) || isKindMissing(SHOP_KIND, WHAT))(
  'keys of a production cluster',
  { timeout: 180_000 },
  () => {
    let shop: Shop
    let page: Page

    beforeAll(async () => {
      shop = await openShop('production')
      page = shop.page
      await page.getByTestId('rail-saved').click()
      await page.locator('[data-testid^=node-health-]').nth(2).waitFor()
      await page.getByTestId('tab-keys').click()
    }, 180_000)
    afterAll(() => shop?.close())
    afterEach(async () =>
      expect([shop.workbench.problems, await page.locator('#view-panel img:not(.cm-widgetBuffer)').count()]).toEqual([
        [],
        0,
      ]),
    )

    const click = (testId: string) => page.getByTestId(testId).first().click()
    const press = (testId: string, key = 'Enter') => page.getByTestId(testId).first().press(key)
    const shows = (testId: string, text: string | RegExp) =>
      page.getByTestId(testId).filter({ hasText: text }).first().waitFor(WAIT)
    const at = (index: number, ...args: (string | number)[]) => shop.cluster.nodes[index].call(...args)

    async function open(name: string) {
      await click('keys-page-browse')
      await page.getByTestId('keys-pattern').fill(name)
      await page.keyboard.press('Enter')
      await page.getByTestId('value-name').getByText(name, { exact: true }).waitFor(WAIT)
    }

    async function answer(fields: Record<string, string> = {}) {
      for (const [name, text] of Object.entries(fields))
        await page.getByTestId('value-dialog').locator(`[name=${name}]`).fill(text)
      await press('value-dialog-submit')
      await page.getByTestId('value-dialog').waitFor({ state: 'detached' })
    }

    it('a value that is opened is read once', async () => {
      const readCount = async () =>
        Number(/cmdstat_getrange:calls=(\d+)/.exec(await at(0, 'info', 'commandstats'))?.[1] ?? 0)
      await at(0, 'set', '{b}once', 'read me once')
      const before = await readCount()
      await open('{b}once')
      await page.locator('#view-panel').getByText('read me once').waitFor(WAIT)
      await page.waitForTimeout(500)
      expect(await readCount()).toBe(before + 1)
      await at(0, 'del', '{b}once')
      await page.getByTestId('keys-pattern').fill('')
      await page.keyboard.press('Enter')
    })

    it('the editor completes, shows where each line goes, and asks before it writes', async () => {
      await click('keys-page-commands')
      await click('commands-draft')
      await page.keyboard.type('hsetn')
      await page.locator('.cm-tooltip-autocomplete').filter({ hasText: 'HSETNX' }).waitFor()
      await picturesOf(page, 'commands-completion')
      await expect
        .poll(async () => {
          await page.keyboard.press('Control+Space')
          await page.waitForTimeout(200)
          await page.keyboard.press('Tab')
          return page.getByTestId('commands-draft').innerText()
        }, WAIT)
        .toMatch(/^HSETNX(?! hset)/)
      await page.keyboard.insertText(` b f "${HOSTILE}"\n# a note\nHGETALL b\nINCR b\nMGET a b`)
      await shows('commands-draft', `Slot 3300 on ${shop.cluster.address(0)}`)
      await page.keyboard.press('Control+Enter')
      await shows('commands-problem', 'different slots')
      await picturesOf(page, 'commands-problem')
      await page.keyboard.press('Control+Home')
      for (let line = 0; line < 4; line++) await page.keyboard.press('Shift+ArrowDown')
      await click('keys-page-browse')
      await click('keys-page-commands')
      await press('commands-draft', 'Control+Enter')
      await shows('commands-scope', 'Nothing ran')
      await picturesOf(page, 'commands-scope')
      await press('commands-draft', 'Control+Shift+Enter')
      await shows('commands-confirm', '2 of 3')
      await shows('commands-writes', 'INCR b')
      await shows('commands-confirm', 'database 0')
      await picturesOf(page, 'commands-confirm')
      expect(await shop.cluster.keyTotal()).toBe(0)
      await page.keyboard.type('shop')
      await page.keyboard.press('Enter')
      await shows('commands-summary', '2 of 3 ran without an error. 1 failed.')
      expect(await shop.client.hget('b', 'f')).toBe(HOSTILE)
      await picturesOf(page, 'commands-results')
      await press('commands-draft', 'Control+End')
      for (const key of ['Home', 'ArrowLeft', 'Shift+Home', 'Shift+ArrowLeft', 'Control+Shift+Enter'])
        await page.keyboard.press(key)
      await shows('commands-confirm', '1 of 1')
      await page.keyboard.press('Escape')
      await click('commands-mode-lua')
      await click('commands-draft')
      await page.keyboard.insertText('return 1')
      await page.getByTestId('commands-keys').fill('a')
      await page.keyboard.press('Enter')
      await shows('commands-route', 'Slot 15495')
      expect(await page.getByTestId('commands-summary').count()).toBe(0)
      expect(await page.getByTestId('commands-confirm').count()).toBe(0)
      await picturesOf(page, 'commands-lua')
    })

    it('a double click on Run, and a held Ctrl+Enter, run the lines once', async () => {
      const runCount = async () => /cmdstat_strlen:calls=(\d+)/.exec(await at(2, 'INFO', 'commandstats'))?.[1]
      await at(2, 'CONFIG', 'RESETSTAT')
      await click('commands-mode-commands')
      await press('commands-draft', 'Control+a')
      await page.keyboard.insertText('STRLEN a')
      await page.getByTestId('commands-run').hover()
      for (const clickCount of [1, 2]) {
        await page.mouse.down({ clickCount })
        await page.mouse.up({ clickCount })
        await shows('commands-summary', '1 of 1')
      }
      await click('commands-draft')
      await page.keyboard.down('Control')
      for (let repeat = 0; repeat < 3; repeat++) {
        await page.keyboard.down('Enter')
        await expect.poll(runCount, WAIT).toBe('2')
        await shows('commands-summary', '1 of 1')
      }
      await page.keyboard.up('Enter')
      await page.keyboard.up('Control')
      expect(await runCount()).toBe('2')
    })

    it('a file of commands goes from the import to the editor, and an export is downloaded', async () => {
      await click('keys-page-bulk')
      await page.locator('#view-panel input[type=file]').setInputFiles({
        name: 'seed.txt',
        mimeType: 'text/plain',
        buffer: Buffer.from('SET seed:1 one\r\nSET seed:2 two\r\n'),
      })
      await shows('bulk-commands-note', 'may replace')
      expect(await page.getByTestId('bulk-replaces').count()).toBe(0)
      await picturesOf(page, 'import-commands')
      await click('bulk-to-commands')
      await shows('commands-draft', 'SET seed:2 two')
      expect(await page.getByTestId('commands-summary').count()).toBe(0)
      await click('keys-page-browse')
      await click('keys-page-commands')
      await press('commands-draft', 'Control+z')
      await shows('commands-draft', 'STRLEN a')
      await press('commands-draft', 'Control+y')
      await click('commands-run')
      await page.getByTestId('commands-confirm-name').fill('shop')
      await page.keyboard.press('Enter')
      await shows('commands-summary', '2 of 2')
      await click('keys-page-browse')
      await click('keys-bulk')
      await click('action-keys-export')
      const path = join(shop.workbench.home, 'export.jsonl')
      await page.getByTestId('bulk-path').fill(path)
      await click('bulk-start')
      expect(await savedBy(page, 'bulk-download')).toSatisfy(
        (text) => text.includes('"two"') && text === readFileSync(path, 'utf8'),
      )
      await picturesOf(page, 'export-download')
    })

    it('a row is edited by keyboard, and never replaces what the user has not seen', async () => {
      await shop.client.rpush('list', 'first', 'second')
      await open('list')
      await press('row-edit')
      await page.getByTestId('row-draft').fill('mine')
      await shop.client.lpush('list', 'theirs')
      await page.keyboard.press('Enter')
      await shows('row-problem', 'has changed')
      await picturesOf(page, 'row-edit')
      // Escape reads the list again. The next change must come after that.
      await shop.client.lset('list', 0, 'theirs again')
      await press('row-draft', 'Escape')
      await shows('member-row', 'theirs again')
      await shop.client.lpop('list')
      await press('row-remove')
      await page.getByText('It has changed on the server meanwhile').waitFor()
      await page.getByTestId('member-row').filter({ hasText: 'theirs' }).waitFor({ state: 'detached' })
      await press('row-remove')
      await answer()
      expect(await shop.client.lrange('list', 0, -1)).toEqual(['second'])
    })

    it('the list and the value refresh by themselves, sorted by size', async () => {
      await page.getByTestId('keys-pattern').fill('')
      await page.keyboard.press('Enter')
      await press('keys-sort')
      await press('action-keys-sort-size')
      await shows('key-row', 'seed:2')
      await page.getByTestId('keys-auto-refresh').selectOption('5')
      await Promise.all([
        shop.client.set('large', 'x'.repeat(50_000), 'EX', 900_000),
        shop.client.rpush('list', 'third'),
      ])
      await shows('member-row', 'third')
      await expect.poll(() => page.getByTestId('key-label').first().innerText(), WAIT).toBe('large')
      await press('key-rows', 'Control+a')
      await shows('keys-selected', '5 selected')
      await picturesOf(page, 'list-sorted')
      await page.getByTestId('keys-auto-refresh').selectOption('0')
      await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
      await press('value-as-commands')
      await expect
        .poll(() => page.evaluate(() => navigator.clipboard.readText()), WAIT)
        .toBe('RPUSH list second third\n')
    })

    it('a stream gets a group, a claim and a trim', async () => {
      for (let id = 1; id <= 4; id++) await shop.client.xadd('events', `${id}-0`, 'f', id)
      await open('events')
      await press('stream-groups')
      await press('stream-new-group')
      await answer({ name: 'mailers', id: '0' })
      await shop.client.xreadgroup('GROUP', 'mailers', 'one', 'COUNT', 1, 'STREAMS', 'events', '>')
      await press('value-refresh')
      await press('pending-claim')
      await answer({ name: 'two' })
      await shows('pending-row', 'two')
      await picturesOf(page, 'stream-groups')
      await shop.client.xreadgroup('GROUP', 'mailers', 'one', 'COUNT', 2, 'STREAMS', 'events', '>')
      await press('group-move')
      await shows('value-dialog', '3-0')
      await picturesOf(page, 'stream-move-group')
      await page.keyboard.press('Escape')
      await press('stream-entries')
      await shop.client.xadd('events', '5-0', 'f', 5)
      await press('stream-trim')
      await page.getByTestId('value-dialog').locator('[name=threshold]').fill('1')
      await shows('trim-note', '4 of the 5')
      expect(await page.getByTestId('value-dialog-submit').isDisabled()).toBe(true)
      await page.getByTestId('stream-typed-name').fill('shop')
      await picturesOf(page, 'stream-trim')
      await answer()
      expect(await shop.client.xlen('events')).toBe(1)
    })

    it('a row is removed only with the value that it has shown, and a long one is opened first', async () => {
      const start = 'x'.repeat(300)
      await shop.client.rpush('jobs', `${start}1`, `${start}2`)
      await shop.client.hset('job', 'state', 'new')
      await shop.client.rpush('long', 'x'.repeat(70_000))
      for (const [key, change] of [
        ['jobs', () => shop.client.lpop('jobs')],
        ['job', () => shop.client.hset('job', 'state', 'old')],
      ] as const) {
        await open(key)
        await page.getByTestId('member-row').first().waitFor()
        const rows = () => page.getByTestId('member-row').allInnerTexts()
        const before = await rows()
        await change()
        await press('row-remove')
        await expect.poll(rows, WAIT).not.toEqual(before)
        expect(await page.getByTestId('value-dialog').count()).toBe(0)
      }
      await open('long')
      await press('row-remove')
      await page.getByTestId('member-detail').waitFor()
    })

    it('what is typed in a row outlasts another key, and a save that fails meanwhile is reported', async () => {
      await open('job')
      await press('row-edit')
      await page.getByTestId('row-draft').fill('mine')
      await open('jobs')
      await open('job')
      expect(await page.getByTestId('row-draft').inputValue()).toBe('mine')
      expect(await page.locator(':focus').getAttribute('data-testid')).toBe('keys-pattern')
      await shop.client.hset('job', 'state', 'theirs')
      await Promise.all([0, 1, 2].map((index) => at(index, 'client', 'pause', 60_000, 'write')))
      await press('row-draft')
      await click('keys-page-commands')
      await Promise.all([0, 1, 2].map((index) => at(index, 'client', 'unpause')))
      await page.getByText('Check your edit of job').waitFor()
      await open('job')
      expect(await page.getByTestId('row-draft').inputValue()).toBe('mine')
      await shop.client.rename('job', '{job}away')
      await press('value-refresh')
      await shows('row-stranded', 'mine')
      await picturesOf(page, 'row-stranded')
      await page.getByTestId('row-stranded').getByText('Discard').click()
      await shop.client.rename('{job}away', 'job')
    })

    it('Edit opens no other item of a list than the one that is shown', async () => {
      await shop.client.rpush('queue', 'shown')
      await open('queue')
      await click('member-row')
      await shows('value-text', 'shown')
      await shop.client.lpush('queue', 'newer')
      await press('value-edit')
      await shows('value-text', 'newer')
      expect(await page.getByTestId('value-draft').count()).toBe(0)
    })

    it('Delete takes only keys that are listed, and says which it has not found', async () => {
      await Promise.all(['old:1', 'old:2', 'old:3'].map((key) => shop.client.set(key, 1, 'EX', 900)))
      await open('job')
      await page.getByTestId('keys-pattern').fill('old:*')
      await page.getByTestId('keys-expiry').selectOption('3600')
      await shows('keys-count', '3 keys')
      await press('key-rows', 'Delete')
      await press('key-rows', 'Control+a')
      await shows('keys-selected', '3 selected')
      expect(await page.getByTestId('value-dialog').count()).toBe(0)
      await shop.client.persist('old:1')
      await page.getByTestId('keys-auto-refresh').selectOption('5')
      await shows('keys-selected', '2 selected')
      await page.getByTestId('keys-auto-refresh').selectOption('0')
      await press('key-rows', 'Delete')
      await page.getByTestId('keys-delete-name').fill('shop')
      await shop.client.del('old:2')
      await answer()
      await page.getByText('1 key was not found').waitFor()
      await picturesOf(page, 'delete-not-found')
      expect([await shop.client.exists('old:1'), await shop.client.exists('old:3')]).toEqual([1, 0])
      await page.getByTestId('keys-expiry').selectOption('any')
    })

    it('Ctrl+click takes no open key that is out of sight into the selection', async () => {
      await Promise.all(Array.from({ length: 60 }, (_, at) => shop.client.set(`far-${at}`, 1)))
      await page.getByTestId('keys-pattern').fill('far-*')
      await page.keyboard.press('Enter')
      await shows('keys-count', '60 keys')
      await click('key-row')
      await shows('value-name', 'far-')
      await press('key-rows', 'End')
      await page.locator('[data-index="59"]').click({ modifiers: ['Control'] })
      await shows('keys-selected', '1 selected')
      await press('key-rows', 'Escape')
    })

    it('a key that is chosen again is read again, and Save confirms no expiry that has changed', async () => {
      await shop.client.set('stale', 'old')
      await open('stale')
      await shows('value-text', 'old')
      await shop.client.set('stale', 'new')
      await click('key-row')
      await shows('value-text', 'new')
      await click('value-edit')
      await shows('value-draft', 'new')
      await shop.client.set('stale', 'newest')
      await click('value-save')
      await shows('value-text', 'newest')
      await click('value-expiry')
      await shop.client.expire('stale', 4000)
      await press('value-dialog-submit')
      await shows('value-dialog-problem', 'changed')
      await shows('value-expiry-kept', '1 h')
      await picturesOf(page, 'expiry-changed')
      await answer()
      expect(await shop.client.ttl('stale')).toBeGreaterThan(3000)
      await click('value-expiry')
      await shop.client.del('stale')
      await press('value-dialog-submit')
      await shows('value-dialog-problem', 'no longer there')
      await page.keyboard.press('Escape')
    })

    it('positions, bitmaps, HyperLogLogs, arrays and vector sets show as what they are', async () => {
      await shop.client.geoadd('{b}geo', 13.361389, 38.115556, 'Palermo', 15.087269, 37.502669, 'Catania')
      await Promise.all([7, 100, 101].map((bit) => shop.client.setbit('{b}bits', bit, 1)))
      await shop.client.pfadd('{b}hll', 'a', 'b', 'c')
      await at(0, 'armset', '{b}array', 3, HOSTILE, 1_000_000, 'far')
      for (const [name, x] of [
        ['north', 0],
        ['east', 1],
        [HOSTILE, 0.1],
      ])
        await at(0, 'vadd', '{b}vectors', 'values', 2, x, 1 - x, name, 'setattr', '{"a":1}')
      for (const [name, testId, text] of [
        ['geo', 'member-row', '13.36139, 38.11556'],
        ['bits', 'value-text', '7, 100-101'],
        ['hll', 'value-text', '3'],
        ['array', 'member-row', '1000000'],
        ['vectors', 'member-row', 'north'],
      ]) {
        await open(`{b}${name}`)
        await shows(testId, text)
        await picturesOf(page, `type-${name}`)
      }
      await page.getByRole('button', { name: 'north' }).press('Enter')
      await shows('neighbour-row', HOSTILE)
      await picturesOf(page, 'type-vector')
      await open('{b}geo')
      await page.getByTestId('members-min').fill('(3479099956230698')
      await page.keyboard.press('Enter')
      await expect
        .poll(() => page.getByTestId('member-row').allInnerTexts(), WAIT)
        .toEqual([expect.stringContaining('Catania')])
    })

    it('sizes and hot keys come without a scan', async () => {
      await click('keys-page-sizes')
      await shows('sizes-histograms', 'zset')
      await press('sizes-track')
      await expect
        .poll(async () => {
          await shop.client.get('large')
          return page.getByTestId('sizes-tracked').innerText()
        }, WAIT)
        .toContain('large')
      await picturesOf(page, 'sizes-without-scan')
    })

    it('says when the hot keys are from a sample that somebody else took', async () => {
      await at(0, 'HOTKEYS', 'STOP')
      await at(0, 'HOTKEYS', 'START', 'METRICS', 1, 'CPU', 'SAMPLE', 10, 'DURATION', 5)
      await click('keys-page-browse')
      await click('keys-page-sizes')
      await shows('sizes-tracked', 'Only a sample of the commands was counted')
      await page.getByTestId('sizes-tracked').scrollIntoViewIfNeeded()
      await picturesOf(page, 'hot-keys-sampled')
    })

    it('the redirect lab asks before it sends a command', async () => {
      await page.getByTestId('tab-tools').click()
      await click('lab-page-redirects')
      await page.getByTestId('lab-command').fill('DEL large')
      await click('lab-send')
      await page.getByRole('dialog').getByText('DEL large').waitFor(WAIT)
      await picturesOf(page, 'lab-production')
      await page.keyboard.press('Escape')
      expect(await shop.client.exists('large')).toBe(1)
      await page.getByTestId('tab-keys').click()
    })

    it('a read-only connection searches a whole value in the editor, which takes no typing', async () => {
      await shop.client.set('wide', JSON.stringify({ rows: Array(40_000).fill('filler'), last: 'needle' }))
      await click('read-only-switch')
      await open('wide')
      await page.getByRole('button', { name: 'Open and search' }).click()
      await press('value-draft', 'x')
      await press('value-draft', 'Control+f')
      await page.keyboard.type('needle')
      await page.keyboard.press('Enter')
      await shows('value-draft', 'needle')
      await picturesOf(page, 'value-read-only')
      expect(await page.getByTestId('value-save').isDisabled()).toBe(true)
      expect(await page.getByTestId('value-discard').innerText()).toBe('Close')
    })
  },
)
