import { readFileSync } from 'node:fs'
import { Redis } from 'ioredis'
import Papa from 'papaparse'
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { seriousFindings } from '../accessible.ts'
import { storyLooks } from '../story-looks.ts'
import { WAIT } from '../waiting.ts'
import { startSandbox, Workbench } from '../workbench.ts'

/** A server's own error is quoted as it is, in any language. */
const SERVERS_REFUSAL = /NOPERM User default has no permissions to run the '[a-z|]+' command/g
const LOOKS = storyLooks('en light 1440')
/** In slot 3300, which the first primary serves. */
const KEY = '{b}<img/src=x/onerror=alert(1)>键مفتاح'
const FORMULA = '=HYPERLINK(A1)<b>'

describe.skipIf(isMissing(CHROMIUM, 'figures in the page')).each(LOOKS)(
  'the figures of each node: $locale, $colorScheme, $width',
  (look) => {
    let workbench: Workbench
    let page: Page
    let ports: number[]
    let nodes: Redis[] = []

    beforeAll(async () => {
      workbench = await Workbench.open()
      page = (await workbench.visit(look)).page
      ports = await startSandbox(page)
      nodes = ports.map((port) => new Redis({ port, host: '127.0.0.1', connectionName: FORMULA, retryStrategy: null }))
      await page.getByTestId('tab-metrics').click()
    }, 120_000)
    afterAll(async () => {
      for (const node of nodes) node.disconnect()
      await workbench?.close()
    })

    const rows = (): Locator => page.getByTestId('figures-table').locator('tbody tr')
    const cell = (row: Locator, column: string): Promise<string> => row.locator(`[data-column=${column}]`).innerText()
    const rowOf = (port: number): Locator => rows().filter({ hasText: `127.0.0.1:${port}` })

    /** Nothing is wider than its place, no text has become markup, axe finds nothing, and a Chinese page has no English sentence. */
    async function lookAt(name: string): Promise<void> {
      await screenshot(page, `figures-${name}-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
      expect(
        await page
          .locator('#view-panel :is(nav, section, figcaption)')
          .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth + 1).length),
      ).toBe(0)
      expect(await page.locator('#view-panel :is(img, b)').count()).toBe(0)
      expect(await seriousFindings(page, '#view-panel')).toEqual([])
      if (look.locale !== 'en-US')
        expect((await page.locator('#view-panel').innerText()).replace(SERVERS_REFUSAL, '')).not.toMatch(
          /\b(the|is|and|of)\b/,
        )
      expect(workbench.problems).toEqual([])
    }

    async function open(name: string): Promise<void> {
      await page.getByTestId(`figures-page-${name}`).click()
      await page.locator(`[data-testid=figures-${name}][aria-busy=false]`).waitFor()
    }

    async function saved(button = 'figures-save'): Promise<string[][]> {
      const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId(button).click()])
      return Papa.parse<string[]>(readFileSync(await download.path(), 'utf8'), { delimiter: ',', skipEmptyLines: true })
        .data
    }

    /** How many points of a chart have the colour of a shard. */
    function paintedCount(chart: string, colorIndex: number): Promise<number> {
      return page
        .getByTestId(`chart-${chart}`)
        .locator('canvas')
        .evaluate((canvas: HTMLCanvasElement, index) => {
          const wanted = getComputedStyle(canvas)
            .getPropertyValue(`--shard-${index}`)
            .match(/\w\w/g)!
            .map((hex) => parseInt(hex, 16))
          const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height)
          return data.filter(
            (_, at) => at % 4 === 0 && wanted.every((part, channel) => Math.abs(data[at + channel]! - part) < 8),
          ).length
        }, colorIndex)
    }

    it('a load shows at its node, in the charts, under the cursor and in the table', { timeout: 120_000 }, async () => {
      await nodes[0]!.set(KEY, 'v')
      await expect
        .poll(async () => {
          await Promise.all(Array.from({ length: 200 }, (_, at) => nodes[0]!.get(at % 2 === 0 ? KEY : '{b}missing')))
          return (
            Number(await page.getByTestId('figures-slider').getAttribute('max')) >= 2 &&
            cell(rowOf(ports[0]!), 'hitShare')
          )
        }, WAIT)
        .toMatch(/^(49|50|51)%$/)
      await page.getByTestId('figures-pause').click()
      expect([await rows().count(), await cell(rowOf(ports[1]!), 'hitShare')]).toEqual([
        6,
        expect.stringContaining('–'),
      ])
      expect(await page.getByTestId('chart-ops').getByTestId('chart-worst').getAttribute('title')).toContain(
        `:${ports[0]}`,
      )
      await expect.poll(() => paintedCount('ops', 0), WAIT).toBeGreaterThan(3)

      await page.getByTestId('chart-ops').getByTestId('chart-area').hover()
      expect([
        await page.getByTestId('chart-cursor').count(),
        (await page.getByTestId('chart-read-out').innerText()).match(/127\.0\.0\.1/g)?.length,
      ]).toEqual([10, 6])
      await lookAt('charts')
      await page.getByTestId('figures-slider').hover()
      const newest = await page.getByTestId('figures-moment').innerText()
      await page.getByTestId('figures-slider').press('ArrowLeft')
      expect(await page.getByTestId('figures-moment').innerText()).not.toBe(newest)
      await page.getByTestId('figures-now').click()
      expect(await page.getByTestId('figures-moment').innerText()).toBe(newest)

      const roundCount = Number(await page.getByTestId('figures-slider').getAttribute('max')) + 1
      expect([(await saved()).length, (await saved('figures-save-history')).length]).toEqual([7, 6 * roundCount + 1])
      await page.getByTestId('figures-role-primary').click()
      await rowOf(ports[0]!).getByRole('checkbox').uncheck()
      await expect.poll(async () => [await rows().count(), await paintedCount('ops', 0)], WAIT).toEqual([3, 0])
      await rowOf(ports[0]!).getByRole('checkbox').check()
      await page.getByTestId('figures-role-all').click()
      await page.getByTestId('figures-pause').click()
    })

    it('INFO is searched, a slow log is reset and a client is killed', { timeout: 120_000 }, async () => {
      await open('info')
      await page.getByTestId('figures-filter').fill('tcp_port')
      await expect
        .poll(() => rows().locator('[data-column=value]').allInnerTexts(), WAIT)
        .toEqual(expect.arrayContaining(ports.map(String)))
      await lookAt('info')
      await page.getByTestId('figures-filter').fill(`tcp_port:${ports[0]}`)
      await expect.poll(() => rows().locator('[data-column=value]').allInnerTexts(), WAIT).toEqual([String(ports[0])])

      for (const node of nodes.slice(0, 2)) {
        await node.config('SET', 'slowlog-log-slower-than', '0')
        await node.config('SET', 'slowlog-log-slower-than', '10000000')
      }
      await open('slow')
      await page.getByTestId('figures-node').selectOption(`127.0.0.1:${ports[0]}`)
      await page.getByTestId('figures-reset').click()
      await lookAt('reset')
      await page.getByTestId('confirm-confirm').click()
      await expect.poll(() => nodes[0].slowlog('LEN'), WAIT).toBe(0)
      expect(await nodes[1].slowlog('LEN')).toBeGreaterThan(0)
      for (const node of nodes.slice(0, 2)) await node.config('SET', 'slowlog-log-slower-than', '10000')
      await nodes[1].slowlog('RESET')

      const victim = new Redis({ port: ports[2], connectionName: 'victim', retryStrategy: null })
      await victim.ping()
      await open('clients')
      await page.getByTestId('figures-filter').fill('victim')
      await page.getByTestId('figures-kill').click()
      await lookAt('kill')
      await page.getByTestId('confirm-confirm').click()
      await expect.poll(() => victim.status, WAIT).toBe('end')
      await expect.poll(() => rows().count(), WAIT).toBe(0)
      expect(await nodes[2].ping()).toBe('PONG')
    })

    it(
      'hostile names stay text in the slow log, among the clients and in their files',
      { timeout: 120_000 },
      async () => {
        await nodes[0]!.config('SET', 'slowlog-log-slower-than', '0')
        await nodes[0]!.set(KEY, Buffer.from([0xff, 0, 10]))
        await nodes[0]!.mset(Array.from({ length: 12 }, (_, at) => [`{b}basket:${at}`, 'apples, pears']).flat())
        await nodes[0]!.config('SET', 'slowlog-log-slower-than', '-1')
        await open('slow')
        await lookAt('slow')
        await page.getByTestId('figures-filter').fill('onerror')
        expect([await cell(rows().first(), 'command'), await cell(rows().first(), 'node')]).toEqual([
          `set ${KEY} "\\xff\\x00\\n"`,
          expect.stringContaining(`:${ports[0]}`),
        ])
        expect((await saved())[1]).toEqual(
          expect.arrayContaining([`"127.0.0.1:${ports[0]}"`, `set ${KEY} "\\xff\\x00\\n"`, `"${FORMULA}"`]),
        )

        await open('clients')
        await lookAt('clients')
        await page.getByTestId('figures-filter').fill('hyperlink')
        expect(await rows().locator('[data-column=name]').allInnerTexts()).toEqual(
          Array(6).fill(expect.stringContaining(FORMULA)),
        )
        await page.getByTestId('figures-node').selectOption(`127.0.0.1:${ports[4]}`)
        expect((await saved()).slice(1).map((row) => [row[0], row[4]])).toEqual([
          [`"127.0.0.1:${ports[4]}"`, `"${FORMULA}"`],
        ])
      },
    )

    it('latency events, commands and big commands say what the nodes can tell', { timeout: 120_000 }, async () => {
      await nodes[1]!.config('SET', 'latency-monitor-threshold', '5')
      await nodes[1]!.eval('local sum = 0 for count = 1, 3000000 do sum = sum + count end', 0)
      await open('latency')
      expect(await cell(rows().first(), 'node')).toContain(`:${ports[1]}`)
      expect(await page.getByTestId('figures-remark').first().innerText()).toContain(
        ':all CONFIG SET latency-monitor-threshold 100',
      )
      await lookAt('latency')
      await open('commands')
      await page.getByTestId('figures-sort-calls').click()
      expect([await cell(rows().first(), 'command'), await cell(rows().first(), 'node')]).toEqual([
        'get',
        expect.stringContaining(`:${ports[0]}`),
      ])
      await lookAt('commands')
      await open('big')
      expect(await page.getByTestId('figures-remark').innerText()).toContain('Valkey')
      await lookAt('big')
    })

    it('the hit rate says that it has Slotscope’s own lookups', { timeout: 120_000 }, async () => {
      await page.getByTestId('figures-page-charts').click()
      await expect
        .poll(async () => (await nodes[0]!.exists('{b}absent'), page.getByTestId('chart-hits').innerText()), WAIT)
        .toContain('Slotscope')
      expect(await page.getByTestId('chart-own-hits').allInnerTexts()).toEqual([expect.stringContaining('Slotscope')])
      await lookAt('own-hits')
    })

    it('differences name only what was compared', { timeout: 120_000 }, async () => {
      const allow = (rule: string): Promise<unknown> =>
        Promise.all(nodes.map((node) => node.acl('SETUSER', 'default', rule)))
      await allow('-config')
      await open('differences')
      const [summary, all] = [
        await page
          .getByTestId('figures-differences')
          .locator('p', { hasText: /(things were c|^C)ompared|已比较/ })
          .innerText(),
        await page.getByTestId('figures-differences').innerText(),
      ]
      await lookAt('not-compared')
      await allow('+@all')
      await page.getByTestId('figures-page-charts').click()
      expect(summary).toMatch(
        /^Compared: version, ACL users, function libraries, modules\. Not compared.*: settings\.$|^已比较：版本、ACL 用户、函数库、模块。 未比较.*：配置项。$/,
      )
      expect(all).not.toMatch(/Nothing differs|没有差异|没有其他差异/)
    })

    it(
      'differences show without their secrets, and a node that is down is named everywhere',
      { timeout: 120_000 },
      async () => {
        for (const [at, node] of nodes.entries()) await node.acl('SETUSER', FORMULA, 'on', `>sesame${at % 2}`, '+get')
        await nodes[2]!.config('SET', 'masterauth', 'sesame')
        await open('slow')
        await page.getByTestId('figures-node').selectOption(`127.0.0.1:${ports[5]}`)
        await expect(nodes[5]!.shutdown('NOSAVE')).rejects.toThrow('closed')
        await page.getByTestId('figures-refresh').click()
        await page.getByTestId('figures-silence').waitFor(WAIT)
        expect(await page.getByTestId('figures-node').inputValue()).toBe(`127.0.0.1:${ports[5]}`)
        await open('differences')
        expect(await page.getByTestId('figures-silence').innerText()).toContain(`:${ports[5]}`)
        const names = async (): Promise<Set<string>> =>
          new Set(await rows().locator('[data-column=name] bdi').allTextContents())
        expect(await names()).toEqual(
          new Set(['latency-monitor-threshold', 'masterauth', 'slowlog-log-slower-than', FORMULA]),
        )
        await lookAt('differences')
        await page.getByTestId('figures-expected').check()
        expect(await names()).toContain('port')
        const file = await saved()
        expect(file.at(-1)![3]).toBe(`"127.0.0.1:${ports[5]}"`)
        expect(`${file.join()} ${await page.content()}`).not.toMatch(/sesame|[0-9a-f]{64}/)

        await page.getByTestId('figures-page-charts').click()
        await expect
          .poll(() => page.getByTestId('figures-silence').allInnerTexts(), WAIT)
          .toEqual([expect.stringContaining(`:${ports[5]}`)])
        expect(await cell(rowOf(ports[5]!), 'opsPerS')).toContain('–')
        await lookAt('gap')
      },
    )
  },
)
