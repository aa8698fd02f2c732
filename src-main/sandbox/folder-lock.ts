import { randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, rmdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ownMark, type ProcessMark } from '../shared/system/living-process.ts'
import { livingHolder, takeLockFile } from '../shared/system/lock-file.ts'

/* The lock of a sandbox's folder, for many processes and threads that start and stop sandboxes at once. Only its holder deletes anything there. */

const LOCK_FILE = 'lock.json'
const ASKING = `${LOCK_FILE}.asked-`
/** Taking the lock is a few system calls. Whoever needs longer than this has been stopped, in a debugger for one. */
const RETRY_TIMEOUT_MS = 5000
const MAX_PAUSE_MS = 5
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
  const mark = ownMark()
  const deadline = performance.now() + RETRY_TIMEOUT_MS
  for (;;) {
    const holder = holderOf(path)
    if (holder !== undefined) return holder
    try {
      const rival = lockAlone(path, mark)
      if (rival === undefined || performance.now() > deadline) return rival
    } catch (failure) {
      // Its last holder has just removed the folder.
      if ((failure as NodeJS.ErrnoException).code !== 'ENOENT' || performance.now() > deadline) throw failure
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Math.random() * MAX_PAUSE_MS)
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

/**
 * Each says that it wants the lock before it looks who else does, and goes on only if nobody does. Three that removed a dead lock at once
 * could otherwise end up with two holders.
 * @returns who holds the lock or wants it, too
 */
function lockAlone(path: string, mark: ProcessMark): number | undefined {
  const mine = ASKING + randomUUID()
  mkdirSync(path, { recursive: true, mode: 0o700 })
  writeFileSync(join(path, mine), JSON.stringify(mark), { mode: 0o600 })
  try {
    const rivals = readdirSync(path)
      .filter((name) => name.startsWith(ASKING) && name !== mine)
      .map((name) => livingHolder(join(path, name)))
    return (rivals.find((rival) => rival !== undefined) ?? takeLockFile(join(path, LOCK_FILE), mark))?.pid
  } finally {
    rmSync(join(path, mine), { force: true })
    removeIfEmpty(path)
  }
}

function removeIfEmpty(path: string): void {
  try {
    rmdirSync(path)
  } catch {
    // It has kept data, or the next one is taking it.
  }
}
