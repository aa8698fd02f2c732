import { createHash, timingSafeEqual } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import { asciiLower } from '../shared/ascii.ts'

/*
 * Who may talk to the web shell. Any website can make a browser send requests to 127.0.0.1, and with DNS rebinding even under that
 * site's own name. So Host and Origin must be ours on every request (compare CVE-2025-66414). The bridge also requires the token of
 * this launch, which keeps out other users of this machine.
 */

/** The Host values under which a browser on this machine can reach a loopback listener. */
export function allowedHosts(port: number): ReadonlySet<string> {
  return new Set([`127.0.0.1:${port}`, `localhost:${port}`, `[::1]:${port}`])
}

/** Whether the Host is one of `hosts`, and the Origin, if there is one, is `http://` plus one of them. */
export function isOwnRequest(request: IncomingMessage, hosts: ReadonlySet<string>): boolean {
  const { host, origin } = request.headers
  if (host === undefined || !hosts.has(asciiLower(host))) return false
  return origin === undefined || isOwnOrigin(origin, hosts)
}

/** True for `http://` plus one of `hosts`. */
export function isOwnOrigin(origin: string, hosts: ReadonlySet<string>): boolean {
  const scheme = 'http://'
  return origin.startsWith(scheme) && hosts.has(asciiLower(origin.slice(scheme.length)))
}

/** Compares in constant time, so that the time does not reveal how much of the token was right. */
export function isRightToken(given: string | null, token: string): boolean {
  if (given === null) return false
  return timingSafeEqual(sha256(given), sha256(token))
}

function sha256(text: string): Buffer {
  return createHash('sha256').update(text).digest()
}
