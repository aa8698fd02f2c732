import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { variants } from '../../tools/support/tier.ts'
import { CALM_NODE, carryOut, fillIn, planText, slotCounts } from './changing.ts'
import { picturesOf } from '../pictures-of.ts'
import { WAIT } from '../waiting.ts'
import { connectTo, Workbench } from '../workbench.ts'
import { Writer } from './writer.ts'

const LOCALES = variants(['zh-CN', 'en-US'], 'zh-CN')
const WHAT = 'the life of a cluster in the page'

/** What tutorials do with redis-trib, without a typed command. */
describe.skipIf(isMissing(CHROMIUM, WHAT) || isMissing('redis-server', WHAT)).each(LOCALES)(
  'the life of a cluster, in %s',
  (locale) => {
    let workbench: Workbench
    let page: Page
    let nodes: TestNode[] = []
    let ports: number[]
    let writer: Writer

    beforeAll(async () => {
      // Otherwise a primary that has lost its last slot becomes a replica by itself.
      nodes = await startNodes('redis-server', 8, [...CALM_NODE, '--cluster-allow-replica-migration', 'no'])
      ports = nodes.map(({ port }) => port)
      workbench = await Workbench.open()
      page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale })).page
      await connectTo(page, ports[0]!)
    })
    afterAll(async () => {
      await writer?.stop()
      await workbench?.close()
      await stopNodes(nodes)
    })

    const address = (index: number): string => `127.0.0.1:${ports[index]}`
    const role = async (index: number): Promise<unknown[]> =>
      ((await nodes[index]!.call('role')) as unknown[]).slice(0, 3)
    const shownAs = (index: number, shown: string): Promise<void> =>
      page.locator(`g.node[data-testid=node-${ports[index]}][data-role=${shown}]`).waitFor()

    async function onNode(index: number, action: string, answer?: string): Promise<void> {
      await page.getByTestId(`node-${ports[index]}`).first().click({ button: 'right' })
      await page.getByTestId('menu').getByTestId(`action-${action}`).click()
      if (answer === undefined) return
      await page.getByTestId('palette').locator('input').fill(answer)
      await page.keyboard.press('Enter')
    }

    it('begins with empty servers, and is checked', async () => {
      await page.getByTestId('action-create').click()
      await fillIn(page, 'change-nodes', [1, 2, 3, 4, 5].map(address).join('\n'))
      await planText(page)
      await picturesOf(page, 'create')
      await carryOut(page)
      expect(await slotCounts(ports)).toEqual([5461, 5462, 5461])
      await page.getByTestId('trib-check').click()
      await page
        .getByTestId('inspector')
        .getByText(/16,?384/)
        .first()
        .waitFor()
      writer = new Writer(ports[0]!)
      await writer.fill()
    })

    it('gets a primary and its replica, and gives it 4,096 slots', async () => {
      await onNode(0, 'add-replica', address(6))
      await page.getByTestId('change-role-primary').check()
      await carryOut(page)
      await onNode(6, 'add-replica', address(7))
      await carryOut(page)
      expect(await role(7)).toEqual(['slave', '127.0.0.1', ports[6]])
      await shownAs(7, 'replica')
      await page.getByTestId('action-reshard').click()
      await carryOut(page)
      expect((await slotCounts(ports))[3]).toBe(4096)
    })

    it('fails over', async () => {
      await onNode(7, 'promote')
      await carryOut(page)
      await expect.poll(() => role(6), WAIT).toEqual(['slave', '127.0.0.1', ports[7]])
    })

    it('makes a node a replica of another', async () => {
      await shownAs(6, 'replica')
      await onNode(6, 'replicate', address(1))
      await carryOut(page)
      expect(await role(6)).toEqual(['slave', '127.0.0.1', ports[1]])
    })

    it('is rebalanced', async () => {
      await page.getByTestId('action-reshard').click()
      await page.getByTestId('change-slot-count').fill('300')
      await carryOut(page)
      expect(Math.max(...(await slotCounts(ports)))).toBeGreaterThan(4300)
      await page.getByTestId('action-rebalance').click()
      await carryOut(page)
      expect(await slotCounts(ports)).toEqual([4096, 4096, 4096, 4096])
    })

    it('drains a primary and removes it', async () => {
      await onNode(7, 'spread-slots')
      await carryOut(page)
      expect(await slotCounts(ports)).toHaveLength(3)
      await onNode(7, 'remove-node')
      await carryOut(page)
      expect(await nodes[0]!.text('cluster', 'nodes')).not.toContain(`${address(7)}@`)
    })

    it('has lost nothing', async () => {
      expect([writer.failures, await writer.missing(), workbench.problems]).toEqual([[], 0, []])
    })
  },
)
