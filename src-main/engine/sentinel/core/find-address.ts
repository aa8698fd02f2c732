import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { type Address, isIp, isSameAddress } from './address.ts'
import type { Step } from './step.ts'

/** What a host name may consist of. Servers and other sentinels send us names, and we write them into our file. */
const HOSTNAME = /^[\w.-]{1,253}$/

/**
 * The address behind a host and a port; undefined if it can't be one. A host name counts only with `resolve-hostnames`. If it is new to us,
 * it is asked for, and its address has no IP until the answer comes (createSentinelAddr).
 */
export function addressOf(step: Step, host: Bytes, port: number): Address | undefined {
  if (!(port >= 0 && port <= 65535)) return undefined
  if (isIp(host)) return { hostname: host, ip: host, port }
  if (!step.state.settings.resolvesHostnames || !HOSTNAME.test(host)) return undefined
  const ip = step.state.resolvedNames.get(asciiLower(host))
  if (ip === undefined) step.resolve(host)
  return { hostname: host, ip: ip ?? '', port }
}

/** Whether an address is where a host and a port lead (sentinelAddrEqualsHostname). */
export function leadsTo(step: Step, address: Address, host: Bytes, port: number): boolean {
  const other = addressOf(step, host, port)
  return other !== undefined && isSameAddress(address, other)
}
