/** What keeps a node from saving its data to disk. */
export interface DiskTrouble {
  /** The last snapshot failed, and stop-writes-on-bgsave-error is on. */
  readonly isSaveFailing: boolean
  /** Why the append-only file can't be written; undefined if it can. */
  readonly aofWriteError: string | undefined
}

/** What is asked of a node's snapshots and of its append-only file. */
export interface SavingNode {
  readonly persistence: { readonly stopsWrites: boolean }
  readonly appendOnlyFile: { readonly writeError: string | undefined }
}

export function diskTroubleOf({ persistence, appendOnlyFile }: SavingNode): DiskTrouble {
  return { isSaveFailing: persistence.stopsWrites, aofWriteError: appendOnlyFile.writeError }
}

const SAVE_FAILS =
  "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands that may modify the data set are disabled, " +
  'because this instance is configured to report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the ' +
  'Redis logs for details about the RDB error.'
const SCRIPTS_ARE_BLOCKED =
  "but it's currently unable to persist to disk. Writable scripts are blocked. Use 'no-writes' flag for read only scripts."

/** Why a writing command must be refused; undefined if the disk is fine (writeCommandsGetDiskErrorMessage). */
export function diskRefusalOf({ isSaveFailing, aofWriteError }: DiskTrouble): string | undefined {
  if (isSaveFailing) return SAVE_FAILS
  return aofWriteError === undefined ? undefined : `MISCONF Errors writing to the AOF file: ${aofWriteError}`
}

/** Why a script that may write must be refused; undefined if the disk is fine (scriptPrepareForRun). */
export function diskRefusalOfScript({ isSaveFailing, aofWriteError }: DiskTrouble): string | undefined {
  if (isSaveFailing) return `MISCONF Redis is configured to save RDB snapshots, ${SCRIPTS_ARE_BLOCKED}`
  return aofWriteError === undefined
    ? undefined
    : `MISCONF Redis is configured to persist data to AOF, ${SCRIPTS_ARE_BLOCKED} AOF error: ${aofWriteError}`
}
