import type { Bytes } from '../../shared/bytes.ts'
import type { Disk } from './disk.ts'

/** A file that is only written at its end. */
export interface AppendFile {
  readonly sizeBytes: number
  /** Appends all bytes or none: after a partial write, the file is cut back. Throws the system's error. */
  append(bytes: Buffer): void
  /** Appends without blocking; calls must not overlap. If `done` gets an error, part of the bytes may be in the file. */
  appendInBackground(bytes: Buffer, done: (error: Error | undefined) => void): void
  /** Blocks until everything written is on the disk. Throws the system's error. */
  sync(): void
  /** Syncs without blocking. `done` gets the error, if any. */
  syncInBackground(done: (error: Error | undefined) => void): void
  close(): void
}

/** A node's working folder, with files that can be appended to and read in pieces. */
export interface AppendDisk extends Disk {
  /** Opens a file for appending, and creates it if it doesn't exist. */
  openForAppend(path: Bytes): AppendFile
  /** The size of a file in bytes; undefined if it doesn't exist. */
  size(path: Bytes): number | undefined
  /** The content of a file in pieces. */
  chunks(path: Bytes): Iterable<Buffer>
  truncate(path: Bytes, sizeBytes: number): void
  /** Renames a file and replaces the target if it exists. */
  rename(from: Bytes, to: Bytes): void
  /** Makes the names in a file's folder durable. Without it, a crash may undo a rename (fsyncFileDir). */
  syncFolderOf(path: Bytes): void
  /** Creates a folder unless it exists. */
  makeFolder(path: Bytes): void
}
