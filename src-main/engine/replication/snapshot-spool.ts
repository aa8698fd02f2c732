import type { AppendDisk, AppendFile } from '../ports/append-disk.ts'

/** How often the file is synced while receiving, so that the last sync doesn't take long (REPL_MAX_WRITTEN_BEFORE_FSYNC). */
const SYNC_EVERY_BYTES = 8 * 1024 * 1024

/** A snapshot that is received into a temporary file. Once it is complete, it becomes the node's own RDB file. */
export class SnapshotSpool {
  private readonly disk: AppendDisk
  private readonly draftPath: string
  private readonly file: AppendFile
  private syncedBytes = 0
  private isDone = false

  /** @throws the system's error if the file can't be created */
  constructor(disk: AppendDisk, draftPath: string) {
    this.disk = disk
    this.draftPath = draftPath
    disk.remove(draftPath)
    this.file = disk.openForAppend(draftPath)
  }

  /** @throws the system's error, for example if the disk is full */
  append(chunk: Buffer): void {
    this.file.append(chunk)
    if (this.file.sizeBytes - this.syncedBytes < SYNC_EVERY_BYTES) return
    this.syncedBytes = this.file.sizeBytes
    // Errors are ignored here, because only the last sync decides.
    this.file.syncInBackground(() => undefined)
  }

  /** Everything has been received: syncs the file and renames it to `path`. `done` gets an error if that fails. */
  complete(path: string, done: (error: Error | undefined) => void): void {
    this.file.syncInBackground((error) => {
      if (this.isDone) return
      this.isDone = true
      this.file.close()
      done(error ?? this.rename(path))
    })
  }

  /** The same before anything else happens. */
  completeNow(path: string): Error | undefined {
    try {
      this.file.sync()
    } catch (error) {
      return asError(error)
    }
    this.isDone = true
    this.file.close()
    return this.rename(path)
  }

  /** Gives up, at any time. A file that has already been renamed stays. */
  discard(): void {
    if (this.isDone) return
    this.isDone = true
    this.file.close()
    this.disk.remove(this.draftPath)
  }

  private rename(path: string): Error | undefined {
    try {
      this.disk.rename(this.draftPath, path)
      return undefined
    } catch (error) {
      return asError(error)
    }
  }
}

function asError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error))
}
