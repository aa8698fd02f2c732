import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Browser } from 'playwright-core'
import { launchChromium } from '../support/browser.ts'
import { environmentWith } from '../support/other-nodes.ts'
import { median } from './redis-benchmark.ts'
import { keepTable } from './results.ts'

const STARTS = 7

/** From `npx slotscope` to a page that can be used, with the package installed from its tarball. */
export async function launch(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-bench-'))
  const browser = await launchChromium()
  try {
    install(folder)
    const starts: [number, number][] = []
    for (let run = 0; run < STARTS; run++) starts.push(await timeStart(browser, folder))
    keepTable('launch', `\`npx slotscope\`, installed, with a Chromium that runs already; medians of ${STARTS}`, [
      ['ms to the address', 'ms to the button Start a cluster'],
      [0, 1].map((at) => median(starts.map((times) => times[at]!)).toFixed(0)),
    ])
  } finally {
    await browser.close()
    rmSync(folder, { recursive: true, force: true })
  }
}

function install(folder: string): void {
  execFileSync('npm', ['pack', '--ignore-scripts', '--pack-destination', folder], { stdio: 'ignore' })
  const tarball = join(folder, readdirSync(folder)[0]!)
  writeFileSync(join(folder, 'package.json'), '{}')
  execFileSync('npm', ['install', '--no-audit', '--no-fund', tarball], {
    cwd: folder,
    env: environmentWith(dirname(process.execPath)),
    stdio: 'ignore',
  })
}

async function timeStart(browser: Browser, folder: string): Promise<[toldMs: number, usableMs: number]> {
  const env = {
    ...environmentWith(dirname(process.execPath)),
    SLOTSCOPE_HOME: join(folder, 'home'),
    DISPLAY: '',
    WAYLAND_DISPLAY: '',
  }
  const page = await browser.newPage()
  const startedAt = performance.now()
  const app = spawn('npx', ['slotscope', '--port', '0', '--json'], {
    cwd: folder,
    env,
    stdio: ['ignore', 'pipe', 'ignore'],
    detached: true,
  })
  try {
    const [line] = (await once(createInterface(app.stdout), 'line', { signal: AbortSignal.timeout(60_000) })) as [
      string,
    ]
    const toldMs = performance.now() - startedAt
    await page.goto((JSON.parse(line) as { url: string }).url, { waitUntil: 'commit' })
    await page.getByRole('button', { name: 'Start a cluster' }).first().waitFor()
    return [toldMs, performance.now() - startedAt]
  } finally {
    // npx doesn't pass signals on, so its whole group gets one.
    process.kill(-app.pid!, 'SIGINT')
    await Promise.all([once(app, 'close'), page.close()])
  }
}
