import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { seriousFindings } from '../accessible.ts'
import { carryOut, dragFirstSlots, placeOfSlot, slotCounts, slotTable } from './changing.ts'
import { picturesOf } from '../pictures-of.ts'
import { until } from '../waiting.ts'
import { startSandbox, Workbench } from '../workbench.ts'
import { Writer } from './writer.ts'

/** Changing a cluster from where one sees it, without a typed command. */
describe.skipIf(isMissing(CHROMIUM, 'the page in a real browser'))('what can be done to a cluster', () => {
  let workbench: Workbench
  let page: Page
  let ports: number[]
  let newcomer: TestNode

  beforeAll(async () => {
    ;[newcomer] = (await startNodes('slotscope', 1, ['--cluster-enabled', 'yes'])) as [TestNode]
    workbench = await Workbench.open()
    page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
    ports = await startSandbox(page)
  }, 60_000)
  afterAll(async () => {
    await workbench?.close()
    await stopNodes([newcomer])
  })

  it('is in a menu that needs only a keyboard', async () => {
    const replica = node(await portOf('replica'))
    await page.keyboard.press('Control+`')
    await until('the replica has the focus', async () => {
      await page.keyboard.press('Shift+Tab')
      return replica.evaluate((element) => element === document.activeElement)
    })
    await page.keyboard.press('Shift+F10')
    await page.getByTestId('menu').waitFor()
    expect(await focused()).toBe('action-promote')
    await screenshot(page, 'actions-menu')
    expect(await seriousFindings(page, '[data-testid=menu]')).toEqual([])
    await page.keyboard.press('ArrowDown')
    expect(await focused()).toBe('action-replicate')
    await page.keyboard.press('Escape')
    expect(await page.getByTestId('menu').count()).toBe(0)
    expect(await replica.evaluate((element) => element === document.activeElement)).toBe(true)
    await page.keyboard.press('Shift+F10')
    await page.keyboard.press('Enter')
    expect(await planned()).toMatch(/fail.?over/i)
    await page.keyboard.press('Shift+F10')
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Enter')
    await page.getByTestId('palette-question').waitFor()
    await page.keyboard.press('Enter')
    expect(await planned()).toMatch(/replica/i)
    expect(await replica.evaluate((element) => element === document.activeElement)).toBe(true)
  })

  it('leads from each action of a node to its plan', async () => {
    for (const role of ['primary', 'replica'] as const) {
      const port = await portOf(role)
      await node(port).click({ button: 'right' })
      const names = await page
        .getByTestId('menu')
        .getByRole('menuitem')
        .evaluateAll((items) => items.map((item) => item.getAttribute('data-testid')!))
      expect(names.length).toBeGreaterThan(3)
      await page.keyboard.press('Escape')
      for (const name of names.filter((each) => !/terminal|sandbox|fault/.test(each))) {
        await node(port).click({ button: 'right' })
        await page.getByTestId(name).click()
        if (await page.getByTestId('palette-question').isVisible()) {
          if (name === 'action-add-replica') await page.keyboard.type(`127.0.0.1:${newcomer.port}`)
          await page.keyboard.press('Enter')
        }
        expect(await planned(), name).not.toBe('')
      }
    }
  })

  it('is offered wherever a node or a shard is shown', async () => {
    const offered = async (): Promise<number> => {
      const count = await page.getByTestId('menu').getByRole('menuitem').count()
      await page.keyboard.press('Escape')
      return count
    }
    await node(ports[0]!).click()
    await page.getByTestId('inspector').getByTestId('actions').click()
    expect(await offered()).toBeGreaterThan(3)
    await page.getByTestId('topology-table').click()
    await page.getByTestId('topology').getByTestId('actions').last().click()
    expect(await offered()).toBeGreaterThan(3)
    await page.getByTestId('topology-graph').click()
    await page.keyboard.press('Control+6')
    const slot = await placeOfSlot(page, 9000)
    await page.mouse.click(slot.x, slot.y, { button: 'right' })
    expect(await offered()).toBeGreaterThan(3)
    await page.keyboard.press('Control+1')
  })

  it('begins with a part of the ring that is dragged onto another shard', async () => {
    await node(ports[0]!).click({ trial: true }) // This waits until the picture stands still.
    const arc = await page
      .locator('.arcs path')
      .first()
      .evaluate((path: SVGPathElement) => {
        const { left, top } = path.ownerSVGElement!.getBoundingClientRect()
        // A point of the outer edge, and its opposite on the inner edge, which the path goes along backwards.
        const [outer, inner] = [0.25, 0.75].map((part) => path.getPointAtLength(path.getTotalLength() * part))
        return { x: left + (outer!.x + inner!.x) / 2, y: top + (outer!.y + inner!.y) / 2 }
      })
    const target = (await page.locator('g.node[data-shard=B]').first().boundingBox())!
    await page.mouse.move(arc.x, arc.y)
    await page.mouse.down()
    await page.mouse.move(target.x + 20, target.y + 20, { steps: 5 })
    expect(await page.getByTestId('carried').innerText()).toMatch(/5,461 slots of shard A/)
    await page.mouse.up()
    expect(await planned()).toMatch(/5,?461/)
  })

  it('is found in the palette by what people call it, in any language', async () => {
    for (const [query, name] of [
      ['扩容', 'Add nodes to the cluster…'],
      ['scale out', 'Add nodes to the cluster…'],
      ['主从切换', 'Fail over to a replica…'],
      ['重新分片', 'Move slots between shards'],
    ] as const) {
      await page.keyboard.press('Control+k')
      await page.getByTestId('palette').locator('input').fill(query)
      expect(await page.getByTestId('palette').getByRole('option').first().innerText(), query).toContain(name)
      await page.keyboard.press('Escape')
      await page.getByTestId('palette').waitFor({ state: 'detached' })
    }
  })

  it('adds a server whose address is dropped on the picture', async () => {
    await page
      .getByTestId('topology')
      .locator('.canvas')
      .evaluate((canvas, address) => {
        const dataTransfer = new DataTransfer()
        dataTransfer.setData('text/plain', address)
        for (const type of ['dragenter', 'dragover', 'drop'])
          canvas.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }))
      }, `127.0.0.1:${newcomer.port}`)
    expect(await planned()).toMatch(new RegExp(`${newcomer.port}`))
  })

  it('moves slots that are dragged to another shard, while a client writes', async () => {
    const writer = new Writer(ports[0]!)
    onTestFinished(() => writer.stop())
    await writer.fill()
    const target = await dragFirstSlots(page, 1150)
    await carryOut(page)
    expect((await slotTable(ports[0]!))[0]).toEqual({ first: 0, last: 1149, port: target })
    expect([writer.failures, await writer.missing()]).toEqual([[], 0])
  })

  it('is advised where something should not stay so, and a new user rebalances', async () => {
    await page.keyboard.press('Escape')
    await page.keyboard.press('Control+1')
    await page.locator('[data-testid=advice][data-matter=slots-uneven]').waitFor({ timeout: 30_000 })
    await picturesOf(page, 'actions-advice')
    await page.getByTestId('advice-rebalance').click()
    await carryOut(page)
    expect((await slotCounts(ports)).toSorted()).toEqual([5461, 5461, 5462])
  })

  it('complained of nothing', () => {
    expect(workbench.problems).toEqual([])
  })

  function node(port: number): Locator {
    return page.getByTestId(`node-${port}`).first()
  }

  /** The text of the plan that has opened. Closes it. */
  async function planned(): Promise<string> {
    const dialog = page.getByTestId('change-dialog')
    await dialog.waitFor()
    const text = await until('the plan is made', async () =>
      (await page.getByTestId('change-start').isEnabled()) ? dialog.innerText() : undefined,
    )
    await page.keyboard.press('Escape')
    await dialog.waitFor({ state: 'detached' })
    return text
  }

  function focused(): Promise<string | null | undefined> {
    return page.evaluate(() => document.activeElement?.getAttribute('data-testid'))
  }

  async function portOf(role: 'primary' | 'replica'): Promise<number> {
    return Number(
      (await page.locator(`g.node[data-role=${role}]`).first().getAttribute('data-testid'))?.split('-').at(-1),
    )
  }
})
