import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { startNode, startNodes, stopNodes, untilClusterOk, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES, REAL_KINDS, type ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { uncoverSlots } from '../../tools/support/uncover-slots.ts'
import {
  CALM_NODE,
  carryOut,
  dragFirstSlots,
  endOfChange,
  fillIn,
  fromPalette,
  planText,
  slotTable,
  startPlan,
} from './changing.ts'
import { until, WAIT } from '../waiting.ts'
import { connectTo, openSlot, Workbench } from '../workbench.ts'
import { Writer } from './writer.ts'

/** Other stories change built-in nodes and Redis 7.0 in every run. */
const KINDS = variants<ServerKind>(['slotscope', ...REAL_KINDS], 'valkey-9')
const NAME = 'Shop'

for (const kind of KINDS) {
  describe.skipIf(isMissing(CHROMIUM, 'an operator’s day') || isKindMissing(kind, 'an operator’s day'))(
    `an operator with ${KIND_NAMES[kind]} in production`,
    () => {
      let workbench: Workbench
      let page: Page
      let nodes: TestNode[] = []
      let ports: number[]
      let writer: Writer

      beforeAll(async () => {
        nodes = await startNodes(kind, 6, CALM_NODE)
        ports = nodes.map(({ port }) => port)
        workbench = await Workbench.open()
        page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
        await connectTo(page, ports[0]!, NAME)
      })
      afterAll(async () => {
        await writer?.stop()
        await workbench?.close()
        await stopNodes(nodes)
      })

      const confirm = (): Promise<void> => page.getByTestId('change-name').fill(NAME)
      const harm = async (): Promise<unknown> => [writer.failures, await writer.missing()]

      it('creates the cluster, but not under the wrong name', async () => {
        await page.getByTestId('advice-create').click()
        await fillIn(page, 'change-nodes', ports.map((port) => `127.0.0.1:${port}`).join(' '))
        expect((await planText(page)).match(/no copy is left/g)).toHaveLength(3)
        await page.getByTestId('change-name').fill('shop')
        await page.keyboard.press('Enter')
        expect([await page.getByTestId('change-start').isDisabled(), await slotTable(ports[0]!)]).toEqual([true, []])
        await confirm()
        await carryOut(page)
        writer = new Writer(ports[0]!)
        await writer.fill()
      })

      it('drags slots to another shard while a client writes', async () => {
        await page.getByTestId(`node-${ports[5]}`).first().waitFor()
        const target = await dragFirstSlots(page, 500)
        await confirm()
        const before = writer.writeCount
        await carryOut(page)
        expect((await slotTable(ports[0]!))[0]).toEqual({ first: 0, last: 499, port: target })
        expect(writer.writeCount).toBeGreaterThan(before)
        expect(await harm()).toEqual([[], 0])
      })

      it('pauses a reshard, loses the app, goes on, and takes it all back', async () => {
        const before = await slotTable(ports[0]!)
        await fromPalette(page, 'Move slots between')
        await page.getByTestId('change-slot-count').fill('8000')
        await page.getByTestId('change-pace').click()
        await page.getByTestId('change-throttle').fill('30')
        await confirm()
        await startPlan(page)
        await expect.poll(() => slotTable(ports[0]!), WAIT).not.toEqual(before)
        await page.getByTestId('change-pause').click()
        await page.getByTestId('change-go-on').waitFor()
        const paused = await slotTable(ports[0]!)
        await workbench.crashAndStartAgain(page)
        await connectTo(page, ports[0]!, NAME)
        await page.getByTestId('change-go-on').click()
        await page.getByTestId('finish-name').fill(NAME)
        await page.getByTestId('finish-start').click()
        await expect.poll(() => slotTable(ports[0]!), WAIT).not.toEqual(paused)
        await page.getByTestId('change-turn-back').click()
        await page.getByText('Move slots: taken back').waitFor({ timeout: 90_000 })
        expect(await slotTable(ports[0]!)).toEqual(before)
        expect(await harm()).toEqual([[], 0])
      })

      it('repairs an open slot', async () => {
        const slot = keySlot('kept:1')
        ;(await openSlot(ports, slot, 'kept:1')).close()
        await fromPalette(page, 'Repair the cluster')
        expect(await planText(page)).toContain(`Slot ${slot} is on its way`)
        await confirm()
        await carryOut(page)
        for (const node of nodes.slice(0, 3)) expect(await node.text('cluster', 'nodes')).not.toContain('[')
        expect(await harm()).toEqual([[], 0])
      })

      it('restarts each node when the page asks for it, and no operation fails', { timeout: 240_000 }, async () => {
        await fromPalette(page, 'Restart all')
        await confirm()
        await startPlan(page)
        const left = new Set(ports)
        while (left.size > 0) {
          const asked = await until(
            'it asks for the next node',
            async () => {
              const request = (await page.getByTestId('change-request').allInnerTexts()).join()
              return nodes.find(({ port }) => left.has(port) && request.includes(`:${port} `))
            },
            60_000,
          )
          left.delete(asked.port)
          await asked.crash()
          nodes[nodes.indexOf(asked)] = await startNode(kind, asked.port, CALM_NODE, asked.folder)
        }
        expect(await endOfChange(page)).toBe('done')
        expect(await harm()).toEqual([[], 0])
      })

      it('repairs a range that nobody serves', async () => {
        await writer.stop()
        await uncoverSlots(
          nodes,
          Array.from({ length: 50 }, (_, i) => 8000 + i),
        )
        await fromPalette(page, 'Repair the cluster')
        expect(await planText(page)).toContain('Nobody serves')
        await confirm()
        await carryOut(page)
        await untilClusterOk(nodes)
        writer = new Writer(ports[0]!)
        expect(await harm()).toEqual([[], 0])
      })

      it('is offered no change on a read-only connection', async () => {
        await page.keyboard.press('Control+1')
        const offered = (): Promise<unknown> =>
          page
            .locator('[data-testid^=action-]')
            .evaluateAll((buttons) => buttons.map((button) => button.getAttribute('data-testid')))
        await expect.poll(offered, WAIT).toContain('action-rebalance')
        await page.getByTestId('read-only-switch').click()
        await expect.poll(offered, WAIT).toEqual([])
        await page.getByTestId(`node-${ports[0]}`).first().click({ button: 'right' })
        expect(await offered()).toEqual(['action-terminal'])
      })
    },
  )
}
