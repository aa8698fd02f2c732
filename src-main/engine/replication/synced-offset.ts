/**
 * How many offsets are remembered while they wait for the disk. If the disk is slower still, later offsets are only
 * recorded once one of these has been synced.
 */
const MAX_MARKS = 100

/** How much of the stream a replica's append-only file has on disk. The replica reports this to its primary for WAITAOF (fsynced_reploff). */
export class SyncedOffset {
  /** Offsets that were reached, each with a check whether the file has been synced up to there. */
  private marks: { readonly offset: bigint; readonly isSynced: () => boolean }[] = []
  private synced = 0n

  /** The stream has been applied up to `offset`. Returns the offset up to which it is on disk. */
  reach(offset: bigint, isSynced: () => boolean): bigint {
    if (this.marks.at(-1)?.offset !== offset && this.marks.length < MAX_MARKS) this.marks.push({ offset, isSynced })
    const last = this.marks.findLastIndex((mark) => mark.isSynced())
    if (last !== -1) this.synced = this.marks[last]!.offset
    this.marks.splice(0, last + 1)
    return this.synced
  }
}
