import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { type Browser, type BrowserContext, chromium, type Page } from 'playwright-core'
import { onPath } from './program.ts'
import { withoutTimesTaken } from './time-taken.ts'

/** A headless shell comes first: it has no browser window's processes, and takes a fifth less CPU time. */
const PROGRAM_NAMES = [
  'chromium-headless-shell',
  'chrome-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'chrome',
]

/** Where installers put a browser without putting it on PATH. */
function usualPlaces(): string[] {
  const under = (roots: readonly (string | undefined)[], paths: readonly string[]): string[] =>
    paths.flatMap((path) => roots.filter((root) => root !== undefined).map((root) => join(root, path)))
  const { HOME, LOCALAPPDATA, PROGRAMFILES, 'PROGRAMFILES(X86)': PROGRAMFILES_X86 } = process.env
  if (process.platform === 'darwin')
    return under(
      ['/', HOME],
      ['Chromium', 'Google Chrome'].map((name) => `Applications/${name}.app/Contents/MacOS/${name}`),
    )
  if (process.platform === 'win32')
    return under(
      [PROGRAMFILES, PROGRAMFILES_X86, LOCALAPPDATA],
      ['Chromium/Application/chrome.exe', 'Google/Chrome/Application/chrome.exe'],
    )
  return under(['/usr/bin', '/usr/local/bin', '/snap/bin', '/opt/google/chrome'], PROGRAM_NAMES)
}

function installedBrowser(): string | undefined {
  const suffix = process.platform === 'win32' ? '.exe' : ''
  const candidates = [...PROGRAM_NAMES.map((name) => onPath(name + suffix)), ...usualPlaces()]
  return candidates.find((path) => path !== undefined && existsSync(path))
}

/** The browser's path. Where there is none, the name that `isMissing` reports. */
export const CHROMIUM = process.env['SLOTSCOPE_CHROMIUM'] || (installedBrowser() ?? 'chromium')

/** Without a display and without talking to anybody. */
export const CHROMIUM_FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
]

export function launchChromium(): Promise<Browser> {
  return chromium.launch({ executablePath: CHROMIUM, args: CHROMIUM_FLAGS })
}

export interface Look {
  readonly width: number
  readonly height: number
  readonly colorScheme: 'light' | 'dark'
  readonly locale: 'en-US' | 'zh-CN'
}

export function openPage(browser: Browser, look: Look): Promise<BrowserContext> {
  return browser.newContext({
    viewport: { width: look.width, height: look.height },
    colorScheme: look.colorScheme,
    locale: look.locale,
  })
}

/** Chromium aborts its requests when an address of the machine changes, and other tests add and remove network interfaces. */
export async function fetchThroughNode(context: BrowserContext): Promise<BrowserContext> {
  // A page that was fetched for it does not count as local, and needs this for its WebSocket.
  await context.grantPermissions(['local-network-access'])
  await context.route('http://127.0.0.1:*/**', (route) =>
    route
      .fetch({ maxRetries: 1 })
      .then((response) => route.fulfill({ response }))
      .catch(() => route.abort()),
  )
  return context
}

/** The folder for pictures that people want to look at. Without it, none are taken. */
export const PICTURES = process.env['SLOTSCOPE_PICTURES']

/** Leaves a picture in the folder that SLOTSCOPE_PICTURES names, if it is set. */
export async function screenshot(page: Page, name: string): Promise<void> {
  if (PICTURES !== undefined) await page.screenshot({ path: join(PICTURES, `${name}.png`) })
}

/** The text a terminal shows, without trailing blanks, empty rows at the end, and times taken. */
export async function terminalText(page: Page): Promise<string> {
  const rows = await page.locator('[data-testid=terminal]:visible .xterm-rows > div').allInnerTexts()
  return withoutTimesTaken(rows.map((row) => row.replaceAll('\u00a0', ' ').trimEnd()).join('\n')).trimEnd()
}
