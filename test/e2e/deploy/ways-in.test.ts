import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Cluster, Redis } from 'ioredis'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { SAVED_FORMS } from '../../tools/support/saved-forms.ts'
import { seriousFindings } from '../accessible.ts'
import { storyLooks } from '../story-looks.ts'
import { WAIT } from '../waiting.ts'
import { connectTo, startSandbox, Workbench } from '../workbench.ts'
import { showView } from '../../tools/support/views.ts'

const LOOKS = storyLooks('zh dark 1024')
const HOSTILE_KEY = '<img src=x onerror=alert(1)>键'

describe.skipIf(isMissing(CHROMIUM, 'the partitioning lab, the proxy and the export in the page')).each(LOOKS)(
  'the ways into a cluster: $locale, $colorScheme, $width',
  (look) => {
    let folder: string
    const isEnglish = look.locale === 'en-US'
    let workbench: Workbench
    let page: Page
    let ports: number[]

    beforeAll(async () => {
      folder = mkdtempSync(join(tmpdir(), 'slotscope-ways-'))
      workbench = await Workbench.open()
      page = (await workbench.visit(look)).page
      ports = await startSandbox(page)
    }, 120_000)
    afterAll(async () => {
      await workbench?.close()
      rmSync(folder, { recursive: true })
    })

    const textOf = (testId: string, within?: string): Promise<string> =>
      (within === undefined ? page : page.getByTestId(within)).getByTestId(testId).innerText()
    const findings = (): Promise<(string | undefined)[]> =>
      page.getByTestId('finding').evaluateAll((all) => all.map((each) => each.dataset['code']))

    /** Nothing is wider than its place, axe finds nothing, and a Chinese page has no English sentence. */
    async function lookAt(name: string): Promise<void> {
      await screenshot(page, `ways-${name}-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
      expect(
        await page
          .locator('main header, #view-panel .scroll')
          .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth + 1).length),
      ).toBe(0)
      expect(await seriousFindings(page, '#view-panel')).toEqual([])
      if (!isEnglish) expect(await page.locator('#view-panel').innerText()).not.toMatch(/\b(the|is|and|of)\b/)
      expect(workbench.problems).toEqual([])
    }

    it('an application is recorded, and another reaches the cluster as one server', { timeout: 180_000 }, async () => {
      const port = await freePortRow(8)
      await showView(page, 'proxy')
      await page.getByTestId('proxy-port').fill(String(port))
      await lookAt('proxy-form')
      await page.getByTestId('proxy-start').click()
      await expect.poll(() => textOf('proxy-address'), WAIT).toBe(`127.0.0.1:${port}`)

      const application = new Cluster([{ host: '127.0.0.1', port }], { slotsRefreshTimeout: 20_000 }).on(
        'error',
        () => undefined,
      ) // It loses the proxy when that stops.
      onTestFinished(() => application.disconnect())
      for (let count = 0; count < 200; count++)
        await Promise.all([application.set(`user:${count}`, count), application.incr(HOSTILE_KEY)])
      await expect(application.del('a', 'b')).rejects.toThrow('CROSSSLOT')
      await expect.poll(() => textOf('proxy-crossSlot'), WAIT).toBe('1')
      expect(await findings()).toEqual(['crossslot', 'hot-slot'])
      expect(await page.locator('[data-code=crossslot]').innerText()).toMatch(/^ioredis.*[^]*del a b[^]*keys\.map/)
      expect(await page.locator('[data-code=hot-slot]').innerText()).toContain(HOSTILE_KEY)
      await page.getByTestId('proxy-traces').click()
      await page.locator('#dock-panel').getByText('del a b').first().waitFor()
      await lookAt('proxy-report')

      await page.getByTestId('proxy-stop').click()
      await page
        .getByTestId('confirm')
        .getByRole('button', { name: isEnglish ? 'Stop the proxy' : '停止代理' })
        .click()
      await page.getByTestId('proxy-mode-single').check()
      application.disconnect()
      expect(await textOf('proxy-crossSlot')).toBe('1')
      await page.getByTestId('proxy-start').click()
      await page.getByTestId('proxy-address').waitFor()
      const plain = new Redis({ port })
      onTestFinished(() => plain.disconnect())
      expect([await plain.mget('user:1', 'user:2', 'user:3'), await plain.dbsize()]).toEqual([['1', '2', '3'], 201])
    })

    it(
      'a fourth node moves three quarters of the keys under modulo, and a quarter under slots',
      { timeout: 120_000 },
      async () => {
        await showView(page, 'lookup')
        await page.getByTestId('lab-page-schemes').click()
        await page.getByTestId('schemes-add').click()
        await expect.poll(() => textOf('moved', 'scheme-modulo'), WAIT).toMatch(/^7[456]%$/)
        expect([await textOf('moved', 'scheme-slots'), await textOf('missed', 'scheme-slots')]).toEqual([
          expect.stringMatching(/^2[456]%$/),
          '0%',
        ])
        await lookAt('schemes')
        await page.getByTestId('schemes-weight-A').selectOption('2')
        await expect.poll(() => textOf('schemes-status'), WAIT).toContain('15%')
        await page.getByTestId('schemes-remove-B').click()
        await expect.poll(() => textOf('schemes-status'), WAIT).toContain('20%')
        await page.getByTestId('schemes-undo').click()
        await page.getByTestId('schemes-virtual').fill('1')
        await expect
          .poll(
            async () =>
              (await textOf('imbalance', 'scheme-virtual-ring')) === (await textOf('imbalance', 'scheme-ring')),
            WAIT,
          )
          .toBe(true)

        for (const [at, { save }] of SAVED_FORMS.entries()) {
          await page.getByTestId('schemes-file').setInputFiles({
            name: `keys-${at}.csv`,
            mimeType: 'text/csv',
            buffer: save('Keys of the shop\n\nKey;Type\n用户:1;hash\n用户:2;hash\ncart:1;list\n'),
          })
          await expect.poll(() => textOf('schemes-keys'), WAIT).toMatch(new RegExp(`\\b3 .*keys-${at}`))
          await page.getByTestId('scheme-slots').getByText('用户:1').waitFor()
        }
        await page.getByTestId('schemes-scan').click()
        await expect.poll(() => textOf('schemes-keys'), WAIT).toContain('201')
        await lookAt('schemes-scanned')
      },
    )

    it(
      'the sandbox is exported, and the review finds a mistake that was made in the files',
      { timeout: 120_000 },
      async () => {
        const preview = (): Promise<string> => page.getByTestId('deploy-preview').inputValue()
        await showView(page, 'deploy')
        await expect.poll(preview, WAIT).toContain('node-7005:')
        expect(await page.locator('[data-code=export-warnings]').innerText()).toContain(
          isEnglish ? 'All nodes are on one machine' : '所有节点都在一台机器上',
        )
        await lookAt('export')
        await page.getByTestId('deploy-folder').fill(join(folder, 'shop'))
        await page.getByTestId('deploy-save').click()
        await page.locator('[data-code=saved]').waitFor()
        const saved = readFileSync(join(folder, 'shop/compose.yaml'), 'utf8')
        expect(saved).toBe(await preview())
        await page.getByTestId('deploy-save').click()
        await expect.poll(() => textOf('deploy-failure'), WAIT).toContain(isEnglish ? 'exists already' : '已存在')

        await page.getByTestId('deploy-format-kubernetes').click()
        await page.getByTestId('deploy-source').selectOption({ index: 1 })
        await page.getByTestId('deploy-primaries').fill('5')
        await expect.poll(preview, WAIT).toContain('name: redis-cluster-shard-4')
        await page.getByTestId('deploy-more').click()
        await page.getByTestId('deploy-memory').fill('4Gi')
        await page.getByTestId('deploy-withoutPersistence').check()
        await expect.poll(preview, WAIT).toMatch(/appendonly no[^]*memory: 4Gi/)
        expect(await page.locator('[data-code=export-warnings]').innerText()).toContain(
          isEnglish ? 'Nothing is kept on disk' : '磁盘上不保存任何键',
        )
        await lookAt('export-planned')

        writeFileSync(
          join(folder, 'shop/compose.yaml'),
          saved.replace(/.*:17001:17001\n/, '').replace('172.30.0.12', '172.30.0.11'),
        )
        mkdirSync(join(folder, 'shop/data'))
        writeFileSync(join(folder, 'shop/data/dump.rdb'), Buffer.alloc(5_000_000))
        await page.getByTestId('deploy-page-review').click()
        await page.getByTestId('review-folder').setInputFiles(join(folder, 'shop'))
        await expect.poll(findings, WAIT).toEqual(['bus-not-published', 'same-address', 'edited-export'])
        await lookAt('review')
        await page.getByTestId('review-example').click()
        await expect.poll(findings, WAIT).toEqual(['bus-not-published', 'inside-address', 'open-to-all', 'not-created'])
        await lookAt('review-example')
      },
    )

    it('the tabs leave room for the marks of production and read-only', { timeout: 60_000 }, async () => {
      await connectTo(page, ports[1]!, 'shop')
      if ((await page.getByTestId('read-only-switch').getAttribute('aria-pressed')) === 'false')
        await page.getByTestId('read-only-switch').click()
      await expect.poll(() => page.getByTestId('read-only-switch').getAttribute('aria-pressed'), WAIT).toBe('true')
      const [badge, tab] = [
        await page.getByTestId('environment-badge').boundingBox(),
        await page.getByTestId('tab-learn').boundingBox(),
      ]
      await screenshot(page, `ways-production-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
      expect(badge!.x).toBeGreaterThan(tab!.x + tab!.width)
    })
  },
)
