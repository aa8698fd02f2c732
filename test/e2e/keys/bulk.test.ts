import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type RunningSandbox, startSandbox } from '../../../src-main/library.ts'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { SAVED_FORMS } from '../../tools/support/saved-forms.ts'
import { showView } from '../../tools/support/views.ts'
import { seriousFindings } from '../accessible.ts'
import { storyLooks } from '../story-looks.ts'
import { WAIT } from '../waiting.ts'
import { connectTo, Workbench } from '../workbench.ts'

const LOOKS = storyLooks('en light 1440')
const MARKUP = '<img src=x onerror=alert(1)>键'
/** `{a}` is a slot of the third primary, which dies. */
const HOSTILE = [`${MARKUP}{a}`, '=1+1{a}', 'user\u202enimda{a}', `${'long:'.repeat(60)}{a}`]
const USER_COUNT = 300

describe.skipIf(isMissing(CHROMIUM, 'bulk work in the page')).each(LOOKS)(
  'bulk work: $locale $colorScheme $width',
  (look) => {
    let folder: string
    let sandbox: RunningSandbox
    let nodes: Redis[]
    let workbench: Workbench
    let page: Page

    beforeAll(async () => {
      folder = mkdtempSync(join(tmpdir(), 'slotscope-bulk-'))
      // The other primaries go on working as long as they don't think that the third has failed.
      sandbox = await startSandbox({ replicas: 0, nodeTimeoutMs: 60_000 })
      nodes = sandbox.addresses.map(({ port }) =>
        new Redis({ port, retryStrategy: () => null }).on('error', () => undefined),
      )
      workbench = await Workbench.open()
      page = (await workbench.visit(look)).page
      page.on('dialog', (dialog) => workbench.problems.push(dialog.message()))
      await connectTo(page, sandbox.addresses[0]!.port, 'shop')
      await openPage()
    }, 180_000)
    afterAll(async () => {
      for (const node of nodes ?? []) node.disconnect()
      await workbench?.close()
      await sandbox?.stop()
      rmSync(folder, { recursive: true })
    })

    const at = (testId: string): Locator => page.getByTestId(testId)
    const latest = (): Locator => at('bulk-job').first()
    const totalOf = (outcome: string): Promise<string> =>
      latest().getByTestId('bulk-total').getByTestId(`bulk-${outcome}`).innerText()
    const counted = (): Promise<void> => page.locator('[data-testid=bulk-preview][data-over=true]').waitFor(WAIT)
    const ended = (kind: string, state: string): Promise<void> =>
      expect
        .poll(() => latest().evaluate(({ dataset }) => `${dataset['kind']} ${dataset['state']}`), WAIT)
        .toBe(`${kind} ${state}`)

    async function openPage(): Promise<void> {
      await at('tab-keys').click()
      await at('keys-page-bulk').click()
    }

    async function confirm(): Promise<void> {
      expect(await at('bulk-start').isDisabled()).toBe(true)
      await at('bulk-name').fill('shop')
      await page.keyboard.press('Enter')
    }

    /** Nothing is wider than its place, axe finds nothing, and a Chinese page has no English sentence. */
    async function lookAt(name: string, part: string): Promise<void> {
      await screenshot(page, `bulk-${name}-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
      expect(
        await page
          .locator('dialog, #view-panel .scroll')
          .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth + 1).length),
      ).toBe(0)
      expect(await seriousFindings(page, part)).toEqual([])
      if (look.locale !== 'en-US')
        expect(await page.locator(part).innerText()).not.toMatch(/\b(the|is|and|of|it|its)\b/)
      expect([workbench.problems, await page.locator(`${part} img`).count()]).toEqual([[], 0])
    }

    it('the export dialog names the limit on values of modules', async () => {
      await at('bulk-export').click()
      expect(await page.locator('label', { has: at('bulk-format-jsonl') }).innerText()).toMatch(
        /(vector set|向量集).*JSON.*8 MB/,
      )
      await page.keyboard.press('Escape')
      await at('bulk-dialog').waitFor({ state: 'hidden' })
    })

    it(
      'a table from a spreadsheet is imported, and its keys are exported, copied and given an expiry',
      { timeout: 240_000 },
      async () => {
        const rows = [
          ...HOSTILE.map((key) => `${key};=2+2`),
          'no value',
          ...Array.from({ length: USER_COUNT }, (_, index) => `user:${index};用户 ${index}`),
        ]
        await at('bulk-file').setInputFiles({
          name: 'shop.csv',
          mimeType: 'text/csv',
          buffer: SAVED_FORMS[2]!.save(`Keys of the shop\n\nKey;Value\n${rows.join('\n')}\n`),
        })
        await counted()
        expect([await at('bulk-count').innerText(), await at('bulk-file-troubles').innerText()]).toEqual([
          expect.stringMatching(/^304 /),
          expect.stringMatching(/\b8\b/),
        ])
        expect((await at('bulk-names').getByRole('listitem').allInnerTexts()).slice(0, 3)).toEqual([
          HOSTILE[0],
          HOSTILE[1],
          '"user\\xe2\\x80\\xaenimda{a}"',
        ])
        await lookAt('import', 'dialog')
        await confirm()
        await ended('import', 'incomplete')
        expect([await totalOf('done'), await totalOf('failed'), await nodes[2]!.get(HOSTILE[0]!)]).toEqual([
          '304',
          '1',
          '=2+2',
        ])

        await at('bulk-export').click()
        await at('bulk-path').fill(join(folder, 'no such folder', 'shop.jsonl'))
        await at('bulk-format-csv').check()
        await at('bulk-start').click()
        await at('bulk-failure').waitFor()
        await lookAt('export', 'dialog')
        await at('bulk-path').fill(join(folder, 'shop'))
        await at('bulk-start').click()
        await ended('export', 'complete')
        expect(readFileSync(await at('bulk-saved').innerText(), 'utf8')).toContain(
          '\r\n"""=1+1{a}""",string,,"""=2+2""",15495,',
        )

        await at('bulk-filter-pattern').pressSequentially('user:1?')
        await at('bulk-copy').click()
        await at('bulk-old-prefix').fill('user:')
        await at('bulk-new-prefix').fill('用户:')
        await counted()
        expect(await at('bulk-example').innerText()).toMatch(/^user:(1\d) → 用户:\1$/)
        await lookAt('copy', 'dialog')
        await confirm()
        await ended('copy', 'complete')

        await at('bulk-filter-pattern').fill('用户:*')
        await at('bulk-expire').click()
        await at('bulk-amount').fill('2')
        await at('bulk-unit').selectOption('86400')
        await lookAt('expire', 'dialog')
        await confirm()
        await ended('expire', 'complete')
        const ttls = await Promise.all(
          nodes.map(async (node) => Promise.all((await node.keys('用户:*')).map((key) => node.ttl(key)))),
        )
        expect(ttls.flat()).toEqual(Array(10).fill(expect.closeTo(2 * 86_400, -3)))
      },
    )

    it(
      'an import shows its columns, its expiries and the target’s memory, and refuses a column that matters',
      { timeout: 240_000 },
      async () => {
        const choose = async (name: string, text: string): Promise<void> => {
          await at('bulk-file').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })
          await counted()
        }
        await choose('sessions.csv', 'key,value,expires_at\nsession:1,a,2027-01-01\n')
        await at('bulk-name').fill('shop')
        expect([await at('bulk-file-troubles').innerText(), await at('bulk-start').isDisabled()]).toEqual([
          expect.stringContaining('expires_at'),
          true,
        ])
        await lookAt('refused', 'dialog')
        await page.keyboard.press('Escape')

        await nodes[0]!.config('SET', 'maxmemory-policy', 'allkeys-lru', 'maxmemory', '900mb')
        await choose('odd.csv', `key,value,ttl,${MARKUP}\nodd:1 ,a,900,x\nodd:2,b,,x\nodd:2,c,,x\n`)
        await expect.poll(() => at('bulk-memory').innerText(), WAIT).toContain('allkeys-lru')
        expect([
          await at('bulk-columns').locator('code').allInnerTexts(),
          await at('bulk-file-remarks').locator('code').allInnerTexts(),
        ]).toEqual([
          ['key', 'value', 'ttl', MARKUP],
          ['"odd:1 "', 'odd:2'],
        ])
        await lookAt('columns', 'dialog')
        await confirm()
        await ended('import', 'incomplete')
        await lookAt('findings', '#view-panel')

        const madeAtMs = Date.now() - 3_600_000
        const lines = [
          { format: 'slotscope-keys', version: 1, madeAt: new Date(madeAtMs) },
          { key: '{a}old', expiresAtMs: madeAtMs + 900_000, value: 'v' },
          { end: true, keyCount: 1, isComplete: true },
        ]
        await choose('old.jsonl', lines.map((line) => JSON.stringify(line)).join('\n'))
        await at('bulk-restart').check()
        await lookAt('expiries', 'dialog')
        await confirm()
        await ended('import', 'complete')
        expect(await nodes[2]!.ttl('{a}old')).toBeCloseTo(900, -3)
      },
    )

    it(
      'one of three primaries dies in a delete, and the report says what is known of each key',
      { timeout: 240_000 },
      async () => {
        const counts = await Promise.all(nodes.map((node) => node.dbsize()))
        await at('bulk-filter-pattern').fill('')
        await at('bulk-delete').click()
        await counted()
        await lookAt('delete', 'dialog')
        await nodes[2]!.call('CLIENT', 'PAUSE', '100000', 'WRITE')
        await confirm()
        await expect.poll(() => totalOf('done'), WAIT).toBe(String(counts[0]! + counts[1]!))
        await screenshot(page, `bulk-running-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
        await expect.poll(() => nodes[2]!.info('clients'), WAIT).toMatch(/blocked_clients:[1-9]/)
        await sandbox.kill(sandbox.addresses[2]!.port)
        await page.reload()
        await openPage()
        await ended('delete', 'incomplete')

        const rows = await latest()
          .getByTestId('bulk-node')
          .evaluateAll((all) => all.map((row) => [...row.querySelectorAll('td')].map((cell) => Number(cell.innerText))))
        expect(rows).toEqual([
          [counts[0], 0, 0, 0, 0, 0],
          [counts[1], 0, 0, 0, 0, 0],
          [0, 0, 0, 0, counts[2], NaN],
        ])
        expect([await nodes[0]!.dbsize(), await nodes[1]!.dbsize()]).toEqual([0, 0])
        expect(await latest().getByTestId('bulk-remarks').innerText()).toContain(String(sandbox.addresses[2]!.port))
        await latest().getByTestId('bulk-problems').click()
        await expect.poll(() => latest().getByTestId('bulk-problem').count(), WAIT).toBe(Math.min(100, counts[2]!))
        await lookAt('report', '#view-panel')
        const [download] = await Promise.all([
          page.waitForEvent('download'),
          latest().getByTestId('bulk-save-report').click(),
        ])
        const report = readFileSync(await download.path(), 'utf8')
        expect([
          report.match(/^unknown,/gm)?.length,
          report.startsWith('\ufeffwhat,'),
          report.includes(',"""=1+1{a}""",'),
        ]).toEqual([counts[2], true, true])

        await showView(page, 'figures')
        await at('figures-events')
          .getByText(/Delete keys|删除键/)
          .last()
          .waitFor()
      },
    )
  },
)
