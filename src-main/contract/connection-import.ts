import type { Environment } from '../profiles/profile.ts'
import type { Message } from '../shared/message.ts'

/** For a file with connections, also once it is unzipped. As base64 it stays below the largest message of the WebSocket. */
export const MAX_IMPORT_MEGABYTES = 4
export const MAX_IMPORT_BYTES = MAX_IMPORT_MEGABYTES * 1_000_000

/** What an import would do with one entry of a file. It holds no secrets. */
export interface ImportRow {
  /** The name under which it would be saved; for an entry without one, where it stands in the file. */
  readonly name: Message
  /**
   * new: it is added. duplicate: nothing changes.
   * refused: it can't be read, or would be less safe here than it was.
   */
  readonly verdict: 'new' | 'duplicate' | 'refused'
  readonly group: string | undefined
  readonly environment: Environment
  /** Its addresses, and what lies on the way. */
  readonly facts: readonly Message[]
  /** What is lost or needs the user's attention. */
  readonly warnings: readonly Message[]
  readonly notes: readonly Message[]
}

export interface ImportPreview {
  /** The tool that wrote the file. */
  readonly source: Message
  readonly rows: readonly ImportRow[]
  readonly notes: readonly Message[]
  /** Stands for all of the above. With it, an import is refused if it would no longer do what was shown. */
  readonly digest: string
}

export interface ImportOutcome {
  /** Connections that were added. */
  readonly count: number
  /** Duplicates, refused entries, and those that the user left out. */
  readonly skippedCount: number
}
