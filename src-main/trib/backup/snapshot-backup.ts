import { createReadStream, existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Bytes } from '../../shared/bytes.ts'
import { DumpCutter } from '../../engine/replication/rdb/dump-cutter.ts'
import { isRdbName } from '../../keys/rdb/rdb-survey.ts'
import { errorText } from '../../shared/error.ts'
import { textOfFile } from '../../shared/user-text.ts'
import type { TribListener } from '../event.ts'
import { libraryNameOf } from '../function-libraries.ts'
import { backupMessages } from '../messages/backup.ts'
import { TribRefusal } from '../refusal.ts'
import { LAYOUT_FILE } from './backup-folder.ts'
import { notWhole } from './key-counts.ts'
import type { KeyBatch } from './stored-key.ts'

/* Backups that consist of RDB files: those of `redis-cli --cluster backup` and of `slotscope cli --rdb`, or files copied from servers. */

const OF_A_NODE = /^(redis|valkey)-node-.*-[0-9a-f]{40}\.rdb$/
const BATCH_KEYS = 500

/**
 * The snapshots to restore from a folder. redis-cli writes its list of nodes last, and leaves the files of earlier primaries where they are.
 * Those would bring back old keys. @throws TribRefusal
 */
export function snapshotsIn(folder: string, isPartial: boolean, onEvent: TribListener): string[] {
  const names = readdirSync(folder).filter(isRdbName).sort()
  if (!names.some((name) => OF_A_NODE.test(name))) return names
  const ids = primaryIdsIn(folder)
  const newestFirst = names.toSorted((a, b) => statSync(join(folder, b)).mtimeMs - statSync(join(folder, a)).mtimeMs)
  const current = ids.flatMap((id) => newestFirst.find((name) => name.endsWith(`-${id}.rdb`)) ?? [])
  if (!isPartial) refuseMissingPrimaries(folder, ids.length, current.length)
  if (ids.length === 0) return names
  for (const name of names)
    if (!current.includes(name)) onEvent({ kind: 'warning', text: backupMessages.foreignFile(name) })
  return current
}

/** @throws TribRefusal unless a backup has the files of all primaries of its layout */
export function refuseMissingPrimaries(folder: string, primaryCount: number, presentCount: number): void {
  if (primaryCount === 0) throw notWhole(folder, backupMessages.layoutMissing(LAYOUT_FILE))
  if (presentCount < primaryCount) throw notWhole(folder, backupMessages.primariesLacking(presentCount, primaryCount))
}

/** Read as text, because redis-cli doesn't always write valid JSON. */
export function primaryIdsIn(folder: string): string[] {
  const path = join(folder, LAYOUT_FILE)
  const text = existsSync(path) ? readable(LAYOUT_FILE, () => textOfFile(readFileSync(path))) : ''
  if (!/\}[ \t-\r]*\][ \t-\r]*$/.test(text)) return []
  return Array.from(text.matchAll(/"name": *"([0-9a-f]{40})"[^{}]*?"replicate": *null/g), (match) => match[1]!)
}

/** Its function libraries, which stand before its first key. @throws TribRefusal */
export async function librariesInSnapshot(folder: string, name: string): Promise<[name: Bytes, code: Bytes][]> {
  const cutter = new DumpCutter()
  const batches = readSnapshot(folder, name, cutter)
  await batches.next()
  await batches.return(undefined)
  return cutter.libraries.map((code) => {
    const libraryName = libraryNameOf(code)
    if (libraryName === undefined) throw unreadable(name, backupMessages.namelessLibrary)
    return [libraryName, code]
  })
}

/** @throws TribRefusal */
export async function* readSnapshot(folder: string, name: string, cutter = new DumpCutter()): AsyncGenerator<KeyBatch> {
  const path = join(folder, name)
  try {
    const { mtimeMs } = statSync(path)
    for await (const dumped of cutter.keysIn(createReadStream(path))) {
      const madeAtMs = cutter.madeAtMs ?? Math.floor(mtimeMs)
      for (const [database, own] of Map.groupBy(dumped, (one) => one.database)) {
        const keys = own.map(({ key, dump, expiresAtMs }) => ({
          key,
          dump,
          endsAtMs: expiresAtMs,
          ttlMs: expiresAtMs === undefined ? 0 : Math.max(1, expiresAtMs - madeAtMs),
        }))
        for (let at = 0; at < keys.length; at += BATCH_KEYS) yield { database, keys: keys.slice(at, at + BATCH_KEYS) }
      }
    }
  } catch (error) {
    throw unreadable(name, error)
  }
}

function readable<T>(name: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw unreadable(name, error)
  }
}

function unreadable(name: string, error: unknown): TribRefusal {
  return new TribRefusal('BAD_ARGUMENT', [backupMessages.fileUnreadable(name, errorText(error))])
}
