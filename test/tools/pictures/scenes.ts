import { setTimeout as sleep } from 'node:timers/promises'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Cluster } from 'ioredis'
import type { Page } from 'playwright-core'
import { connectTo, showDock, type } from '../../e2e/workbench.ts'
import { CONTEXT, KubeLab } from '../../integration/kubernetes/kube-lab.ts'
import { terminalText } from '../support/browser.ts'
import { until } from '../support/until.ts'
import { showView } from '../support/views.ts'

export const FIRST_PORT = 7000
const PROXY_PORT = 6400
/** How long the charts collect points. */
const CHART_MS = 45_000

export interface Scene {
  readonly guide: string
  readonly isTranslated?: boolean
  /** Starts what must be there before the app. @returns the app's environment */
  readonly prepare?: (afterScene: AsyncDisposableStack) => Promise<Record<string, string>>
  /** The guide's steps up to its picture, in a window with a new sandbox. */
  readonly arrange: (page: Page, afterPicture: AsyncDisposableStack) => Promise<void>
}

export const SCENES: readonly Scene[] = [
  { guide: 'getting-started', isTranslated: true, arrange: traceRedirect },
  { guide: 'topology', isTranslated: true, arrange: failOver },
  { guide: 'terminal', isTranslated: true, arrange: askAllPrimaries },
  { guide: 'change-a-cluster', isTranslated: true, arrange: planShard },
  { guide: 'connect', arrange: testConnection },
  { guide: 'kubernetes', prepare: startKubernetes, arrange: showPod },
  { guide: 'keys', arrange: openValue },
  { guide: 'metrics', arrange: chartLoad },
  { guide: 'doctor', arrange: diagnoseExample },
  { guide: 'drills', arrange: scoreDrill },
  { guide: 'proxy', arrange: recordApplication },
  { guide: 'deploy', arrange: previewExport },
  { guide: 'test-suite', arrange: watchTestCluster },
]

async function click(page: Page, ...testIds: string[]): Promise<void> {
  for (const testId of testIds) await page.getByTestId(testId).first().click()
}

/** Types a command at the prompt, and waits for a part of its reply. */
async function ask(page: Page, command: string, reply: string): Promise<void> {
  await until('the prompt is there', async () => (await terminalText(page)).endsWith('>'))
  await type(page, command)
  await until(`the terminal says ${reply}`, async () => (await terminalText(page)).includes(reply))
}

async function withClient(port: number, use: (client: Cluster) => Promise<unknown>): Promise<void> {
  const client = new Cluster([{ host: '127.0.0.1', port }], { slotsRefreshTimeout: 20_000 })
  await use(client).finally(() => client.disconnect())
}

function writeUsers(client: Cluster, count: number): Promise<unknown> {
  return Promise.all(Array.from({ length: count }, (_, at) => client.set(`user:${at + 1}`, `name ${at + 1}`)))
}

/** Gives the view the whole window. Some views take it by themselves. */
async function hidePanels(page: Page): Promise<void> {
  for (const name of ['Bottom panel', 'Inspector']) {
    const toggle = page.getByRole('button', { name, exact: true })
    if ((await toggle.getAttribute('aria-pressed')) === 'true') await toggle.click()
  }
}

async function traceRedirect(page: Page): Promise<void> {
  await ask(page, 'set key:test:2 value-2', 'OK')
  await showDock(page, 'trace')
  await click(page, 'trace-item')
  await page.getByTestId('trace-details').waitFor()
  await page.getByTestId('node-7001').getByText(/· 1 /).waitFor()
}

async function failOver(page: Page): Promise<void> {
  await page.getByTestId('node-7001').click({ button: 'right' })
  await page.getByTestId('menu').getByTestId('action-sandbox-kill').click()
  await page.getByTestId('node-7005').getByText('33.3%').waitFor()
  await click(page, 'node-7005')
}

async function askAllPrimaries(page: Page): Promise<void> {
  await click(page, 'inspector-toggle')
  const dockHandle = page.locator('[role=separator][aria-orientation=horizontal]')
  for (let step = 0; step < 12; step++) await dockHandle.press('ArrowUp')
  await ask(page, 'set user:1 Ada', 'OK')
  await ask(page, 'mset user:1 Ada user:2 Grace', 'CROSSSLOT')
  await ask(page, ':masters dbsize', '7002')
}

async function planShard(page: Page): Promise<void> {
  await withClient(FIRST_PORT, (client) => writeUsers(client, 1000))
  await click(page, 'add-shard')
  await page.getByTestId('change-start').and(page.locator(':enabled')).waitFor()
}

