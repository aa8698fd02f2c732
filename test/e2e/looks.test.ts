import { Redis } from 'ioredis'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startCluster } from '../integration/client/small-cluster.ts'
import { CHROMIUM, type Look, PICTURES, screenshot } from '../tools/support/browser.ts'
import { isMissing, onPath, tellSkipped } from '../tools/support/program.ts'
import { type ServerKind, startNodes, stopNodes, type TestNode } from '../tools/support/redis-nodes.ts'
import { IS_FULL } from '../tools/support/tier.ts'
import { seriousFindings } from './accessible.ts'
import { differenceFromKept, hasPicturesFont, IS_RENEWING, PICTURES_FONT } from './kept-pictures.ts'
import { until } from './waiting.ts'
import { openSlot, showDock, startSandbox, type, Workbench } from './workbench.ts'
import { showView } from '../tools/support/views.ts'

const LARGE: Look = { width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' }
/** In these two, a picture of each view is kept. */
const SMALL_LIGHT: Look = { ...LARGE, width: 1024, height: 700 }
const LARGE_DARK: Look = { ...LARGE, colorScheme: 'dark' }
/** Both themes, both sizes; what axe looks at differs by theme and by how much there is room for. */
const ALL_LOOKS: readonly Look[] = [{ ...SMALL_LIGHT, colorScheme: 'dark' }, SMALL_LIGHT, LARGE, LARGE_DARK]
/** Otherwise each view is shown in one look, and in English. */
const ARE_ALL_WANTED = IS_FULL || PICTURES !== undefined || IS_RENEWING
const LOCALES: readonly Look['locale'][] = ARE_ALL_WANTED ? ['en-US', 'zh-CN'] : ['en-US']
const KIND: ServerKind = onPath('redis-server') === undefined ? 'slotscope' : 'redis-server'
const ENOUGH_MS = 900_000

/** @param part a selector for axe, where the rest of the page is as in the picture before */
type Picture = (name: string, part?: string) => Promise<void>

/** Every view is checked by axe and compared with its kept picture. People who ask for it get a picture in every look. */
describe.skipIf(isMissing(CHROMIUM, 'pictures of every view'))('every view', () => {
  let workbench: Workbench
  let nodes: TestNode[] = []
  let alone: TestNode[] = []
  const isCompared = hasPicturesFont()

  beforeAll(async () => {
    if (!isCompared) tellSkipped(PICTURES_FONT, 'comparison with the kept pictures')
    nodes = await startCluster(KIND, 3, 1)
    alone = await startNodes(KIND, 1, ['--save', ''])
    await alone[0]!.call('set', 'key:test:2', 'alone')
    // A replica that never finished its first copy does not stand for election.
    await until(
      'the replicas follow',
      async () =>
        (await Promise.all(nodes.slice(3).map((node) => node.text('info', 'replication')))).every((info) =>
          info.includes('master_link_status:up'),
        ),
      40_000,
    )
    workbench = await Workbench.open()
  }, 120_000)
  afterAll(async () => {
    await workbench?.close()
    await stopNodes([...nodes, ...alone])
  })

  it.each(LOCALES)(
    'before anything is connected: %s',
    async (locale) => {
      const { page, picture, done } = await visit(locale, SMALL_LIGHT)
      await page.getByTestId('start-view').waitFor()
      await picture('start')
      await showView(page, 'lookup')
      await picture('lab-empty')
      await page.getByTestId('lab-page-redirects').click()
      await picture('lab-redirects-empty', '#view-panel')
      await showView(page, 'slots')
      await picture('slots-empty')
      await page.keyboard.press('Control+k')
      await page.getByTestId('palette').waitFor()
      await picture('palette')
      await page.keyboard.press('Escape')
      await page.locator('.actions .more').click()
      await picture('start-dialog')
      await page.keyboard.press('Escape')
      await page.getByTestId('exchange').click()
      await picture('exchange')
      await page.keyboard.press('Escape')
      await page.getByTestId('connect').first().click()
      for (const part of ['server', 'tls', 'tunnel', 'map']) {
        await page.getByTestId(`tab-${part}`).click()
        if (part === 'map') await page.getByTestId('map-add').click()
        await picture(`connect-${part}`)
      }
      await done()
    },
    ENOUGH_MS,
  )

  it('a cluster is made to be looked at, another loses a primary, a server stands alone', async () => {
    const { page, context } = await workbench.visit(LARGE)
    const ports = await startSandbox(page)
    await type(page, 'set key:test:2 value-2')
    await type(page, 'set {user1000}.a 1')
    await fill(ports[0]!)
    const { close } = await openSlot(ports, 3443, '{user1000}.a')
    await showDock(page, 'trace')
    await page.getByTestId('trace-mode-clients').click()
    await page.getByTestId('watch-clients').click()
    await page.getByText('Watching', { exact: true }).waitFor()
    await askWrongNodes(ports)
    await page.getByTestId('trace-mode-list').click()
    await showDock(page, 'terminal')
    for (const command of [
      'get {user1000}.a',
      'mset a 1 b 2',
      'hset key:test:1 name Grace born 1906',
      'get key:test:2',
      'ping',
    ])
      await type(page, command)
    close()
    await connect(page, alone[0]!.port)
    await type(page, 'get key:test:2')
    await connect(page, nodes[1]!.port)
    await nodes[0]!.stop('SIGKILL')
    await until(
      'a replica took over',
      async () =>
        (await Promise.all(nodes.slice(3).map((node) => node.text('role')))).some((role) => role.startsWith('master')),
      30_000,
    )
    await until(
      'the page knows',
      async () => (await page.locator('g.node[data-role=primary][data-shard=A]').count()) === 2,
      20_000,
    )
    await context.close()
  }, 120_000)

  it.each(LOCALES)(
    'of clusters: %s',
    async (locale) => {
      const { page, picture, done } = await visit(locale, LARGE_DARK)
      await page.getByTestId('sandbox-ready').click()
      await page.locator('[data-testid^=node-health-]').nth(5).waitFor()
      // Advice comes some seconds later, and moves everything below it.
      await page.locator('[data-testid=advice][data-matter=slots-open]').waitFor()
      await picture('topology')
      await page.getByTestId('topology-table').click()
      await picture('table')
      await page.getByTestId('topology-graph').click()
      await showDock(page, 'trace')
      await page.getByTestId('trace-item').filter({ hasText: 'get {user1000}.a' }).click()
      await picture('trace')
      await page.getByTestId('trace-mode-sequence').click()
      await page.getByTestId('sequence').waitFor()
      await picture('trace-sequence')
      await page.getByTestId('trace-mode-counters').click()
      await page.getByTestId('trace-tallies').waitFor()
      await picture('trace-counters', '#dock-panel')
      await page.getByTestId('trace-mode-clients').click()
      await page.getByTestId('watch-clients').click()
      await page.getByTestId('redirected-applications').waitFor()
      await picture('trace-clients', '#dock-panel')
      await page.getByTestId('trace-mode-list').click()
      await page.getByTestId('trace-export').click()
      await picture('trace-export')
      await page.keyboard.press('Escape')
      await page.keyboard.press('Escape')
      await showDock(page, 'terminal')
      await type(page, ':set target all')
      await type(page, 'cluster info')
      await page.getByTestId('answers').waitFor()
      await picture('terminal')
      await page.getByTestId('answers-close').click()
      await page.keyboard.press('Control+6')
      await page.getByTestId('slot-panel').waitFor()
      await page.waitForTimeout(1500) // Keys are counted a moment after the map is in sight.
      await picture('slots')
      await page.getByTestId('slot-find').fill('3443')
      await page.getByTestId('slot-go').click()
      await page.getByTestId('slot-show-keys').click()
      await page.getByTestId('slot-key').first().waitFor()
      await picture('slots-one')
      await lab(page, picture)
      await page.keyboard.press('Control+1')
      await page
        .getByTestId('rail-connection')
        .filter({ hasText: String(nodes[1]!.port) })
        .click()
      await page.locator('[data-testid^=node-health-]').nth(5).waitFor()
      await page.getByTestId('time-mark').first().waitFor()
      await page.getByTestId('advice').waitFor()
      await picture('failover')
      await page.getByTestId('time-line-toggle').click()
      await picture('without-time-line')
      await page.getByTestId('topology-views').click()
      await page.getByTestId('matrix-row').first().waitFor()
      await picture('views')
      await page.getByTestId('topology-history').click()
      await page.getByTestId('history').waitFor()
      await picture('history')
      await page.getByTestId('topology-graph').click()
      await page
        .getByTestId('rail-connection')
        .filter({ hasText: String(alone[0]!.port) })
        .click()
      await page.getByTestId(`node-${alone[0]!.port}`).first().waitFor()
      await picture('alone')
      await page.getByTestId('topology-views').click()
      await picture('alone-views')
      await showView(page, 'slots')
      await picture('alone-slots')
      await showView(page, 'lookup')
      await picture('alone-lab')
      await done()
    },
    ENOUGH_MS,
  )

  it('complained of nothing', () => {
    expect(workbench.problems).toEqual([])
  })

  /** A page with a camera; findings are gathered until the end, so that all pictures are taken. */
  async function visit(
    locale: Look['locale'],
    usual: Look,
  ): Promise<{ page: Page; picture: Picture; done: () => Promise<void> }> {
    const { page, context } = await workbench.visit({ ...LARGE, locale })
    const findings: string[] = []
    return {
      page,
      async picture(name, part) {
        for (const look of ARE_ALL_WANTED ? ALL_LOOKS : [usual])
          findings.push(...(await findingsIn(page, { name, part }, look, locale)))
      },
      async done() {
        await context.close()
        expect(findings).toEqual([])
      },
    }
  }

  async function findingsIn(
    page: Page,
    { name, part }: { name: string; part: string | undefined },
    look: Look,
    locale: Look['locale'],
  ): Promise<string[]> {
    await page.setViewportSize({ width: look.width, height: look.height })
    await page.emulateMedia({ colorScheme: look.colorScheme })
    await page.waitForTimeout(300) // The terminal and the maps take over a theme a moment after the page.
    const title = `${name}-${look.width}-${look.colorScheme}-${locale.slice(0, 2)}`
    await screenshot(page, title)
    const isKept = isCompared && locale === 'en-US' && (look === SMALL_LIGHT || look === LARGE_DARK)
    const found = [...(await seriousFindings(page, part)), isKept ? await differenceFromKept(page, title) : undefined]
    return found.filter((finding) => finding !== undefined).map((finding) => `${title}: ${finding}`)
  }
})

async function lab(page: Page, picture: Picture): Promise<void> {
  await page.keyboard.press('Control+4')
  await page.getByTestId('lab-page-keys').click()
  await page.getByTestId('lookup-input').fill('key:test:1\n{user1000}.following')
  await page.getByTestId('lookup-slot').nth(1).waitFor()
  await picture('lab-keys')
  await page.getByTestId('lookup-steps').last().click()
  await page.getByTestId('crc-steps').waitFor()
  await picture('lab-steps', '#view-panel')
  await page.getByTestId('lab-page-line').click()
  await page.getByTestId('lab-lines-example').click()
  await page.getByTestId('lab-line').nth(2).waitFor()
  await picture('lab-line', '#view-panel')
  await page.getByTestId('lab-page-names').click()
  await page.getByTestId('lab-slot').fill('9252')
  await page.getByTestId('lab-names').waitFor()
  await picture('lab-names', '#view-panel')
  await page.getByTestId('lab-page-skew').click()
  await page.getByTestId('lab-skew-example').click()
  await page.getByTestId('lab-skew-verdict').waitFor()
  await picture('lab-skew', '#view-panel')
  await page.getByTestId('lab-page-redirects').click()
  // Until the first table is there the buttons are disabled, and a click that has to be tried again scrolls the pane.
  await page.getByTestId('table-wrong').waitFor()
  await page.getByTestId('table-shifted').click()
  await page.getByTestId('lab-command').fill('GET key:test:2')
  await page.getByTestId('lab-send').click()
  await page.getByTestId('sequence-step').waitFor()
  await page.getByTestId('sequence-all').click()
  await picture('lab-redirects')
}

async function connect(page: Page, port: number): Promise<void> {
  await page.getByTestId('connect').first().click()
  await page.getByTestId('connect-dialog').locator('[name=address]').fill(`127.0.0.1:${port}`)
  await page.getByTestId('connect-submit').click()
  await page.getByTestId(`node-${port}`).first().waitFor()
}

/** An application that does not learn from MOVED. */
async function askWrongNodes(ports: readonly number[]): Promise<void> {
  for (const port of ports.slice(0, 3)) {
    const shop = new Redis({ port, connectionName: 'shop-frontend', maxRetriesPerRequest: 0 })
    for (let i = 0; i < 10; i++) await shop.get('key:test:2').catch(() => undefined)
    shop.disconnect()
  }
}

async function fill(port: number): Promise<void> {
  const cluster = new Redis.Cluster([{ host: '127.0.0.1', port }])
  await Promise.all(Array.from({ length: 1200 }, (_, i) => cluster.set(`user:${i}`, 'x'.repeat(i % 40))))
  await Promise.all(Array.from({ length: 120 }, (_, i) => cluster.set(`{hot}:${i}`, 'y')))
  cluster.disconnect()
}
