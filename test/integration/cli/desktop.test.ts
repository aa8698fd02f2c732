import { spawn } from 'node:child_process'
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { displayObstacle, rootObstacle } from '../../../src-main/cli/desktop.ts'
import { builtSlotscope, isMissing, type Running, slotscope, startSlotscope } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'

const STAND_IN = join(import.meta.dirname, '../../tools/support/electron-stand-in.js')
/** Root may open no window without it, and tests may run as root. */
const FLAGS = ['--', '--no-sandbox']

let folder: string
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-desktop-'))
  copyFileSync(STAND_IN, join(folder, 'electron'))
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Where `slotscope` finds the stand-in instead of Electron, and what that does. */
const env = (standIn: string, more: Record<string, string> = {}): Record<string, string> => ({
  ELECTRON_OVERRIDE_DIST_PATH: folder,
  ELECTRON_STAND_IN: standIn,
  DISPLAY: ':0',
  WAYLAND_DISPLAY: '',
  SLOTSCOPE_HOME: folder,
  ...more,
})

describe('slotscope, if a window can open', () => {
  it('gives Chromium its flags, and Electron no word of ELECTRON_RUN_AS_NODE', async () => {
    const app = startSlotscope([...FLAGS, '--ozone-platform=x11'], { env: env('opens', { ELECTRON_RUN_AS_NODE: '1' }) })
    await until('it opens', () => app.output().includes('a window opens: --no-sandbox --ozone-platform=x11\n'))
    expect(await app.stop()).toBe(0)
    expect(app.output()).toContain('all sandboxes have stopped')
  })

  it.skipIf(isMissing('script', 'Ctrl-C at the desktop app’s launcher'))(
    'lets the app clean up after Ctrl-C',
    async () => {
      // exec: a shell that stayed between would answer Ctrl-C with an exit code of its own.
      const command = `exec ${[process.execPath, builtSlotscope(), ...FLAGS].map((word) => `'${word}'`).join(' ')}`
      const terminal = spawn('script', ['-qec', command, '/dev/null'], { env: { ...process.env, ...env('opens') } })
      let shown = ''
      terminal.stdout.setEncoding('utf8').on('data', (text: string) => (shown += text))
      await until('it opens', () => shown.includes('a window opens'))
      terminal.stdin.write('\x03')
      expect(await new Promise((resolve) => terminal.on('close', resolve))).toBe(0)
      expect(shown).toContain('all sandboxes have stopped')
    },
  )
})

describe('slotscope, if no window can open', () => {
  const serves = async (app: Running, because: string | RegExp): Promise<void> => {
    const said = /No desktop window \((.*)\); the workbench is at (http\S+)/
    await until(`the page is served: ${app.output()}`, () => said.test(app.output()))
    const [, why, url] = said.exec(app.output())!
    expect(why).toMatch(because)
    expect((await fetch(url!)).status).toBe(200)
    expect(await app.stop()).toBe(0)
  }

  it.each([
    [
      'may not isolate',
      /^this system doesn’t let Chromium isolate its processes\. .*chrome-sandbox .*slotscope -- --no-sandbox$/,
    ],
    ['stale X11 display', 'the display :0 doesn’t answer'],
    ['stale Wayland display, hangs', 'the display :0 doesn’t answer'],
    ['missing library', 'this system lacks libnss3.so, which Electron needs'],
    ['unknown failure', /^Electron could not start: .*Operation not permitted/],
  ])('says why and serves the page: %s', async (standIn, because) => {
    await serves(startSlotscope(['--port', '0', ...FLAGS], { env: env(standIn) }), because)
  })

  it('starts and fetches nothing without a display', async () => {
    await serves(startSlotscope(['--port', '0'], { env: env('opens', { DISPLAY: '' }) }), 'there is no display')
  })

  it('refuses a word that is no flag', async () => {
    const { code, stderr } = await slotscope(['--', 'sandbox'], { env: env('opens') })
    expect([code, stderr]).toEqual([2, expect.stringContaining('A flag begins with a hyphen')])
  })
})

describe('what stands in the way of a window', () => {
  it('is a missing display, but only on Linux', () => {
    expect(displayObstacle({}, 'linux')).toContain('no display')
    expect(displayObstacle({ DISPLAY: ':0' }, 'linux')).toBeUndefined()
    expect(displayObstacle({ WAYLAND_DISPLAY: 'wayland-0' }, 'linux')).toBeUndefined()
    expect(displayObstacle({}, 'darwin')).toBeUndefined()
  })

  it('is being root, unless Chromium may go without isolated processes', () => {
    const root = { platform: 'linux', getuid: () => 0 } as const
    expect(rootObstacle([], root)).toContain('for root')
    expect(rootObstacle(['--no-sandbox'], root)).toBeUndefined()
    expect(rootObstacle([], { ...root, getuid: () => 1000 })).toBeUndefined()
    expect(rootObstacle([], { ...root, platform: 'darwin' })).toBeUndefined()
  })
})
