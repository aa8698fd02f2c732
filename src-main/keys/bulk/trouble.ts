import { clientMessages } from '../../client/messages.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { AppError } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import { fileMessages } from '../messages/file.ts'
import type { Outcome } from './bulk-data.ts'

/** What became of one key. */
export interface Result {
  readonly outcome: Outcome
  readonly reason?: Message | undefined
  /** The node that was asked last. */
  readonly at?: NodeAddress | undefined
}

/** A job can't start or go on. The message is for the user. */
export class BulkRefusal extends AppError {
  override readonly name = 'BulkRefusal'
}

/** One key can't be read or saved. The job goes on with the next. */
export class KeyTrouble extends AppError {
  override readonly name = 'KeyTrouble'
  readonly outcome: Outcome

  constructor(reason: Message, outcome: Outcome = 'failed') {
    super(reason)
    this.outcome = outcome
  }
}

const DISK_TEXTS: Readonly<Record<string, Message>> = {
  ENOSPC: fileMessages.diskFull,
  EDQUOT: fileMessages.diskFull,
  EACCES: clientMessages.permissionDenied,
  EPERM: clientMessages.permissionDenied,
  EROFS: clientMessages.permissionDenied,
  ENOENT: fileMessages.noFolder,
  ENOTDIR: fileMessages.noFolder,
}

/** Turns an error of the file system into a refusal that names the file. */
export async function onDisk<T>(path: string, step: Promise<T>): Promise<T> {
  try {
    return await step
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === undefined) throw error
    throw new BulkRefusal(
      code === 'EEXIST' ? fileMessages.exists(path) : fileMessages.notWritable(path, DISK_TEXTS[code] ?? code),
    )
  }
}
