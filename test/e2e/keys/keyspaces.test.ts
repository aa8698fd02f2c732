import type { Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { replaceDraft } from '../../tools/support/editor.ts'
import { fillDatabase, keyCounts, KeyspaceServers, PASSWORDS } from '../../integration/keys/keyspaces/keyspace-lab.ts'
import { CHROMIUM, terminalText } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import type { TestNode } from '../../tools/support/redis-nodes.ts'
import { picturesOf } from '../pictures-of.ts'
import { WAIT } from '../waiting.ts'
import { Workbench } from '../workbench.ts'

const LOOK = { width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' } as const

describe.skipIf(isMissing(CHROMIUM, 'databases in the page') || isMissing('redis-server', 'databases in the page'))(
  'the place that a write goes to',
  () => {
    let servers: KeyspaceServers
    let primary: TestNode, replica: TestNode
    let workbench: Workbench
    let page: Page

    beforeAll(async () => {
      servers = new KeyspaceServers('redis-server')
      primary = await servers.server()
      await fillDatabase(primary, 0, 'session:', 7)
      await fillDatabase(primary, 3, 'session:', 50)
      replica = await servers.replicaOf(primary)
      workbench = await Workbench.open()
      page = (await workbench.visit(LOOK)).page
      page.setDefaultTimeout(WAIT.timeout)
    }, 120_000)
    // A dialog that stayed open would fail the next case.
    afterEach(() => page.keyboard.press('Escape'))
    afterAll(async () => {
      await workbench?.close()
      await servers.close()
      expect(workbench.problems).toEqual([])
    })

    const at = (testId: string): Locator => page.getByTestId(testId)
    const field = (name: string): Locator => at('connect-dialog').locator(`[name=${name}]`)
    const shows = (testId: string, text: string): Promise<void> =>
      expect.poll(async () => (await at(testId).allInnerTexts()).join().replace(/\s+/g, ' '), WAIT).toContain(text)

    async function connect(address: string, fillIn: () => Promise<void> = async () => undefined): Promise<void> {
      // The terminal, whose prompt shows that the connection is ready, is folded away beside Keys.
      await page.keyboard.press('Control+1')
      await at('connect').first().click()
      await field('address').fill(address)
      await fillIn()
      await at('connect-submit').click()
      await at('connect-dialog').waitFor({ state: 'hidden' })
      await expect.poll(() => terminalText(page), WAIT).toContain('>')
      await at('tab-keys').click()
      await at('keys-page-browse').click()
    }

    async function propose(kind: string, pattern: string): Promise<void> {
      await at('keys-page-bulk').click()
      await at('bulk-filter-pattern').fill(pattern)
      await at(`bulk-${kind}`).click()
    }

    async function start(): Promise<void> {
      await at('bulk-start').click()
      await at('bulk-dialog').waitFor({ state: 'hidden' })
      await expect.poll(() => at('bulk-job').first().getAttribute('data-state'), WAIT).toBe('complete')
    }

    it('takes the database of a URL, and names the primary behind a replica', async () => {
      await connect(`redis://127.0.0.1:${replica.port}/3?timeout=5`, () => picturesOf(page, 'keyspace-connect'))
      await shows('keys-count', '50 keys')
      await propose('delete', 'session:1?')
      await shows(
        'destination-writes',
        `Writes to 127.0.0.1:${primary.port} · database 3 You connected to 127.0.0.1:${replica.port}, which is a replica.`,
      )
      await shows('bulk-dialog', `They are deleted from 127.0.0.1:${primary.port}.`)
      await picturesOf(page, 'keyspace-delete')
      await start()
      expect(await keyCounts(primary)).toEqual({ 0: 7, 3: 40 })
    })

    it('keeps a draft with its database, and runs a job again where it ran', async () => {
      const openFirst = async (): Promise<void> => {
        await at('keys-pattern').fill('session:0')
        await at('keys-search').click()
        await shows('value-name', 'session:0')
      }
      await at('keys-page-browse').click()
      await openFirst()
      await at('value-edit').click()
      await replaceDraft(page, 'for 3')
      await shows('destination-writes', 'database 3')
      await picturesOf(page, 'keyspace-draft')
      await at('keys-database').selectOption({ label: 'Database 0 · 7 keys' })
      await openFirst()
      await shows('value-panel', 'in 0')
      expect(await at('value-draft').count()).toBe(0)
      await at('value-delete').click()
      await shows('destination-writes', `127.0.0.1:${primary.port} · database 0`)
      await picturesOf(page, 'keyspace-delete-key')
      await at('value-dialog-submit').click()
      await expect.poll(() => keyCounts(primary), WAIT).toEqual({ 0: 6, 3: 40 })
      await at('keys-page-bulk').click()
      await at('bulk-again').click()
      await shows('destination-writes', 'database 3')
    })

    it('says what a copy of all keys leaves out, and copies to another database whatever a second window chooses', async () => {
      await propose('copy', '')
      await shows('other-databases', 'Not included: database 3 (40 keys).')
      await at('bulk-target-database').selectOption('5')
      const second = await workbench.visit(LOOK)
      await second.page.getByTestId('tab-keys').click()
      await second.page.getByTestId('keys-database').selectOption('9')
      await second.page
        .getByTestId('other-databases')
        .filter({ hasText: 'Other databases have keys: database 0 (6 keys), database 3 (40 keys).' })
        .waitFor()
      await second.context.close()
      await picturesOf(page, 'keyspace-copy')
      await start()
      expect(await keyCounts(primary)).toEqual({ 0: 6, 3: 40, 5: 6 })
    })

    it('asks for the name when the pattern for all keys is in quotes', async () => {
      await propose('delete', '"*"')
      expect([await at('bulk-name').count(), await at('bulk-start').isDisabled()]).toEqual([1, true])
    })

    it('lets no import start while its file is still being checked', async () => {
      await page.evaluate(() =>
        new MutationObserver(() => {
          if (
            document.querySelector('[data-testid=bulk-preview]:not([data-over=true])') &&
            document.querySelector('[data-testid=bulk-start]:enabled')
          )
            document.body.dataset['wasEarly'] = 'yes'
        }).observe(document.body, {
          subtree: true,
          attributes: true,
          childList: true,
          attributeFilter: ['disabled', 'data-over'],
        }),
      )
      const rows = Array.from({ length: 150_000 }, (_, index) => `k${index},v\n`).join('')
      await at('bulk-file').setInputFiles({
        name: 'many.csv',
        mimeType: 'text/csv',
        buffer: Buffer.from(`key,value\n${rows}`),
      })
      await page.locator('[data-testid=bulk-preview][data-over=true]').waitFor({ timeout: 60_000 })
      expect([await page.locator('body').getAttribute('data-was-early'), await at('bulk-start').isEnabled()]).toEqual([
        null,
        true,
      ])
    })

    it('offers the replica when the primary is down', async () => {
      await primary.crash()
      await at('keys-page-browse').click()
      await at('keys-read-replica').click()
      await shows('keys-count', '6 keys')
      await shows('keys-replica', `Reading from the replica 127.0.0.1:${replica.port}.`)
      expect(await at('keys-new').isDisabled()).toBe(true)
      await picturesOf(page, 'keyspace-replica')
    })

    it('shows no keys of a sentinel with two groups until one is chosen', async () => {
      const [orders, cache] = await Promise.all([servers.locked(), servers.locked()])
      const port = await servers.sentinel({ orders, cache })
      await connect(`127.0.0.1:${port}`, async () => {
        await field('password').fill(PASSWORDS.servers)
        await at('connect-dialog').getByRole('tab', { name: 'Sentinel' }).click()
        await field('sentinelPassword').fill(PASSWORDS.sentinels)
        await at('connect-test').click()
        await shows('connect-dialog', 'This sentinel watches:')
        await picturesOf(page, 'keyspace-sentinel-form')
      })
      await page.getByText('Choose a Sentinel group').waitFor()
      await picturesOf(page, 'keyspace-groups')
      await at('keys-group').selectOption('cache')
      await at('keys-new').click()
      await shows('destination-writes', `Writes to 127.0.0.1:${cache.port} · Sentinel group cache · database 0`)
      await at('value-dialog').locator('[name=name]').fill('made')
      await page.mouse.click(2, 2)
      await picturesOf(page, 'keyspace-new-key')
      await at('value-dialog-submit').click()
      await expect.poll(() => Promise.all([orders, cache].map(keyCounts)), WAIT).toEqual([{}, { 0: 1 }])
    })

    it('resets no slow logs across these groups', async () => {
      await at('tab-metrics').click()
      await at('figures-page-slow').click()
      await at('figures-reset').click()
      await page.getByText('These nodes belong to several Sentinel groups.').waitFor()
      await picturesOf(page, 'reset-groups')
      expect(await at('confirm').count()).toBe(0)
    })

    it('chooses no group for MONITOR, and names the group of each failover', async () => {
      await at('figures-page-monitor').click()
      await page.locator('[data-testid^=monitor-node-]').nth(1).waitFor()
      expect(await at('monitor-start').isDisabled()).toBe(true)
      await picturesOf(page, 'monitor-groups')
      await page.keyboard.press('Control+1')
      for (const group of ['orders', 'cache'])
        await page
          .getByRole('button', { name: new RegExp(`^Fail over.*: ${group}$`) })
          .first()
          .waitFor()
      const buttons = page.getByRole('button', { name: /^Fail over/ })
      expect(await buttons.evaluateAll((all) => all.some((one) => one.scrollWidth > one.clientWidth))).toBe(false)
      await picturesOf(page, 'failover-groups')
    })

    it('names the primary in a bulk delete, also for the plain address of a replica', async () => {
      const written = await servers.server()
      await fillDatabase(written, 0, 'session:', 7)
      await connect(`127.0.0.1:${(await servers.replicaOf(written)).port}`)
      await propose('delete', 'session:*')
      await shows('bulk-dialog', `They are deleted from 127.0.0.1:${written.port}.`)
    })

    it('each connection keeps its page, its search and its open key', async () => {
      await at('keys-page-browse').click()
      await at('keys-pattern').fill('session:1')
      await page.keyboard.press('Enter')
      await shows('value-name', 'session:1')
      await at('rail-connection').first().click()
      await at('tab-keys').click()
      await at('keys-page-browse').click()
      await at('key-rows').waitFor()
      await at('keys-page-commands').click()
      await at('rail-connection').last().click()
      await shows('value-name', 'session:1')
      await expect.poll(() => at('keys-pattern').inputValue(), WAIT).toBe('session:1')
    })
  },
)
