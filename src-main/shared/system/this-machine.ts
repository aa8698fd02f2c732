import { isIP } from 'node:net'
import { networkInterfaces } from 'node:os'
import { isLoopback } from '../address.ts'

/** Whether the host is this machine: loopback, or the address of one of its interfaces. */
export function isThisMachine(host: string): boolean {
  if (isLoopback(host)) return true
  if (isIP(host) === 0) return false
  return Object.values(networkInterfaces()).some((list) => list?.some((entry) => entry.address === host) === true)
}
