import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { errorText } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import { textOfFile } from '../../shared/user-text.ts'
import { backupMessages } from '../messages/backup.ts'
import { TribRefusal } from '../refusal.ts'

/** Says how many keys or libraries each file of a backup has. Older backups lack it. */
export const KEY_COUNTS = 'key-counts.json'

export function writeKeyCounts(folder: string, counts: ReadonlyMap<string, number>): void {
  writeFileSync(join(folder, KEY_COUNTS), `${JSON.stringify(Object.fromEntries(counts), undefined, 2)}\n`, {
    mode: 0o600,
    flush: true,
  })
}

/** By the name of the file. @throws TribRefusal */
export function readKeyCounts(folder: string): ReadonlyMap<string, number> {
  const path = join(folder, KEY_COUNTS)
  try {
    return new Map(
      existsSync(path) ? Object.entries(JSON.parse(textOfFile(readFileSync(path))) as Record<string, number>) : [],
    )
  } catch (error) {
    throw notWhole(folder, backupMessages.countsUnreadable(KEY_COUNTS, errorText(error)))
  }
}

export function notWhole(folder: string, lack: Message): TribRefusal {
  return new TribRefusal('BAD_ARGUMENT', [backupMessages.notWhole(folder, lack)])
}
