import { Cluster } from 'ioredis'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { startCluster } from '../../integration/client/small-cluster.ts'
import { CHROMIUM, screenshot, terminalText } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { seriousFindings } from '../accessible.ts'
import { storyLooks } from '../story-looks.ts'
import { WAIT } from '../waiting.ts'
import { connectTo, Workbench } from '../workbench.ts'

const LOOKS = storyLooks('en light 1024')
const LONG = { timeout: 180_000 }
const NAME = 'shop <b>商店</b>'

let workbench: Workbench
let page: Page
let nodes: TestNode[] = []
/** What the page has sent to the app. */
const sent: string[] = []

const tour = () => page.getByTestId('tour')
const card = (name: string) => page.getByTestId('home-card').filter({ hasText: name })
const alertsOf = (name: string): Promise<(string | undefined)[]> =>
  card(name)
    .getByTestId('home-alert')
    .evaluateAll((all) => all.map((each) => each.dataset['kind']))
const glanceCount = (): number => sent.filter((frame) => frame.includes('figures.glance')).length
const remembered = (name: string): Promise<string | null> =>
  page.evaluate((key) => localStorage.getItem(`slotscope.${key}`), name)

/** Waits for a step of the tour, and for both controls that it points at. */
async function untilStep(step: string): Promise<void> {
  await expect.poll(() => tour().getAttribute('data-step'), { ...WAIT, timeout: 75_000 }).toBe(step)
  await page
    .locator(`[data-testid=tour-ring][data-around$=-${step.replace('figures', 'metrics')}]`)
    .first()
    .waitFor()
  await expect.poll(() => page.getByTestId('tour-ring').count(), WAIT).toBe(2)
}

