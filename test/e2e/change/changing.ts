import { Redis } from 'ioredis'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { screenshot } from '../../tools/support/browser.ts'
import { until } from '../waiting.ts'

/* What people do in the page to change a cluster, in any language. */

/** With the usual node timeout, so that a busy machine causes no failover. */
export const CALM_NODE = ['--cluster-enabled', 'yes', '--save', '', '--repl-diskless-sync-delay', '0']

/** Runs the first entry that the palette finds for these words, and answers its questions. */
export async function fromPalette(page: Page, words: string, ...answers: readonly string[]): Promise<void> {
  await page.locator('button.palette').click()
  for (const [index, text] of [words, ...answers].entries()) {
    if (index > 0) await page.getByTestId('palette-question').waitFor()
    await page.getByTestId('palette').locator('input').fill(text)
    await page.getByTestId('palette').getByRole('option').first().waitFor()
    await page.keyboard.press('Enter')
  }
}

/** Types into a field and leaves it. */
export async function fillIn(page: Page, testId: string, text: string): Promise<void> {
  await page.getByTestId(testId).fill(text)
  await page.getByTestId(testId).press('Tab')
}

/** The text of the plan, once it is made. */
export async function planText(page: Page): Promise<string> {
  await page.getByTestId('change-dialog').locator('form[aria-busy=false] figure').waitFor()
  return page.getByTestId('change-dialog').innerText()
}

/** Starts the plan that is open. */
export async function startPlan(page: Page): Promise<void> {
  await page.getByTestId('change-start').click()
  await page.getByTestId('change-dialog').waitFor({ state: 'detached' })
}

/** Waits for the end of the change that runs. @returns how it ended, as the history says it */
export async function endOfChange(page: Page): Promise<string | null> {
  await page.getByTestId('change-running').waitFor({ state: 'detached', timeout: 100_000 })
  await page.getByTestId('tab-changes').click()
  return page.getByTestId('change-entry').first().getAttribute('data-state')
}

export async function carryOut(page: Page): Promise<void> {
  await startPlan(page)
  expect(await endOfChange(page), await page.getByTestId('change-record').innerText()).toBe('done')
}

export async function placeOfSlot(page: Page, slot: number): Promise<{ x: number; y: number }> {
  const map = page.getByTestId('slot-map')
  const box = (await map.boundingBox())!
  const [cell, x, y] = await Promise.all(
    ['data-cell', 'data-x', 'data-y'].map(async (name) => Number(await map.getAttribute(name))),
  )
  return { x: box.x + x! + ((slot % 128) + 0.5) * cell!, y: box.y + y! + (Math.floor(slot / 128) + 0.5) * cell! }
}

/** Selects the first slots on the map and begins to drag them. */
export async function pickUpFirstSlots(page: Page, count: number): Promise<void> {
  const moveTo = ({ x, y }: { x: number; y: number }): Promise<void> => page.mouse.move(x, y, { steps: 5 })
  await page.keyboard.press('Control+6')
  await page.getByTestId('slot-map').click({ trial: true }) // This waits until the map stands still.
  await moveTo(await placeOfSlot(page, 0))
  await page.mouse.down()
  await moveTo(await placeOfSlot(page, count - 1))
  await page.mouse.up()
  const from = await placeOfSlot(page, Math.floor(count / 2))
  await moveTo(from)
  await page.mouse.down()
  await moveTo({ x: from.x + 30, y: from.y + 30 })
}

/** Drags the first slots onto the last shard. @returns the port of its primary */
export async function dragFirstSlots(page: Page, count: number): Promise<number> {
  await pickUpFirstSlots(page, count)
  const place = page.getByTestId('drop-bar').locator('li').last()
  const target = Number(/127\.0\.0\.1:(\d+)/.exec(await place.innerText())![1])
  const box = (await place.boundingBox())!
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2, { steps: 5 })
  await until('it says where the slots would go', async () =>
    (await page.getByTestId('carried').innerText()).includes(String(target)),
  )
  await screenshot(page, 'actions-dragging')
  await page.mouse.up()
  return target
}

/** Who serves which slots, as one node says it. */
export async function slotTable(askedPort: number): Promise<{ first: number; last: number; port: number }[]> {
  const node = new Redis({ port: askedPort, host: '127.0.0.1' })
  const ranges = (await node.call('cluster', 'slots').finally(() => node.disconnect())) as [
    number,
    number,
    [string, number],
  ][]
  return ranges.map(([first, last, [, port]]) => ({ first, last, port })).sort((a, b) => a.first - b.first)
}

/** How many slots each of these nodes serves, leaving out those that serve none. */
export async function slotCounts(ports: readonly number[]): Promise<number[]> {
  const byPort = Map.groupBy(await slotTable(ports[0]!), ({ port }) => port)
  return ports.flatMap((port) => byPort.get(port)?.reduce((sum, { first, last }) => sum + last - first + 1, 0) ?? [])
}
