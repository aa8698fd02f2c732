import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { CHROMIUM, terminalText } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { until } from '../../tools/support/until.ts'
import { holdNextCall, releaseCall } from '../held-call.ts'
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
  const isTold = () => page.getByText('Some of what you typed reached no field').first().waitFor(WAIT)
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

  async function save(name: string, port: number) {
    await click('connect')
    await page.getByTestId('connect-dialog').locator('[name=address]').fill(`127.0.0.1:${port}`)
    await page.getByTestId('connect-dialog').locator('[name=name]').fill(name)
    await click('connect-save')
    await page.getByTestId('connect-dialog').waitFor({ state: 'hidden' })
  }

  async function disconnect(name: string) {
    await page.getByRole('button', { name: `Disconnect ${name}` }).dispatchEvent('click')
    await page.getByTestId('rail-connection').filter({ hasText: name }).waitFor({ state: 'detached' })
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
    await expect.poll(() => terminalText(page), WAIT).toContain('help flushdb')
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
    await isTold()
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

  it('saves nothing after a key that the loading editor could not take', async () => {
    const release = await reloadWithout('code-editor')
    await open('cfg')
    await click('value-edit')
    await press('Control+a', 'Control+x', '[', ']', 'Control+Enter')
    release()
    await page.getByTestId('value-draft').waitFor(WAIT)
    await page.keyboard.type('rest')
    await press('Control+Enter')
    await isTold()
    expect([await page.getByTestId('value-draft').innerText(), await server.text('get', 'cfg')]).toEqual([
      'old-value',
      'old-value',
    ])
  })

  it('is asked about pasted lines, while the terminal loads and while a command runs', async () => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    const release = await reloadWithout('TerminalPane')
    await page.evaluate(() => navigator.clipboard.writeText('del kept\ndel cfg\ndel more\n'))
    await press('Control+Backquote', 'Control+Shift+V')
    release()
    const isAsked = () =>
      until('it asks', async () => (await terminalText(page)).endsWith('Run these 3 pasted lines? (y/N)'))
    await isAsked()
    await page.keyboard.type('n\nblpop none 1\n')
    await page.waitForTimeout(300)
    await press('Control+Shift+V')
    await isAsked()
    await picturesOf(page, 'terminal-paste')
    await press('Enter')
    expect(await server.call('exists', 'kept', 'cfg')).toBe(2)
  })

  it('runs nothing on either server while another connection opens', async () => {
    const [slow] = await startNodes('redis-server', 1, ['--save', ''])
    onTestFinished(() => slow.stop())
    await slow.call('set', 'kept', 'yes')
    await save('far', slow.port)
    await press('Control+1')
    await page.getByTestId('terminal').click()
    await holdNextCall(page, 'profile.open')
    await press('Control+Shift+K')
    await page.keyboard.type('Connect to far\n')
    await page.keyboard.type('flushdb\n')
    await press('Control+Backquote')
    await page.getByText('Another connection is still opening').waitFor(WAIT)
    await page.keyboard.type('select 3\n')
    await releaseCall(page)
    await until('its terminal is there', async () => (await terminalText(page)).includes(`${slow.port}>`))
    await page.keyboard.type('flushdb\n')
    await press('Control+Backquote')
    await page.keyboard.type('set asked 1\n')
    await until('the last line has run', async () => (await slow.text('get', 'asked')) === '1')
    expect([await server.text('get', 'kept'), await slow.text('get', 'kept')]).toEqual(['yes', 'yes'])
    await disconnect('far')
  })

  it('types into Run commands after going there from the terminal', async () => {
    await click('tab-keys')
    await click('keys-page-browse')
    await press('Control+Backquote', 'Control+Shift+K')
    await page.keyboard.type('Run commands\ndel kept\n')
    await page.getByTestId('commands-draft').getByText('kept').waitFor(WAIT)
    expect(await server.text('get', 'kept')).toBe('yes')
    await click('keys-page-browse')
  })

  it('sees a match within an escape, and is back in the editor after leaving the palette', async () => {
    await server.call('set', 'escaped', String.raw`{"title":"\u4e2d\u6587"}`)
    await open('escaped')
    await click('value-edit')
    const draft = page.getByTestId('value-draft')
    await draft.getByText('文').waitFor(WAIT)
    await press('Control+f')
    await page.keyboard.type('6587\n')
    await expect.poll(() => draft.innerText(), WAIT).toContain(String.raw`中\u6587`)
    await press('Escape', 'Control+Shift+K')
    await page.getByTestId('palette').waitFor(WAIT)
    await press('Escape')
    await page.keyboard.type('7000')
    await expect.poll(() => draft.innerText(), WAIT).toContain('中瀀')
    await click('value-discard')
  })

  it('edits no value that has changed since it was shown', async () => {
    const release = await reloadWithout('code-editor')
    await open('cfg')
    await page.getByTestId('value-edit').waitFor(WAIT)
    await server.call('set', 'cfg', 'newer')
    await click('value-edit')
    await press('End', 'Backspace', 'x')
    release()
    await page.getByTestId('value-draft').waitFor(WAIT)
    expect(await page.getByTestId('value-draft').innerText()).toBe('newer')
    await page.getByText('The editor has the new one').waitFor(WAIT)
    await picturesOf(page, 'changed-before-edit')
    await click('value-discard')
  })

  it('types into the first field of the dialogs for an expiry and for a connection', async () => {
    const focusedName = () => page.locator('dialog :focus').getAttribute('name')
    await server.call('set', 'passing', 'v', 'ex', 3600)
    await open('passing')
    await click('value-expiry')
    expect(await focusedName()).toBe('count')
    await page.keyboard.type('30\n')
    await page.getByTestId('value-dialog').waitFor({ state: 'detached' })
    expect(Math.ceil((await server.call('ttl', 'passing')) / 60)).toBe(30)
    await click('connect')
    expect(await focusedName()).toBe('address')
    await press('Escape')
  })

  it('gets a terminal in the database that is chosen in Keys', async () => {
    await page.reload()
    await click('tab-keys')
    await page.getByTestId('keys-database').selectOption('3')
    await press('Control+Backquote')
    await page.keyboard.type('set third 1\n')
    await until('the key is in database 3', async () => (await server.text('info', 'keyspace')).includes('db3:keys=1'))
    await page.getByTestId('keys-database').focus()
    await page.getByTestId('keys-database').selectOption('4')
    await press('Control+Backquote')
    await page.keyboard.type('set fourth 1\n')
    await until('the key is in database 4', async () => (await server.text('info', 'keyspace')).includes('db4:keys=1'))
    await page.getByTestId('keys-database').focus()
    await page.getByTestId('keys-database').selectOption('0')
  })

  it('has the terminal of the database in Keys again after a visit to another connection, and after a reload', async () => {
    const choose = async (db: string) => {
      await page.getByTestId('keys-database').focus()
      await page.getByTestId('keys-database').selectOption(db)
      await press('Control+Backquote')
    }
    await choose('5')
    await choose('0')
    await save('aside', server.port)
    await page.getByRole('button', { name: /^aside/ }).click()
    await page.getByTestId('rail-connection').filter({ hasText: 'aside' }).waitFor(WAIT)
    await page.getByTestId('rail-connection').filter({ hasNotText: 'aside' }).click()
    await page.getByTestId('keys-database').focus()
    await press('Control+Backquote')
    await page.keyboard.type('set returned 1\n')
    await has('returned', '1')
    await disconnect('aside')

    await choose('5')
    await page.locator('.tab-item.active .close').click()
    expect(await page.getByTestId('terminal').count()).toBe(0)
    await press('Control+Backquote')
    await page.keyboard.type('set fifth 1\n')
    await until('the key is in database 5', async () => (await server.text('info', 'keyspace')).includes('db5:keys=1'))
    expect(await page.locator('[data-terminal-tab=active]').innerText()).toContain('[5]')
    await page.reload()
    await page.getByTestId('keys-database').focus()
    await press('Control+Backquote')
    await page.keyboard.type('set reloaded 1\n')
    await until('it is in database 5', async () => (await server.text('info', 'keyspace')).includes('db5:keys=2'))
    expect(await page.getByTestId('keys-database').inputValue()).toBe('5')
    await choose('0')

    await click('tab-cluster')
    await page.locator('.tab-item .name').filter({ hasText: '[5]' }).click()
    await click('tab-keys')
    await press('Control+Backquote')
    await page.keyboard.type('set arrived 1\n')
    await has('arrived', '1')
  })

  it('opens an ended terminal in the database that it was in, and is told that its transaction is over', async () => {
    await page.keyboard.type('select 6\nmulti\n')
    await until('the transaction is open', async () => (await terminalText(page)).includes('[6](TX)'))
    await press('Control+D')
    await page.getByRole('button', { name: 'Open again' }).click()
    await page.keyboard.type('set sixth 1\n')
    await until('the key is in database 6', async () => (await server.text('info', 'keyspace')).includes('db6:keys=1'))
    await expect.poll(() => terminalText(page), WAIT).toMatch(/\(TX\)[^]*New session[^]*sixth/)
    await picturesOf(page, 'terminal-new-session')
    await page.keyboard.type('select 0\n')
  })

  it('has a terminal at the server of its tab after a reload, wherever it had connected', async () => {
    const [other] = await startNodes('redis-server', 1, ['--save', ''])
    onTestFinished(() => stopNodes([other]))
    await page.keyboard.type(`connect 127.0.0.1 ${other.port}\n`)
    await until('it has connected', async () => (await terminalText(page)).includes(`:${other.port}>`))
    expect(await page.locator('[data-terminal-tab=active]').innerText()).toContain(`:${other.port}`)
    await click('tab-cluster')
    await click('tab-keys')
    await press('Control+Backquote')
    await page.keyboard.type('set back 1\n')
    await has('back', '1')
    await page
      .locator('.tab-item .name')
      .filter({ hasText: `:${other.port}` })
      .click()
    await page.reload()
    await page.getByTestId('keys-database').focus()
    await press('Control+Backquote')
    await page.keyboard.type('set home 1\n')
    await has('home', '1')
  })

  it('sees that the terminal has ended with the link to the app', async () => {
    await page.addInitScript(() => {
      const Socket = WebSocket
      globalThis.WebSocket = class extends Socket {
        constructor(...args) {
          super(...args)
          globalThis.lastSocket = this
        }
      }
    })
    await page.reload()
    await page.getByTestId('keys-database').focus()
    await press('Control+Backquote')
    await hasPrompt()
    await page.evaluate(() => globalThis.lastSocket.close())
    await page.getByTestId('terminal').getByText('This session has ended').waitFor(WAIT)
    await page.reload()
  })

  it('stays in Run commands with a Tab that comes before the list, and leaves it after Escape', async () => {
    const isInEditor = () => page.evaluate(() => document.activeElement.matches('[data-editor]'))
    await click('keys-page-commands')
    await page.getByTestId('commands-draft').click()
    await page.keyboard.type('nothing')
    await press('Tab', 'Tab', 'Tab')
    expect(await isInEditor()).toBe(true)
    await press('Escape', 'Escape', 'Tab')
    expect(await isInEditor()).toBe(false)
    await click('keys-page-browse')
  })

  it('stays with the connection chosen last, and its terminal, when one chosen earlier opens', async () => {
    const [slow] = await startNodes('redis-server', 1, ['--save', ''])
    onTestFinished(() => slow.stop())
    await save('late', slow.port)
    await holdNextCall(page, 'profile.open')
    await page.getByText('late', { exact: true }).click()
    await click('rail-connection')
    await releaseCall(page)
    await page.getByTestId('rail-connection').filter({ hasText: 'late' }).waitFor(WAIT)
    await page.waitForTimeout(1000)
    await press('Control+Backquote')
    await page.keyboard.type('set chosen 1\n')
    await has('chosen', '1')
    await disconnect('late')
  })

  it('is told if the editor does not load', async () => {
    await page.route('**/code-editor-*.js', (route) => route.abort())
    await page.reload()
    await click('tab-keys')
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
    await holdNextCall(page, 'values.open')
    await edit.click()
    await press('End')
    await releaseCall(page)
    await page.getByTestId('row-draft').waitFor(WAIT)
    await page.keyboard.type('er still\n')
    await isTold()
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
    await page.locator('[data-testid=commands-run]:enabled').waitFor(WAIT)
    await page.keyboard.type('\nDEL cold\nPING')
    await press('Shift+Home', 'Control+Shift+Enter')
    await page.getByTestId('commands-result').getByText('PONG').waitFor(WAIT)
    await page.getByTestId('rail-connection').hover()
    await page.getByRole('button', { name: /^Disconnect/ }).click()
    await page.getByTestId('confirm').getByText('commands that have not run').waitFor(WAIT)
    await picturesOf(page, 'disconnect-unsaved')
    await press('Escape')
    expect(await page.getByTestId('commands-draft').innerText()).toContain('DEL cold')
  })

  it('runs no commands in production after going to another connection while they are checked', async () => {
    await connectTo(page, server.port, 'shop')
    await click('tab-keys')
    await click('keys-page-commands')
    await page.getByTestId('commands-draft').click()
    await page.keyboard.type('DEL kept')
    await holdNextCall(page, 'commands.check')
    await press('Control+Enter')
    await page.getByTestId('rail-connection').filter({ hasNotText: 'shop' }).click()
    await page.getByTestId('commands-draft').getByText('hello world').waitFor(WAIT)
    await releaseCall(page)
    await page.getByTestId('rail-connection').filter({ hasText: 'shop' }).click()
    await click('commands-run')
    await page.getByTestId('commands-confirm').waitFor(WAIT)
    expect(await server.text('get', 'kept')).toBe('yes')
  })

  it('sees which terminal is in production, also below another connection', async () => {
    await press('Escape')
    await page.getByTestId('rail-connection').filter({ hasNotText: 'shop' }).click()
    await press('Control+Backquote')
    await page.getByTestId('terminal-production').waitFor(WAIT)
    expect(await page.locator('button:has([data-testid=terminal-production])').innerText()).toMatch(/shop\sProduction/)
    await picturesOf(page, 'terminal-production')
  })

  it('types nothing into a terminal that the palette has just hidden', async () => {
    await press('Control+Shift+K')
    await page.keyboard.type('shop')
    const isInTerminal = await page.locator('dialog input').evaluate(async (input) => {
      input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }))
      for (let turn = 0; turn < 10; turn++) await Promise.resolve()
      return document.activeElement.matches('.xterm *')
    })
    expect([isInTerminal, await page.getByTestId('environment-badge').innerText()]).toEqual([false, 'Production'])
    await page.getByTestId('rail-connection').filter({ hasNotText: 'shop' }).click()
  })

  it('gets a new terminal after closing the last of a connection, and not that of production', async () => {
    const others = page.locator('.tab-item').filter({ hasNotText: 'shop' })
    await press('Control+Backquote')
    await page.locator('.tab-item.active .close').click()
    expect(await page.locator('.xterm :focus').count()).toBe(0)
    while ((await others.count()) > 0) await others.first().locator('.close').click()
    expect(await page.locator('[data-terminal-tab=active]').count()).toBe(0)
    await picturesOf(page, 'terminal-none')
    await page.locator('.tab-item .name').click()
    await page.getByTestId('keys-database').selectOption('3')
    expect(await page.getByTestId('terminal').count()).toBe(0)
    await page.getByTestId('keys-database').selectOption('0')
    await page.getByTestId('keys-database').focus()
    await press('Control+Backquote')
    await page.keyboard.type('set anew 1\n')
    await has('anew', '1')
    expect(await page.locator('[data-terminal-tab=active]').innerText()).not.toContain('shop')
  })
})
