import { Cluster } from 'ioredis'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { replaceDraft } from '../../tools/support/editor.ts'
import { isMissing } from '../../tools/support/program.ts'
import { holdNextCall, releaseCall } from '../held-call.ts'
import { picturesOf } from '../pictures-of.ts'
import { WAIT } from '../waiting.ts'
import { startSandbox, Workbench } from '../workbench.ts'

describe.skipIf(isMissing(CHROMIUM, 'slow edits'))('while other things go on', { timeout: 120_000 }, () => {
  let workbench: Workbench
  let page: Page
  let client: Cluster

  beforeAll(async () => {
    workbench = await Workbench.open()
    page = (await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })).page
    client = new Cluster([{ host: '127.0.0.1', port: (await startSandbox(page))[0] }], { slotsRefreshTimeout: 20_000 })
    await client.set('other', 'elsewhere')
    await page.getByTestId('tab-keys').click()
  }, 180_000)
  afterAll(async () => {
    client?.disconnect()
    await workbench?.close()
  })
  afterEach(() => expect(workbench.problems).toEqual([]))

  const click = (testId: string) => page.getByTestId(testId).first().click()
  const shows = (testId: string, text: string | RegExp) =>
    page.getByTestId(testId).filter({ hasText: text }).first().waitFor(WAIT)
  const atAll = (...args: string[]) => Promise.all(client.nodes('master').map((node) => node.call(...args)))

  async function search(pattern: string) {
    await page.getByTestId('keys-pattern').fill(pattern)
    await page.keyboard.press('Enter')
  }

  async function open(name: string) {
    await search(name)
    await shows('value-name', name)
  }

  async function beginDraft(name: string, value: string) {
    await client.set(name, value)
    await open(name)
    await click('value-edit')
    await page.getByTestId('value-draft').waitFor()
  }

  const holdCall = (name: string) => holdNextCall(page, name)
  const release = () => releaseCall(page)
  const inDialog = (name: string) => page.getByTestId('value-dialog').locator(`[name=${name}]`)

  const openMember = (name: string) =>
    page.getByTestId('value-panel').getByRole('button', { name, exact: true }).click()

  /** Leaves the key, comes back, and tries to change its draft. */
  async function expectLocked(name: string, text: string) {
    await open('other')
    await open(name)
    await page.getByTestId('value-draft').press('Z')
    expect(await page.getByTestId('value-draft').innerText()).toBe(text)
    for (const testId of ['value-discard', 'value-save', 'value-load'])
      expect(await page.getByTestId(testId).isDisabled(), testId).toBe(true)
  }

  it('a draft that is being saved stays locked, and then the saved value is shown', async () => {
    await beginDraft('saved', 'old')
    await replaceDraft(page, 'new')
    await holdCall('values.save')
    await click('value-save')
    await expectLocked('saved', 'new')
    await release()
    await shows('value-text', /^new$/)
    expect(await client.get('saved')).toBe('new')
  })

  it('a file that is being loaded appears in the editor that is open by then', async () => {
    await beginDraft('loaded', 'old')
    await holdCall('values.readFile')
    await page
      .locator('#view-panel input[type=file]')
      .setInputFiles({ name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('from the file') })
    await expectLocked('loaded', 'old')
    await release()
    await shows('value-draft', 'from the file')
    await click('value-save')
    await shows('value-text', 'from the file')
    expect(await client.get('loaded')).toBe('from the file')
  })

  it('a draft whose key goes keeps its caret', async () => {
    await beginDraft('going', 'hello')
    await page.getByTestId('value-draft').press('End')
    await page.keyboard.type(' the')
    await client.del('going')
    await page.getByTestId('value-refresh').dispatchEvent('click')
    await page.getByTestId('value-stranded').waitFor(WAIT)
    await page.getByTestId('value-draft').pressSequentially(' fox')
    expect(await page.getByTestId('value-draft').innerText()).toBe('hello the fox')
    await click('value-discard')
  })

  it('a dialog stays as it is until its edit has ended, and keeps its text if that fails', async () => {
    await click('keys-new')
    await inDialog('name').fill('other')
    await inDialog('value').fill('typed')
    await holdCall('values.edit')
    await click('value-dialog-submit')
    await shows('value-dialog', 'Waiting for the server')
    for (const key of ['Escape', 'Escape', 'Escape', 'Control+1', 'Control+k']) await page.keyboard.press(key)
    expect(await page.locator('dialog').count()).toBe(1)
    await page.goBack()
    await page.mouse.click(5, 5)
    await inDialog('value').press('Z')
    await picturesOf(page, 'edit-waiting')
    await release()
    await shows('value-dialog-problem', 'already')
    expect([await inDialog('value').inputValue(), await client.get('other')]).toEqual(['typed', 'elsewhere'])
    await page.keyboard.press('Escape')
    await page.getByTestId('value-dialog').waitFor({ state: 'detached' })
  })

  it('a draft is found again under the name that the list shows', async () => {
    const rowOf = (name: string) => page.getByTestId('key-row').filter({ hasText: name })
    await client.set('spelled', 'x')
    await search('spel*')
    await click('keys-new')
    await inDialog('name').fill('spelt ')
    await shows('value-name-preview', '"spelt "')
    await picturesOf(page, 'name-preview')
    await click('value-dialog-submit')
    await shows('value-name', '"spelt "')
    await click('value-edit')
    await replaceDraft(page, 'my draft')
    await click('value-rename')
    await inDialog('name').fill('x'.repeat(16_001))
    await click('value-dialog-submit')
    await shows('value-dialog-problem', 'more than 16000 bytes')
    await inDialog('name').fill('"spelt"')
    await click('value-dialog-submit')
    await shows('value-name', /^spelt$/)
    await rowOf('spelled').click()
    await shows('value-name', 'spelled')
    await rowOf('spelt').click()
    await shows('value-draft', 'my draft')
    await click('value-discard')
  })

  it('a file that is dropped on the editor is loaded, unless it would replace changes', async () => {
    const drop = async (text: string) =>
      page.getByTestId('value-draft').dispatchEvent('drop', {
        dataTransfer: await page.evaluateHandle((content) => {
          const transfer = new DataTransfer()
          transfer.items.add(new File([content], 'a.txt'))
          return transfer
        }, text),
      })
    await beginDraft('dropped', 'old')
    await drop('first')
    await shows('value-draft', /^first$/)
    const asksToLeave = () => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))
    expect(await asksToLeave()).toBe(true)
    await drop('second')
    await shows('value-edit-problem', 'was not loaded')
    expect([await page.getByTestId('value-draft').innerText(), await page.locator('dialog').count()]).toEqual([
      'first',
      0,
    ])
    await click('value-discard')
    expect(await asksToLeave()).toBe(false)
  })

  it('the expiry dialog tells the time that is left now', async () => {
    await client.set('expiring', 'v', 'EX', 36_000)
    await open('expiring')
    await shows('value-ttl', ' h')
    await client.expire('expiring', 200)
    await click('value-expiry')
    await shows('value-expiry-kept', /in [1-3] min/)
    await page.keyboard.press('Escape')
  })

  it('a row is not edited behind a member that was opened meanwhile', async () => {
    await client.hset('flags', { bob: 'off', carol: 'off', dave: 'off' })
    await open('flags')
    await page.getByTestId('member-row').first().waitFor(WAIT)
    await holdCall('values.open')
    await click('row-edit')
    await openMember('dave')
    await shows('value-text', 'off')
    await release()
    await click('value-refresh')
    await click('member-back')
    await page.waitForTimeout(300)
    expect(await page.getByTestId('row-draft').count()).toBe(0)
  })

  it('a row that moves while it is edited keeps its caret', async () => {
    await page.getByTestId('member-row').filter({ hasText: 'carol' }).locator('.tool button').first().click()
    await page.getByTestId('row-draft').waitFor()
    await page.keyboard.type('the quick ')
    await client.hdel('flags', 'bob')
    await page.getByTestId('value-refresh').dispatchEvent('click')
    await expect.poll(() => page.getByTestId('member-row').count(), WAIT).toBe(2)
    await page.keyboard.type('fox\n')
    await expect.poll(() => client.hget('flags', 'carol'), WAIT).toBe('the quick fox')
  })

  it('an addition to a key that has gone keeps its text', async () => {
    await click('members-add')
    await inDialog('field').fill('"frank"')
    await shows('value-name-preview', / frank$/)
    await inDialog('field').fill('frank')
    await client.del('flags')
    await click('value-dialog-submit')
    await shows('value-dialog-problem', 'no longer there')
    expect(await inDialog('field').inputValue()).toBe('frank')
    await page.keyboard.press('Escape')
    await page.getByTestId('value-gone').waitFor()
  })

  it('the dialog of F2 does not open once the user has gone on', async () => {
    await search('[ls][ao][av]*ed')
    await shows('keys-count', '2 keys')
    await page.getByTestId('key-rows').press('Home')
    await holdCall('values.head')
    await page.keyboard.press('F2')
    await click('keys-pattern')
    await release()
    await shows('value-name', 'loaded')
    await page.getByTestId('value-facts').waitFor()
    await page.waitForTimeout(300)
    expect(await page.getByTestId('value-dialog').count()).toBe(0)
  })

  it('commands do not run while a file loads, which goes on after a visit to another page', async () => {
    await click('keys-page-commands')
    await click('commands-draft')
    await page.keyboard.insertText('INCR counter')
    await holdCall('commands.readFile')
    await page
      .locator('#view-panel input[type=file]')
      .setInputFiles({ name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('SET from file') })
    await page.getByTestId('commands-draft').press('Control+Enter')
    expect(await page.getByTestId('commands-run').isDisabled()).toBe(true)
    await click('keys-page-browse')
    await release()
    await click('keys-page-commands')
    await shows('commands-draft', 'SET from file')
    expect(await client.exists('counter')).toBe(0)
    await click('keys-page-browse')
  })

  it('a conflict with a long value says that it shows a part, and turns to the others', async () => {
    await beginDraft('long', 'a line of text\n'.repeat(20_000))
    await page.getByTestId('value-draft').press('Z')
    await client.append('long', 'by somebody else')
    await click('value-save')
    await shows('value-conflict', 'only part 1 of 3 is shown')
    await picturesOf(page, 'conflict-in-parts')
    await click('value-next-part')
    await shows('value-conflict', 'part 2 of 3')
    await click('value-next-part')
    await shows('value-text', 'by somebody else')
    await click('value-discard')
  })

  it('Refresh keeps the folders open that were', async () => {
    const folder = (label: string) => page.getByTestId('folder-row').filter({ hasText: label })
    const names = ['north', 'south'].flatMap((side) =>
      Array.from({ length: 20 }, (_, at) => `{t}ree:${side}:deep:${at}`),
    )
    await client.mset(...names.flatMap((name) => [name, '']))
    await search('{t}ree:*')
    await shows('keys-count', '40 keys')
    for (const label of ['{t}ree', 'north', 'deep', 'north', 'south']) {
      const wasOpen = await folder(label).getAttribute('aria-expanded')
      await folder(label).click()
      await expect.poll(() => folder(label).getAttribute('aria-expanded'), WAIT).not.toBe(wasOpen)
    }
    await client.set('{t}ree:south:new', '')
    await click('keys-refresh')
    await shows('key-row', 'new')
    expect(await folder('north').getAttribute('aria-expanded')).toBe('false')
  })

  it('the keyboard stays at the last key, and passes a name that is too long to open', async () => {
    const names = Array.from({ length: 400 }, (_, at) => `{row}${at}`)
    await client.mset(...[...names, `{row}398${'x'.repeat(16_001)}`].flatMap((name) => [name, '']))
    await click('keys-flat')
    await search('{row}*')
    await shows('keys-count', '401 keys')
    const active = page.locator('[data-testid=key-row].active')
    await page.getByTestId('key-rows').press('End')
    await active.filter({ hasText: '{row}399' }).waitFor(WAIT)
    await client.mset('{row}1a', '', '{row}1b', '')
    await page.getByTestId('keys-auto-refresh').selectOption('5')
    await shows('keys-count', '403 keys')
    for (const key of ['ArrowUp', 'ArrowUp', 'ArrowDown', 'ArrowDown']) await page.getByTestId('key-rows').press(key)
    await active.filter({ hasText: '{row}399' }).waitFor(WAIT)
  })

  it('a context menu leaves the keyboard at the marked key', async () => {
    const rowOf = (name: string) => page.getByTestId('key-row').filter({ hasText: name })
    await rowOf('{row}395').click()
    await rowOf('{row}396').click({ button: 'right' })
    await page.keyboard.press('Escape')
    await page.getByTestId('key-rows').press('Delete')
    expect(await page.getByTestId('keys-to-delete').innerText()).toBe('{row}395')
    await page.keyboard.press('Escape')
  })

  it('a second scan with gaps drops the keys that it has not found', async () => {
    const [source, target] = await client.cluster('SLOTS').then((ranges) => ranges.toSorted(([a], [b]) => a - b))
    const owner = client.nodes('master').find(({ options }) => options.port === source[2][1])
    await owner.cluster('SETSLOT', 5, 'MIGRATING', target[2][2])
    await shows('keys-count', 'At least 403 keys')
    await client.del(...Array.from({ length: 400 }, (_, at) => `{row}${at}`))
    await shows('keys-count', 'At least 3 keys')
    await atAll('CLUSTER', 'SETSLOT', '5', 'STABLE')
  })

  it('auto-refresh looks a name up again', async () => {
    await open('other')
    await shows('keys-count', '1 key')
    await client.del('other')
    await shows('keys-count', '0 keys')
    await client.set('other', 'again')
    await shows('keys-count', '1 key')
  })
})
