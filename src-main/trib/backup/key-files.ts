import { createReadStream } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { hasOnlyExpiredFields } from '../../engine/replication/rdb/payload-facts.ts'
import type { Message } from '../../shared/message.ts'
import { TribRefusal } from '../refusal.ts'
import { backupMessages } from '../messages/backup.ts'
import { UNFINISHED, type KeyFile } from './backup-folder.ts'
import { readSnapshot } from './snapshot-backup.ts'
import { type KeyBatch, readStoredLine, type StoredKey } from './stored-key.ts'

const BATCH = 500

/**
 * Reads the keys of one file in batches.
 * @throws TribRefusal if a line isn't a key of a backup; only the last line of an unfinished file may be cut short
 */
export async function* readKeyFile(folder: string, name: string): AsyncGenerator<readonly StoredKey[]> {
  let batch: StoredKey[] = []
  let lineNumber = 0
  let badLineNumber: number | undefined
  for await (const line of createInterface({ input: createReadStream(join(folder, name), 'utf8') })) {
    lineNumber++
    if (line === '') continue
    if (badLineNumber !== undefined) break
    const key = readStoredLine(line)
    if (key === undefined) badLineNumber = lineNumber
    else batch.push(key)
    if (batch.length < BATCH) continue
    yield batch
    batch = []
  }
  if (badLineNumber !== undefined && (badLineNumber !== lineNumber || !name.endsWith(UNFINISHED)))
    throw new TribRefusal('BAD_ARGUMENT', [backupMessages.badKeyLine(badLineNumber, name)])
  yield batch
}

/** The keys of a file of either format. @throws TribRefusal */
export async function* batchesOf(folder: string, { name, database }: KeyFile): AsyncGenerator<KeyBatch> {
  if (database === 'snapshot') yield* readSnapshot(folder, name)
  else for await (const keys of readKeyFile(folder, name)) yield { database, keys }
}

/** The keys that a restore writes now: those that have not expired, or all if they get their time anew. The fields of a hash never do. */
export function livingKeys(
  keys: readonly StoredKey[],
  { renewsTtl }: { readonly renewsTtl?: boolean | undefined },
): readonly StoredKey[] {
  const nowMs = Date.now()
  return keys.filter(
    ({ dump, endsAtMs = Infinity }) => (renewsTtl === true || endsAtMs > nowMs) && !hasOnlyExpiredFields(dump, nowMs),
  )
}

/** The warning for the others. */
export function expiredWords(keyCount: number, renewsTtl = false): Message {
  if (renewsTtl) return backupMessages.expiredFields(keyCount)
  return backupMessages.expiredKeys(keyCount)
}