async function testConnection(page: Page): Promise<void> {
  await page.setViewportSize({ ...page.viewportSize()!, height: 1040 }) // The whole dialog, with its report.
  await click(page, 'connect')
  await page.getByTestId('connect-dialog').locator('[name=address]').fill(`127.0.0.1:${FIRST_PORT}`)
  await page.getByTestId('connect-dialog').locator('[name=name]').fill('shop')
  await click(page, 'connect-test')
  await page.getByTestId('connect-report').getByText('127.0.0.1:7005').waitFor()
}

async function openValue(page: Page): Promise<void> {
  await ask(page, `set user:1 '{"name":"Ada","city":"London"}'`, 'OK')
  await ask(page, 'set user:2 Grace', '7001>')
  await ask(page, 'hset cart:1 apples 3 pears 2', '(integer) 2')
  await click(page, 'tab-keys')
  await hidePanels(page)
  await page.getByTestId('key-label').filter({ hasText: /1$/ }).last().click()
  await page.getByTestId('value-panel').getByText('London').waitFor()
}

async function chartLoad(page: Page): Promise<void> {
  await ask(page, '1000000 incr visits', '(integer)')
  await click(page, 'tab-metrics')
  await hidePanels(page)
  await sleep(CHART_MS)
}

async function diagnoseExample(page: Page): Promise<void> {
  await click(page, 'rail-home', 'evidence-open', 'evidence-example', 'evidence-verdict', 'evidence-page-timeline')
  await page.getByTestId('failover').waitFor()
}

async function scoreDrill(page: Page): Promise<void> {
  await showView(page, 'drills')
  await hidePanels(page)
  await click(page, 'drill-choice-lose-a-primary', 'run-start', 'drill-act')
  await page.getByTestId('drill-check').and(page.locator('[data-status=met]')).nth(1).waitFor()
  await click(page, 'drill-act')
  await page.getByTestId('drill-score').waitFor()
  await page.getByTestId('run').evaluate((run) => run.scrollIntoView())
}

async function recordApplication(page: Page): Promise<void> {
  await showView(page, 'proxy')
  await hidePanels(page)
  await page.getByTestId('proxy-port').fill(String(PROXY_PORT))
  await click(page, 'proxy-start')
  await page.getByTestId('proxy-address').waitFor()
  await withClient(PROXY_PORT, async (client) => {
    await writeUsers(client, 200)
    await Promise.allSettled([client.mget('user:1', 'user:2')]) // The report is to show its CROSSSLOT.
    await page.locator('[data-code=crossslot]').waitFor()
  })
}

async function previewExport(page: Page): Promise<void> {
  await showView(page, 'deploy')
  await hidePanels(page)
  await until('the files are shown', async () => (await page.getByTestId('deploy-preview').inputValue()) !== '')
  await page.getByTestId('deploy-folder').fill('~/shop')
}

async function watchTestCluster(page: Page, afterPicture: AsyncDisposableStack): Promise<void> {
  const { startSandbox } = await import('slotscope')
  const { port } = afterPicture.use(await startSandbox()).addresses[0]
  await withClient(port, (client) => client.incr('visits'))
  await connectTo(page, port)
  await click(page, 'tab-keys')
  await hidePanels(page)
  await click(page, 'key-label')
  await page.getByTestId('value-text').waitFor()
}

async function startKubernetes(afterScene: AsyncDisposableStack): Promise<Record<string, string>> {
  const lab = afterScene.adopt(new KubeLab('valkey-9'), (started) => started.stop())
  await lab.start()
  await lab.addCluster('orders')
  await lab.fill('orders', 500)
  writeDefaultKubeconfig(lab.folder)
  return { ...lab.env, KUBECONFIG: '' }
}

/** The page would show the paths in KUBECONFIG, so the lab's files become one in the usual place. */
function writeDefaultKubeconfig(home: string): void {
  const read = (name: string): object =>
    JSON.parse(readFileSync(join(home, name), 'utf8').replace(/"(ca\.crt|\.\/plugin)"/g, '"../$1"'))
  mkdirSync(join(home, '.kube'), { recursive: true })
  writeFileSync(join(home, '.kube/config'), JSON.stringify({ ...read('users'), ...read('contexts') }))
}

async function showPod(page: Page): Promise<void> {
  await click(page, 'connect')
  await page.getByRole('tab', { name: 'Kubernetes' }).click()
  await page.locator('[name=kubeContext]').selectOption(CONTEXT)
  await page.locator('[name=kubeName]').check()
  await click(page, 'connect-submit')
  await page.locator('g.node').filter({ hasText: 'orders-1' }).click()
  await page.getByText('zone-b', { exact: true }).waitFor()
  await page.getByText('A failure of host').waitFor()
}
