import { type Room, roomIn } from '../../../../trib/preflight/room.ts'
import { numberAt } from '../../../fields.ts'
import type { ServerSnapshot } from '../../../snapshot.ts'
import type { Link } from '../../replication/helpers/links.ts'
import { isReplyingWith, keyspaceCount, NEARLY_FULL_SHARE, raisedLimitBytes, usedBytesOf } from './counters.ts'
import { megabytes } from './steps.ts'

export function canEvict(server: ServerSnapshot, { evicts, policy }: Room): boolean {
  const candidateCount = keyspaceCount(server.info, policy.startsWith('volatile') ? 'expires' : 'keys')
  return evicts && !isInImportMode(server) && candidateCount !== 0
}

export function isInImportMode({ config }: ServerSnapshot): boolean {
  return config?.get('import-mode') === 'yes'
}

export function canGrow({ info }: ServerSnapshot, room: Room): boolean {
  return raisedLimitBytes(room) <= (numberAt(info, 'total_system_memory') || Infinity)
}

/**
 * The `maxmemory` that every remedy gives this replica: the one that its primary has, or gets from `memory-full`, if that is enough.
 * Undefined if the replica has no limit.
 */
export function wantedMaxmemory({ replica, primary }: Link): string | undefined {
  const own = roomIn(replica.info)
  if (own === undefined) return undefined
  if (primary.info?.get('maxmemory') === '0') return '0'
  const theirs = roomIn(primary.info) ?? own
  const isCache = canEvict(primary, theirs) && !isReplyingWith(primary, 'OOM')
  const isKept = isCache || !canGrow(primary, theirs) || usedBytesOf(theirs) < theirs.limitBytes * NEARLY_FULL_SHARE
  const neededBytes = Math.max(own.limitBytes, usedBytesOf(own))
  if (isKept && theirs.limitBytes > neededBytes) return String(theirs.limitBytes)
  return megabytes(raisedLimitBytes(raisedLimitBytes(theirs) > neededBytes ? theirs : own))
}
