import type { NodeAddress } from '../../shared/address.ts'
import type { Outcome } from './bulk-data.ts'

/** What became of one key. */
export interface Result {
  readonly outcome: Outcome
  readonly reason?: string | undefined
  /** The node that was asked last. */
  readonly at?: NodeAddress | undefined
}

export const CHANGED = 'it changed while it was read'

/** A job can't start or go on. The message is for the user. */
export class BulkRefusal extends Error {
  override readonly name = 'BulkRefusal'
}

/** One key can't be read or saved. The job goes on with the next. */
export class KeyTrouble extends Error {
  override readonly name = 'KeyTrouble'
  readonly outcome: Outcome

  constructor(reason: string, outcome: Outcome = 'failed') {
    super(reason)
    this.outcome = outcome
  }
}

const DISK_TEXTS: Readonly<Record<string, string>> = {
  ENOSPC: 'the disk is full',
  EDQUOT: 'the disk is full',
  EACCES: 'Permission denied',
  EPERM: 'Permission denied',
  EROFS: 'Permission denied',
  ENOENT: 'its folder does not exist',
  ENOTDIR: 'its folder does not exist',
}

/** Turns an error of the file system into a refusal that names the file. */
export async function onDisk<T>(path: string, step: Promise<T>): Promise<T> {
  try {
    return await step
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === undefined) throw error
    throw new BulkRefusal(
      code === 'EEXIST'
        ? `${path} exists already; choose another name`
        : `${path} can't be written: ${DISK_TEXTS[code] ?? code}`,
    )
  }
}
