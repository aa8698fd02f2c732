import { asciiTrimEnd } from '../shared/ascii.ts'
import { keySlot } from '../shared/key-slot.ts'
import type { Bytes } from '../shared/bytes.ts'
import { parseAddress, type NodeAddress } from '../shared/address.ts'
import { LAST_SLOT } from '../shared/slots.ts'

/** A parsed MOVED or ASK error. */
export interface Redirect {
  readonly kind: 'moved' | 'ask'
  readonly slot: number
  readonly to: NodeAddress
}

/**
 * Parses `MOVED slot host:port` and `ASK slot host:port`. An empty host or `?` means the host that answered
 * (Redis Cluster specification, MOVED Redirection; cluster-preferred-endpoint-type unknown-endpoint).
 * @returns undefined when the message is no redirect, or has an invalid slot or port
 */
export function parseRedirect(message: Bytes, askedHost: string): Redirect | undefined {
  const match = /^(MOVED|ASK) (\d{1,5}) ([^ ]*:\d{1,5})$/.exec(asciiTrimEnd(message))
  if (!match) return undefined
  const slot = Number(match[2])
  const to = parseAddress(match[3]!)
  if (slot > LAST_SLOT || to === undefined) return undefined
  const host = to.host === '' || to.host === '?' ? askedHost : to.host
  return { kind: match[1] === 'ASK' ? 'ask' : 'moved', slot, to: { host, port: to.port } }
}

/** The slot of a command's keys; `mixed` if they are in several slots, undefined without keys. */
export function slotOfKeys(keys: readonly Bytes[]): number | 'mixed' | undefined {
  if (keys.length === 0) return undefined
  const slot = keySlot(keys[0]!)
  return keys.every((key) => keySlot(key) === slot) ? slot : 'mixed'
}
