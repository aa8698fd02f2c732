import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { makePrivateFolder } from '../operation/data-folder.ts'
import type { NodeActivity } from './activity-log.ts'
import type { Snapshot } from './snapshot.ts'

/** What an operation is verified against. It is kept beside the journal, so that resume and rollback compare with the very beginning. */
export interface Baseline {
  readonly version: 1
  readonly snapshot: Snapshot
  /** By node id. */
  readonly activity: Readonly<Record<string, NodeActivity>>
  /** False while a process works on the operation, and so after one was killed. */
  readonly isAtRest: boolean
  /** How many keys the last verification found missing; undefined if it did not fail. */
  readonly failedCount?: number | undefined
  /** Keys that were missing when the user went on all the same. */
  readonly writtenOffCount: number
  /** Warnings that a later process could not find again. */
  readonly lastingDoubts?: readonly string[] | undefined
}

/** Undefined if there is none, as for operations of earlier releases, or if a power cut has left it empty. */
export function loadBaseline(path: string): Baseline | undefined {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as Baseline
  } catch (error) {
    if (error instanceof SyntaxError || (error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw error
  }
}

export function saveBaseline(path: string, baseline: Baseline): void {
  makePrivateFolder(dirname(path))
  writeFileSync(`${path}.new`, JSON.stringify(baseline), { mode: 0o600 })
  renameSync(`${path}.new`, path)
}

export function removeBaseline(path: string): void {
  rmSync(path, { force: true })
}
