import { protocol } from './session.ts'

/* Chromium knows no scheme of ours, so a tab loads `app://slotscope/x` as `https://slotscope.app.stand-in.invalid/x`. Nothing is sent there. */

const HOST = /^([a-z\d-]+)\.([a-z\d-]+)\.stand-in\.invalid$/

/** What the tab is told to load. @throws Error for a scheme that the app has not registered as standard and secure */
export function addressInTab(url: string): string {
  const { protocol: scheme, host, pathname, search, hash } = new URL(url)
  if (!protocol.isSecure(scheme.slice(0, -1))) throw new Error(`ERR_UNKNOWN_URL_SCHEME (-302) loading '${url}'`)
  return `https://${host}.${scheme.slice(0, -1)}.stand-in.invalid${pathname}${search}${hash}`
}

/** What the app is told that the tab shows. */
export function addressInApp(url: string): string {
  const parsed = URL.parse(url)
  const [, host, scheme] = HOST.exec(parsed?.hostname ?? '') ?? []
  return parsed === null || host === undefined
    ? url
    : `${scheme}://${host}${parsed.pathname}${parsed.search}${parsed.hash}`
}
