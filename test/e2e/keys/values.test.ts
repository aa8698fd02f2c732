import { statSync } from 'node:fs'
import { gunzipSync, gzipSync } from 'node:zlib'
import { Cluster } from 'ioredis'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { replaceDraft } from '../../tools/support/editor.ts'
import { sample } from '../../integration/keys/values-samples.ts'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { byTier, IS_FULL } from '../../tools/support/tier.ts'
import { seriousFindings } from '../accessible.ts'
import { storyLooks } from '../story-looks.ts'
import { WAIT } from '../waiting.ts'
import { startSandbox, Workbench } from '../workbench.ts'

const LOOKS = storyLooks('zh dark 1024')
const HOSTILE = '<img src=x onerror=alert(1)>键'
const HUGE_BYTES = 100 * 2 ** 20
/** Enough for a change to arrive while it is saved. */
const SAVED_BYTES = byTier(32 * 2 ** 20, HUGE_BYTES)

describe.skipIf(isMissing(CHROMIUM, 'values in the page')).each(LOOKS)(
  'values: $locale, $colorScheme, $width',
  { timeout: 240_000 },
  (look) => {
    let workbench: Workbench
    let page: Page
    let client: Cluster

    beforeAll(async () => {
      workbench = await Workbench.open()
      page = (await workbench.visit(look)).page
      client = new Cluster([{ host: '127.0.0.1', port: (await startSandbox(page))[0]! }], {
        slotsRefreshTimeout: 20_000,
      })
      await page.getByTestId('tab-keys').click()
    }, 180_000)
    afterAll(async () => {
      client?.disconnect()
      await workbench?.close()
    })

    const click = (testId: string): Promise<void> => page.getByTestId(testId).first().click()
    const shows = (testId: string, text: string): Promise<void> =>
      expect.poll(async () => (await page.getByTestId(testId).allTextContents()).join('\n'), WAIT).toContain(text)
    const inDialog = (name: string) => page.getByTestId('value-dialog').locator(`[name=${name}]`)

    async function submit(): Promise<void> {
      await click('value-dialog-submit')
      await page.getByTestId('value-dialog').waitFor({ state: 'detached' })
    }

    async function open(name: string): Promise<void> {
      await page.getByTestId('keys-pattern').fill(name)
      await page.keyboard.press('Enter')
      await shows('value-name', name)
      await page.getByTestId('value-facts').waitFor()
    }

    /** Nothing is wider than its place, axe finds nothing, and no text of a server has become an element. */
    async function lookAt(name: string, part = '[data-testid=value-panel]'): Promise<void> {
      await screenshot(page, `values-${name}-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
      expect(
        await page
          .locator('.value-bar, .value-table th:not(.tool)')
          .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth + 1).length),
      ).toBe(0)
      expect(await seriousFindings(page, part)).toEqual([])
      expect(await page.locator(`${part} img:not(.cm-widgetBuffer)`).count()).toBe(0)
      expect(workbench.problems).toEqual([])
    }

    /** In processor time of the page's main thread, so that a busy machine doesn't count. */
    async function longestTaskMs(work: () => Promise<void>): Promise<number> {
      const browser = page.context().browser()!
      await browser.startTracing(page, { categories: ['toplevel'] })
      let trace = ''
      await work().finally(async () => (trace = String(await browser.stopTracing())))
      const { traceEvents } = JSON.parse(trace) as {
        traceEvents: { pid: number; tid: number; tdur?: number; args?: { name?: string } }[]
      }
      const threads = new Set(
        traceEvents.filter(({ args }) => args?.name === 'CrRendererMain').map(({ pid, tid }) => `${pid} ${tid}`),
      )
      return traceEvents.reduce(
        (most, { pid, tid, tdur = 0 }) => (threads.has(`${pid} ${tid}`) ? Math.max(most, tdur / 1000) : most),
        0,
      )
    }

    it('a draft outlasts another key, and meets what changed meanwhile', async () => {
      await Promise.all([
        client.set('order:1', '{"id":12345678901234567890,"state":"new"}', 'EX', 3600),
        client.set('session:java', sample('java')),
      ])
      await open('order:1')
      await shows('value-text', '"id": 12345678901234567890')
      await click('value-edit')
      const draft = page.getByTestId('value-draft')
      await replaceDraft(page, (await draft.innerText()).replace('new', 'paid'))

      await open('session:java')
      await shows('value-text', '"name": "张三"')
      expect(await page.getByTestId('value-edit').isDisabled()).toBe(true)
      await lookAt('java')
      await page.getByTestId('value-format').selectOption('hex')
      await shows('value-text', '00000000  aced 0005')

      await open('order:1')
      await expect.poll(() => draft.innerText(), WAIT).toContain('paid')
      await page.locator('[data-testid=value-save]:enabled').waitFor()
      await client.set('order:1', '{"state":"cancelled"}', 'KEEPTTL')
      await page.getByTestId('value-save').dblclick({ delay: 200 })
      await shows('value-text', 'cancelled')
      expect([await draft.innerText(), await client.get('order:1')]).toEqual([
        expect.stringContaining('paid'),
        '{"state":"cancelled"}',
      ])
      await lookAt('conflict')
      expect(await page.getByTestId('value-save').isDisabled()).toBe(true)
      await click('value-overwrite')
      await draft.waitFor({ state: 'detached' })
      expect([await client.get('order:1'), (await client.ttl('order:1')) > 0]).toEqual([
        '{"id":12345678901234567890,"state":"paid"}',
        true,
      ])

      await click('value-expiry')
      await inDialog('unit').selectOption('s')
      await inDialog('count').fill('2')
      await submit()
      await expect.poll(() => page.getByTestId('value-edit').count(), WAIT).toBe(0)
      expect(await client.exists('order:1')).toBe(0)
    })

    it('an expiry that was not touched stays, of a key and of a field', async () => {
      const ttlMs = 10.5 * 86_400_000
      await client.hset('lasting', 'f', 'v')
      await Promise.all([client.pexpire('lasting', ttlMs), client.call('HPEXPIRE', 'lasting', ttlMs, 'FIELDS', 1, 'f')])
      const expiries = async (): Promise<unknown[]> => [
        await client.pexpiretime('lasting'),
        await client.call('HPEXPIRETIME', 'lasting', 'FIELDS', 1, 'f'),
      ]
      const before = await expiries()
      await open('lasting')
      await click('value-expiry')
      await lookAt('expiry', '[data-testid=value-dialog]')
      await submit()
      await click('member-row')
      await click('member-expiry')
      await submit()
      expect(await expiries()).toEqual(before)
      await click('value-expiry')
      await inDialog('count').fill('3')
      await submit()
      expect(Math.round((await client.ttl('lasting')) / 86_400)).toBe(3)
    })

    it('JSON with joiners is edited, and copied as it is stored', async () => {
      const stored = '{"family":"👨\u200d👩\u200d👧",\r\n"fa":"می\u200cخواهم","n":1}'
      await client.set('joined', stored)
      await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
      await open('joined')
      await shows('value-text', '👨\u200d👩\u200d👧')
      await page.getByRole('button', { name: /as stored|原样/ }).click()
      await expect.poll(() => page.evaluate(() => navigator.clipboard.readText()), WAIT).toBe(stored)
      await lookAt('joined')
      await click('value-edit')
      const draft = page.getByTestId('value-draft')
      await replaceDraft(page, (await draft.innerText()).replace('"n":1', '"n":2'))
      await lookAt('draft')
      await click('value-save')
      await draft.waitFor({ state: 'detached' })
      expect(await client.get('joined')).toBe(stored.replace('"n":1', '"n":2'))
    })

    it('JSON of 1 MB is searched and edited, and keeps its escapes and its layout', { timeout: 90_000 }, async () => {
      const rows = Array.from({ length: 22_000 }, (_, id) => `{"id":${id},"name":"\\u4e2d😀","state":"s${id}."}`)
      const stored = `[${rows.join(',')}]`
      await client.set('large:json', stored, 'EX', 3600)
      await open('large:json')
      await click('value-edit')
      await page.getByTestId('value-draft').getByText('中').first().waitFor()
      await page.keyboard.press('Control+f')
      await page.keyboard.type('s21000.')
      await page.keyboard.press('Enter')
      await lookAt('editor')
      expect(await page.locator('[name^=replace]:visible').count()).toBe(0)
      await page.keyboard.press('Escape')
      await page.keyboard.type('paid')
      await page.keyboard.press('Control+Enter')
      await page.getByTestId('value-draft').waitFor({ state: 'detached' })
      expect((await client.get('large:json')) === stored.replace('s21000.', 'paid')).toBe(true)
      expect(await client.ttl('large:json')).toBeGreaterThan(0)
    })

    it('a string of many escapes is edited with its escapes as they are', async () => {
      await client.set('escaped', `{"a":"${String.raw`\u4e2d`.repeat(100_000)}","b":"\\u4e2d"}`)
      await open('escaped')
      await click('value-edit')
      await page.getByTestId('value-draft').getByText('u4e2d').first().waitFor()
      expect(await page.locator('.cm-escape').count()).toBeLessThan(2)
      await click('value-discard')
    })

    it('a file is stored byte for byte, and a value in gzip stays in gzip', async () => {
      const load = async (key: string, buffer: Buffer) => {
        await open(key)
        await click('value-edit')
        await page.getByTestId('value-draft').waitFor()
        const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click('value-load')])
        await chooser.setFiles({ name: 'value', mimeType: 'application/octet-stream', buffer })
        await page.getByTestId('value-draft').getByText('loaded').waitFor()
        await click('value-save')
        await page.getByTestId('value-draft').waitFor({ state: 'detached' })
        return client.getBuffer(key)
      }
      await Promise.all([
        client.set('plain:1', 'old'),
        client.set('plain:2', 'old'),
        client.set('packed', gzipSync('{"a":1}')),
      ])
      const [windows, binary] = [Buffer.from('\ufeffloaded\r\n键\r\n'), Buffer.from('loaded\x00\xff\r', 'latin1')]
      expect([await load('plain:1', windows), await load('plain:2', binary)]).toEqual([windows, binary])
      expect(gunzipSync(await load('packed', Buffer.from('{"loaded":2}'))).toString()).toBe('{"loaded":2}')
      for (const [at, file] of [binary, gzipSync(binary)].entries()) {
        await client.set(`packed-${at}`, gzipSync('old'))
        expect(gunzipSync(await load(`packed-${at}`, file))).toEqual(binary)
      }
    })

    it('an edit that is still loading opens under no other field', async () => {
      await client.hset('switches', 'alpha', 'on', 'beta', 'on')
      await open('switches')
      await page.getByText('alpha', { exact: true }).click()
      await page.getByTestId('value-edit').waitFor()
      await Promise.all(client.nodes('master').map((node) => node.call('client', 'pause', 2000)))
      await click('value-edit')
      await page.getByTestId('member-detail').getByRole('button').first().click()
      await page.getByText('beta', { exact: true }).click()
      await click('value-edit')
      await replaceDraft(page, 'off')
      await click('value-save')
      await page.getByTestId('value-draft').waitFor({ state: 'detached' })
      expect(await client.hmget('switches', 'alpha', 'beta')).toEqual(['on', 'off'])
    })

    it('Delete means the key that was clicked, although the rows have moved', async () => {
      await client.set('moved\\m', 1)
      await page.getByTestId('keys-pattern').fill('moved\\')
      await page.keyboard.press('Enter')
      await page.getByTestId('key-row').filter({ hasText: 'moved' }).click()
      await client.set('moved\\a', 1)
      await page.getByTestId('keys-refresh').click()
      await expect.poll(() => page.getByTestId('key-row').count(), WAIT).toBe(2)
      await page.getByTestId('key-rows').press('Delete')
      await submit()
      expect([await client.exists('moved\\a'), await client.exists('moved\\m')]).toEqual([1, 0])
    })

    it('chosen keys are deleted, and no others; F2 renames one', async () => {
      const names = Array.from({ length: 8 }, (_, at) => `pick-${at}`)
      for (const name of names) await client.set(name, 1)
      const row = (at: number) => page.getByTestId('key-row').filter({ hasText: names[at] })
      const present = async () => (await Promise.all(names.map((name) => client.exists(name)))).join('')
      await page.getByTestId('keys-pattern').fill('pick-')
      await page.keyboard.press('Enter')
      await row(7).waitFor()
      await row(1).click()
      await row(4).click({ modifiers: ['Shift'] })
      await row(6).click({ modifiers: ['Control'] })
      await lookAt('selected', '[data-testid=keys-selected]')
      await page.keyboard.press('Delete')
      expect(await page.getByTestId('keys-to-delete').locator('li').allInnerTexts()).toEqual(
        [1, 2, 3, 4, 6].map((at) => names[at]),
      )
      await lookAt('delete-keys', '[data-testid=value-dialog]')
      await submit()
      expect([await present(), await page.getByTestId('keys-selected').count()]).toEqual(['10000101', 0])
      await expect.poll(() => page.getByTestId('key-row').count(), WAIT).toBe(3)

      await row(5).click()
      await page.keyboard.press('F2')
      await inDialog('name').fill('picked')
      await lookAt('rename')
      await submit()
      await row(5).waitFor({ state: 'detached' })
      await row(7).click({ button: 'right' })
      await page.getByRole('menuitem', { name: /^(Delete|删除)…/ }).click()
      await submit()
      expect([await present(), await client.get('picked')]).toEqual(['10000000', '1'])
    })

    it('a copy does not join a selection by itself, and a range begins anew after a deletion', async () => {
      for (const at of [1, 2, 3, 4]) await client.set(`own-${at}`, 1)
      const row = (name: string) => page.getByTestId('key-row').filter({ has: page.getByText(name, { exact: true }) })
      await page.getByTestId('keys-pattern').fill('own-*')
      await page.keyboard.press('Enter')
      await row('own-1').click()
      await shows('value-name', 'own-1')
      await click('value-duplicate')
      await inDialog('name').fill('own-copy')
      await submit()
      await row('own-copy').waitFor(WAIT)
      for (const name of ['own-1', 'own-2']) await row(name).click({ modifiers: ['Control'] })
      await page.keyboard.press('Delete')
      await submit()
      await row('own-2').waitFor({ state: 'detached' })
      for (const name of ['own-3', 'own-4']) await row(name).click({ modifiers: ['Shift'] })
      await shows('keys-selected', '2')
      await page.keyboard.press('Escape')
      expect(await client.exists('own-copy')).toBe(1)
    })

    it('a key that was renamed, copied or kept out of the search is not deleted with all that it has found', async () => {
      for (const at of [1, 2, 3, 4]) await client.set(`old-${at}`, 1, 'EX', 600)
      const openRow = async (name: string) => {
        await page.getByTestId('key-row').filter({ hasText: name }).click()
        await shows('value-name', name)
      }
      await page.getByTestId('keys-pattern').fill('old-*')
      await page.getByTestId('keys-expiry').selectOption('some')
      for (const [action, name, to] of [
        ['rename', 'old-1', 'kept-1'],
        ['duplicate', 'old-2', 'saved-2'],
      ]) {
        await openRow(name)
        await click(`value-${action}`)
        await inDialog('name').fill(to)
        await submit()
        await shows('value-name', to)
      }
      await openRow('old-3')
      await click('value-expiry')
      await inDialog('unit').selectOption('never')
      await submit()
      await expect.poll(() => page.getByTestId('key-row').count(), WAIT).toBe(2)
      await page.getByTestId('key-rows').press('Control+a')
      await page.getByTestId('keys-selected').waitFor(WAIT)
      await page.keyboard.press('Delete')
      await submit()
      const names = ['kept-1', 'old-2', 'saved-2', 'old-3', 'old-4']
      expect(await Promise.all(names.map((name) => client.exists(name)))).toEqual([1, 0, 1, 1, 0])
      await page.getByTestId('keys-expiry').selectOption({ index: 0 })
    })

    it('a name that looks like a pattern is offered', async () => {
      await Promise.all([client.set('a[b]', 'this'), client.set('ab', 'other')])
      await page.getByTestId('keys-pattern').fill('a[b]')
      await page.keyboard.press('Enter')
      await page.getByTestId('keys-exact-name').waitFor()
      await lookAt('exact-name', '[data-testid=keys-exact-name]')
      await click('keys-only-name')
      await shows('value-text', 'this')
      expect(await page.getByTestId('keys-pattern').inputValue()).toBe('a\\[b\\]')
    })

    it('a hash with hostile names is made, changed, renamed and deleted', async () => {
      await click('keys-new')
      await inDialog('name').fill('session:java')
      await inDialog('type').selectOption('hash')
      await inDialog('field').fill(HOSTILE)
      await inDialog('value').fill(HOSTILE)
      await click('value-dialog-submit')
      await page.getByTestId('value-dialog-problem').waitFor()
      await lookAt('new', '[data-testid=value-dialog]')
      await inDialog('name').fill(HOSTILE)
      await submit()
      await shows('member-row', HOSTILE + HOSTILE)

      await client.hset(
        HOSTILE,
        '\u202eevil\x00',
        Buffer.from([0xff, 0]),
        'مرحبا',
        'שלום',
        'zipped',
        sample('gzip'),
        'lines',
        'a\r\nb\r\n',
        ...Array.from({ length: 150 }, (_, at) => [`field:${at}`, `value ${at}`]).flat(),
      )
      await click('value-refresh')
      await shows('value-length', '155')
      await page.getByTestId('members-next').waitFor()
      await lookAt('hash')
      await page.getByTestId('members-find').fill('evil')
      await page.keyboard.press('Enter')
      await shows('member-row', '"\\xe2\\x80\\xaeevil\\x00""\\xff\\x00"')
      await page.getByTestId('members-find').fill('lines')
      await page.keyboard.press('Enter')
      await page.getByRole('button', { name: 'lines', exact: true }).press('Enter')
      await shows('value-text', 'a\nb')
      await lookAt('member')
      await click('value-edit')
      await page.locator('[data-testid=value-draft]:focus').waitFor()
      await page.keyboard.type('first\n')
      await page.keyboard.press('Control+Enter')
      await expect.poll(() => client.hget(HOSTILE, 'lines'), WAIT).toBe('first\r\na\r\nb\r\n')
      await click('member-remove')
      await submit()
      await shows('value-length', '154')

      await click('value-rename')
      await inDialog('name').fill('user:7')
      await submit()
      await shows('value-name', 'user:7')
      expect([await client.exists(HOSTILE), await client.hlen('user:7')]).toEqual([0, 154])
      await click('value-delete')
      await submit()
      expect(await client.exists('user:7')).toBe(0)
    })

    it('a score is changed; a stream gets an entry, and a pending one is acknowledged', async () => {
      await client.zadd('ranks', 1, 'ann', 2, 'bo')
      await open('ranks')
      await click('member-row')
      await click('member-score')
      await inDialog('score').fill('2.5')
      await submit()
      await click('member-back')
      await shows('member-row', 'ann2.5')

      for (const state of ['new', 'paid', 'sent']) await client.xadd('events', '*', 'order', '1', 'state', state)
      await client.xgroup('CREATE', 'events', 'billing', '0')
      await client.xreadgroup('GROUP', 'billing', HOSTILE, 'COUNT', 2, 'STREAMS', 'events', '>')
      await open('events')
      await click('members-add')
      await inDialog('field').fill('note')
      await inDialog('value').fill('by hand')
      await submit()
      await expect.poll(() => page.getByTestId('member-row').first().textContent(), WAIT).toContain('note: by hand')
      await lookAt('stream')
      await click('stream-groups')
      await shows('pending-row', HOSTILE)
      await lookAt('groups')
      await click('pending-acknowledge')
      await submit()
      await expect.poll(() => page.getByTestId('pending-row').count(), WAIT).toBe(1)
      await page.getByTestId('pending-row').locator('.opener').click()
      await page.getByTestId('entry-field').selectOption('1')
      await shows('value-text', 'paid')
      await lookAt('entry')
    })

    it.runIf(IS_FULL).each([
      ['json', JSON.stringify(Array.from({ length: 160_000 }, (_, id) => ({ id, name: `第 ${id} 个，共 700 个` })))],
      ['line', 'word 键'.repeat(1024 * 1024)],
      ['bytes', Buffer.alloc(1024 * 1024, 0xfe)],
    ])('the longest %s that can be edited takes no task of 100 ms', async (name, value) => {
      await client.set(name, value)
      const longestMs = await longestTaskMs(async () => {
        await open(name)
        await click('value-edit')
        await page.getByTestId('value-draft').press('Space')
        await click('value-discard')
      })
      process.stdout.write(`${name}: the page's longest task took ${longestMs.toFixed(0)} ms\n`)
      expect(longestMs).toBeLessThan(100)
    })

    it.runIf(IS_FULL)('the longest page of members takes no task of 100 ms', async () => {
      await client.hset(
        'rows',
        Object.fromEntries(
          Array.from({ length: 100 }, (_, at) => [`${at} ${'name 名 '.repeat(50)}`, 'word 键 '.repeat(50)]),
        ),
      )
      const longestMs = await longestTaskMs(async () => {
        await open('rows')
        await page.getByTestId('member-row').nth(99).scrollIntoViewIfNeeded()
      })
      process.stdout.write(`members: the page's longest task took ${longestMs.toFixed(0)} ms\n`)
      expect(longestMs).toBeLessThan(100)
    })

    it('a value of 100 MB opens capped with no task of 100 ms', async () => {
      await client.set('huge', 'The first line, 第一行\n'.repeat(10_000))
      await client.setrange('huge', HUGE_BYTES - 3, 'end')
      const longestMs = await longestTaskMs(async () => {
        await open('huge')
        await shows('value-parts', '/ 800')
        await click('value-next-part')
        await page.getByTestId('value-format').selectOption('exact')
        await shows('value-parts', '/ 3,200')
        await page.getByTestId('value-part').fill('3200')
        await page.keyboard.press('Enter')
        await expect
          .poll(() => page.getByTestId('value-text').locator('div').last().textContent(), WAIT)
          .toContain('end"')
      })
      process.stdout.write(`100 MB: the page's longest task took ${longestMs.toFixed(0)} ms\n`)
      expect(longestMs).toBeGreaterThan(0)
      expect(longestMs).toBeLessThan(100)
      expect(await page.getByTestId('value-edit').isDisabled()).toBe(true)
      await page.getByTestId('value-format').selectOption('auto')
      await lookAt('huge')
    })

    it('a large value is saved whole unless it changes', async () => {
      await client.setrange('large', SAVED_BYTES - 3, 'end')
      await open('large')
      await click('value-download')
      await page.locator('[data-testid=value-saving] progress:not([value="0"])').waitFor()
      await client.append('large', '!')
      await page.getByText(look.locale === 'en-US' ? 'no file was saved' : '没有保存文件').waitFor()
      const saved = page.waitForEvent('download', { timeout: 180_000 })
      await click('value-download')
      await screenshot(page, `values-saving-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
      expect(statSync(await (await saved).path()).size).toBe(SAVED_BYTES + 1)
    })
  },
)
