import { readFileSync } from 'node:fs'
import type { Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { SAVED_FORMS } from '../../tools/support/saved-forms.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { fromMenuOf, LOOK, lookAt } from './breaking.ts'
import { until, WAIT } from '../waiting.ts'
import { Workbench } from '../workbench.ts'
import { showView } from '../../tools/support/views.ts'

const BUILT_IN = ['lose-a-primary', 'primary-during-reshard', 'cut-the-minority', 'rolling-upgrade']
const MARKS = ['suspected', 'failed', 'asked', 'voted', 'promoted', 'written']
/** The entry of a node's menu for what a step asks. */
const ENTRIES: readonly (readonly [RegExp, string])[] = [
  [/^Kill/, 'sandbox-kill'],
  [/^Start [\d, ]+ again/, 'sandbox-start'],
  [/^Restart/, 'sandbox-restart'],
  [/^Cut .* off/, 'fault-cut'],
]
const OWN_DRILL = `title: <b>Ours</b> 演练
cluster: { primaries: 3, replicas: 1, nodeTimeout: 5s }
steps:
  - { say: 'Slow {A} down.', do: slow, nodes: A, delay: 40ms }
  - do: heal
    expect:
      - { that: replica, node: A, within: 1s }
      - { that: lost-writes, atMost: 0 }
`

let workbench: Workbench
let page: Page

const run = (): Locator => page.getByTestId('run')
const numberIn = async (locator: Locator): Promise<number> =>
  parseFloat((await locator.innerText()).replaceAll(',', ''))
const figure = (id: string): Promise<number> => numberIn(page.getByTestId(`figure-${id}`).first())

async function turnTo(name: string): Promise<void> {
  await showView(page, 'drills')
  await page.getByTestId(`drills-page-${name}`).click()
}

async function start(): Promise<void> {
  await page.getByTestId('run-start').click()
  await page.locator('[data-testid=run]:is([data-status=starting], [data-status=running])').waitFor()
}

async function finish(): Promise<void> {
  await page
    .locator('[data-testid=run]:not([data-status=starting], [data-status=running])')
    .waitFor({ timeout: 100_000 })
  expect(await run().getAttribute('data-status'), await run().innerText()).toBe('done')
}

/** Does what each step says, by the menus of the marked nodes, and gives the steps' words. It never presses "Do it for me". */
async function followInGraph(onStep: (count: number) => Promise<void> = async () => undefined): Promise<string[]> {
  const strip = page.getByTestId('drill-strip')
  const tasks: string[] = []
  await page.getByTestId('run-watch').click(WAIT)
  for (let last = ''; ;) {
    last = await until(
      'the drill goes on',
      async () => {
        const { step, status } = await strip.evaluate((element) => ({ ...element.dataset }))
        return status !== 'acting' && status !== 'ahead' && status !== 'running' && step !== last && step
      },
      100_000,
    )
    if (last === '-1') return tasks
    const task = await strip.getByTestId('drill-task').innerText()
    if (tasks.length > 0)
      expect(await strip.getByTestId('drill-before').innerText()).toContain(`Step ${tasks.length} is done`)
    await onStep(tasks.push(task))
    const marked = await page
      .locator('[data-testid^=wanted-]')
      .evaluateAll((all) => all.map((each) => Number(each.dataset['testid']!.split('-')[1])))
    const entry = ENTRIES.find(([words]) => words.test(task))?.[1]
    if (entry !== undefined) await fromMenuOf(page, marked, entry)
    else if (task === 'Heal all') await page.getByTestId('heal-all').click()
    else await strip.getByRole('button', { name: 'Do it now' }).click()
  }
}

/** A busy machine may miss a time limit of a drill, so the stories ask that each check was made, and that the score counts them. */
async function expectScored(): Promise<void> {
  await finish()
  const statuses = await page.getByTestId('drill-check').evaluateAll((all) => all.map((each) => each.dataset['status']))
  const metCount = statuses.filter((status) => status === 'met').length
  expect(statuses.filter((status) => status !== 'met' && status !== 'missed')).toEqual([])
  expect(await page.getByTestId('drill-score').innerText()).toBe(`${metCount} of ${statuses.length} expectations met`)
  expect(metCount).toBeGreaterThan(statuses.length / 2)
}

describe.skipIf(isMissing(CHROMIUM, 'drills and experiments in the page'))(
  'the tab for drills',
  { timeout: 240_000 },
  () => {
    beforeAll(async () => {
      workbench = await Workbench.open()
      page = (await workbench.visit(LOOK)).page
    })
    afterEach(() => expect(workbench.problems).toEqual([]))
    afterAll(() => workbench?.close())

    it('a guided drill says what to do in the graph, notices it, and survives a reload', async () => {
      await turnTo('drills')
      await expect
        .poll(
          () =>
            page
              .locator('[data-testid^=drill-choice-]')
              .evaluateAll((all) => all.map((each) => each.dataset['testid'])),
          WAIT,
        )
        .toEqual(BUILT_IN.map((name) => `drill-choice-${name}`))
      await page.getByTestId('drill-choice-cut-the-minority').check()
      await lookAt(page, 'drills-empty')
      await start()
      await page.getByTestId('drill-in-graph').waitFor(WAIT)
      await page.reload()
      await page.getByTestId('drill-in-graph').waitFor()
      expect(await page.getByTestId('drill-choice-cut-the-minority').isChecked()).toBe(true)
      await lookAt(page, 'drills-due')
      const tasks = await followInGraph((count) => lookAt(page, `drills-graph-${count}`))
      expect(tasks).toEqual([expect.stringMatching(/^Cut \d+ off from the others$/), 'Heal all'])
      await page.getByTestId('drill-details').click()
      await expectScored()
      await lookAt(page, 'drills-scored')
    })

    it.runIf(IS_FULL).each(BUILT_IN.filter((name) => name !== 'cut-the-minority'))(
      '%s is taken through in the graph',
      async (name) => {
        await turnTo('drills')
        await page.getByTestId(`drill-choice-${name}`).check()
        await start()
        const stepCount = (await followInGraph()).length
        await page.getByTestId('drill-details').click()
        await expectScored()
        expect(await page.getByTestId('drill-step').count()).toBe(stepCount)
      },
    )

    it('a drill is saved; the user’s own is read in any form, done by the button, and misses what it should', async () => {
      await turnTo('drills')
      await page.getByTestId('drill-yaml-toggle').click()
      const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('drill-save').click()])
      expect(readFileSync(await download.path(), 'utf8')).toBe(await page.getByTestId('drill-yaml').inputValue())
      const open = (buffer: Buffer): Promise<void> =>
        page.getByTestId('drill-file').setInputFiles({ name: 'ours.yaml', mimeType: 'application/yaml', buffer })
      const refusal = page.getByTestId('drill-file-failure')
      await open(Buffer.alloc(500_000, '#'))
      await refusal.getByText('100,000 characters').waitFor()
      for (const { save } of SAVED_FORMS) {
        await open(save(OWN_DRILL.replace('do: heal', 'do: dance')))
        await refusal.getByText(/line 5/i).waitFor()
        await open(save(OWN_DRILL))
        await refusal.waitFor({ state: 'detached' })
      }
      await page.getByTestId('drill-yaml-toggle').click()
      await start()
      for (const index of [0, 1]) await page.getByTestId('drill-step').nth(index).getByTestId('drill-act').click(WAIT)
      await finish()
      expect(await run().locator('h3').innerText()).toContain('<b>Ours</b> 演练')
      expect(await page.getByTestId('drill-score').innerText()).toBe('1 of 2 expectations met')
    })

    it('the stopwatch times a failover, and a run can be cancelled', async () => {
      await turnTo('stopwatch')
      await page.getByTestId('run-timeout').fill('30000')
      await page.getByTestId('run-fault').selectOption('pause')
      await start()
      await turnTo('resharding')
      expect(await page.getByTestId('run-start').isDisabled()).toBe(true)
      await page.getByTestId('run-other').getByRole('button').click()
      await page.getByTestId('stopwatch').waitFor(WAIT)
      await page.getByTestId('run-end').click()
      await expect.poll(() => run().getAttribute('data-status'), WAIT).toBe('cancelled')
      await expect.poll(() => page.getByTestId('rail-connection').count(), WAIT).toBe(0)

      await page.getByTestId('run-timeout').fill('1000')
      await start()
      await finish()
      const marksMs = await Promise.all(
        MARKS.map(async (mark) => Number((await page.getByTestId(`mark-${mark}`).getAttribute('data-ms')) ?? NaN)),
      )
      expect(marksMs).toEqual(marksMs.filter((atMs) => atMs > 500).toSorted((a, b) => a - b))
      expect(await figure('without-service')).toBe(Math.round(marksMs.at(-1)!))
    })

    it.skipIf(isMissing('redis-server', 'the stopwatch of real servers in the page'))(
      'the reading of real servers stands beside that of built-in nodes',
      async () => {
        await page.getByTestId('run-engine').selectOption('redis-server')
        await start()
        await finish()
        await page.getByTestId('run-engine').selectOption('embedded')
        const latest = page.getByTestId('readings').locator('tbody').first()
        expect(await latest.locator('tr').evaluateAll((rows) => rows.map((row) => row.dataset['engine']))).toEqual([
          'embedded',
          'redis-server',
        ])
        expect(await numberIn(latest.locator('td').last())).toBe(await figure('without-service'))
        await lookAt(page, 'drills-stopwatch')
      },
    )

    it('a primary in the minority loses acknowledged writes, and none with WAIT', async () => {
      await turnTo('write-loss')
      await page.getByTestId('run-timeout').fill('1000')
      await start()
      await finish()
      const lost = await figure('lost')
      const byWindow = await page
        .locator('[data-testid^=window-]')
        .evaluateAll((all) => all.map((each) => Number(each.dataset['lost'])))
      expect(Number(await page.getByTestId('window-minority').getAttribute('data-lost'))).toBeGreaterThan(0)
      expect([
        byWindow.reduce((sum, count) => sum + count),
        await page.getByTestId('window-unexplained').count(),
      ]).toEqual([lost, 0])
      expect(await page.getByTestId('moment').allInnerTexts()).toEqual(
        expect.arrayContaining(['fault', 'replica promoted', 'healed']),
      )
      await page.getByTestId('loss-examples-toggle').click()
      await page.getByTestId('loss-examples').getByText('In the minority').first().waitFor()
      await page.getByTestId('time-lanes').scrollIntoViewIfNeeded()
      await lookAt(page, 'drills-loss')

      await page.getByTestId('run-wait').check()
      await start()
      await finish()
      expect(
        (await page.getByTestId('loss-runs').getByTestId('lost').allInnerTexts()).map((text) =>
          Number(text.replaceAll(',', '')),
        ),
      ).toEqual([0, lost])
      await page.getByTestId('run-show').last().click()
      expect(await figure('lost')).toBe(lost)
      await page.getByTestId('loss-runs').scrollIntoViewIfNeeded()
      await lookAt(page, 'drills-loss-runs')
    })

    it('a client is redirected while slots move, and one that learns nothing goes on paying', async () => {
      await turnTo('resharding')
      await page.getByTestId('run-slots').fill('300')
      await page.getByTestId('run-keys').fill('10000')
      await page.getByTestId('run-habit').selectOption('forgets')
      await start()
      await finish()
      const movedIn = (phase: string): Promise<number> =>
        numberIn(page.getByTestId(`phase-${phase}`).getByTestId('moved'))
      expect(await movedIn('before')).toBe(0)
      expect(await movedIn('after')).toBeGreaterThan(0)
      expect(await page.getByTestId('lane-slots').innerText()).toContain('up to 300')
      await page.locator('[data-code=keys-right]').waitFor()
      await lookAt(page, 'drills-resharding')
    })
  },
)
