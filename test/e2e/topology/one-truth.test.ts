import { Redis } from 'ioredis'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { startNode, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { startSentinel, type TestSentinel } from '../../tools/support/sentinel.ts'
import { until, WAIT } from '../waiting.ts'
import { Workbench } from '../workbench.ts'

const missing =
  isMissing(CHROMIUM, 'what the page says of trouble, in a real browser') || isMissing('redis-server', 'a sentinel')

/** Places of the page that speak of the same thing say the same. */
describe.skipIf(missing)('the page has one truth', () => {
  let workbench: Workbench
  let page: Page

  beforeAll(async () => {
    workbench = await Workbench.open()
    page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
  })
  afterAll(() => workbench?.close())

  const picture = (name: string) => screenshot(page, name)
  const inspector = (): Promise<string> => page.getByTestId('inspector').innerText()

  it('of slots whose only node died, in the heading, the ring, the shares and the panel', async () => {
    await page.getByRole('button', { name: 'Sandbox options' }).click()
    await page.getByTestId('start-dialog').locator('input[type=number]').nth(1).fill('0')
    await page.getByTestId('start-dialog-submit').click()
    await page.getByTestId('ready-time').waitFor({ timeout: 30_000 })
    await expect.poll(() => page.locator('.arcs').count(), WAIT).toBe(3)
    await expect.poll(() => page.locator('.arcs.down').count(), WAIT).toBe(0)

    const port = Number((await page.locator('g.node[data-shard=B]').getAttribute('data-testid'))!.split('-').at(-1))
    await shutDown(port)
    await until(
      'the cluster is down',
      async () => (await page.getByTestId('cluster-state').innerText()).includes('fail'),
      30_000,
    )
    await until('the ring shows whose slots are lost', async () => (await page.locator('.arcs.down').count()) === 1)
    expect(await page.getByTestId('ready-time').count()).toBe(0)
    expect(await inspector()).toMatch(/5461.10922/)
    expect(await page.locator('.share.lost').count()).toBe(1)
    expect(await page.getByTestId('topology').innerText()).toContain('10,922 of 16,384 slots served')
    await picture('one-truth-lost-slots')
  })

  it('of the terminal in use: its tab is in sight, however many there are', async () => {
    await page.setViewportSize({ width: 1024, height: 700 })
    for (let opened = 1; opened < 6; opened++) {
      await page.getByTestId('terminal-on').selectOption({ index: 1 })
      await until('it is open', async () => (await page.locator('.tab-item').count()) === opened + 1)
      await until('its tab is in sight', isActiveTabInSight)
    }
    await picture('one-truth-six-terminals')
    await page.locator('.tab-item .name').first().click()
    await until('so is the first one, chosen again', isActiveTabInSight)
    await page.setViewportSize({ width: 1440, height: 900 })
  })

  it('of a sentinel, which has no slots, no epochs of nodes and no state of a cluster', async () => {
    const [primaryPort, replicaPort, sentinelPort] = await freePorts(3)
    const nodes: TestNode[] = [await startNode('redis-server', primaryPort!, ['--save', ''])]
    nodes.push(
      await startNode('redis-server', replicaPort!, ['--save', '', '--replicaof', '127.0.0.1', String(primaryPort)]),
    )
    const sentinel: TestSentinel = startSentinel(sentinelPort!, primaryPort!)
    try {
      await page.getByTestId('connect').first().click()
      await page.getByTestId('connect-dialog').locator('[name=address]').fill(`127.0.0.1:${sentinel.port}`)
      await page.getByTestId('connect-submit').click()
      await until(
        'both servers are shown',
        async () =>
          (await Promise.all(nodes.map(({ port }) => page.getByTestId(`node-${port}`).count()))).every(
            (count) => count > 0,
          ),
        20_000,
      )
      for (const mode of ['graph', 'table']) {
        await page.getByTestId(`topology-${mode}`).click()
        expect(`${await page.getByTestId('topology').innerText()} ${await inspector()}`).not.toMatch(
          /cluster state|epoch|\bslots?\b/i,
        )
      }
      await picture('one-truth-sentinel')
    } finally {
      await sentinel.stop()
      await stopNodes(nodes)
    }
  })

  it('complained of nothing', () => expect(workbench.problems).toEqual([]))

  function isActiveTabInSight(): Promise<boolean> {
    return page.locator('.tab-item.active').evaluate((tab) => {
      const [own, bar] = [tab.getBoundingClientRect(), tab.parentElement!.getBoundingClientRect()]
      return own.left >= bar.left - 1 && own.right <= bar.right + 1
    })
  }

  async function shutDown(port: number): Promise<void> {
    const node = new Redis({ port, host: '127.0.0.1', retryStrategy: () => null })
    await node.call('shutdown', 'nosave').catch((error: unknown) => {
      // The connection ends in place of a reply.
      if (!String(error).includes('Connection is closed')) throw error
    })
    node.disconnect()
  }
})
