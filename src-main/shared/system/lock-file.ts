import { randomUUID } from 'node:crypto'
import { constants, copyFileSync, linkSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { isStillAlive, type ProcessMark } from './living-process.ts'

/**
 * Takes a lock file for this process. One whose process is gone counts as free.
 * @returns who holds it already, if anybody does
 */
export function takeLockFile<Holder extends ProcessMark>(path: string, holder: Holder): Holder | undefined {
  while (!create(path, holder)) {
    const other = livingHolder<Holder>(path)
    if (other !== undefined) return other
    removeDead(path)
  }
  return undefined
}

/** What the process that holds the lock file wrote into it; undefined if there is no such file or no such process. */
export function livingHolder<Holder extends ProcessMark>(path: string): Holder | undefined {
  const holder = readHolder<Holder>(path)
  return typeof holder?.pid === 'number' && isStillAlive(holder) ? holder : undefined
}

/**
 * Creates the file with all its content at once, because an empty one would count as free.
 * @returns false if the file exists already
 */
function create(path: string, holder: ProcessMark): boolean {
  const draft = `${path}.${randomUUID()}`
  writeFileSync(draft, JSON.stringify(holder), { mode: 0o600 })
  try {
    return putInPlace(draft, path)
  } finally {
    rmSync(draft)
  }
}

/**
 * Puts the draft in place, but never over another file.
 * @returns false if there is one
 */
function putInPlace(draft: string, path: string): boolean {
  try {
    try {
      linkSync(draft, path)
    } catch (error) {
      if (isThere(error)) throw error
      // This disk has no hard links.
      copyFileSync(draft, path, constants.COPYFILE_EXCL)
    }
    return true
  } catch (error) {
    if (isThere(error)) return false
    throw error
  }
}

const isThere = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'EEXIST'

/** If two processes find the same dead lock, the second may move away the new lock of the first. Then it puts that back. */
function removeDead(path: string): void {
  const aside = `${path}.${randomUUID()}.dead`
  try {
    renameSync(path, aside)
  } catch {
    return // Somebody else has removed it.
  }
  if (livingHolder(aside) !== undefined) putInPlace(aside, path)
  rmSync(aside)
}

function readHolder<Holder>(path: string): Holder | undefined {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as Holder
  } catch {
    return undefined
  }
}
