import { existsSync, mkdirSync, readdirSync, rmdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { ownMark } from '../shared/system/living-process.ts'
import { livingHolder, takeLockFile } from '../shared/system/lock-file.ts'

/* The lock of a sandbox's folder, for many processes and threads that start and stop sandboxes at once. Only its holder deletes anything there. */

const LOCK_FILE = 'lock.json'
const RETRY_TIMEOUT_MS = 5000
/** A file from the taking of a lock that is older than this was left by a crash. */
const LEFT_AFTER_MS = 60_000

/** The living process that holds the folder's lock. */
export function holderOf(path: string): number | undefined {
  return livingHolder(join(path, LOCK_FILE))?.pid
}

/** Also if its holder is gone. */
export function hasLock(path: string): boolean {
  return existsSync(join(path, LOCK_FILE))
}

/** Locks the folder, and creates it if it is missing. @returns the process that has it already, if one does */
export function lockFolder(path: string): number | undefined {
  const holder = holderOf(path)
  if (holder !== undefined) return holder
  const deadline = performance.now() + RETRY_TIMEOUT_MS
  for (;;) {
    try {
      mkdirSync(path, { recursive: true, mode: 0o700 })
      return takeLockFile(join(path, LOCK_FILE), ownMark())?.pid
    } catch (failure) {
      // Its last holder has just removed the folder.
      if ((failure as NodeJS.ErrnoException).code !== 'ENOENT' || performance.now() > deadline) throw failure
    }
  }
}

/** Deletes everything in a folder that this process has locked, except the lock. */
export function emptyFolder(path: string): void {
  const isLeft = (name: string): boolean =>
    Date.now() - (statSync(join(path, name), { throwIfNoEntry: false })?.mtimeMs ?? Infinity) > LEFT_AFTER_MS
  for (const name of existsSync(path) ? readdirSync(path) : []) {
    if (name !== LOCK_FILE && (!name.startsWith(LOCK_FILE) || isLeft(name)))
      rmSync(join(path, name), { recursive: true, force: true, maxRetries: 3 })
  }
}

/** Also removes the folder if nothing is left in it. */
export function unlockFolder(path: string): void {
  rmSync(join(path, LOCK_FILE), { force: true })
  removeIfEmpty(path)
}

function removeIfEmpty(path: string): void {
  try {
    rmdirSync(path)
  } catch {
    // It has kept data, or the next one is taking it.
  }
}
