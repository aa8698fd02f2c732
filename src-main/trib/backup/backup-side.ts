import { statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { StoredBatch, StoredKeys, StoredSide } from '../../keys/compare/sides.ts'
import { compareMessages } from '../../keys/messages/compare.ts'
import { rdbMessages } from '../../keys/messages/rdb.ts'
import { scanRdbFile, unreadable } from '../../keys/rdb/scan-file.ts'
import { sum } from '../../keys/sizes/joined-tallies.ts'
import { AppError } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import type { TribListener } from '../event.ts'
import type { KeyFile } from './backup-folder.ts'
import { filesToRestore } from './files-to-restore.ts'
import { batchesOf } from './key-files.ts'
import { librariesToRestore } from './library-file.ts'

/** An RDB file, or what `restore` would read from a folder, as one side of a comparison. */
export function backupSide(path: string, db: number | undefined): StoredSide {
  return {
    name: path,
    db,
    open: (signal) =>
      openBackup(path, signal).catch((error: unknown) => {
        throw unreadable(path, error)
      }),
  }
}

async function openBackup(path: string, signal: AbortSignal): Promise<StoredKeys> {
  const [gaps, remarks]: [Message[], Message[]] = [[], []]
  const onEvent: TribListener = (event) => void (event.kind === 'warning' && remarks.push(event.text))
  const stats = statSync(path)
  if (!stats.isDirectory() && !stats.isFile()) throw new AppError(rdbMessages.noFile(path))
  const folder = stats.isFile() ? dirname(path) : path
  const files: KeyFile[] = stats.isFile()
    ? [{ name: basename(path), database: 'snapshot', isFinished: true }]
    : [...filesToRestore({ folder }, onEvent)]
  // Damage must not show as differences, and the checksum comes last.
  for (const [at, file] of files.entries()) {
    if (file.database !== 'snapshot') continue
    const facts = await scanRdbFile(join(folder, file.name), { signal })
    if (facts.hasMore) gaps.push(rdbMessages.goesOn(facts.path, facts.sizeBytes))
    if (!facts.hasChecksum) remarks.push(rdbMessages.noChecksum(facts.path))
    files[at] = { ...file, keyCount: facts.keyCount }
  }
  const libraries = await librariesToRestore(folder, files, onEvent)
  const keyCount = sum(files.map((file) => file.keyCount ?? NaN)) || undefined
  return { keyCount, libraries, gaps, remarks, batches: () => countedBatches(folder, files) }
}

async function* countedBatches(folder: string, files: readonly KeyFile[]): AsyncGenerator<StoredBatch> {
  for (const file of files) {
    const path = join(folder, file.name)
    let readCount = 0
    try {
      for await (const batch of batchesOf(folder, file)) {
        readCount += batch.keys.length
        yield batch
      }
    } catch (error) {
      throw unreadable(path, error)
    }
    if (readCount !== (file.keyCount ?? readCount))
      throw new AppError(compareMessages.wrongKeyCount(path, readCount, file.keyCount!))
  }
}
