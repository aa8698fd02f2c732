import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { preloading } from '../../tools/support/preloading.ts'
import { isMissing } from '../../tools/support/program.ts'
import { stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { ServiceStandIn, startBackingCluster } from '../../tools/support/service-stand-in.ts'
import { SERVICES } from '../../tools/support/service-table.ts'
import { storyLooks } from '../story-looks.ts'
import { Workbench } from '../workbench.ts'

const WHAT = 'managed services in a real browser'

describe.skipIf(isMissing(CHROMIUM, WHAT) || isMissing('redis-server', WHAT))('a managed service in the window', () => {
  let nodes: TestNode[]
  let workbench: Workbench

  beforeAll(async () => {
    nodes = await startBackingCluster()
    workbench = await Workbench.open(preloading(new URL('../../tools/support/loopback-names.ts', import.meta.url)))
  }, 90_000)
  afterAll(async () => {
    await workbench?.close()
    await stopNodes(nodes)
  })

  it.each(storyLooks('zh dark 1024'))(
    'is named, and what it bars is disabled with the reason: $locale $colorScheme $width',
    async (look) => {
      const standIn = await ServiceStandIn.start({ ...SERVICES.serverless, hasTls: false }, nodes)
      const { page, context } = await workbench.visit(look)
      const picture = (name: string) =>
        screenshot(page, `managed-${name}-${look.locale}-${look.colorScheme}-${look.width}`)
      const name = 'Amazon ElastiCache Serverless'
      await page.getByTestId('connect').first().click()
      await page
        .getByTestId('connect-dialog')
        .locator('[name=address]')
        .fill(`${standIn.seed.host}:${standIn.seed.port}`)
      await page.getByTestId('connect-test').click()
      expect(await page.getByTestId('connect-report').getByTestId('service').innerText()).toMatch(
        /Serverless[^]*MEMORY USAGE/,
      )
      await picture('test')
      await page.getByTestId('connect-submit').click()
      await page.getByTestId('connect-dialog').waitFor({ state: 'hidden' })
      await page.getByTestId(`node-${standIn.seed.port}`).first().waitFor()
      if (!(await page.getByTestId('service').isVisible())) await page.getByTestId('inspector-toggle').click()
      expect(await page.getByTestId('service').innerText()).toContain(name)
      await page.getByTestId('doctor-skipped').click()
      await picture('topology')
      for (const action of ['grow', 'reshard', 'repair', 'backup']) {
        expect(await page.getByTestId(`action-${action}`).isDisabled()).toBe(true)
        expect(await page.getByTestId(`action-${action}`).getAttribute('title')).toContain(name)
      }
      await page.getByTestId('layout-fixed').scrollIntoViewIfNeeded()
      await page.getByTestId(`node-${standIn.seed.port}`).first().click({ button: 'right' })
      expect(await page.getByRole('menuitem', { disabled: true }).first().innerText()).toContain(name)
      await picture('menu')
      await page.keyboard.press('Escape')
      await page.getByTestId('tab-metrics').click()
      await page.getByTestId('figures-page-monitor').click()
      expect(await page.getByTestId('monitor-barred').innerText()).toContain(name)
      expect(await page.getByTestId('monitor-start').isDisabled()).toBe(true)
      await picture('monitor')
      expect(workbench.problems).toEqual([])
      await context.close()
      await standIn.close()
    },
    60_000,
  )
})
