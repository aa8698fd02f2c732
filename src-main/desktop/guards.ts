import { app, session, shell } from 'electron'
import type { WebContents } from 'electron'
import { isOwnUrl, mayOpenExternally } from './app-origin.ts'

/** Copying text, and telling that a change is over. Reading the clipboard needs a paste by the user, for which no permission is asked. */
const ALLOWED: readonly string[] = ['clipboard-sanitized-write', 'notifications']

/**
 * Lets our own page do that, and denies every other permission that a page can ask for. Without these handlers Electron grants them all
 * (Electron security checklist, item 5).
 */
export function limitPermissions(): void {
  const { defaultSession } = session
  defaultSession.setPermissionRequestHandler((_contents, permission, decide, { requestingUrl }) =>
    decide(ALLOWED.includes(permission) && isOwnUrl(requestingUrl)),
  )
  defaultSession.setPermissionCheckHandler(
    (_contents, permission, origin) => ALLOWED.includes(permission) && isOwnUrl(origin),
  )
  defaultSession.setDevicePermissionHandler(() => false)
}

/** Lets no page of the app navigate away, open windows or embed guests (Electron security checklist, items 11 to 14). */
export function guardPages(): void {
  app.on('web-contents-created', (_event, contents) => guard(contents))
}

function guard(contents: WebContents): void {
  contents.on('will-navigate', (event) => {
    if (!isOwnUrl(event.url)) event.preventDefault()
  })
  contents.on('will-redirect', (event) => event.preventDefault())
  contents.on('will-attach-webview', (event) => event.preventDefault())
  contents.setWindowOpenHandler(({ url }) => {
    openInBrowser(url)
    return { action: 'deny' }
  })
}

/** Opens a page of documentation in the user's browser, and nothing else. */
export function openInBrowser(url: string): void {
  if (mayOpenExternally(url)) void shell.openExternal(url)
}