describe.skipIf(isMissing(CHROMIUM, 'Home, the settings, the tour and help in the page')).each(LOOKS)(
  'home and help: $locale, $colorScheme, $width',
  (look) => {
    const isEnglish = look.locale === 'en-US'

    beforeAll(async () => {
      nodes = await startCluster('slotscope', 3, 1)
      workbench = await Workbench.open()
      page = (
        await workbench.visit(look, (socket) => socket.on('framesent', ({ payload }) => sent.push(String(payload))))
      ).page
    }, 120_000)
    afterAll(async () => {
      await workbench?.close()
      await stopNodes(nodes)
    })

    const picture = (name: string) =>
      screenshot(page, `home-${name}-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)

    /** The header and the part have room for all they hold, axe finds nothing, and the page has not complained. */
    async function lookAt(name: string, part: string): Promise<void> {
      await page.evaluate(() =>
        Promise.allSettled(
          document
            .getAnimations()
            .filter(({ effect }) => effect?.getTiming().iterations === 1)
            .map(({ finished }) => finished),
        ),
      )
      await picture(name)
      expect(
        await page
          .locator(`main header, main [role=tablist], ${part}`)
          .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth + 1).length),
      ).toBe(0)
      expect(await seriousFindings(page, part)).toEqual([])
      expect(workbench.problems).toEqual([])
    }

    it('a newcomer takes the tour by keyboard, and a key that was there stays as it is', LONG, async () => {
      await page.getByTestId('start-view').getByTestId('tour-start').waitFor()
      await picture('start')
      await page.getByTestId('tour-start').click()
      await untilStep('topology')
      const port = Number(
        (await page.locator('[data-testid^=node-health-]').first().getAttribute('data-testid'))!.split('-').at(-1),
      )
      const sandbox = new Cluster([{ host: '127.0.0.1', port }], { slotsRefreshTimeout: 20_000 })
      onTestFinished(() => sandbox.disconnect())
      await sandbox.hset('tour:user:1', 'name', 'mine')
      await lookAt('tour-topology', '[data-testid=tour]')

      await page.keyboard.press('Enter')
      await untilStep('terminal')
      await expect
        .poll(() => terminalText(page), WAIT)
        .toMatch(/Redirected to slot \[7429\][^]*"Hello from another node"/)
      expect(await sandbox.hgetall('tour:user:1')).toEqual({ name: 'mine' })
      expect(
        await Promise.all(
          ['greeting', 'user:2', 'jobs', 'tags', 'ranking', 'orders'].map((name) => sandbox.type(`tour:${name}`)),
        ),
      ).toEqual(['string', 'hash', 'list', 'set', 'zset', 'stream'])
      await picture('tour-terminal')
      for (const step of ['trace', 'slots', 'keys', 'figures', 'drills', 'home']) {
        await page.keyboard.press('ArrowRight')
        await untilStep(step)
        if (step === 'trace') await page.getByTestId('trace-item').filter({ hasText: 'tour:greeting' }).waitFor()
        if (step === 'keys')
          await Promise.all([
            page.getByTestId('value-panel').getByText('Hello from another node').waitFor(),
            page.getByTestId('key-label').getByText('ranking').waitFor(),
          ])
        await picture(`tour-${step}`)
      }
      await page.keyboard.press('ArrowLeft')
      await untilStep('drills')
      await page.keyboard.press('Escape')
      await tour().waitFor({ state: 'detached' })
    })

    it('Home shows both connections, names the node that has failed, and leads to it', LONG, async () => {
      await connectTo(page, nodes[0]!.port, NAME)
      await page.keyboard.press('Control+Shift+H')
      await expect
        .poll(() => page.getByTestId('home-card').evaluateAll((all) => all.map((each) => each.dataset['health'])), WAIT)
        .toEqual(['well', 'well'])
      const figures = (name: string) =>
        Promise.all(
          ['slots', 'primaries', 'replicas', 'keys'].map((id) => card(name).getByTestId(`home-${id}`).innerText()),
        )
      await expect.poll(() => figures('sandbox'), WAIT).toEqual(['16,384', '3', '3', '15'])
      await expect.poll(() => card(NAME).getByTestId('home-memory').innerText(), WAIT).toMatch(/^[\d.]+ [KM]?B$/)

      const [replica, full] = [nodes[5]!, nodes[1]!]
      await replica.stop('SIGKILL')
      await full.call('config', 'set', 'maxmemory', 1)
      await expect.poll(() => alertsOf(NAME), WAIT).toEqual(['memory-full', 'node-down', 'no-replica'])
      const alerts = card(NAME).getByTestId('home-alert')
      expect([await alerts.nth(1).innerText(), await alerts.first().innerText()]).toEqual([
        expect.stringContaining(`:${replica.port}`),
        expect.stringContaining(`:${full.port}`),
      ])
      expect(await figures(NAME)).toEqual(['16,384', '3', '2 / 3', '0'])
      await card(NAME).getByTestId('home-partial').waitFor()
      await card(NAME).getByTestId('home-trail').waitFor()
      expect(await alertsOf('sandbox')).toEqual([])
      await lookAt('cards', 'body')

      await alerts.nth(1).click()
      await page.getByTestId('open-node-terminal').waitFor()
      expect(await page.getByRole('complementary').innerText()).toContain(`127.0.0.1:${replica.port}`)
      await lookAt('alert-followed', 'main header')
    })

    it('a term explains itself and names its source, and the glossary finds it', LONG, async () => {
      await page.getByRole('complementary').getByTestId('term-fail').click()
      const source = page.getByTestId('term-source')
      await source.waitFor()
      await page.keyboard.press('Tab')
      expect(await source.evaluate((link) => [link === document.activeElement, link.getAttribute('href')])).toEqual([
        true,
        expect.stringMatching(/^https:\/\/redis\.io\/.*cluster-spec\/#failure-detection$/),
      ])
      await lookAt('term', ':popover-open')
      await page.keyboard.press('Escape')

      await page.getByTestId('open-glossary').click()
      await lookAt('glossary', '[data-testid=glossary]')
      await page.keyboard.type('ask')
      expect(await page.getByTestId('glossary-entry').first().getAttribute('data-term')).toBe('ask')
      await page.keyboard.type(' zebra')
      expect(await page.getByTestId('glossary-entry').count()).toBe(0)
      await page.keyboard.press('Escape')
    })

    it(
      'each view opens by the keys that the list of shortcuts gives for it, and Home asks for nothing while it is out of sight',
      LONG,
      async () => {
        const askedBefore = glanceCount()
        await page.keyboard.press('Control+/')
        await lookAt('shortcuts', '[data-testid=shortcuts]')
        const listed = new Map(
          await page
            .getByTestId('shortcuts-window')
            .locator('dl > div')
            .evaluateAll((rows) =>
              rows.map((row) => [row.firstElementChild!.textContent, row.lastElementChild!.textContent] as const),
            ),
        )
        await page.keyboard.press('Control+/')
        const numbered = [...listed].filter(([, keys]) => /^Ctrl \d$/.test(keys))
        expect(numbered).toHaveLength(8)
        for (const [name, keys] of numbered.toReversed()) {
          await page.keyboard.press(keys.replace('Ctrl ', 'Control+'))
          await expect.poll(() => page.locator('#view-panel').getAttribute('aria-label'), WAIT).toBe(name)
        }
        await page.waitForTimeout(2100) // Home asks every two seconds.
        expect([askedBefore > 0, glanceCount()]).toEqual([true, askedBefore])
      },
    )

    it('the tour starts again while a production cluster is shown, and stays on the sandbox', LONG, async () => {
      await page.keyboard.press('Control+Shift+K')
      await page.keyboard.type(isEnglish ? 'take the tour' : '开始导览')
      await page.keyboard.press('Enter')
      await untilStep('topology')
      await page.getByTestId('rail-connection').filter({ hasText: NAME }).click()
      await page.getByTestId('tour-next').click()
      await untilStep('terminal')
      await expect.poll(async () => (await terminalText(page)).match(/Hello from/g)?.length, WAIT).toBe(2)
      expect(await Promise.all(nodes.slice(0, 3).map((node) => node.text('dbsize')))).toEqual(['0', '0', '0'])
      expect(await page.getByTestId('sandbox-ready').count()).toBe(1)
      await page.getByTestId('tour-leave').click()
    })

    it('settings outlast a reload, go back to their defaults, and that can be undone', LONG, async () => {
      await page.getByTestId('rail-home').click()
      await page.keyboard.press('Control+,')
      await lookAt('settings', '[data-testid=settings]')
      const other = look.colorScheme === 'dark' ? 'light' : 'dark'
      for (const choice of [`theme-${other}`, `language-${isEnglish ? 'zh-CN' : 'en'}`, 'speed-gentle'])
        await page.getByTestId(`settings-${choice}`).click()
      await page.getByTestId('settings-separator').fill('/')
      await page.getByTestId('settings-separator').fill('')
      expect(await page.getByTestId('settings-separator').getAttribute('aria-invalid')).toBe('true')

      await page.reload()
      await page.getByTestId('home-card').first().waitFor()
      await page.getByTestId('open-settings').click()
      const shown = async () => [
        await page.locator('html').getAttribute('data-theme'),
        await page.locator('html').getAttribute('lang'),
        await remembered('scanSpeed'),
        await page.getByTestId('settings-separator').inputValue(),
      ]
      const chosen = [other, isEnglish ? 'zh-CN' : 'en', 'gentle', '/']
      expect(await shown()).toEqual(chosen)
      await page.getByTestId('settings-reset').click()
      expect(await shown()).toEqual([look.colorScheme, isEnglish ? 'en' : 'zh-CN', 'normal', ':'])
      await page.getByTestId('settings-reset').click()
      expect(await shown()).toEqual(chosen)
      await page.getByTestId('settings-reset').click()
      await page.keyboard.press('Escape')
    })

    it('of a cluster that no longer answers nothing is known, nor of a sandbox that is stopped', LONG, async () => {
      await stopNodes(nodes)
      await page.getByTestId('rail-connection').first().locator('+ button').click()
      await page.getByTestId('sandbox-stop').getByRole('button').last().click()
      await expect.poll(() => alertsOf(NAME), WAIT).toEqual(['connection-lost'])
      expect(new Set((await card(NAME).locator('dd').allInnerTexts()).map((text) => text.trim()))).toEqual(
        new Set([isEnglish ? 'unknown' : '未知']),
      )
      await page.getByTestId('home-resting').filter({ hasText: 'sandbox' }).waitFor()
      await lookAt('lost', '[data-testid=home]')
    })
  },
)
