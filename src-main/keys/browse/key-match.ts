import { GlobPattern } from '../../engine/commands/arguments/glob-pattern.ts'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { bytesFromExact, exactText } from '../../shared/quoting/exact-text.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import { isInSlots, meetsExpiry } from '../walk/node-scan.ts'
import type { KeyFilter } from '../walk/walk-data.ts'
import { factsOfKeys } from './key-facts.ts'

/** Whether a search would find this key now. False also if its node doesn't tell. */
export async function matchesFilter(cluster: ClusterConnections, filter: KeyFilter, key: Bytes): Promise<boolean> {
  const { type, expiry, slots } = filter
  const pattern = bytesFromExact(filter.pattern)
  if (!['', '*', key].includes(pattern) && !new GlobPattern(pattern).matches(key)) return false
  if (slots !== undefined && !isInSlots(key, slots)) return false
  if ((type ?? expiry) === undefined) return true
  const [facts] = await factsOfKeys(cluster, [exactText(key)])
  if (type !== undefined && asciiLower(facts!.type ?? '') !== asciiLower(type)) return false
  return expiry === undefined || meetsExpiry(facts!.ttlMs ?? NaN, expiry)
}
