import { mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { Cluster, Redis } from 'ioredis'
import type { Page } from 'playwright-core'
import type { SandboxInfo } from '../../../src-main/contract/model.ts'
import { launchChromium, openPage, screenshot, terminalText } from '../support/browser.ts'
import { builtSlotscope, start } from '../support/program.ts'
import { KIND_NAMES, serverProgram } from '../support/server-kinds.ts'
import { until } from '../support/until.ts'
import { BrowsingUser } from './keys/browsing-user.ts'
import { KEY_COUNT, LARGE_KEY, writeMillionKeys } from './keys/million-keys.ts'
import { type LongestTasks, type OfBoth, VitalSigns } from './keys/vital-signs.ts'
import { watchLongTasks } from './long-tasks.ts'
import { keepTable } from './results.ts'
import { InspectedThreads } from './soak/inspected-threads.ts'
import { openJsonSocket } from './soak/json-socket.ts'

const ENGINES = { slotscope: 'embedded', 'redis-8': 'redis-server', 'valkey-9': 'valkey-server' } as const
type Kind = keyof typeof ENGINES
const MAX_TASK_MS = 100
const MAX_GROWTH_BYTES = 5 * 2 ** 20
const MAX_SHARE = 0.1
const JSON_KEY = 'report:json'

interface Measured {
  readonly scanS: number
  readonly shownShare: number
  readonly serverShare: number
  readonly searchCount: number
  readonly tasksMs: LongestTasks
  readonly heapsBytes: readonly OfBoth[]
  readonly largeMs: number
  readonly largeTasksMs: OfBoth
  readonly editorTasksMs: OfBoth
}

/** A million keys in the built app and Chromium, on one kind of server after the other. */
export async function keys([minutesText = '10', ...named]: readonly string[]): Promise<void> {
  const kinds = (named.length > 0 ? named : Object.keys(ENGINES)) as Kind[]
  const all: Measured[] = []
  for (const kind of kinds) all.push(await measureOn(kind, Number(minutesText)))
  const row = (what: string, cell: (measured: Measured) => string): string[] => [what, ...all.map(cell)]
  const tasks = ({ page, app }: OfBoth): string => `${page === 0 ? '< 50' : page.toFixed(0)} ms; ${app.toFixed(0)} ms`
  const heap =
    (side: keyof OfBoth) =>
    ({ heapsBytes }: Measured): string =>
      `${[heapsBytes[0]!, heapsBytes.at(-1)!].map((each) => (each[side] / 2 ** 20).toFixed(1)).join(' → ')} MB`
  keepTable(
    'keys',
    `a million keys on three primaries, ${minutesText} minutes of scrolling and searching in Chromium at normal scan speed`,
    [
      ['what', ...kinds.map((kind) => KIND_NAMES[kind])],
      row('all keys are in the list after', ({ scanS }) => `${scanS.toFixed(1)} s`),
      row(
        "that scan's share of the busiest node's time, by its commandstats",
        ({ serverShare }) => `${(100 * serverShare).toFixed(1)} %`,
      ),
      row('the highest share that the page showed', ({ shownShare }) => `${(100 * shownShare).toFixed(1)} %`),
      row('searches, each with the right count', ({ searchCount }) => String(searchCount)),
      row('longest task: page; app', ({ tasksMs }) => tasks(tasksMs)),
      row("the app's longest in processor time", ({ tasksMs }) => `${tasksMs.appWorking.toFixed(0)} ms`),
      row("the page's heap with all keys listed, after the first and the last round", heap('page')),
      row("the app's heap, likewise", heap('app')),
      row('a value of 100 MB shows its first part after', ({ largeMs }) => `${largeMs.toFixed(0)} ms`),
      row('longest task meanwhile: page; app', ({ largeTasksMs }) => tasks(largeTasksMs)),
      row('longest task while 8 MB of JSON open in the editor: page; app', ({ editorTasksMs }) => tasks(editorTasksMs)),
    ],
  )
  if (!all.every(isWithinLimits))
    throw new Error(`A task took over ${MAX_TASK_MS} ms, a heap grew by over 5 MB, or a scan took more than its share.`)
}

function isWithinLimits({ tasksMs, largeTasksMs, editorTasksMs, heapsBytes, serverShare }: Measured): boolean {
  const isCalm = (side: keyof OfBoth): boolean =>
    Math.max(tasksMs[side], largeTasksMs[side], editorTasksMs[side]) <= MAX_TASK_MS &&
    heapsBytes.at(-1)![side] - heapsBytes[0]![side] <= MAX_GROWTH_BYTES
  return isCalm('page') && isCalm('app') && serverShare <= MAX_SHARE
}

async function measureOn(kind: Kind, minutes: number): Promise<Measured> {
  const home = mkdtempSync(join(tmpdir(), 'slotscope-keys-'))
  if (kind !== 'slotscope') symlinkSync(serverProgram(kind), join(home, ENGINES[kind]))
  const app = start(process.execPath, ['--inspect=127.0.0.1:0', builtSlotscope(), 'web', '--port', '0', '--json'], {
    env: { SLOTSCOPE_HOME: home, PATH: home + delimiter + process.env.PATH },
    // Linux shares processor time by session. The app must not share its part with the script that drives the browser.
    isDetached: true,
  })
  const browser = await launchChromium()
  try {
    const url = new URL(await until('the app listens', () => /"url":"(.*?)"/.exec(app.output())?.[1]))
    const { nodes } = await sandboxIn(url, kind)
    await writeMillionKeys(nodes[0]!)
    const page = await (
      await openPage(browser, { width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })
    ).newPage()
    await watchLongTasks(page)
    await page.goto(url.href)
    await until('the terminal has its prompt', async () => (await terminalText(page)).includes('>'))
    const threads = await InspectedThreads.attach(/ws:\/\/\S+/.exec(app.output())![0])
    return await browse(page, await VitalSigns.watch(page, threads), nodes, minutes).finally(() => threads.close())
  } finally {
    await browser.close()
    await app.stop()
    rmSync(home, { recursive: true, force: true })
  }
}

async function sandboxIn(url: URL, kind: Kind): Promise<SandboxInfo> {
  const bridge = await openJsonSocket(`ws://${url.host}/bridge?${url.hash.slice(1)}`, { Origin: url.origin })
  const result = (await bridge.requests.ask({ call: 'sandbox.up', arg: { engine: ENGINES[kind], replicas: 0 } }))[
    'result'
  ] as { ok: boolean; value: SandboxInfo; message: string }
  bridge.close()
  if (!result.ok) throw new Error(result.message)
  return result.value
}

async function browse(page: Page, signs: VitalSigns, nodes: SandboxInfo['nodes'], minutes: number): Promise<Measured> {
  const user = new BrowsingUser(page)
  const endMs = performance.now() + minutes * 60_000
  await page.getByTestId('tab-keys').click()
  const [busyBeforeMs, startMs] = [await scanTimesMs(nodes), performance.now()]
  await user.search('', KEY_COUNT)
  const scanMs = performance.now() - startMs
  const serverShare = Math.max(...(await scanTimesMs(nodes)).map((busyMs, at) => busyMs - busyBeforeMs[at]!)) / scanMs

  const [tasks, heapsBytes]: [LongestTasks[], OfBoth[]] = [[], []]
  do {
    await user.round()
    tasks.push(await signs.longestTasksMs())
    heapsBytes.push(await signs.heapsBytes())
    process.stderr.write(
      `round ${tasks.length}: longest tasks in ms ${JSON.stringify(tasks.at(-1))}, heaps in bytes ${JSON.stringify(heapsBytes.at(-1))}\n`,
    )
  } while (performance.now() < endMs)
  await screenshot(page, 'million-keys')

  await signs.longestTasksMs()
  const largeMs = await openLargeValue(page)
  const longest = (side: keyof LongestTasks): number => Math.max(...tasks.map((each) => each[side]))
  const tasksMs = { page: longest('page'), app: longest('app'), appWorking: longest('appWorking') }
  const largeTasksMs = await signs.longestTasksMs()
  await screenshot(page, 'large-value')
  await writeLargestJson(nodes[0]!)
  await signs.longestTasksMs()
  await editLargestJson(page)
  const editorTasksMs = await signs.longestTasksMs()
  return {
    scanS: scanMs / 1000,
    shownShare: user.mostShownShare,
    serverShare,
    searchCount: user.searchCount,
    tasksMs,
    heapsBytes,
    largeMs,
    largeTasksMs,
    editorTasksMs,
  }
}

async function openLargeValue(page: Page): Promise<number> {
  await page.getByTestId('keys-pattern').fill(LARGE_KEY)
  const startMs = performance.now()
  await page.keyboard.press('Enter')
  await page.waitForFunction(() => document.querySelector('#view-panel')!.textContent.includes('a line of the report'))
  const shownMs = performance.now() - startMs
  await page.waitForTimeout(3000)
  const shownLength = await page.evaluate(() => document.querySelector('#view-panel')!.textContent.length)
  if (shownLength > 2 ** 20) throw new Error(`The page holds ${shownLength} characters.`)
  return shownMs
}

async function writeLargestJson({ host, port }: SandboxInfo['nodes'][number]): Promise<void> {
  const rows = Array.from({ length: 165_000 }, (_, id) => ({ id, name: `第 ${id} 个，共 700 个` }))
  const cluster = new Cluster([{ host, port }], { slotsRefreshTimeout: 20_000 })
  await cluster.set(JSON_KEY, JSON.stringify(rows)).finally(() => cluster.disconnect())
}

async function editLargestJson(page: Page): Promise<void> {
  await page.getByTestId('keys-pattern').fill(JSON_KEY)
  await page.keyboard.press('Enter')
  await page.getByTestId('value-name').getByText(JSON_KEY).waitFor()
  await page.getByTestId('value-edit').click()
  await page.getByTestId('value-draft').press('Space')
  await page.waitForTimeout(3000)
}

/** The time that each node has spent in SCAN, by its own count. */
function scanTimesMs(nodes: SandboxInfo['nodes']): Promise<number[]> {
  return Promise.all(
    nodes.map(async ({ host, port }) => {
      const redis = new Redis({ host, port })
      const stats = await redis.info('commandstats').finally(() => redis.disconnect())
      return Number(/^cmdstat_scan:calls=\d+,usec=(\d+)/m.exec(stats)?.[1] ?? 0) / 1000
    }),
  )
}
