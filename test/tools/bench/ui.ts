import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'
import type { Browser, CDPSession, Page } from 'playwright-core'
import { BridgePage } from '../../integration/services/bridge-page.ts'
import { launchChromium, openPage, screenshot } from '../support/browser.ts'
import { freePorts } from '../support/free-ports.ts'
import { startSlotscope } from '../support/program.ts'
import { until } from '../support/until.ts'
import { takeLongestTaskMs, watchLongTasks } from './long-tasks.ts'
import { median } from './redis-benchmark.ts'
import { keepTable } from './results.ts'
import { ToldCluster } from './told-cluster.ts'
import { showView } from '../support/views.ts'

const RENDERER = fileURLToPath(new URL('../../../out/renderer/', import.meta.url))
const NODES = 1000
const STARTS = 5
const UPDATES = 8
const MAX_FIRST_PAGE_BYTES = 600_000
const MAX_TASK_MS = 100
/** A change is seen with the watch's next look. */
const UPDATE_MS = 3000
const LOOK = { width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' } as const

interface Start {
  readonly usableMs: number
  readonly taskMs: number
  readonly files: readonly string[]
}

/** The page in a real browser: what it weighs, when it can be used, and a thousand nodes on it that go on changing. */
export async function ui(): Promise<void> {
  const home = mkdtempSync(join(tmpdir(), 'slotscope-bench-'))
  const app = startSlotscope(['web'], { env: { SLOTSCOPE_HOME: home } })
  const browser = await launchChromium()
  const cluster = await ToldCluster.start(NODES, (await freePorts(1))[0]!)
  try {
    const url = await until('a URL is printed', () => /http:\/\/127\.0\.0\.1:\d+\/#token=\S+/.exec(app.output())?.[0])
    const starts: Start[] = []
    for (let run = 0; run < STARTS; run++) starts.push(await startOf(browser, url))
    const [firstBytes, taskMs] = [gzippedBytes(starts[0]!.files), Math.max(...starts.map((start) => start.taskMs))]
    const firstPictures: number[] = []
    const bridge = await BridgePage.open(url)
    for (let run = 0; run < 3; run++) {
      for (const { connectionId } of await bridge.value('connection.list', {}))
        await bridge.value('connection.close', { connectionId })
      firstPictures.push(await firstPictureMs(browser, url, cluster))
    }
    bridge.close()
    const page = await open(browser, url)
    await page.getByTestId('dense-graph').waitFor()
    await sleep(20_000) // Until every node was asked once: what is measured are changes, not the first round.
    await screenshot(page, 'thousand-graph')
    const graph = await updateCosts(page, cluster)
    await page.getByTestId('topology-table').click()
    const table = await updateCosts(page, cluster)
    await screenshot(page, 'thousand-table')
    await page.getByTestId('topology-views').click()
    const views = await updateCosts(page, cluster)
    await screenshot(page, 'thousand-views')
    await showView(page, 'slots')
    const slots = await updateCosts(page, cluster)
    await screenshot(page, 'thousand-slots')
    const milliseconds = (value: number): string => `${value.toFixed(0)} ms`
    const kilobytes = (bytes: number): string => `${(bytes / 1000).toFixed(0)} KB`
    keepTable(
      'ui',
      `the page in Chromium; ${NODES} nodes told to the app as CLUSTER NODES, ${UPDATES} failures and recoveries in each view`,
      [
        ['what', 'measured'],
        ['the first page, gzipped', kilobytes(firstBytes)],
        ['with all that is loaded on demand', kilobytes(gzippedBytes(allFiles()))],
        [`longest task in ${STARTS} starts`, taskMs === 0 ? '< 50 ms' : milliseconds(taskMs)],
        [
          'from the address to a window that can be used, median',
          milliseconds(median(starts.map(({ usableMs }) => usableMs))),
        ],
        [
          `first picture of ${NODES} nodes, from pressing Connect to the painted graph, median`,
          milliseconds(median(firstPictures)),
        ],
        ['scripting for one update, graph', `${graph.toFixed(1)} ms`],
        ['scripting for one update, table', `${table.toFixed(1)} ms`],
        ['scripting for one update, views', `${views.toFixed(1)} ms`],
        ['scripting for one update, slot map', `${slots.toFixed(1)} ms`],
      ],
    )
    if (firstBytes > MAX_FIRST_PAGE_BYTES || taskMs > MAX_TASK_MS)
      throw new Error(`The first page has over 600 KB, or a task of over ${MAX_TASK_MS} ms.`)
  } finally {
    await browser.close()
    await app.stop()
    await cluster.stop()
    rmSync(home, { recursive: true, force: true })
  }
}

function allFiles(): string[] {
  return ['index.html', ...readdirSync(join(RENDERER, 'assets')).map((name) => join('assets', name))]
}

function gzippedBytes(files: readonly string[]): number {
  return files.reduce((sum, file) => sum + gzipSync(readFileSync(join(RENDERER, file))).length, 0)
}

async function open(browser: Browser, url: string): Promise<Page> {
  const page = await (await openPage(browser, LOOK)).newPage()
  await page.goto(url)
  return page
}

/** Until the connect dialog, asked for as soon as its button is there, takes typing. */
async function startOf(browser: Browser, url: string): Promise<Start> {
  const page = await (await openPage(browser, LOOK)).newPage()
  const files = new Set<string>()
  page.on('request', (request) => files.add(new URL(request.url()).pathname.slice(1) || 'index.html'))
  await watchLongTasks(page)
  const startedAt = performance.now()
  await page.goto(url, { waitUntil: 'commit' })
  await page.getByTestId('connect').first().click()
  await page.getByTestId('connect-dialog').locator('input').first().fill('127.0.0.1:1')
  const usableMs = performance.now() - startedAt
  const taskMs = await takeLongestTaskMs(page)
  await page.context().close()
  return { usableMs, taskMs, files: [...files] }
}

/** In the page's own clock: from the click on Connect to the frame after which all nodes are on the canvas. */
async function firstPictureMs(browser: Browser, url: string, { seed }: ToldCluster): Promise<number> {
  const page = await open(browser, url)
  await page.getByTestId('connect').first().click()
  await page.getByTestId('connect-dialog').locator('input').first().fill(`${seed.host}:${seed.port}`)
  const ms = await page.evaluate((count) => {
    const startedAt = performance.now()
    document.querySelector<HTMLElement>('[data-testid=connect-submit]')!.click()
    return new Promise<number>((resolve) => {
      const look = (): void => {
        const shown = document.querySelector<HTMLElement>('[data-testid=dense-graph]')?.dataset['nodes']
        if (shown === String(count)) requestAnimationFrame(() => resolve(performance.now() - startedAt))
        else requestAnimationFrame(look)
      }
      look()
    })
  }, NODES)
  await page.context().close()
  return ms
}

/** JavaScript time of the page for one changed picture, as Chromium counts it in thread time, from its arrival to the drawn frame. */
async function updateCosts(page: Page, cluster: ToldCluster): Promise<number> {
  const devtools = await page.context().newCDPSession(page)
  // Thread time: what others on the machine took meanwhile is not the page's scripting.
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' })
  const view = page.locator('section[data-taken]')
  const pictures = (): Promise<number> => page.evaluate(() => (window as unknown as { pictures: number }).pictures)
  await view.evaluate((section) => {
    Object.assign(window, { pictures: 0 })
    new MutationObserver((records) => ((window as unknown as { pictures: number }).pictures += records.length)).observe(
      section,
      { attributeFilter: ['data-taken'] },
    )
  })
  const costs: number[] = []
  for (let update = 0; update < UPDATES; update++) {
    const [shown, spent] = [await pictures(), await scriptMs(devtools)]
    const epoch = cluster.change()
    await sleep(UPDATE_MS)
    for (let late = 0; (await view.getAttribute('data-epoch')) !== epoch; late++) {
      if (late > 40) throw new Error('the change was never shown')
      await sleep(250)
    }
    const [cost, count] = [(await scriptMs(devtools)) - spent, (await pictures()) - shown]
    costs.push(cost / count)
  }
  await devtools.detach()
  return median(costs)
}

async function scriptMs(devtools: CDPSession): Promise<number> {
  const { metrics } = await devtools.send('Performance.getMetrics')
  return 1000 * metrics.find(({ name }) => name === 'ScriptDuration')!.value
}
