import { Redis } from 'ioredis'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { CHROMIUM, terminalText } from '../../tools/support/browser.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing, slotscope } from '../../tools/support/program.ts'
import { startNodes, stopNodes } from '../../tools/support/redis-nodes.ts'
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
  let nodes: Redis[] = []
  const textOf = async (node: Redis, name: string, ...args: string[]) => String(await node.call(name, ...args))

  beforeAll(async () => {
    const firstPort = await freePortRow(6)
    workbench = await Workbench.open()
    page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
    await page.getByRole('button', { name: 'Sandbox options' }).click()
    const dialog = page.getByTestId('start-dialog')
    await dialog.locator('input[name=mode][value=sentinel]').click()
    await dialog.locator('input[name=engine][value=redis-server]').click()
    await dialog.getByLabel('First port').fill(String(firstPort))
    await page.getByTestId('start-dialog-submit').click()
    await dialog.waitFor({ state: 'detached', timeout: 60_000 })
    nodes = [0, 1, 2].map((at) => new Redis(firstPort + at).on('error', () => undefined))
  }, 120_000)
  afterAll(async () => {
    for (const node of nodes) node.disconnect()
    await workbench?.close()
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
          async () => (await textOf(node, 'info', 'replication')).includes('master_link_status:up'),
          30_000,
        )
      expect(await textOf(nodes[0]!, 'config', 'get', 'requirepass')).toBe('requirepass,')
      expect(await textOf(nodes[0]!, 'config', 'get', 'repl-backlog-size')).toBe('repl-backlog-size,1048576')
      for (const node of nodes) expect(await textOf(node, 'config', 'get', 'masterauth')).toBe('masterauth,')
    },
    400_000,
  )

  it('losing the quorum: nobody replaces the primary', async () => {
    await carryOut('quorum', async (count) => {
      if (count === 3) await picturesOf(page, 'trial-quorum')
      if (count !== 4) return
      const commands = [...(await trial().innerText()).matchAll(/slotscope (sandbox\s+fault\s+\S+\s+restart\s+\d+)/g)]
      expect(commands).toHaveLength(2)
      const env = { SLOTSCOPE_HOME: workbench.home }
      for (const [, words] of commands) expect((await slotscope(words.split(/\s+/), { env })).code).toBe(0)
    })
    expect(await textOf(nodes[0]!, 'role')).toMatch(/^master/)
    await leave()
  }, 400_000)

  it('losing the primary: the sentinels replace it', async () => {
    await carryOut('failover')
    await picturesOf(page, 'trial-failover')
    expect(
      (await Promise.all(nodes.map((node) => textOf(node, 'role')))).map((role) => role.slice(0, 6)).toSorted(),
    ).toEqual(['master', 'slave,', 'slave,'])
  }, 400_000)

  it('are not offered for servers that are no sandbox of the app', async () => {
    const [primary, replica] = await startNodes('redis-server', 2, ['--save', ''])
    onTestFinished(() => stopNodes([primary, replica]))
    await replica.call('replicaof', '127.0.0.1', primary.port)
    await connectTo(page, primary.port)
    const inSync = new RegExp(`:${replica.port}[^]*replica · in sync`)
    await until(
      'its replica is in sync',
      async () => inSync.test(await page.getByTestId('topology').innerText()),
      STEP_MS,
    )
    expect(await page.getByTestId('trials').count()).toBe(0)
  }, 120_000)

  it('complained of nothing', () => expect(workbench.problems).toEqual([]))
})
