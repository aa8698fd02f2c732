import { Cluster } from 'ioredis'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { replaceDraft } from '../../tools/support/editor.ts'
import { isMissing } from '../../tools/support/program.ts'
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
    await page.evaluate(() => {
      const { send } = WebSocket.prototype
      WebSocket.prototype.send = function (data) {
        if (!String(data).includes('values.save')) return send.call(this, data)
        WebSocket.prototype.send = send
        window.release = () => send.call(this, data)
      }
    })
    await click('value-save')
    await expectLocked('saved', 'new')
    await page.evaluate(() => window.release())
    await shows('value-text', /^new$/)
    expect(await client.get('saved')).toBe('new')
  })

  it('a file that is being loaded appears in the editor that is open by then', async () => {
    await beginDraft('loaded', 'old')
    await page.evaluate(() => {
      const { arrayBuffer } = Blob.prototype
      Blob.prototype.arrayBuffer = function () {
        Blob.prototype.arrayBuffer = arrayBuffer
        return new Promise((resolve) => (window.release = () => resolve(arrayBuffer.call(this))))
      }
    })
    await page
      .locator('#view-panel input[type=file]')
      .setInputFiles({ name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('from the file') })
    await expectLocked('loaded', 'old')
    await page.evaluate(() => window.release())
    await shows('value-draft', 'from the file')
    await click('value-save')
    await shows('value-text', 'from the file')
    expect(await client.get('loaded')).toBe('from the file')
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
