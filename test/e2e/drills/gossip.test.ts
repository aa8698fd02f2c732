import { readFileSync } from 'node:fs'
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { SAVED_FORMS } from '../../tools/support/saved-forms.ts'
import { seriousFindings } from '../accessible.ts'
import { storyLooks } from '../story-looks.ts'
import { WAIT } from '../waiting.ts'
import { connectTo, startSandbox, Workbench } from '../workbench.ts'
import { showView } from '../../tools/support/views.ts'

const LOOKS = storyLooks('zh dark 1024')
const SCENARIO = readFileSync(
  new URL('../../tools/sim/scenarios/identity-survives-power-loss.json', import.meta.url),
  'utf8',
)
const HOSTILE = '<img src=x onerror=alert(1)>场景'

describe.skipIf(isMissing(CHROMIUM, 'the gossip inspector in the page')).each(LOOKS)(
  'the gossip inspector: $locale, $colorScheme, $width',
  (look) => {
    const isEnglish = look.locale === 'en-US'
    let workbench: Workbench
    let page: Page

    beforeAll(async () => {
      workbench = await Workbench.open()
      page = (await workbench.visit(look)).page
    }, 120_000)
    afterAll(() => workbench?.close())

    const part = (name: string): Locator => page.getByTestId(`gossip-${name}`)
    const countOf = async (chip: string): Promise<number> => Number(await part(chip).getAttribute('data-count'))
    const playback = (what: 'motion' | 'phase'): Promise<string | null> => part('playback').getAttribute(`data-${what}`)
    const fieldOf = (name: string): Promise<string> =>
      part('packet').locator(`[data-field="${name}"] .value`).innerText()
    const clockS = async (): Promise<number> => parseFloat(await part('clock').innerText())

    async function openInspector(): Promise<void> {
      await showView(page, 'drills')
      await page.getByTestId('drills-page-gossip').click()
    }

    async function step(to: 'packet' | 'tick' | 'news', hasHappened: () => Promise<boolean>): Promise<void> {
      await part(`step-${to}`).click()
      await expect.poll(async () => (await hasHappened()) && playback('motion'), WAIT).toBe('paused')
    }

    /** Nothing is wider than its place, axe finds nothing, and a Chinese page has no English sentence. */
    async function lookAt(name: string, card?: string): Promise<void> {
      if (card !== undefined) await part(card).evaluate((shown) => shown.scrollIntoView())
      await screenshot(page, `gossip-${name}-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
      expect(
        await page
          .getByTestId('gossip')
          .locator('.bar, .scroll, .spread, .details')
          .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth + 1).length),
      ).toBe(0)
      expect(await seriousFindings(page, '#view-panel')).toEqual([])
      if (!isEnglish) expect(await page.getByTestId('gossip').innerText()).not.toMatch(/\b(the|is|and|of)\b/)
      expect(workbench.problems).toEqual([])
    }

    it(
      'without a cluster it offers the simulator, which is stepped from the first MEET on',
      { timeout: 180_000 },
      async () => {
        await openInspector()
        expect(await part('no-packets').getAttribute('data-why')).toBe('no-connection')
        await lookAt('nothing')
        await part('open-simulator').click()
        await part('start-paused').check()
        await part('seed').fill('2')
        await lookAt('setup')
        await part('play-seed').click()
        await step('packet', async () => (await countOf('type-all')) === 1)
        await part('packet-row').focus()
        await page.keyboard.press('Enter')
        await expect.poll(() => part('packet').innerText(), WAIT).toMatch(/^MEET n\d+ → n0/)
        expect([await fieldOf('sig'), await fieldOf('cport')]).toEqual(['RCmb', '17000'])
        await step('news', async () => (await part('news-row').count()) > 0)
        const beforeS = await clockS()
        await step('tick', async () => (await clockS()) > beforeS)
        expect(await clockS()).toBeCloseTo(beforeS + 0.1, 2)
        await lookAt('stepped', 'plan')
        await part('speed').selectOption('max')
        await part('pause').click()
        await expect.poll(() => playback('phase'), WAIT).toBe('over')
      },
    )

    it(
      'a saved run plays the same again, and a bad file is refused with its reason',
      { timeout: 180_000 },
      async () => {
        const outcome = async (): Promise<string[]> => [
          await part('clock').innerText(),
          ...(await part('news-row').allInnerTexts()),
          `${await countOf('type-all')}`,
        ]
        const open = (buffer: Buffer): Promise<void> =>
          part('file').setInputFiles({ name: 'day.json', mimeType: 'application/json', buffer })
        const first = await outcome()
        const [download] = await Promise.all([page.waitForEvent('download'), part('save').click()])
        await part('close').click()
        await part('start-paused').uncheck()
        await open(readFileSync(await download.path()))
        await expect.poll(() => playback('phase'), WAIT).toBe('over')
        expect(await outcome()).toEqual(first)

        for (const { save } of SAVED_FORMS) {
          await part('close').click()
          await open(save(SCENARIO.replace(/"about": ".*"/, `"about": "${HOSTILE}"`)))
          await part('plan').getByText(HOSTILE).waitFor()
        }
        await part('close').click()
        await open(Buffer.from(SCENARIO.replace('"nodes": 3', '"nodes": 3000')))
        await expect.poll(() => part('failure').innerText(), WAIT).toMatch(/schedule\.nodes .* 1000/)
        await lookAt('refused')
      },
    )

    it('a large cluster loses primaries, and waits while the user looks elsewhere', { timeout: 180_000 }, async () => {
      await part('large-nodes').fill('60')
      await part('large-kill').fill('5')
      await part('play-large').click()
      await part('speed').selectOption('1')
      await expect.poll(() => playback('phase'), WAIT).toBe('faults')
      await showView(page, 'lookup')
      await openInspector()
      await expect.poll(() => playback('motion'), WAIT).toBe('paused')
      await part('speed').selectOption('max')
      await part('pause').click()
      await expect.poll(() => playback('phase'), WAIT).toBe('over')
      await part('news-failed').click()
      await expect
        .poll(() => part('news-row').allInnerTexts(), WAIT)
        .toEqual(Array(5).fill(expect.stringContaining('55/55')))
      expect(await countOf('news-promoted')).toBe(5)
      await lookAt('large', 'plan')
      expect(await part('formula').innerText()).toContain('= 55 × 8.2 × 2 × 2880')
      await lookAt('large-traffic', 'traffic')
      await part('source-sandbox').click()
    })

    it(
      'a primary of a sandbox is killed: who knew it when, from whom, and by which packet',
      { timeout: 180_000 },
      async () => {
        await showView(page, 'topology')
        const ports = await startSandbox(page)
        await openInspector()
        await part('type-pong').click()
        await part('packet-row').nth(1).waitFor()
        await part('packets').locator('ul').hover()
        await part('packet-row').first().click()
        await part('lines').waitFor()
        expect(ports).toContain(Number(await fieldOf('port')))
        await lookAt('heartbeat', 'packets')
        await part('measured').waitFor()
        expect(await part('formula').innerText()).toContain('= 6 × 3 × 2 × 2568')

        await part('kill').click()
        await part('news-promoted').waitFor(WAIT)
        await part('news-row')
          .filter({ hasText: isEnglish ? `${ports[0]} has failed` : `${ports[0]} 已下线` })
          .click()
        await expect.poll(() => part('learner').first().getAttribute('data-way'), WAIT).toBe('quorum')
        await expect.poll(() => part('learner').count(), WAIT).toBe(5)
        await lookAt('failed', 'news')
        await part('learner').filter({ hasText: 'FAIL' }).first().getByRole('button').click()
        await expect.poll(() => fieldOf('fail.nodename'), WAIT).toContain(String(ports[0]))
        await part('restart').click()
        await part('news-back').waitFor(WAIT)
        await part('cut').click()
        await part('heal').click()
        await part('cut').waitFor()
        await lookAt('traffic', 'traffic')

        await connectTo(page, ports[1]!)
        await openInspector()
        await expect.poll(() => part('no-packets').getAttribute('data-why'), WAIT).toBe('no-sandbox')
      },
    )
  },
)
