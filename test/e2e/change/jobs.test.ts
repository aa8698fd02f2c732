import { Cluster, Redis } from 'ioredis'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { clusterOf } from '../../integration/trib/import/cluster/lab.ts'
import { WatchedSource } from '../../integration/trib/live-import/watched-source.ts'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { startNodes } from '../../tools/support/redis-nodes.ts'
import { carryOut, endOfChange, fillIn, fromPalette, planText, startPlan } from './changing.ts'
import { picturesOf } from '../pictures-of.ts'
import { startSandbox, Workbench } from '../workbench.ts'

const WHAT = 'import, backup and restore in the page'

describe.skipIf(isMissing(CHROMIUM, WHAT) || isMissing('redis-server', WHAT))('keys of a cluster', () => {
  let workbench: Workbench
  let page: Page
  let cluster: Cluster

  beforeAll(async () => {
    workbench = await Workbench.open()
    page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
    cluster = new Cluster((await startSandbox(page)).map((port) => ({ host: '127.0.0.1', port })))
  })
  afterAll(async () => {
    cluster?.disconnect()
    await workbench?.close()
  })

  it('are copied from a server that asks for a password', async () => {
    const [server] = await startNodes('redis-server', 1, ['--save', '', '--requirepass', 'sésame'])
    const source = new Redis({ port: server!.port, password: 'sésame' })
    onTestFinished(() => source.quit().then(() => server!.stop()))
    await source.mset('用户:1', 'Ada', 'user:2', 'Grace')
    await page.getByTestId('action-import').click()
    await fillIn(page, 'change-source', 'rediss://127.0.0.1:1')
    await page.getByRole('alert').getByText('Type one address').waitFor()
    await fillIn(page, 'change-source', `127.0.0.1：${server!.port}`)
    await page.getByRole('alert').getByText('is missing or wrong').waitFor()
    await picturesOf(page, 'import-refused')
    await fillIn(page, 'source-password', 'sésame')
    await page.getByTestId('change-way-copy').check()
    expect(await planText(page)).toMatch(/2 keys.*have used MSET/s)
    await picturesOf(page, 'import')
    await carryOut(page)
    expect([await cluster.get('用户:1'), await source.dbsize()]).toEqual(['Ada', 2])
  })

  it('are backed up and restored, by keyboard', async () => {
    await fromPalette(page, '备份')
    expect(await planText(page)).toContain('2 keys')
    await picturesOf(page, 'backup')
    await page.getByTestId('change-folder').press('Enter')
    await page.getByText('Back up: done').waitFor()
    await Promise.all([cluster.del('用户:1'), cluster.set('user:2', 'newer')])
    await fromPalette(page, 'restore')
    await page.getByTestId('change-backup').press('Space')
    await planText(page)
    await picturesOf(page, 'restore')
    await page.getByTestId('change-start').press('Enter')
    await page.getByText('Keys restored: 1. Already there and left alone: 1.').waitFor()
    expect([await cluster.get('用户:1'), await cluster.get('user:2')]).toEqual(['Ada', 'newer'])
  })

  it('are moved from a connection that was saved with a password command, once its name is typed', async () => {
    const [server] = await startNodes('redis-server', 1, ['--save', '', '--requirepass', 'sesame'])
    const source = new Redis({ port: server!.port, password: 'sesame', db: 3 })
    onTestFinished(() => source.quit().then(() => server!.stop()))
    await source.set('cart:1', 'full')
    await page.getByTestId('connect').click()
    await page.locator('[name=passwordSource]').selectOption('iam')
    await picturesOf(page, 'connect-iam')
    await page.getByTestId('connect-save').click()
    await page.getByRole('alert').getByText('Enter a region').waitFor()
    await page.getByRole('button', { name: 'Cancel' }).click()
    await page.getByTestId('connect').click()
    await page.locator('[name=passwordSource]').selectOption('command')
    await page.locator('[name=environment]').selectOption('production')
    const fields = { address: `127.0.0.1:${server!.port}`, name: 'old shop', db: '3', passwordCommand: 'echo sesame' }
    for (const [name, value] of Object.entries(fields)) await page.locator(`input[name=${name}]`).fill(value)
    await picturesOf(page, 'connect-command')
    await page.getByTestId('connect-save').click()
    await page.getByTestId('action-import').click()
    await page.getByTestId('change-way-move').check()
    await page.getByTestId('change-source-connection').selectOption({ label: 'old shop' })
    await page.getByTestId('change-source').waitFor({ state: 'detached' })
    expect(await page.getByTestId('change-start').isDisabled()).toBe(true)
    await page.getByTestId('change-source-name').fill('old shop')
    expect(await planText(page)).toContain('1 key')
    expect(await page.getByRole('dialog').textContent()).toContain("--from-connection 'old shop'")
    await picturesOf(page, 'import-saved')
    await carryOut(page)
    expect([await cluster.get('cart:1'), await source.dbsize()]).toEqual(['full', 0])
  })

  it('are copied from another cluster by a pattern, and do not switch over when one differs', async () => {
    const source = await clusterOf('redis-server', 3)
    for (const key of ['item:1', 'item:2', 'other']) await source.redis.set(key, 'theirs')
    const plan = async (way: string) => {
      await page.getByTestId('action-import').click()
      await fillIn(page, 'change-source', source.address(1))
      await page.getByTestId(`change-way-${way}`).check()
      await fillIn(page, 'change-pattern', 'item:*')
      await page.getByRole('dialog').getByText("--match 'item:*'").waitFor()
    }
    await plan('copy')
    expect(await planText(page)).toMatch(/About 2 keys, .*in about .*every key is compared/s)
    await picturesOf(page, 'import-cluster')
    await carryOut(page)
    await page
      .getByText(/Verified: all 2 keys/)
      .first()
      .waitFor()
    await picturesOf(page, 'import-cluster-done')
    expect([await cluster.get('item:2'), await cluster.get('other')]).toEqual(['theirs', null])
    await cluster.set('item:1', 'ours')
    await plan('live')
    await startPlan(page)
    await page.getByTestId('change-switch-over').click()
    await page.getByRole('dialog').getByRole('button', { name: 'Switch over' }).click()
    await page.getByTestId('change-unfinished').getByText('1 key is not the same').waitFor()
    await picturesOf(page, 'import-cluster-stopped')
    await page.setViewportSize({ width: 1024, height: 700 })
    const { x, width } = await page.getByTestId('change-details').boundingBox()
    expect(x + width).toBeLessThanOrEqual(1024)
    await page.setViewportSize({ width: 1440, height: 900 })
    await page.getByTestId('change-take-back').click()
    await page.getByTestId('finish-start').click()
    await page.getByTestId('change-unfinished').waitFor({ state: 'detached' })
    await endOfChange(page)
    expect(await cluster.get('item:1')).toBe('ours')
  })

  it('follow a primary that sentinels watch until the user switches over, which can be taken back', async () => {
    const watched = await WatchedSource.start('redis-server')
    onTestFinished(() => watched.stop())
    const primary = await watched.primary()
    await primary.call('set', 'order:1', 'early')
    await page.getByTestId('action-import').click()
    await page.getByTestId('change-is-sentinel').check()
    await fillIn(page, 'change-source', `127.0.0.1:${watched.sentinelPorts[0]}`)
    await startPlan(page)
    await page.getByTestId('change-switch-over').waitFor()
    await picturesOf(page, 'import-following')
    await primary.call('set', 'order:2', 'late')
    await page.getByTestId('change-switch-over').click()
    await page.getByRole('dialog').getByRole('button', { name: 'Switch over' }).click()
    expect(await endOfChange(page)).toBe('done')
    expect([await cluster.get('order:1'), await cluster.get('order:2')]).toEqual(['early', 'late'])
    await expect(primary.call('set', 'order:3', 'too late')).rejects.toThrow('NOREPLICAS')
    await page.getByTestId('change-reverse').click()
    await picturesOf(page, 'import-back')
    await page.getByTestId('finish-start').click()
    await page.getByTestId('change-entry').first().and(page.locator('[data-state=rolled-back]')).waitFor()
    expect([await primary.call('set', 'order:3', 'again'), workbench.problems]).toEqual(['OK', []])
  })
})
