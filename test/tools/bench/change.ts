import type { Page } from 'playwright-core'
import { fromPalette, pickUpFirstSlots, startPlan } from '../../e2e/change/changing.ts'
import { enlarge } from '../../e2e/change/large-change.ts'
import { startSandbox, Workbench } from '../../e2e/workbench.ts'
import { openPage } from '../support/browser.ts'
import { freePorts } from '../support/free-ports.ts'
import { median } from './redis-benchmark.ts'
import { keepTable } from './results.ts'
import { ToldCluster } from './told-cluster.ts'

const LOOK = { width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' } as const
const PLANS = 5
const DRAG_MS = 5000

/** Changing a cluster in the page: how soon a plan is there, and how smoothly slots are dragged. */
export async function change(): Promise<void> {
  const workbench = await Workbench.open()
  try {
    const { page } = await workbench.visit(LOOK)
    await page.getByTestId('start-sandbox').first().waitFor()
    const clickedAt = performance.now()
    await startSandbox(page)
    const startMs = performance.now() - clickedAt
    const growthMs = await timeGrowth(page)
    const sandboxPlanMs = await timeSandboxPlan(page)
    const largePlanMs = await timeLargePlan(workbench)
    const framesPerSecond = await dragAmongThousand(page)
    keepTable('change', `a cluster is changed in the page, in Chromium; plans are medians of ${PLANS}`, [
      ['what', 'measured'],
      ['from Start a cluster to six nodes in the picture', `${(startMs / 1000).toFixed(1)} s`],
      ['from Add a shard to four even shards', `${(growthMs / 1000).toFixed(1)} s`],
      [
        'one primary of a sandbox is to have all 16,384 slots, from the choice to the drawn plan',
        `${sandboxPlanMs.toFixed(0)} ms`,
      ],
      [
        'a made-up plan that moves all slots of 1,000 nodes, from its arrival until it is drawn',
        `${largePlanMs.toFixed(0)} ms`,
      ],
      ['dragging slots over the map of 1,000 nodes, frames a second', framesPerSecond.toFixed(0)],
    ])
  } finally {
    await workbench.close()
  }
}

async function timeGrowth(page: Page): Promise<number> {
  const startedAt = performance.now()
  await page.getByTestId('add-shard').click()
  await startPlan(page)
  await page.getByText('Grow the cluster: done').waitFor({ timeout: 120_000 })
  return performance.now() - startedAt
}

/** Looks in every frame, where a locator would look less and less often. */
async function untilPlanned(page: Page, total: string): Promise<void> {
  await page.waitForFunction(
    (words) => document.querySelector('[data-testid=change-total]')?.textContent.startsWith(words),
    total,
  )
}

async function timeSandboxPlan(page: Page): Promise<number> {
  const times: number[] = []
  for (let run = 0; run < PLANS; run++) {
    await page.getByTestId('action-reshard').click()
    await untilPlanned(page, '1,000 slots')
    const startedAt = performance.now()
    await page.getByTestId('change-slot-count').fill('12288')
    await untilPlanned(page, '12,288 slots')
    times.push(performance.now() - startedAt)
    await page.keyboard.press('Escape')
  }
  return median(times)
}

async function timeLargePlan({ browser, url }: Workbench): Promise<number> {
  const page = await (await openPage(browser, LOOK)).newPage()
  let answeredAt = 0
  await page.routeWebSocket(/./, (socket) => enlarge(socket, () => (answeredAt = performance.now())))
  await page.goto(url)
  await page.getByTestId('dense-graph').waitFor()
  const times: number[] = []
  for (let run = 0; run < PLANS; run++) {
    await fromPalette(page, 'Rebalance')
    await untilPlanned(page, '16,384 slots')
    times.push(performance.now() - answeredAt)
    await page.keyboard.press('Escape')
  }
  await page.context().close()
  return median(times)
}

/** Counts only frames for which the pointer has moved: the browser takes one move a frame. */
async function dragAmongThousand(page: Page): Promise<number> {
  const cluster = await ToldCluster.start(1000, (await freePorts(1))[0]!)
  try {
    await page.getByTestId('connect').first().click()
    await page.locator('[name=address]').fill(`${cluster.seed.host}:${cluster.seed.port}`)
    await page.getByTestId('connect-submit').click()
    await page.getByTestId('dense-graph').waitFor()
    await pickUpFirstSlots(page, 1000)
    const map = (await page.getByTestId('slot-map').boundingBox())!
    let moves = 0
    for (const startedAt = performance.now(); performance.now() - startedAt < DRAG_MS; moves++)
      await page.mouse.move(map.x + map.width / 2, map.y + ((moves * 7) % map.height))
    await page.getByTestId('carried').waitFor()
    return (moves * 1000) / DRAG_MS
  } finally {
    await cluster.stop()
  }
}
