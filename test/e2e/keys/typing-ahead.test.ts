import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { CHROMIUM, terminalText } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { until } from '../../tools/support/until.ts'
import { picturesOf } from '../pictures-of.ts'
import { WAIT } from '../waiting.ts'
import { connectTo, Workbench } from '../workbench.ts'

describe.skipIf(isMissing(CHROMIUM, 'typing ahead'))('a user who types ahead of the page', { timeout: 120_000 }, () => {
  let workbench: Workbench
  let page: Page
  let server: TestNode

  beforeAll(async () => {
    server = (await startNodes('redis-server', 1, ['--save', '']))[0]
    workbench = await Workbench.open()
    page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
    page.on('dialog', (dialog) => void dialog.accept())
    await connectTo(page, server.port)
    await page.getByTestId('tab-keys').click()
  }, 180_000)
  afterAll(async () => {
    await workbench?.close()
    await stopNodes([server])
  })
  beforeEach(async () => {
    await server.call('mset', 'kept', 'yes', 'cfg', 'old-value')
    await page.unrouteAll({ behavior: 'ignoreErrors' })
  })
  afterEach(() => expect(workbench.problems.splice(0)).toEqual([]))

  const click = (testId: string) => page.getByTestId(testId).first().click()
  const has = (key: string, value: string) =>
    until(`${key} is ${value}`, async () => (await server.text('get', key)) === value)
  const hasPrompt = () => until('the terminal has its prompt', async () => /> ?\S*$/.test(await terminalText(page)))
  const press = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key)
  }

  /** Reloads the page. Its scripts of that name wait for the function that this gives. */
  async function reloadWithout(name: string): Promise<() => void> {
    const { promise, resolve } = Promise.withResolvers<void>()
    await page.route(`**/${name}-*.js`, (route) => promise.then(() => route.continue()))
    await page.reload()
    await click('tab-keys')
    await click('keys-page-browse')
    return resolve
  }

  async function open(name: string) {
    await page.getByTestId('keys-pattern').fill(name)
    await press('Enter')
    await page.getByTestId('value-name').filter({ hasText: name }).waitFor(WAIT)
  }

  it('has whole lines run by a terminal that loads meanwhile, with all keys and characters', async () => {
    const release = await reloadWithout('TerminalPane')
    await press('Control+Backquote')
    await page.keyboard.type('flushdb')
    await press('Control+c')
    await page.keyboard.type('et Ahead x')
    await press('Backspace')
    await page.keyboard.insertText('中文')
    await press('Home', 's', 'Enter')
    await page.keyboard.type('help ')
    release()
    await has('Ahead', Buffer.from('中文').toString())
    await page.keyboard.type('flushdb\nset last 1\n')
    await has('last', '1')
    expect(await terminalText(page)).toContain('help flushdb')
    expect(await server.text('get', 'kept')).toBe('yes')
  })

  it('keeps the focus in the field that they have gone to, when the terminal comes', async () => {
    const release = await reloadWithout('TerminalPane')
    await press('Control+Backquote')
    await page.keyboard.type('flushdb\n')
    await page.getByTestId('keys-pattern').click()
    await page.keyboard.type('help ')
    release()
    await hasPrompt()
    await page.keyboard.type('flushdb\n')
    expect(await page.getByTestId('keys-pattern').inputValue()).toContain('help flushdb')
    expect(await server.text('get', 'kept')).toBe('yes')
  })

  it('presses no button with a line that has missed the terminal, and is told', async () => {
    await page.getByTestId('terminal').click()
    await press('Control+Backquote')
    await page.keyboard.type('help flushdb\n')
    await page.getByText('Some of what you typed reached no field').waitFor(WAIT)
    await picturesOf(page, 'enter-ignored')
    await page.locator('[data-terminal-tab=active]').press('Space')
    await page.keyboard.type('set after 1\n')
    await has('after', '1')
    expect(await server.text('get', 'kept')).toBe('yes')
  })

  it('replaces a value whose editor loads meanwhile', async () => {
    const release = await reloadWithout('code-editor')
    await open('cfg')
    await click('value-edit')
    await press('Control+a')
    await page.keyboard.type('a New vv')
    await press('Backspace')
    release()
    await page.keyboard.type('alue', { delay: 40 })
    await press('Control+Enter')
    await has('cfg', 'a New value')
  })

  it('gets no rest of a line into an editor after Escape', async () => {
    const release = await reloadWithout('code-editor')
    await open('cfg')
    await click('value-edit')
    await press('x', 'Escape')
    release()
    await page.getByTestId('value-draft').waitFor(WAIT)
    await page.keyboard.type('rest')
    expect(await page.getByTestId('value-draft').innerText()).toBe('old-value')
  })

  it('is told if the editor does not load', async () => {
    await page.route('**/code-editor-*.js', (route) => route.abort())
    await page.reload()
    await open('cfg')
    await click('value-edit')
    await page.getByText(/code-editor-/).waitFor(WAIT)
    expect(await page.getByTestId('value-edit').evaluate((button) => button === document.activeElement)).toBe(true)
    expect(workbench.problems.splice(0).filter((problem) => !problem.includes('ERR_FAILED'))).toEqual([])
  })

  it('saves no rest of a line in a row that is still being read', async () => {
    await server.call('hset', 'row', 'field', 'old')
    await page.reload()
    await open('row')
    const edit = page.getByTestId('member-row').locator('.tool button').first()
    await edit.waitFor(WAIT)
    await server.call('client', 'pause', '1500')
    await edit.click()
    await press('End')
    await page.getByTestId('row-draft').waitFor(WAIT)
    await page.keyboard.type('er still\n')
    await page.getByText('Some of what you typed reached no field').waitFor(WAIT)
    expect([await page.getByTestId('row-draft').inputValue(), await server.text('hget', 'row', 'field')]).toEqual([
      'old',
      'old',
    ])
    await page.getByTestId('row-draft').press('Escape')
  })

  it('runs the commands typed while their editor loads, and is asked before others are dropped', async () => {
    const release = await reloadWithout('command-languages')
    await click('keys-page-commands')
    await page.keyboard.type('SET cold "hello world"')
    await press('Control+Enter')
    release()
    await has('cold', 'hello world')
    await page.keyboard.type('\nDEL cold')
    await page.getByTestId('rail-connection').hover()
    await page.getByRole('button', { name: /^Disconnect/ }).click()
    await page.getByTestId('confirm').getByText('commands that have not run').waitFor(WAIT)
    await picturesOf(page, 'disconnect-unsaved')
    await press('Escape')
    expect(await page.getByTestId('commands-draft').innerText()).toContain('DEL cold')
  })
})
