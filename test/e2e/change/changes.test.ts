import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startCluster } from '../../integration/client/small-cluster.ts'
import { CHROMIUM, fetchThroughNode } from '../../tools/support/browser.ts'
import { isMissing, onPath } from '../../tools/support/program.ts'
import { stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { slotCounts } from './changing.ts'
import { enlarge } from './large-change.ts'
import { picturesOf } from '../pictures-of.ts'
import { until, WAIT } from '../waiting.ts'
import { connectTo, startSandbox, Workbench } from '../workbench.ts'
import { Writer } from './writer.ts'

const LOOK = { width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' } as const

/** Changing a cluster in the window, as somebody does it who has an application running on it. */
describe.skipIf(isMissing(CHROMIUM, 'changing a cluster in the window'))('a change of a cluster', () => {
  let workbench: Workbench
  let page: Page
  let ports: number[]
  let writer: Writer
  let nodes: TestNode[] = []

  beforeAll(async () => {
    workbench = await Workbench.open()
    page = (await workbench.visit(LOOK)).page
    ports = await startSandbox(page)
    writer = new Writer(ports[0]!)
    await writer.fill()
  })
  afterAll(async () => {
    await writer?.stop()
    await workbench?.close()
    await stopNodes(nodes)
  })

  it('is judged by its picture before it begins, and planned anew with other choices', async () => {
    await propose('Move slots between')
    await page.getByTestId('change-total').waitFor()
    expect(await page.getByTestId('change-total').innerText()).toContain('1,000 slots')
    await page.getByTestId('change-slot-count').fill('2000')
    await until('the picture is about 2,000 slots', async () =>
      (await page.getByTestId('change-total').innerText()).startsWith('2,000 slots'),
    )
    await page.getByTestId('change-slot-count').fill('0')
    expect(await page.getByTestId('change-dialog').getByRole('alert').innerText()).toMatch(
      /^Give a whole number from 1 to/,
    )
    expect(await page.getByTestId('change-total').innerText()).toContain('2,000 slots')
    await page.getByTestId('change-slot-count').fill('2000')
    await page.getByTestId('change-pace').click()
    // About 430 keys move. At this pace they outlast the clicks of the next test, also on a busy machine.
    await page.getByTestId('change-throttle').fill('8')
    await until('the plan has the throttle', async () =>
      (await page.getByTestId('change-dialog').locator('figure code').innerText()).includes('--throttle 8'),
    )
    await picturesOf(page, 'change-dialog')
  })

  it('is paused at a safe point, is there after a reload, and goes on', async () => {
    await page.getByTestId('change-start').click()
    await page.getByTestId('change-dialog').waitFor({ state: 'hidden' })
    await page.keyboard.press('Control+4')
    await page.getByTestId('change-slower').click()
    await until('clients are measured, and the pace is lower', async () =>
      /at most 2\).*clients wait/s.test(await page.getByTestId('change-figures').innerText()),
    )
    await picturesOf(page, 'change-running')
    // A pause first finishes the open slots, at the pace that is set.
    for (const pace of [8, 32]) {
      await page.getByTestId('change-faster').click()
      await page.getByText(`(at most ${pace})`).waitFor()
    }
    await page.getByTestId('change-pause').click()
    await page.getByTestId('change-go-on').waitFor()
    await page.reload()
    await page.getByTestId('change-go-on').click()
    await page.getByTestId('change-faster').click()
    await until('it is done', async () => (await slotCounts(ports)).some((count) => count > 7000), 90_000)
    await page.getByTestId('change-strip').waitFor({ state: 'hidden' })
    expect([writer.failures, await writer.missing()]).toEqual([[], 0])
  })

  it('is taken back, and the history tells all of it', async () => {
    const before = await slotCounts(ports)
    await propose('Rebalance')
    await page.getByTestId('change-total').waitFor()
    await page.getByTestId('change-pace').click()
    await page.getByTestId('change-throttle').fill('50')
    await until('the plan has the throttle', async () =>
      (await page.getByTestId('change-dialog').locator('figure code').innerText()).includes('--throttle 50'),
    )
    await page.getByTestId('change-start').click()
    await page.getByTestId('change-figures').filter({ hasText: 'keys' }).waitFor()
    await page.getByTestId('change-turn-back').click()
    await page.getByText('Rebalance: taken back').waitFor(WAIT)
    expect(await slotCounts(ports)).toEqual(before)
    expect([writer.failures, await writer.missing()]).toEqual([[], 0])
    await page.getByTestId('tab-changes').click()
    const entries = page.getByTestId('change-entry')
    await until(
      'both are listed',
      async () =>
        (await entries.evaluateAll((rows) => rows.map((row) => row.getAttribute('data-state')))).join() ===
        'rolled-back,done',
    )
    await entries.nth(1).click()
    await page.getByTestId('change-log').filter({ hasText: 'CLUSTER SETSLOT' }).waitFor()
    await picturesOf(page, 'changes')
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('change-runbook').click()])
    const runbook = readFileSync(await download.path(), 'utf8')
    expect(runbook).toMatch(/^# Move slots: .+\n\n- Cluster: /)
    expect(runbook).toMatch(/slotscope trib reshard --throttle 8 --from \S+ --to \S+ --slots 2000 127\.0\.0\.1:\d+\n/)
    expect(runbook).toMatch(/> CLUSTER SETSLOT \S+ MIGRATING [0-9a-f]{40}\n/)
  })

  it('is shown at once for a thousand nodes of which every slot moves', async () => {
    const context = await workbench.browser.newContext({
      viewport: { width: 1440, height: 900 },
      reducedMotion: 'reduce',
    })
    const large = await (await fetchThroughNode(context)).newPage()
    await large.routeWebSocket(/./, (socket) => enlarge(socket, () => undefined))
    await large.goto(workbench.url)
    await large.getByTestId('sandbox-ready').first().waitFor()
    await propose('Rebalance', large)
    // Worked out anew for each node, the plan would take minutes.
    await large.getByText('16,384 slots, 500,000 keys').waitFor({ timeout: 30_000 })
    await large.getByTestId('change-threshold').fill('5', { timeout: 15_000 })
    expect(await large.getByTestId('change-threshold').inputValue()).toBe('5')
    await context.close()
  })

  it('is finished by the app that was started again after a crash', async () => {
    nodes = await startCluster(onPath('redis-server') === undefined ? 'slotscope' : 'redis-server', 3, 0)
    const other = new Writer(nodes[0]!.port)
    await other.fill()
    await connect('Shop')
    await propose('Move slots between')
    await page.getByTestId('change-total').waitFor()
    await page.getByTestId('change-pace').click()
    await page.getByTestId('change-throttle').fill('30')
    // No option says that a connection is one to production, so an unsaved one has no command.
    await page.getByTestId('change-dialog').locator('form[aria-busy=false]').getByText('Save this connection').waitFor()
    await page.getByTestId('change-name').fill('Shopp')
    expect(await page.getByTestId('change-start').isDisabled()).toBe(true)
    await picturesOf(page, 'change-production')
    await page.getByTestId('change-name').fill('Shop')
    await page.getByTestId('change-start').click()
    await page.getByTestId('change-figures').filter({ hasText: 'keys' }).waitFor()
    await page.getByRole('button', { name: 'Disconnect Shop' }).click()
    await page.getByText('Disconnecting from Shop interrupts the change.').waitFor()
    await page.keyboard.press('Escape')
    await writer.stop()
    await workbench.crashAndStartAgain(page)
    await connect('Shop')
    await page.getByTestId('change-unfinished').waitFor()
    await picturesOf(page, 'change-unfinished')
    await page.getByTestId('change-go-on').click()
    await page.getByTestId('finish-name').fill('Shop')
    await page.getByTestId('finish-start').click()
    await page.getByTestId('change-faster').click()
    await until(
      'it is done',
      async () => (await slotCounts(nodes.map(({ port }) => port))).some((count) => count > 6000),
      90_000,
    )
    expect([other.failures, await other.missing()]).toEqual([[], 0])
    await other.stop()
  }, 240_000)

  it('is not offered on a read-only connection', async () => {
    await page.getByTestId('read-only-switch').click()
    await page.locator('button.palette').click()
    await page.getByTestId('palette').waitFor()
    await page.keyboard.type('Rebalance')
    await until(
      'the palette knows of the switch',
      async () => (await page.getByTestId('palette').getByText('Rebalance the slots').count()) === 0,
    )
    await page.keyboard.press('Escape')
  })

  async function propose(words: string, at = page): Promise<void> {
    await at.locator('button.palette').click()
    await at.keyboard.type(words)
    await at.keyboard.press('Enter')
    await at.getByTestId('change-dialog').waitFor()
  }

  /** As a cluster in production. */
  async function connect(name: string): Promise<void> {
    await connectTo(page, nodes[0]!.port, name)
    await page.getByTestId('rail-connection').filter({ hasText: name }).waitFor()
  }
})
