import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { readInfo } from './info-facts.ts'
import { addListedReplicas } from './receive-info.ts'
import type { Step } from './step.ts'

/** Takes in the IP of a host name, which may have changed. Replicas that waited for it are added now. */
export function nameResolved(step: Step, hostname: Bytes, ip: Bytes): void {
  const { primaries, resolvedNames } = step.state
  const name = asciiLower(hostname)
  const isNew = !resolvedNames.has(name)
  resolvedNames.set(name, ip)
  for (const primary of primaries.values()) {
    for (const instance of [primary, ...primary.replicas.values(), ...primary.sentinels.values()]) {
      const { address } = instance
      if (asciiLower(address.hostname) === name && address.ip !== ip) instance.address = { ...address, ip }
    }
    if (isNew && primary.info !== undefined) addListedReplicas(step, primary, readInfo(primary.info))
  }
}
