import { Redis } from 'ioredis'
import type { Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { fromMenuOf, LOOK, lookAt } from './breaking.ts'
import { until, WAIT } from '../waiting.ts'
import { Workbench } from '../workbench.ts'

let workbench: Workbench
let page: Page

/** Starts a sandbox by the dialog, on ports of its own because its nodes stop and start again. Gives the first port. */
async function start(
  nodeCount: number,
  fill: (dialog: Locator) => Promise<void> = async () => undefined,
): Promise<number> {
  const first = await freePortRow(nodeCount)
  await page.getByRole('button', { name: 'Sandbox options' }).click()
  const dialog = page.getByTestId('start-dialog')
  await dialog.getByLabel('First port').fill(String(first))
  await fill(dialog)
  await page.getByTestId('start-dialog-submit').click()
  await dialog.waitFor({ state: 'detached', timeout: 90_000 }).catch(async (cause: Error) => {
    throw new Error(`${cause.message}\nNo sandbox is ready. The dialog says: ${await dialog.innerText()}`, { cause })
  })
  return first
}

async function ask(port: number, command: string, ...words: string[]): Promise<string> {
  const node = new Redis({ port, lazyConnect: true, retryStrategy: () => null }).on('error', () => undefined) // The call fails with the same error.
  try {
    return String(await node.call(command, ...words))
  } finally {
    node.disconnect()
  }
}

/** Drags a rectangle from beyond one corner of a box to beyond the other. */
async function lasso({ x, y, width, height }: { x: number; y: number; width: number; height: number }): Promise<void> {
  await page.mouse.move(x - 4, y - 4)
  await page.mouse.down()
  await page.mouse.move(x + width + 4, y + height + 4, { steps: 5 })
  await page.mouse.up()
}

const standing = (): Promise<string[]> => page.getByTestId('fault-strip').locator('li').allInnerTexts()
const choose = (action: string): Promise<void> => page.getByTestId('menu').getByTestId(`action-${action}`).click()

async function healAll(): Promise<void> {
  await page.getByTestId('heal-all').click()
  await page.getByTestId('fault-strip').waitFor({ state: 'detached' })
}

describe.skipIf(isMissing(CHROMIUM, 'faults in the page'))('faults from the graph', () => {
  beforeAll(async () => {
    workbench = await Workbench.open()
    page = (await workbench.visit(LOOK)).page
  })
  afterEach(() => expect(workbench.problems).toEqual([]))
  afterAll(() => workbench?.close())

  describe('of a cluster', () => {
    let a: number, b: number, c: number, replicaOfA: number

    beforeAll(async () => {
      a = await start(6)
      ;[b, c] = [a + 1, a + 2]
      const letter = await page.getByTestId(`node-${a}`).getAttribute('data-shard')
      replicaOfA = Number(
        (await page.locator(`[data-role=replica][data-shard=${letter}]`).getAttribute('data-testid'))!.split('-')[1],
      )
    })

    it('a lasso cuts a shard off, and what it publishes arrives only once all is healed', async () => {
      const listener = new Redis({ port: b })
      const heard: string[] = []
      await listener.on('message', (_, message: string) => heard.push(message)).subscribe('news')
      const [top, bottom] = [
        (await page.getByTestId(`node-${a}`).boundingBox())!,
        (await page.getByTestId(`node-${replicaOfA}`).boundingBox())!,
      ]
      await lasso({ ...top, height: bottom.y + bottom.height - top.y })
      await screenshot(page, 'faults-lasso')
      await choose('fault-cut')
      await expect.poll(standing, WAIT).toEqual([`Cut: ${a}, ${replicaOfA} ↔ all others`])
      expect(await page.locator('[data-trouble=cut]').count()).toBe(8)
      await ask(a, 'publish', 'news', 'from the minority')
      await ask(c, 'publish', 'news', 'from the majority')
      await expect.poll(() => heard, WAIT).toEqual(['from the majority'])
      await lookAt(page, 'faults-cut')
      await healAll()
      await expect.poll(() => ask(a, 'publish', 'news', 'healed').then(() => heard), WAIT).toContain('healed')
      listener.disconnect()
    })

    it('a link of the selected node is cut, healed, and slowed one way', async () => {
      await page.keyboard.press('Escape')
      await page.getByTestId(`node-${b}`).click()
      const link = page.getByTestId(`link-${b}-${c}`)
      await link.click()
      await choose('fault-cut-link')
      await expect.poll(standing, WAIT).toEqual([`Cut: ${b} ↔ ${c}`])
      await link.press('Enter')
      await choose('fault-heal')
      await expect.poll(standing, WAIT).toEqual([])

      await link.click({ button: 'right' })
      await choose('fault-links')
      await page.getByTestId('fault-way').selectOption('in')
      await page.getByTestId('fault-delay').fill('0')
      await page.getByTestId('fault-submit').click()
      await page.getByTestId('fault-dialog').getByRole('alert').waitFor()
      await page.getByTestId('fault-delay').fill('300')
      expect(await page.getByTestId('fault-sentence').innerText()).toBe(`Slow the way from ${c} to ${b} by 300 ms`)
      await lookAt(page, 'faults-links')
      await page.getByTestId('fault-submit').click()
      await expect.poll(standing, WAIT).toEqual([`Slow 300 ms: ${c} → ${b}`])
      expect([await link.getAttribute('data-trouble'), await link.getAttribute('data-one-way')]).toEqual([
        'slow',
        'true',
      ])
    })

    it('a disk fills, a clock jumps and a node is paused, until all is healed', async () => {
      const aheadS = async (): Promise<number> => parseInt(await ask(b, 'time')) - Date.now() / 1000
      await fromMenuOf(page, [a], 'fault-disk-full')
      await page.getByTestId(`fault-disk-full-${a}`).waitFor()
      await expect(ask(a, 'save')).rejects.toThrow()
      // Healed first: a node with a full disk ends itself when it has to note that another has failed.
      await healAll()
      expect(await ask(a, 'save')).toBe('OK')
      await fromMenuOf(page, [b], 'fault-clock-jump')
      await lookAt(page, 'faults-clock')
      await page.getByTestId('fault-submit').click()
      await page.getByTestId(`fault-clock-jump-${b}`).waitFor()
      expect(await aheadS()).toBeGreaterThan(3500)
      await fromMenuOf(page, [replicaOfA], 'sandbox-pause')
      await page.getByTestId(`fault-pause-${replicaOfA}`).waitFor()
      const pong = ask(replicaOfA, 'ping')
      await page.getByTestId(`node-${b}`).click()
      await lookAt(page, 'faults-marks')
      expect(await Promise.race([pong, 'waits'])).toBe('waits')
      await healAll()
      expect(await pong).toBe('PONG')
      expect(await aheadS()).toBeLessThan(60)
    })

    it('the keyboard selects two nodes in the table, kills them and starts them again', async () => {
      await page.getByTestId('topology-table').click()
      await page.keyboard.press('Escape')
      const row = (port: number): Locator => page.getByTestId(`node-${port}`).locator('th button')
      for (const port of [c, replicaOfA]) await row(port).press('Shift+Enter')
      await row(c).press('Shift+F10')
      await page.keyboard.press('k')
      await page.keyboard.press('Enter')
      for (const port of [c, replicaOfA])
        await expect.poll(() => ask(port, 'ping').catch(() => 'gone'), WAIT).toBe('gone')
      await page.getByTestId('set-sandbox-start').press('Enter')
      for (const port of [c, replicaOfA]) await expect.poll(() => ask(port, 'ping'), WAIT).toBe('PONG')
      await page.getByTestId('set-fault-cut').press('Enter')
      await page.getByTestId(`fault-cut-${c}`).waitFor()
      await lookAt(page, 'faults-table')
      await healAll()
      await page.getByTestId('topology-graph').click()
    })

    it('a restart without data asks first', async () => {
      // On a busy machine, a fault before may have lasted long enough for a failover.
      const primary = await until('a node of the shard takes a write', () =>
        Promise.any([a, replicaOfA].map((port) => ask(port, 'set', 'b', 'kept').then(() => port))),
      )
      await fromMenuOf(page, [primary], 'fault-restart-empty')
      await page.getByTestId('confirm').getByRole('button', { name: 'Cancel' }).click()
      expect(await ask(primary, 'dbsize')).toBe('1')
      await fromMenuOf(page, [primary], 'fault-restart-empty')
      await page.getByTestId('confirm-confirm').click()
      await expect.poll(() => ask(primary, 'dbsize'), WAIT).toBe('0')
    })

    it('nodes that were all killed can be started again, although none answers', async () => {
      const all = Array.from({ length: 6 }, (_, index) => a + index)
      await fromMenuOf(page, all, 'sandbox-kill')
      await page.getByTestId('broken').waitFor(WAIT)
      await fromMenuOf(page, all, 'sandbox-start')
      await page.getByTestId('broken').waitFor({ state: 'detached', ...WAIT })
    })
  })

  it('where sentinels watch, a replica is cut off by its edge and a sentinel is paused', async () => {
    const primary = await start(6, (dialog) => dialog.locator('input[name=mode][value=sentinel]').check())
    await expect.poll(() => page.getByTestId('tree-edge').count(), WAIT).toBe(2)
    const edge = (await page.getByTestId('tree-edge').first().boundingBox())!
    await page.mouse.click(edge.x + edge.width / 2, edge.y + edge.height / 2, { button: 'right' })
    await choose('fault-cut-link')
    await expect.poll(standing, WAIT).toEqual([expect.stringContaining(`Cut: ${primary} ↔`)])
    const client = new Redis({ port: primary })
    await client.set('key', 'value')
    await expect.poll(() => client.wait(2, 200), WAIT).toBe(1)
    const sentinel = page.locator('[data-testid^=watcher-]').last()
    await sentinel.click({ button: 'right' })
    await choose('sandbox-pause')
    await page.getByTestId(`fault-pause-${await sentinel.getAttribute('data-port')}`).waitFor()
    await sentinel.click()
    await lookAt(page, 'faults-sentinels')
    await healAll()
    await expect.poll(() => client.wait(2, 200), WAIT).toBe(2)
    client.disconnect()
  })

  it.skipIf(isMissing('redis-server', 'faults of real servers in the page'))(
    'real servers say which faults they can’t have, and with the relay a link is cut',
    async () => {
      const startReal = (hasRelay: boolean) =>
        start(3, async (dialog) => {
          await dialog.locator('input[name=mode][value=replication]').check()
          await dialog.locator('input[name=engine][value=redis-server]').check()
          expect(await dialog.locator('input[name=relay]').isChecked()).toBe(false)
          await dialog.locator('input[name=relay]').setChecked(hasRelay)
          if (hasRelay) await lookAt(page, 'faults-relay')
        })
      await page.getByTestId(`node-${await startReal(false)}`).click({ button: 'right' })
      expect(await page.getByTestId('action-fault-cut').innerText()).toContain('relay')
      expect(await page.getByTestId('action-fault-disk-full').innerText()).toContain('built-in')
      await screenshot(page, 'faults-barred')
      await page.keyboard.press('Escape')

      const primary = await startReal(true)
      await fromMenuOf(page, [primary + 1], 'fault-cut')
      await page.getByTestId(`link-${primary}-${primary + 1}`).waitFor()
      const client = new Redis({ port: primary })
      await client.set('key', 'value')
      await expect.poll(() => client.wait(2, 200), WAIT).toBe(1)
      await healAll()
      await expect.poll(() => client.wait(2, 200), WAIT).toBe(2)
      client.disconnect()
    },
  )

  // So many nodes need more than two cores to start in time, so neither tier runs this unasked.
  it.runIf(process.env.SLOTSCOPE_LARGE_SANDBOX === '1').each([150])(
    'on the canvas of %i nodes, a lasso cuts some off',
    { timeout: 240_000 },
    async (nodeCount) => {
      await start(nodeCount, async (dialog) => {
        await dialog.getByRole('spinbutton', { name: 'Primaries' }).fill(String(nodeCount / 6))
        await dialog.locator('input[name=replicas]').fill('5')
      })
      const canvas = (await page.getByTestId('dense-graph').boundingBox(WAIT))!
      await lasso({ x: canvas.x + 8, y: canvas.y + 8, width: canvas.width / 4, height: canvas.height / 3 })
      const count = await page.locator('[data-testid^=picked-]').count()
      expect(count).toBeGreaterThan(1)
      await choose('fault-cut')
      await expect.poll(standing, WAIT).toEqual([expect.stringMatching(/^Cut: .* ↔ all others$/)])
      await screenshot(page, 'faults-dense')
      await healAll()
    },
  )
})
