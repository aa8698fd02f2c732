import type { Bytes } from '../../../shared/bytes.ts'
import type { SlotRange } from '../../../shared/slots.ts'
import type { TribNode } from '../../trib-node.ts'

/** Whose commands move slots as a whole: Valkey's since 9.0, sent to the source, or Redis's since 8.4, sent to the target. */
export type AtomicDialect = 'valkey' | 'redis'

/** Both ends of a move. */
export interface MigrationEnds {
  readonly source: TribNode
  readonly target: TribNode
  readonly sourceId: string
  readonly targetId: string
}

/** How far a migration has come. */
export interface MigrationReport {
  readonly name: Bytes
  readonly ranges: readonly SlotRange[]
  /** The server's own word. */
  readonly state: Bytes
  readonly outcome: 'running' | 'success' | 'failed' | 'cancelled'
  /** Why it failed, now or in an earlier attempt. */
  readonly message: Bytes
  /** How many times the server has retried on its own. */
  readonly retries: number
  /** While the source waits for the target to take over: how much longer it holds writes, if it tells. */
  readonly pauseLeftMs?: number | undefined
  /** It ended only after that pause. */
  readonly isLate?: boolean
}

/** The commands of one dialect. */
export interface AtomicServer {
  /** The command that starts a migration, as a plan shows it. */
  readonly command: string
  /**
   * @returns the server's words if it refuses
   * @throws ConnectFailure
   */
  begin(
    ends: MigrationEnds,
    ranges: readonly SlotRange[],
  ): Promise<{ readonly name: Bytes } | { readonly refusal: Bytes }>
  /**
   * The migrations to the target that the server knows of, newest first. With Redis they may come from any source, which changes in a failover.
   * @throws TribRefusal, ConnectFailure
   */
  reports(ends: MigrationEnds): Promise<MigrationReport[]>
  /**
   * Whether the source has given up waiting for the target at the hand-off, and took writes again. The target drops those when it takes the
   * slots after all. Call it when the migration has ended.
   * @throws ConnectFailure
   */
  hasResumedWrites(ends: MigrationEnds, report: MigrationReport): Promise<boolean>
  /**
   * Asks the server to cancel a migration. A later report shows whether it did.
   * @returns false if this would also cancel migrations that are not ours
   */
  cancel(ends: MigrationEnds, name: Bytes): Promise<boolean>
}
