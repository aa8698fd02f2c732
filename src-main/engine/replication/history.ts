import { asciiLower } from '../../shared/ascii.ts'
import type { Random } from '../ports/random.ts'

export const REPLICATION_ID_LENGTH = 40
const NO_ID = '0'.repeat(REPLICATION_ID_LENGTH)

/** A position in a replication stream. Saved files and snapshots record the one at which they were made (rdbSaveInfo). */
export interface StreamPosition {
  readonly id: string
  readonly offset: bigint
  readonly selectedDb: number
}

/**
 * Which replication stream this dataset belongs to and how far it is: an id and an offset. A promotion changes the id,
 * but the old id stays valid up to the offset that was reached under it. So replicas of the former primary can continue
 * with the new one (PSYNC2; replication.c, shiftReplicationId).
 */
export class ReplicationHistory {
  id: string
  /** The id before the last change; all zeros if there is none. */
  previousId = NO_ID
  /** The first offset that is not valid under the previous id; -1 if there is none. */
  previousIdEnds = -1n
  /** Bytes of the stream so far. */
  offset = 0n
  /** The database that the stream from a primary has selected at this offset. The stream continues there without another SELECT. */
  selectedDb = 0
  /**
   * Why the dataset is known to differ from what the stream describes, in words. Until a full resync has replaced it,
   * nobody may continue from here, and this node must not take its primary's place.
   */
  flaw: string | undefined
  private readonly random: Random

  constructor(random: Random) {
    this.random = random
    this.id = random.hex(REPLICATION_ID_LENGTH)
  }

  /** Takes a new id and forgets the old one, so that nobody can continue from an earlier offset (changeReplicationId, clearReplicationId2). */
  startAfresh(): void {
    this.id = this.random.hex(REPLICATION_ID_LENGTH)
    this.forgetPrevious()
  }

  /** On a promotion: takes a new id from here on. Under it, the dataset counts as correct. If it lacked something, nobody shares its past. */
  branchOff(): void {
    if (this.flaw === undefined) this.continueUnder(this.random.hex(REPLICATION_ID_LENGTH))
    else this.startAfresh()
    this.flaw = undefined
  }

  /** The primary continues the same stream under a new id (+CONTINUE <id>). */
  continueUnder(id: string): void {
    this.previousId = this.id
    this.previousIdEnds = this.offset + 1n
    this.id = id
  }

  /** Takes over the stream position of another node, along with a full copy of its data. */
  adopt({ id, offset, selectedDb }: StreamPosition): void {
    this.id = id
    this.offset = offset
    this.selectedDb = selectedDb
    this.flaw = undefined
    this.forgetPrevious()
  }

  /**
   * After a restart from a saved file: this node keeps its new id, and the saved id stays valid up to the offset in the
   * file. Anything written since the start counts on from there.
   */
  resume({ id, offset }: StreamPosition): void {
    this.previousId = id
    this.previousIdEnds = offset + 1n
    this.offset += offset
  }

  /** Whether a replica that wants to continue stream `id` at `nextOffset` shares our history. */
  includes(id: string, nextOffset: bigint): boolean {
    const asked = asciiLower(id)
    return asked === this.id || (asked === this.previousId && nextOffset <= this.previousIdEnds)
  }

  private forgetPrevious(): void {
    this.previousId = NO_ID
    this.previousIdEnds = -1n
  }
}
