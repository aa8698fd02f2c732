import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { carryOut, fromPalette } from '../change/changing.ts'
import { picturesOf } from '../pictures-of.ts'
import { until } from '../waiting.ts'
import { Workbench } from '../workbench.ts'

/** What else than a cluster the start dialog starts. */
describe.skipIf(isMissing(CHROMIUM, 'sandboxes of every mode in the page'))('the start dialog', () => {
  let workbench: Workbench
  let page: Page

  beforeAll(async () => {
    workbench = await Workbench.open()
    page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
  }, 60_000)
  afterAll(() => workbench?.close())

  async function start(mode: 'replication' | 'sentinel' | 'empty', name: string): Promise<void> {
    await page.getByRole('button', { name: 'Sandbox options' }).click()
    const dialog = page.getByTestId('start-dialog')
    await dialog.locator(`input[name=mode][value=${mode}]`).click()
    await dialog.getByPlaceholder('chosen for you').fill(name)
    if (mode === 'replication') await dialog.locator('input[name=chain]').click()
    // It stops and starts again, and another test may take the usual ports meanwhile.
    if (mode === 'sentinel') await dialog.getByLabel('First port').fill(String(await freePortRow(6)))
    await screenshot(page, `start-dialog-${mode}`)
    await page.getByTestId('start-dialog-submit').click()
    await dialog.waitFor({ state: 'detached', timeout: 60_000 })
  }

  const topology = (): Promise<string> => page.getByTestId('topology').innerText()

  it('starts a chain of replicas', { timeout: 90_000 }, async () => {
    await start('replication', 'chain')
    await until(
      'all three servers are shown in sync',
      async () => (await topology()).match(/replica · in sync/g)?.length === 2,
      30_000,
    )
    expect(workbench.problems).toEqual([])
  })

  it('starts empty nodes, on which the lesson on building a cluster begins', { timeout: 90_000 }, async () => {
    await start('empty', 'apart')
    await picturesOf(page, 'lesson-empty')
    await page.getByTestId('empty-nodes').getByRole('button').click()
    await page.getByTestId('trial-type').click()
    await page.getByTestId('trial-why').getByText('CLUSTERDOWN').waitFor()
    expect(workbench.problems).toEqual([])
  })

  it('lets a plan make a cluster of them, with no address typed', async () => {
    await fromPalette(page, 'Create a cluster')
    await carryOut(page)
    await until('three shards are shown', async () => (await topology()).match(/33\.3%/g)?.length === 3, 30_000)
  })

  it('starts a group with sentinels, which opens again after it was stopped', { timeout: 120_000 }, async () => {
    await start('sentinel', 'watched')
    const isWatched = async (): Promise<boolean> => /Watched as mymaster by[^]*quorum 2 of 3/.test(await topology())
    await until('its sentinels are shown', isWatched, 30_000)
    await page.getByRole('button', { name: 'Stop sandbox watched' }).click()
    await page.getByTestId('sandbox-stop').getByRole('button', { name: 'Stop', exact: true }).click()
    await page.getByTestId('rail-kept').click({ timeout: 60_000 })
    await until('its sentinels are shown again', isWatched, 60_000)
    expect(workbench.problems).toEqual([])
  })
})
