import { closeSync, fsyncSync, openSync } from 'node:fs'

/** Errors of systems that can't sync a folder: EPERM on Windows, the others on some network disks. redis-server ignores them too (fsyncFileDir). */
const UNABLE: ReadonlySet<unknown> = new Set(['EPERM', 'EINVAL', 'EBADF'])

/** Makes the names in a folder durable. Without it, a crash can undo a rename or lose a new file (fsync(2)). */
export function syncFolder(path: string | Buffer): void {
  const folder = openSync(path, 'r')
  try {
    fsyncSync(folder)
  } catch (error) {
    if (!UNABLE.has((error as NodeJS.ErrnoException).code)) throw error
  } finally {
    closeSync(folder)
  }
}
