import { randomUUID } from 'node:crypto'
import { constants, copyFileSync, linkSync, lstatSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { isStillAlive, type ProcessMark } from './living-process.ts'

/**
 * Takes a lock file for this process. One whose process is gone counts as free.
 * @returns who holds it already, if anybody does
 */
export function takeLockFile<Holder extends ProcessMark>(path: string, holder: Holder): Holder | undefined {
  while (!create(path, holder)) {
    const text = readLock(path)
    const other = text === undefined ? undefined : (livingIn<Holder>(text) ?? removeDead(path, holder))
    if (other !== undefined) return other
  }
  return undefined
}

/** What the process that holds the lock file wrote into it; undefined if there is no such file or no such process. */
export function livingHolder<Holder extends ProcessMark>(path: string): Holder | undefined {
  return livingIn<Holder>(readLock(path) ?? '')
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

/**
 * Removes a dead lock under a second lock. Two processes that find the same one could otherwise remove each other's new lock.
 * @returns the process that is removing it already, in order to take it
 */
function removeDead<Holder extends ProcessMark>(path: string, holder: Holder): Holder | undefined {
  const guard = `${path}.removing`
  const remover = takeLockFile(guard, holder)
  if (remover !== undefined) return remover
  try {
    const text = readLock(path)
    // A holder may free the lock and end while it is looked up. Then the file is gone, or is the next holder's.
    if (text !== undefined && livingIn(text) === undefined && readLock(path) === text) rmSync(path, { force: true })
    return undefined
  } finally {
    rmSync(guard, { force: true })
  }
}

function livingIn<Holder extends ProcessMark>(text: string): Holder | undefined {
  const holder = parseHolder<Holder>(text)
  return typeof holder?.pid === 'number' && isStillAlive(holder) ? holder : undefined
}

/** @returns undefined if there is no such file */
function readLock(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8')
  } catch (error) {
    // One that cannot be read names nobody, and neither does a link that leads nowhere.
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') return ''
    return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true ? '' : undefined
  }
}

function parseHolder<Holder>(text: string): Holder | undefined {
  try {
    return JSON.parse(text) as Holder
  } catch {
    return undefined
  }
}
