import { isIP, isIPv6 } from 'node:net'
import { asciiLower } from '../../shared/ascii.ts'
import { parseAddress, type NodeAddress } from '../../shared/address.ts'

/**
 * Reads an address as people type it or copy it from CLUSTER NODES: `host:port`, `[::1]:7000`, `::1:7000`, `LOCALHOST:7000`,
 * `10.0.0.1:7000@17000,name`. The host may be empty. @returns undefined without a port, also for a bare IPv6 address
 */
export function readTypedAddress(text: string): NodeAddress | undefined {
  const address = parseAddress(text.split(/[@,]/, 1)[0]!)
  if (address === undefined) return undefined
  // A host with a colon must be a full IPv6 address: `::1` is a host without a port, not port 1.
  if (address.host.includes(':') && !isIPv6(address.host)) return undefined
  return { host: asciiLower(address.host), port: address.port }
}

/** Removes the brackets around an IPv6 address. */
export function bareHost(host: string): string {
  return /^\[[^\]]*\]$/.test(host) ? host.slice(1, -1) : host
}

/** Gives each address one spelling. IPv6 allows several, also for IPv4 addresses. Host names are only put in lower case. */
export function hostForm(host: string): string {
  const bare = asciiLower(bareHost(host))
  if (isIP(bare) !== 6) return bare
  const form = URL.parse(`http://[${bare}]/`)?.hostname.slice(1, -1) ?? bare
  const mapped = /^::ffff:([0-9a-f]{1,4}):([0-9a-f]{1,4})$/.exec(form)
  if (mapped === null) return form
  const [high, low] = [Number.parseInt(mapped[1]!, 16), Number.parseInt(mapped[2]!, 16)]
  return [high >> 8, high & 255, low >> 8, low & 255].join('.')
}
