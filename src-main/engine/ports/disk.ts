import type { Bytes } from '../../shared/bytes.ts'

/** A node's working folder. Paths are relative to it, or absolute. */
export interface Disk {
  /** The whole file; undefined if it doesn't exist. Other failures throw. */
  read(path: Bytes): Bytes | undefined
  /** Replaces a file. After a crash it has either the old or the new content, never a mixture. */
  writeAtomic(path: Bytes, content: Bytes, options: { fsync: boolean }): void
  exists(path: Bytes): boolean
  /** Removes a file if it exists. */
  remove(path: Bytes): void
}
