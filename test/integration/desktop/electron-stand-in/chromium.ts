import { join } from 'node:path'
import { chromium, type BrowserContext, type Frame, type Page, type Route } from 'playwright-core'
import { CHROMIUM, CHROMIUM_FLAGS } from '../../../tools/support/browser.ts'
import { addressInApp } from './addresses.ts'
import { app } from './app.ts'
import { protocol } from './session.ts'

/** What a tab tells the window it stands in for. */
export interface TabOwner {
  receive(frame: Frame, kind: string, channel: string, args: unknown[]): unknown
  /** @returns false when the app lets the page not go there */
  mayNavigate(url: string): boolean
}

const owners = new Map<Page, TabOwner>()
let opened: Promise<BrowserContext> | undefined

/** Starts the browser, with a profile in the app's user data. */
export async function startChromium(): Promise<BrowserContext> {
  return (opened ??= open())
}

export async function openTab(owner: TabOwner): Promise<Page> {
  const page = await (await startChromium()).newPage()
  owners.set(page, owner)
  page.once('close', () => owners.delete(page))
  return page
}

async function open(): Promise<BrowserContext> {
  const context = await chromium.launchPersistentContext(join(app.getPath('userData'), 'chromium'), {
    executablePath: CHROMIUM,
    args: [...CHROMIUM_FLAGS, `--remote-debugging-port=${process.env['STAND_IN_DEBUGGING_PORT'] ?? '0'}`],
    locale: process.env['STAND_IN_LANGUAGE'] ?? 'en-US',
    permissions: ['clipboard-read', 'clipboard-write'],
    viewport: null,
    reducedMotion: 'reduce',
    // Playwright would end the browser, and leave the app without a word, at the signals that the app has to handle.
    handleSIGINT: false,
    handleSIGTERM: false,
    handleSIGHUP: false,
  })
  await context.exposeBinding('standInWire', ({ page, frame }, kind: string, channel: string, args: unknown[]) =>
    owners.get(page)?.receive(frame, kind, channel, args),
  )
  await context.route('**/*', answer)
  return context
}

/** Everything that a page loads comes from the app's protocol handler. Nothing goes to the network: a page that may leave finds an empty one. */
async function answer(route: Route): Promise<void> {
  const request = route.request()
  const url = addressInApp(request.url())
  const handler = protocol.handlerOf(new URL(url).protocol.slice(0, -1))
  const isLeaving = request.isNavigationRequest() && request.frame().parentFrame() === null
  if (isLeaving && owners.get(request.frame().page())?.mayNavigate(url) === false) return route.abort('aborted')
  if (handler === undefined)
    return isLeaving
      ? route.fulfill({ contentType: 'text/html', body: '<title>Elsewhere</title>' })
      : route.abort('aborted')
  const body = request.postDataBuffer()
  const response = await handler(
    new Request(url, {
      method: request.method(),
      headers: request.headers(),
      ...(body === null ? {} : { body: new Uint8Array(body) }),
    }),
  )
  await route.fulfill({
    status: response.status,
    headers: Object.fromEntries(response.headers),
    body: Buffer.from(await response.arrayBuffer()),
  })
}
