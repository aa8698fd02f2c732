import { createServer } from 'node:net'
import type { AddressInfo } from 'node:net'
import { Redis } from 'ioredis'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM, fetchThroughNode, screenshot, terminalText } from '../../tools/support/browser.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { seriousFindings } from '../accessible.ts'
import { until } from '../waiting.ts'
import { openTerminalOn, startSandbox, type, Workbench } from '../workbench.ts'
import { showView } from '../../tools/support/views.ts'

/** What somebody learning Redis Cluster does with the page, by mouse, by keyboard, and in a small window. */
describe.skipIf(isMissing(CHROMIUM, 'a first week with the page, in a real browser'))('somebody learning', () => {
  let workbench: Workbench
  let page: Page
  let ports: number[]

  beforeAll(async () => {
    workbench = await Workbench.open()
    page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
    ports = await startSandbox(page, await freePortRow(6))
  })
  afterAll(() => workbench?.close())

  const picture = (name: string) => screenshot(page, name)
  const shows = (text: string | RegExp): Promise<string> =>
    until(
      `the terminal shows ${text}`,
      async () => {
        const shown = await terminalText(page)
        return (typeof text === 'string' ? shown.includes(text) : text.test(shown)) && shown
      },
      30_000,
    )
  const inTerminal = () => page.evaluate(() => document.activeElement?.closest('.xterm') instanceof Element)

  it('sees in the tab to which node the next command goes', async () => {
    const wrong = await portOf('a')
    await openTerminalOn(page, wrong === ports[0] ? ports[1]! : ports[0]!)
    await type(page, 'set a 1')
    await shows(new RegExp(`OK\\n127\\.0\\.0\\.1:${wrong}>$`))
    await until('the tab follows', async () =>
      (await page.locator('[data-terminal-tab=active]').innerText()).includes(String(wrong)),
    )
  })

  it('selects a word in the terminal and sees it in the colour of a selection', async () => {
    const screen = page.locator('[data-testid=terminal]:visible .xterm-screen')
    await screen.dblclick({ position: { x: 20, y: 8 } })
    const selected = screen.locator('.xterm-rows .xterm-decoration-top').first()
    expect(await selected.evaluate((cell) => getComputedStyle(cell).backgroundColor)).toBe('rgb(191, 224, 214)')
    expect(workbench.problems).toEqual([])
  })

  it('finds out of the terminal by keyboard, and back', async () => {
    await page.locator('[data-testid=terminal]:visible').click()
    expect(await page.locator('.way-out').innerText()).toContain('Ctrl `')
    await picture('way-out')
    await page.keyboard.press('Control+Backquote')
    expect(await inTerminal()).toBe(false)
    await page.keyboard.press('Tab')
    expect(await inTerminal()).toBe(false)
    await page.keyboard.press('Control+Backquote')
    await until('back in the terminal', inTerminal)
  })

  it('asks for a slot that does not exist and is told so', async () => {
    await showView(page, 'slots')
    for (const wrong of ['16384', '99999', '-1']) {
      await page.getByTestId('slot-find').fill(wrong)
      await page.getByTestId('slot-go').click()
      expect(await page.getByTestId('slot-beyond').innerText()).toBe('Slots go from 0 to 16383.')
    }
    await picture('slot-beyond')
    await page.getByTestId('slot-find').fill('9252')
    await page.getByTestId('slot-go').click()
    await page.getByTestId('slot-beyond').waitFor({ state: 'detached' })
  })

  it('goes back to the view before with the Back button, and never out of the app', async () => {
    await page.goBack()
    await until(
      'the topology is back',
      async () => (await page.getByTestId('view-topology').getAttribute('aria-pressed')) === 'true',
    )
    for (let times = 0; times < 3; times++) {
      await page.goBack().catch(() => undefined)
      // As fast as a hand is: the page has to hear of each.
      await page.waitForTimeout(250)
    }
    expect(page.url()).toContain(new URL(workbench.url).host)
    await page.getByTestId(`node-${ports[0]}`).first().waitFor()
  })

  it('reloads the page and finds terminals, output and place as they were', async () => {
    const before = await terminalText(page)
    const tabs = await page.locator('.tab-item').count()
    await showView(page, 'slots')
    await page.reload()
    await page.getByTestId('slots').waitFor()
    await shows(before.split('\n').find((line) => line.includes('set a 1'))!)
    expect(await page.locator('.tab-item').count()).toBe(tabs)
    await type(page, 'get a')
    await shows('"1"')
    await showView(page, 'topology')
  })

  it('is told what to open where the address lacks its token', async () => {
    const context = await fetchThroughNode(await workbench.browser.newContext())
    const other = await context.newPage()
    await other.goto(new URL(workbench.url).origin)
    await other.getByTestId('link-banner').getByText('#token=').waitFor()
    await context.close()
  })

  it('is told if the terminal cannot be loaded', async () => {
    const context = await fetchThroughNode(await workbench.browser.newContext())
    const other = await context.newPage()
    await other.route(/TerminalPane/, (route) => route.abort())
    await other.goto(workbench.url)
    await other.getByTestId(`node-${ports[0]}`).first().click()
    await other.getByTestId('open-node-terminal').click()
    await other.getByText('The terminal could not be loaded. Reload the page.').waitFor()
    await screenshot(other, 'terminal-not-loaded')
    await context.close()
  })

  it('is told if a view cannot be loaded', async () => {
    const context = await fetchThroughNode(await workbench.browser.newContext())
    const other = await context.newPage()
    await other.route(/DeployView/, (route) => route.abort())
    await other.goto(workbench.url)
    await showView(other, 'deploy')
    await other.getByText('This view could not be loaded. Reload the page.').waitFor()
    await screenshot(other, 'view-not-loaded')
    await context.close()
  })

  it('reaches the cluster panel and the read-only mark in a small window', async () => {
    await page.setViewportSize({ width: 1024, height: 700 })
    await page.getByTestId('inspector-toggle').click()
    await page.getByTestId('trib-check').waitFor()
    await picture('panel-1024')
    await page.getByTestId('inspector-toggle').click()
    await page.getByTestId('trib-check').waitFor({ state: 'detached' })
    await page.setViewportSize({ width: 760, height: 560 })
    const box = (await page.getByTestId('read-only-switch').boundingBox())!
    expect(box.width).toBeGreaterThan(16)
    expect(box.x + box.width).toBeLessThan(760)
    expect(await page.getByTestId('inspector-toggle').isVisible()).toBe(true)
    await picture('small-760')
    await page.setViewportSize({ width: 1440, height: 900 })
  })

  it('pastes megabytes, types fast, prints far too much, and loses neither the terminal nor the end', async () => {
    await type(page, 'clear')
    await page.locator('[data-testid=terminal]:visible .xterm-helper-textarea').evaluate((area) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', `set big ${'x'.repeat(2_500_000)}`)
      area.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
    })
    await page.waitForTimeout(1500)
    await page.keyboard.press('Enter')
    await until('it is stored', async () => (await lengthOf('big')) === 2_500_000, 60_000)
    await type(page, 'clear')
    await type(page, "eval \"for i = 1, 40000 do redis.call('rpush', KEYS[1], 'value-' .. i) end return 1\" 1 long")
    await shows('(integer) 1')
    await type(page, 'lrange long 0 -1')
    await shows(/40000\) "value-40000"\n[\d.:]+>$/)
    await type(page, 'echo 😀|👍|')
    await shows('😀|👍|')
    expect(await page.getByTestId('link-banner').count()).toBe(0)
    expect(await seriousFindings(page)).toEqual([])
  })

  it('gives a start a port that is taken, and finds the dialog as it was, with the reason', async () => {
    const taken = createServer().listen(0, '127.0.0.1')
    await new Promise((resolve) => taken.once('listening', resolve))
    await page.getByRole('button', { name: 'Sandbox options' }).click()
    const dialog = page.getByTestId('start-dialog')
    await dialog.locator('input').first().fill('lessons')
    await dialog
      .locator('input[type=number]')
      .nth(2)
      .fill(String((taken.address() as AddressInfo).port))
    await page.getByTestId('start-dialog-submit').click()
    const reason = page.getByTestId('port-problem').or(page.getByTestId('start-dialog-error'))
    await reason.waitFor({ timeout: 30_000 })
    await picture('start-refused')
    expect(await dialog.locator('input').first().inputValue()).toBe('lessons')
    await page.keyboard.press('Escape')
    taken.close()
  })

  it('stops the sandbox, starts it again with its keys, and deletes it only after a question', async () => {
    await page.getByRole('button', { name: /^Stop sandbox/ }).click()
    await picture('ask-stop')
    await page.getByTestId('sandbox-stop-confirm').click()
    const kept = page.getByTestId('rail-kept')
    await kept.waitFor({ timeout: 30_000 })
    await picture('kept')
    await kept.click()
    await page.getByTestId('sandbox-ready').waitFor({ timeout: 30_000 })
    await until('the terminal is there', async () => />$/.test(await terminalText(page)))
    await type(page, 'get a')
    await shows('"1"')
    await page.getByRole('button', { name: /^Stop sandbox/ }).click()
    await page.getByTestId('sandbox-stop-confirm').click()
    await kept.waitFor({ timeout: 30_000 })
    await kept.hover()
    await page.getByRole('button', { name: /^Delete/ }).click()
    await picture('ask-delete')
    await page.getByTestId('sandbox-remove-confirm').click()
    await kept.waitFor({ state: 'detached' })
  })

  it('complained of nothing', () => expect(workbench.problems).toEqual([]))

  async function portOf(key: string): Promise<number> {
    const node = new Redis({ port: ports[0]!, host: '127.0.0.1' })
    const slot = Number(await node.cluster('KEYSLOT', key))
    const ranges = (await node.call('cluster', 'slots')) as [number, number, [string, number]][]
    node.disconnect()
    return ranges.find(([first, last]) => first <= slot && slot <= last)![2][1]
  }

  async function lengthOf(key: string): Promise<number> {
    const node = new Redis({ port: await portOf(key), host: '127.0.0.1' })
    const length = await node.strlen(key)
    node.disconnect()
    return length
  }
})
