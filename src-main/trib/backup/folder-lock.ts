import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { ownMark } from '../../shared/system/living-process.ts'
import { takeLockFile } from '../../shared/system/lock-file.ts'
import { backupMessages } from '../messages/backup.ts'
import { TribRefusal } from '../refusal.ts'

/**
 * Two backups into one folder would write to the same files.
 * @returns a function that frees the lock
 * @throws TribRefusal LOCKED
 */
export function lockBackupFolder(folder: string): () => void {
  const path = join(folder, '.lock')
  const holder = takeLockFile(path, ownMark())
  if (holder !== undefined) throw new TribRefusal('LOCKED', [backupMessages.locked(holder.pid, folder)])
  return () => rmSync(path, { force: true })
}
