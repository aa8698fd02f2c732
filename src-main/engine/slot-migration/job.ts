import type { Bytes } from '../../shared/bytes.ts'
import type { SlotRange } from '../../shared/slots.ts'
import { spanText } from './slot-spans.ts'

/** Whether this node is the source (`export`) or the target (`import`) of a migration. */
export type MigrationRole = 'export' | 'import'

/** How far a migration is, as this node sees it. The last three are final, except that a failed import may be retried. */
export type MigrationState =
  | 'waiting'
  | 'connecting'
  | 'authenticating'
  | 'establishing'
  | 'snapshotting'
  | 'replicating'
  | 'waiting-to-pause'
  | 'paused'
  | 'granted'
  | 'waiting-for-ack'
  | 'receiving-snapshot'
  | 'waiting-for-paused'
  | 'failover-requested'
  | 'taking-over'
  | 'success'
  | 'failed'
  | 'cancelled'

/** One migration of slots between two primaries. It is kept for a while after its end, so that clients can ask how it went. */
export interface MigrationJob {
  /** 40 hexadecimal characters, the same at the source and the target. */
  readonly name: Bytes
  readonly role: MigrationRole
  readonly spans: readonly SlotRange[]
  sourceId: string
  readonly targetId: string
  /**
   * Whether the target started it with CLUSTER MIGRATION IMPORT (Redis) and retries until it is cancelled. Otherwise
   * the source started it with CLUSTER MIGRATESLOTS (Valkey).
   */
  readonly isPulled: boolean
  state: MigrationState
  /** Why it failed the last time. */
  message: string
  /** How far it had come then. */
  stoppedIn: MigrationState
  retries: number
  /** Unix milliseconds. */
  readonly createdAtMs: number
  startedAtMs: number | undefined
  updatedAtMs: number
  ackedAtMs: number
  endedAtMs: number | undefined
  /** When this node paused its writes for the hand-over. */
  pausedAtMs: number | undefined
}

/** Whether it has ended for good. A pulled migration that has failed has not: both ends keep it until it is retried or cancelled. */
export function isOver(job: MigrationJob): boolean {
  return job.state === 'success' || job.state === 'cancelled' || (job.state === 'failed' && !job.isPulled)
}

/** Whether it has failed and this node will retry it. */
export function isRetried({ isPulled, role, state }: MigrationJob): boolean {
  return state === 'failed' && isPulled && role === 'import'
}

/** Whether it is running: neither ended nor waiting for a retry. */
export function isUnderWay(job: MigrationJob): boolean {
  return job.state !== 'failed' && !isOver(job)
}

/** "0-10 20-20" */
export function spansText(job: Pick<MigrationJob, 'spans'>): Bytes {
  return job.spans.map(spanText).join(' ')
}

/** How the log names a migration (generateSlotMigrationJobDescription). */
export function describeJob(job: MigrationJob): string {
  const other = job.role === 'export' ? `target_node_id: ${job.targetId}` : `source_node_id: ${job.sourceId}`
  return `{name: ${job.name}, operation: ${job.role}, ${other}, slots: ${spansText(job)}}`
}
