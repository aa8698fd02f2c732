import { Redis } from 'ioredis'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { showView } from '../../tools/support/views.ts'
import { picturesOf } from '../pictures-of.ts'
import { connectTo, startSandbox, Workbench } from '../workbench.ts'

const WAIT = { timeout: 30_000 }

describe.skipIf(isMissing(CHROMIUM, 'the navigation of the page'))(
  'the places of the window',
  { timeout: 120_000 },
  () => {
    let workbench: Workbench
    let page: Page
    let ports: number[]
    const selectedPlace = () => page.locator('main header [role=tab][aria-selected=true]').first().innerText()

    beforeAll(async () => {
      workbench = await Workbench.open()
      page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
    })
    afterAll(() => workbench?.close())

    it('offer lessons, drills, pasted output and the lookup without a connection', async () => {
      await page.getByTestId('start-view').waitFor()
      expect(await page.locator('main header [role=tab]').allInnerTexts()).toEqual([
        'Cluster',
        'Keys',
        'Metrics',
        'Tools',
        'Learn',
      ])
      for (const view of ['drills', 'evidence', 'deploy', 'lessons']) {
        await showView(page, view)
        expect(await page.getByTestId('start-view').count()).toBe(0)
      }
      await picturesOf(page, 'lessons')
      await page.keyboard.press('Control+4')
      await page.keyboard.type('user:1000')
      await page.getByText('1649').first().waitFor()
      await picturesOf(page, 'tools')
      await page.keyboard.press('Control+1')
    })

    it('have the findings on a page of their own, and mark a failover on the charts', async () => {
      ports = await startSandbox(page)
      await showView(page, 'health')
      await page.getByTestId('health-view').getByTestId('doctor-none').waitFor()
      await picturesOf(page, 'health')
      const replica = new Redis(ports[3])
      await replica.cluster('FAILOVER').finally(() => replica.disconnect())
      await showView(page, 'figures')
      await page.getByTestId('figures-events').getByText(`Failover to 127.0.0.1:${ports[3]}`).waitFor()
      expect(await page.getByTestId('chart-keys').getByTestId('chart-event').count()).toBe(1)
      await picturesOf(page, 'charts')
    })

    it('are remembered for each connection, and production gets no lessons', async () => {
      await showView(page, 'topology')
      await page.getByTestId('inspector').getByTestId('lessons').waitFor()
      await showView(page, 'keys')
      await connectTo(page, ports[1], 'shop')
      await showView(page, 'topology')
      await page.getByTestId('environment-badge').waitFor()
      await page.getByTestId('trib-check').waitFor()
      expect(await page.getByTestId('lessons').count()).toBe(0)
      await picturesOf(page, 'production')
      await page
        .getByRole('button', { name: /^sandbox-1/ })
        .first()
        .click()
      await expect.poll(selectedPlace, WAIT).toBe('Keys')
      await page.getByRole('button', { name: /^shop/ }).first().click()
      await expect.poll(selectedPlace, WAIT).toBe('Cluster')
      expect(workbench.problems).toEqual([])
    })
  },
)
