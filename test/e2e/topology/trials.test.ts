import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM, terminalText } from '../../tools/support/browser.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { startNode, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { startSentinel, startSentinels, type TestSentinel } from '../../tools/support/sentinel.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { picturesOf } from '../pictures-of.ts'
import { until, WAIT } from '../waiting.ts'
import { connectTo, Workbench } from '../workbench.ts'

const missing =
  isMissing(CHROMIUM, 'things to try with replicas and sentinels') ||
  isMissing('redis-server', 'things to try with replicas and sentinels')
const STEP_MS = 60_000

/** Somebody tries everything that the page offers for replicas and sentinels, and lets it type the commands. */
describe.skipIf(missing)('things to try with replicas and sentinels', () => {
  let workbench: Workbench
  let page: Page
  let nodes: TestNode[] = []
  let sentinels: TestSentinel[] = []

  beforeAll(async () => {
    const ports = await freePorts(3)
    const settings = ['--save', '', '--repl-diskless-sync-delay', '0']
    nodes = await Promise.all(
      ports.map((port, index) =>
        startNode('redis-server', port, index === 0 ? settings : [...settings, '--replicaof', `127.0.0.1 ${ports[0]}`]),
      ),
    )
    for (const node of nodes.slice(1))
      await until(
        'it follows',
        async () => (await node.text('info', 'replication')).includes('master_link_status:up'),
        30_000,
      )
    sentinels = await startSentinels(ports[0]!)
    workbench = await Workbench.open()
    page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
    await connectTo(page, ports[0]!)
    await page.getByTestId('watched-by').waitFor({ timeout: 20_000 })
  }, 120_000)
  afterAll(async () => {
    await workbench?.close()
    await Promise.all(sentinels.map((sentinel) => sentinel.stop()))
    await stopNodes(nodes)
  })

  const trial = () => page.getByTestId('trial')
  const doneCount = async (): Promise<number> => Number(await trial().getAttribute('data-done'))

  /** Presses the step's button, if it has one, and waits until the page says that the step is done. */
  async function doStep(id: string, index: number): Promise<void> {
    const button = page.getByTestId('trial-step').nth(index).getByTestId('trial-type').and(page.locator(':enabled'))
    let isPressed = false
    const isNoticed = async (): Promise<boolean> => {
      // The key that expires has to be read until it is gone. In one go, because the button goes when the step is noticed.
      if (!isPressed || id === 'expired')
        isPressed = await button.evaluateAll(([found]: HTMLElement[]) => (found?.click(), found !== undefined))
      return (await doneCount()) !== index
    }
    await until(`step ${index + 1} of ${id} is noticed`, isNoticed, STEP_MS).catch(async (cause: Error) => {
      throw new Error(`${cause.message}; the terminal: ${await terminalText(page)}`, { cause })
    })
  }

  async function carryOut(
    id: string,
    beforeStep: (count: number) => Promise<void> = async () => undefined,
  ): Promise<void> {
    await page.getByTestId(`trial-${id}`).click()
    const stepCount = await page.getByTestId('trial-step').count()
    for (let count = await doneCount(); count < stepCount; count = await doneCount()) {
      await beforeStep(count)
      await doStep(id, count)
    }
    await page.getByTestId('trial-end').waitFor()
  }

  async function leave(): Promise<void> {
    await trial().getByRole('button', { name: 'End' }).click()
    await page.getByTestId('trials').waitFor()
  }

  it('are listed for a deployment that has both', async () => {
    await expect.poll(() => page.getByTestId('trials').getByRole('button').count(), WAIT).toBe(8)
    await picturesOf(page, 'trials')
  }, 120_000)

  it.each(['readOnly', 'lag', 'overflow', 'stale', 'password', 'expired'])(
    '%s: each step is noticed',
    async (id) => {
      await carryOut(id, async (count) => {
        if (id === 'overflow' && count === 4) await picturesOf(page, 'trial-overflow')
      })
      // The end of each has the same parts.
      if (IS_FULL || id === 'overflow') await picturesOf(page, `trial-${id}-done`)
      await leave()
      // Nothing stays broken.
      for (const node of nodes.slice(1))
        await until(
          'it follows again',
          async () => (await node.text('info', 'replication')).includes('master_link_status:up'),
          30_000,
        )
      expect(await nodes[0]!.text('config', 'get', 'requirepass')).toBe('requirepass,')
      expect(await nodes[0]!.text('config', 'get', 'repl-backlog-size')).toBe('repl-backlog-size,1048576')
      for (const node of nodes) expect(await node.text('config', 'get', 'masterauth')).toBe('masterauth,')
    },
    400_000,
  )

  it('losing the quorum: nobody replaces the primary', async () => {
    await carryOut('quorum', async (count) => {
      if (count === 3) await picturesOf(page, 'trial-quorum')
      if (count !== 4) return
      const gone = sentinels.filter(({ process }) => process.child.exitCode !== null)
      expect(gone).toHaveLength(2)
      sentinels = [
        ...sentinels.filter((one) => !gone.includes(one)),
        ...gone.map(({ port }) =>
          startSentinel(port, nodes[0]!.port, { name: 'mymaster', quorum: 2, downAfterMs: 1000 }),
        ),
      ]
    })
    expect(await nodes[0]!.text('role')).toMatch(/^master/)
    await leave()
  }, 400_000)

  it('losing the primary: the sentinels replace it', async () => {
    await carryOut('failover')
    await picturesOf(page, 'trial-failover')
    expect(
      (await Promise.all(nodes.map((node) => node.text('role')))).map((role) => role.slice(0, 6)).toSorted(),
    ).toEqual(['master', 'slave,', 'slave,'])
  }, 400_000)

  it('complained of nothing', () => expect(workbench.problems).toEqual([]))
})
