import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'

/** Where an instance is reached. Never changed in place, because several instances may hold the same one. */
export interface Address {
  /** As it was given: a host name, or the same as `ip`. */
  readonly hostname: Bytes
  /** Empty while the host name is not resolved. */
  readonly ip: Bytes
  readonly port: number
}

const IPV4 = /^(25[0-5]|2[0-4]\d|1?\d?\d)(\.(25[0-5]|2[0-4]\d|1?\d?\d)){3}$/
const IPV6 = /^(?=.*:.*:)[0-9a-f:]{2,39}(\d{0,3}(\.\d{1,3}){3})?(%[\w.-]+)?$/i
export function isIp(host: Bytes): boolean {
  return IPV4.test(host) || IPV6.test(host)
}

/** Whether two addresses are the same place: by IP, or by name where one of them is not resolved (sentinelAddrOrHostnameEqual). */
export function isSameAddress(one: Address, other: Address): boolean {
  if (one.port !== other.port) return false
  return (one.ip !== '' && one.ip === other.ip) || asciiLower(one.hostname) === asciiLower(other.hostname)
}

/** The host that others are told: the name with `announce-hostnames`, else the IP (announceSentinelAddr). */
export function announcedHost(
  { announcesHostnames }: { readonly announcesHostnames: boolean },
  { hostname, ip }: Address,
): Bytes {
  return announcesHostnames ? hostname : ip
}

/** `host:port`, with brackets around an IPv6 address (announceSentinelAddrAndPort). */
export function addressText(settings: { readonly announcesHostnames: boolean }, address: Address): Bytes {
  const host = announcedHost(settings, address)
  return host.includes(':') ? `[${host}]:${address.port}` : `${host}:${address.port}`
}
