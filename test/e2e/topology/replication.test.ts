import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { ask } from '../../integration/sandbox/ask.ts'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { startNode, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { startSentinels, type TestSentinel } from '../../tools/support/sentinel.ts'
import { picturesOf } from '../pictures-of.ts'
import { until, WAIT } from '../waiting.ts'
import { connectTo, Workbench } from '../workbench.ts'

const missing =
  isMissing(CHROMIUM, 'replication and sentinels in the page') ||
  isMissing('redis-server', 'replication and sentinels in the page')
const SETTINGS = ['--save', '', '--repl-diskless-sync-delay', '0', '--repl-backlog-size', '65536']
/** A sentinel that gets no processor time for two seconds does nothing for this long (TILT mode). */
const TILT_MS = 30_000

/** Somebody looks at a primary, its replicas and the sentinels that watch them, while things go wrong. */
describe.skipIf(missing)('replication and sentinels in the page', () => {
  let workbench: Workbench
  let page: Page
  let nodes: TestNode[] = []
  let sentinels: TestSentinel[] = []
  const port = (index: number): number => nodes[index]!.port

  beforeAll(async () => {
    const ports = await freePorts(4)
    const sources = [undefined, ports[0], ports[0], ports[1]]
    nodes = await Promise.all(
      sources.map((source, index) =>
        startNode('redis-server', ports[index]!, [
          ...SETTINGS,
          ...(source === undefined ? [] : ['--replicaof', `127.0.0.1 ${source}`]),
        ]),
      ),
    )
    for (const node of nodes.slice(1))
      await until(
        'it follows',
        async () => (await node.text('info', 'replication')).includes('master_link_status:up'),
        30_000,
      )
    for (let i = 0; i < 20; i++) await nodes[0]!.call('set', `user:${i}`, `Grace ${i}`)
    workbench = await Workbench.open()
    page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
  }, 120_000)
  afterAll(async () => {
    await workbench?.close()
    await Promise.all(sentinels.map((sentinel) => sentinel.stop()))
    nodes[0]?.process.child.kill('SIGCONT')
    await stopNodes(nodes)
  })

  const askSentinels = (...words: string[]): Promise<string[]> =>
    Promise.all(sentinels.map(async ({ port }) => String(await ask(port, ...words))))
  const inspector = (): Promise<string> => page.getByTestId('inspector').innerText()

  it('shows who copies whom, and how far each of them is', async () => {
    await connectTo(page, port(3))
    await page.getByTestId('replication-graph').waitFor()
    await until(
      'the whole chain is shown',
      async () => (await page.locator('[data-testid^=node-health-]').count()) === 4,
    )
    await expect.poll(() => page.locator('[data-testid=replication-graph] .edge').count(), WAIT).toBe(3)
    await expect.poll(() => page.getByTestId('backlog-mark').count(), WAIT).toBe(2)
    await page.getByTestId(`node-${port(1)}`).click()
    expect(await inspector()).toMatch(/Replica of\s+127\.0\.0\.1:\d+/)
    await pictures('replication')
    await page.getByTestId('topology-table').click()
    expect(await page.getByTestId(`node-${port(3)}`).innerText()).toMatch(
      new RegExp(`replica\\s+127\\.0\\.0\\.1:${port(1)}`),
    )
    await page.getByTestId('topology-graph').click()
  }, 120_000)

  it('tells what a replica without a link will get when it is back, and what it got', async () => {
    await nodes[2]!.call('config', 'set', 'masterauth', 'wrong')
    await nodes[0]!.call('client', 'kill', 'type', 'replica')
    const card = page.getByTestId(`node-${port(2)}`)
    await until('the card says so', async () => (await card.innerText()).includes('next: only'))
    for (let i = 0; i < 300; i++) await nodes[0]!.call('set', `page:${i}`, 'x'.repeat(1000))
    await until('its place was overwritten', async () => (await card.innerText()).includes('next: full copy'))
    expect(await page.locator('[data-testid=backlog-mark][data-beyond=true]').count()).toBe(1)
    await card.click()
    expect(await inspector()).toContain('full copy, because the backlog no longer has all that it missed')
    await pictures('replication-cut')
    await nodes[2]!.call('config', 'set', 'masterauth', '')
    await page.getByTestId('topology-history').click()
    await until('the history tells it', async () =>
      (await page.getByTestId('history').innerText()).includes(
        `copied all data of A 127.0.0.1:${port(0)} (full resynchronisation: the backlog no longer has all that it missed)`,
      ),
    )
    await pictures('replication-history')
  }, 120_000)

  it('shows what sentinels believe, and each step of a failover', async () => {
    sentinels = await startSentinels(port(0))
    await connectTo(page, sentinels[0]!.port)
    await page.getByTestId('topology-graph').click()
    await page.getByTestId('watched-by').click()
    await until('all three are up', async () => (await page.locator('[data-opinion=fine]').count()) === 3)
    expect(await page.getByTestId('failover').getAttribute('data-outcome')).toBe('none')
    await pictures('sentinels')
    await until(
      'the page listens to each of them',
      async () => (await askSentinels('client', 'list')).every((clients) => clients.includes(' psub=1 ')),
      20_000,
    )
    // A failover can be over between two looks of the page. With a quorum out of reach, the sentinels stay at their suspicion.
    await askSentinels('sentinel', 'set', 'mymaster', 'quorum', '4')
    nodes[0]!.process.child.kill('SIGSTOP')
    await until(
      'all three suspect the primary',
      async () => (await page.locator('[data-opinion=suspected]').count()) === 3,
      TILT_MS + 20_000,
    )
    await pictures('sentinels-suspect')
    await askSentinels('sentinel', 'set', 'mymaster', 'quorum', '2')
    await until(
      'it was replaced',
      async () => (await page.getByTestId('failover').getAttribute('data-outcome')) === 'done',
      TILT_MS + 30_000,
    )
    nodes[0]!.process.child.kill('SIGCONT')
    for (const step of ['suspect', 'agree', 'vote', 'lead', 'choose', 'promote', 'switch'])
      expect(await page.getByTestId(`failover-${step}`).getAttribute('data-state')).toBe('past')
    await pictures('sentinels-done')
    await page.getByTestId('topology-graph').click()
    await until(
      'the old primary is a replica',
      async () => (await page.getByTestId(`node-${port(0)}`).getAttribute('data-role')) === 'replica',
      30_000,
    )
    await pictures('sentinels-graph')
    await page.getByTestId('topology-history').click()
    await expect
      .poll(() => page.getByTestId('history').innerText(), WAIT)
      .toMatch(/Sentinel 127\.0\.0\.1:\d+ votes for 127\.0\.0\.1:\d+/)
    await pictures('sentinels-history')
  }, 400_000)

  it('complained of nothing', () => expect(workbench.problems).toEqual([]))

  const pictures = (name: string): Promise<void> => picturesOf(page, name)
})
