/** The page's own scheme. Unlike file:, it gives pages an origin and a policy header, and they can only load the files we serve. */
export const APP_SCHEME = 'app'
export const APP_ORIGIN = `${APP_SCHEME}://slotscope`
export const APP_PAGE = `${APP_ORIGIN}/`

/** Whether a URL belongs to our own page. Decides which navigations and which senders are allowed. */
export function isOwnUrl(url: string): boolean {
  const parsed = URL.parse(url)
  return (
    parsed !== null &&
    parsed.protocol === `${APP_SCHEME}:` &&
    parsed.host === 'slotscope' &&
    parsed.username === '' &&
    parsed.port === ''
  )
}

/** The sender of a bridge call. Electron's WebFrameMain has this shape. */
export interface SenderFrame {
  readonly url: string
  /** The parent frame; null for the top frame. */
  readonly parent: unknown
}

/** Calls are accepted only from the top frame of our own page (Electron security checklist, item 17). */
export function isTrustedFrame(frame: SenderFrame | null): boolean {
  return frame !== null && frame.parent === null && isOwnUrl(frame.url)
}

/**
 * Hosts of documentation. Only https links to these may be opened in the system's browser, and only without credentials in the URL
 * (Electron security checklist, item 15: no openExternal with untrusted text).
 */
const DOCUMENTATION_HOSTS: ReadonlySet<string> = new Set(['redis.io', 'valkey.io', 'github.com'])

export function mayOpenExternally(url: string): boolean {
  const parsed = URL.parse(url)
  return (
    parsed !== null &&
    parsed.protocol === 'https:' &&
    parsed.username === '' &&
    DOCUMENTATION_HOSTS.has(parsed.hostname)
  )
}
