import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startCluster } from '../../integration/client/small-cluster.ts'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { picturesOf } from '../pictures-of.ts'
import { until, WAIT } from '../waiting.ts'
import { connectTo, startSandbox, Workbench } from '../workbench.ts'

const WHAT = 'the doctor’s findings in the page'

describe.skipIf(isMissing(CHROMIUM, WHAT) || isMissing('redis-server', WHAT))('findings', () => {
  let workbench: Workbench
  let page: Page
  let nodes: TestNode[] = []
  let full: TestNode, unsaved: TestNode, unlinked: TestNode, barred: TestNode

  const finding = (rule: string) => page.locator(`[data-testid=doctor-finding][data-rule=${rule}]`)
  const marks = () =>
    Promise.all(
      [full, unsaved, unlinked, barred].map(({ port }) =>
        page.getByTestId(`node-health-${port}`).getAttribute('data-mark'),
      ),
    )

  async function replicaOf({ port }: TestNode): Promise<TestNode> {
    const infos = await Promise.all(nodes.map((node) => node.text('info', 'replication')))
    return nodes[infos.findIndex((info) => info.includes(`master_port:${port}\r`))]!
  }

  beforeAll(async () => {
    nodes = await startCluster('redis-server', 3, 1)
    workbench = await Workbench.open()
    page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
    for (const node of nodes.slice(3))
      await until(
        'it has synced',
        async () => (await node.text('info', 'replication')).includes('link_status:up'),
        40_000,
      )
    ;[full, unsaved, unlinked, barred] = [nodes[0], nodes[1], await replicaOf(nodes[2]), await replicaOf(nodes[0])]
  })
  afterAll(async () => {
    await workbench?.close()
    await stopNodes(nodes)
  })

  it('a new sandbox has no problem', async () => {
    await startSandbox(page)
    await page.getByTestId('doctor-none').waitFor()
    expect(await page.locator('[data-mark], [data-testid=doctor-skipped]').count()).toBe(0)
    await picturesOf(page, 'findings-none')
  })

  it('four faults of nodes that all answer are marked in graph and table, in words', async () => {
    await connectTo(page, full.port, 'shop')
    await full.call('config', 'set', 'maxmemory', '500kb')
    rmSync(join(unsaved.folder, 'dump.rdb'), { force: true })
    mkdirSync(join(unsaved.folder, 'dump.rdb'))
    await unsaved.call('config', 'set', 'save', '3600 1')
    await unsaved.call('bgsave')
    await unlinked.call('config', 'set', 'masterauth', 'wrong')
    await unlinked.call('client', 'kill', 'type', 'master')
    await barred.call('config', 'set', 'cluster-replica-no-failover', 'yes')

    for (const mode of ['table', 'graph']) {
      await page.getByTestId(`topology-${mode}`).click()
      await expect.poll(marks, WAIT).toEqual(['refuses-writes', 'refuses-writes', 'no-link', 'cannot-take-over'])
      for (const [{ port }, words] of [
        [full, 'refuses writes'],
        [unlinked, 'no link'],
        [barred, 'can’t take over'],
      ] as const)
        expect(await page.getByTestId(`node-${port}`).locator('text, td').filter({ hasText: words }).count()).toBe(1)
      expect(await page.locator('[data-health] svg.ok').count()).toBe(2)
      await picturesOf(page, `findings-${mode}`)
    }
  })

  it('Home names their causes, and leads to the remedy and its plan', async () => {
    await page.keyboard.press('Control+Shift+H')
    await page
      .getByTestId('home')
      .getByRole('button', { name: /^\d+ more$/ })
      .click()
    await expect
      .poll(
        () => page.getByTestId('home-alert').evaluateAll((all) => all.map((each) => each.dataset['kind']).sort()),
        WAIT,
      )
      .toEqual(expect.arrayContaining(['memory-full', 'replica-auth', 'replica-not-promotable', 'save-failed']))
    await picturesOf(page, 'findings-home')
    await page.locator('[data-kind=save-failed]').click()
    await finding('save-failed').getByRole('button', { expanded: false }).click()
    expect(await finding('memory-full').count()).toBe(0)
    expect(await finding('save-failed').innerText()).toMatch(/MISCONF[^]*rdb_last_bgsave_status:err[^]*BGSAVE/)
    expect(await finding('save-failed').getByTestId('doctor-plan').isDisabled()).toBe(true)
    await finding('save-failed').getByTestId('doctor-plan-confirm').check()
    await screenshot(page, 'findings-held')
    await finding('save-failed').getByTestId('doctor-plan').click()
    await expect
      .poll(() => page.getByRole('dialog').innerText(), WAIT)
      .toContain(String((await replicaOf(unsaved)).port))
    await page.keyboard.press('Escape')
  })

  it('a read-only connection opens no plan', async () => {
    await page.getByTestId('read-only-switch').click()
    await expect.poll(() => finding('save-failed').getByTestId('doctor-plan').isDisabled(), WAIT).toBe(true)
    expect(await finding('save-failed').innerText()).toContain('read-only')
    await picturesOf(page, 'findings-node')
  })

  it('the header counts the errors beside a state that is ok, and leads to all of them', async () => {
    await page.getByTestId('error-count').getByText('3 errors').click()
    await expect.poll(() => finding('memory-full').count(), WAIT).toBe(1)
  })

  it('the marks go when the faults are repaired', async () => {
    await full.call('config', 'set', 'maxmemory', 0)
    rmSync(join(unsaved.folder, 'dump.rdb'), { recursive: true })
    await unsaved.call('save')
    await unlinked.call('config', 'set', 'masterauth', '')
    await barred.call('config', 'set', 'cluster-replica-no-failover', 'no')
    await expect.poll(marks, WAIT).toEqual([null, null, null, null])
    expect(workbench.problems).toEqual([])
  })
})
