import { statSync } from 'node:fs'
import { gunzipSync, gzipSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { replaceDraft } from '../../tools/support/editor.ts'
import { sample } from '../../integration/keys/values-samples.ts'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { byTier, IS_FULL } from '../../tools/support/tier.ts'
import { storyLooks } from '../story-looks.ts'
import { WAIT } from '../waiting.ts'
import { Workbench } from '../workbench.ts'
import { openSandboxKeys, type SandboxKeys } from './sandbox-keys.ts'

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
    let page: SandboxKeys['page']
    let client: SandboxKeys['client']
    let click: SandboxKeys['click']
    let shows: SandboxKeys['shows']
    let inDialog: SandboxKeys['inDialog']
    let submit: SandboxKeys['submit']
    let open: SandboxKeys['open']
    let lookAt: SandboxKeys['lookAt']

    beforeAll(async () => {
      workbench = await Workbench.open()
      ;({ page, client, click, shows, inDialog, submit, open, lookAt } = await openSandboxKeys(workbench, look))
    }, 180_000)
    afterAll(async () => {
      client?.disconnect()
      await workbench?.close()
    })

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
