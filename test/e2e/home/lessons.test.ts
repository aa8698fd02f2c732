import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { ask } from '../../integration/sandbox/ask.ts'
import { CHROMIUM, terminalText } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { picturesOf } from '../pictures-of.ts'
import { until, WAIT } from '../waiting.ts'
import { type, Workbench } from '../workbench.ts'

const STEP_MS = 120_000
/** The slot that the lesson on repairs would drop if it were empty. */
const TAKEN_SLOT = 5460
/** In that slot, and in the one that lessons move. */
const USER_KEYS = [
  '{slotscope:lesson}:mine',
  Array.from({ length: 200_000 }, (_, index) => `mine:${index}`).find((key) => keySlot(key) === TAKEN_SLOT)!,
]
const PICTURED = new Set(['readAtHeir', 'mend'])

let workbench: Workbench
let page: Page
let port: number

const trial = (): Locator => page.getByTestId('trial')
const doneCount = async (): Promise<number> => Number(await trial().getAttribute('data-done'))
const untilDone = (count: number): Promise<void> => expect.poll(doneCount, { ...WAIT, timeout: STEP_MS }).toBe(count)
const begun = (id: string): Promise<void> => page.locator(`[data-trial=${id}]`).waitFor({ timeout: STEP_MS })

/** In one go, because the button is gone as soon as the step is noticed. */
function pressIfThere(button: Locator): Promise<void> {
  return button.evaluateAll((found: HTMLElement[]) => found[0]?.click())
}

/** Presses the step's button, or starts its plan. Like a user it tries again when the button comes back: a node may not have had the news yet. */
async function doStep(index: number): Promise<void> {
  const step = page.getByTestId('trial-step').nth(index)
  const id = (await step.getAttribute('data-step'))!
  if (PICTURED.has(id)) await picturesOf(page, `lesson-${id}`)
  if (id === 'dropSlot') expect(await step.locator('code').innerText()).toBe(`CLUSTER DELSLOTS ${TAKEN_SLOT - 1}`)
  if (await step.getByTestId('trial-act').isVisible()) {
    const opensPlan = (await step.getByTestId('trial-act').innerText()) === 'Open the plan'
    await step.getByTestId('trial-act').click()
    if (opensPlan) await page.getByTestId('change-start').click({ timeout: STEP_MS })
  }
  await until(
    `${id} is noticed`,
    async () => {
      await pressIfThere(step.getByTestId('trial-type'))
      return (await doneCount()) > index
    },
    STEP_MS,
  ).catch(async (cause: Error) => {
    throw new Error(`${cause.message}; the terminal: ${await terminalText(page)}`, { cause })
  })
}

async function walk(id: string): Promise<void> {
  await begun(id)
  const stepCount = await page.getByTestId('trial-step').count()
  for (let index = await doneCount(); index < stepCount; index = await doneCount()) await doStep(index)
  await page.getByTestId('trial-end').waitFor()
}

async function askOwner(...args: string[]): Promise<string> {
  const answer = await ask(port, ...args)
  return answer.startsWith('MOVED') ? ask(Number(answer.split(':').at(-1)), ...args) : answer
}

/** A new user takes all lessons, one after the other. */
describe.skipIf(isMissing(CHROMIUM, 'the lessons on clusters'))('the lessons on clusters', { timeout: 400_000 }, () => {
  beforeAll(async () => {
    workbench = await Workbench.open()
    page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
  }, 120_000)
  afterAll(() => workbench?.close())

  it('begin on the start view, and notice what is typed by hand or chosen by keyboard', async () => {
    await page.getByTestId('lessons').waitFor()
    await picturesOf(page, 'lesson-start')
    await page.getByTestId('lesson-redirects').click()
    await begun('redirects')
    port = Number(
      await until('the prompt is there', async () => /:(\d+)>/.exec(await terminalText(page))?.[1], STEP_MS),
    )
    for (const key of USER_KEYS) expect(await askOwner('SET', key, 'mine')).toBe('OK')
    await type(page, 'cluster keyslot slotscope:lesson')
    await untilDone(1)
    await page.keyboard.press('Control+Shift+K')
    await page.getByTestId('palette').getByText('Next step').waitFor()
    await page.keyboard.press('Enter')
    await untilDone(2)
    expect(await page.getByTestId('trial-why').last().innerText()).toContain(
      `${port} answered MOVED and named the owner, ${port + 2}`,
    )
    await walk('redirects')
  })

  it('explain a term to the keyboard, and Escape closes only that', async () => {
    const term = page.getByTestId('trial-end').getByTestId('term-slot')
    await term.press('Enter')
    const note = page.getByRole('dialog', { name: 'Slot' })
    expect(await note.and(page.locator(':focus')).innerText()).toContain('16,384')
    await picturesOf(page, 'lesson-term')
    // Another size of the window, as for pictures, closes it.
    if (!(await note.isVisible())) await term.press('Enter')
    await page.keyboard.press('Escape')
    await note.waitFor({ state: 'hidden' })
    await term.and(page.locator(':focus')).waitFor()
  })

  it.each(['tags', 'migration', 'election', 'growth', 'repair'])(
    'lead on to %s, which leaves the keys of the user alone',
    async (id) => {
      await page.getByTestId('lesson-next').click()
      await walk(id)
      for (const key of USER_KEYS)
        await expect.poll(() => askOwner('GET', key), { ...WAIT, timeout: STEP_MS }).toBe('mine')
    },
  )

  it('end with a cluster built by hand, which is a sandbox like any other', async () => {
    await page.getByTestId('lesson-next').click()
    await page.getByTestId('confirm-confirm').click()
    await walk('byHand')
    await page.getByTestId('trial-leave').click()
    await page.getByTestId('add-shard').waitFor()
    expect(await page.getByTestId('lessons').getByRole('img', { name: 'Done' }).count()).toBe(7)
    await picturesOf(page, 'lesson-list')
  })

  it('stop changing a sandbox that is made read-only', async () => {
    await page.getByTestId('lesson-election').click()
    await page.getByTestId('trial-type').waitFor()
    await page.getByTestId('read-only-switch').click()
    await page.getByTestId('trial-barred').waitFor()
    expect(await page.getByTestId('trial-type').count()).toBe(0)
    expect(workbench.problems).toEqual([])
  })
})
