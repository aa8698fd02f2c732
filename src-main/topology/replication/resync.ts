import type { ReplicationFacts, Resync } from './replication-data.ts'

type Position = Pick<ReplicationFacts, 'historyId' | 'offset'>

/**
 * Which resynchronisation a replica would get from a primary, and why. Decides as the primary does when PSYNC comes
 * (masterTryPartialResynchronization in replication.c).
 */
export function resyncOf(replica: Position, primary: ReplicationFacts): Resync {
  const { backlog, earlier } = primary
  const isSame = replica.historyId === primary.historyId
  if (!isSame && replica.historyId !== earlier?.historyId)
    return { how: 'full', why: 'history', missedBytes: undefined }
  const wanted = replica.offset + 1
  if (!isSame && earlier !== undefined && wanted > earlier.untilOffset)
    return { how: 'full', why: 'history', missedBytes: undefined }
  const missedBytes = Math.max(0, primary.offset - replica.offset)
  if (backlog === undefined) return { how: 'full', why: 'no-backlog', missedBytes }
  if (wanted < backlog.firstOffset) return { how: 'full', why: 'overrun', missedBytes }
  if (wanted > backlog.firstOffset + backlog.heldBytes) return { how: 'full', why: 'ahead', missedBytes }
  return { how: 'partial', why: isSame ? 'backlog' : 'failover', missedBytes }
}
