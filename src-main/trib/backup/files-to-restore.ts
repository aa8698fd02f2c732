import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { errorText } from '../../shared/error.ts'
import { greatest } from '../../shared/extremes.ts'
import type { TribListener } from '../event.ts'
import { backupMessages } from '../messages/backup.ts'
import { TribRefusal } from '../refusal.ts'
import { keyFilesIn, UNFINISHED, type KeyFile } from './backup-folder.ts'
import { notWhole, readKeyCounts } from './key-counts.ts'
import { refuseNewerFiles } from './other-files.ts'
import { primaryIdsIn, refuseMissingPrimaries, snapshotsIn } from './snapshot-backup.ts'

const OF_A_NODE = /^keys-.*-([0-9a-f]{40})\.jsonl$/
const OF_A_NODE_IN_ANY_DATABASE = /keys-.*-([0-9a-f]{40})\.jsonl$/

interface RestoreChoices {
  readonly folder: string
  readonly isPartial?: boolean | undefined
  readonly replace?: boolean | undefined
}

/**
 * The finished files. With `isPartial`, also the unfinished ones, which are newer and so in the place where their values stay. In a folder
 * without either, its RDB files.
 * @throws TribRefusal
 */
export function filesToRestore(
  { folder, isPartial, replace }: RestoreChoices,
  onEvent: TribListener,
): readonly KeyFile[] {
  const own = readFolder(folder)
  const all =
    own.length > 0
      ? own
      : snapshotsIn(folder, isPartial === true, onEvent).map((name): KeyFile => ({
          name,
          database: 'snapshot',
          isFinished: true,
        }))
  refuseNewerFiles(
    folder,
    all.map(({ name }) => name),
    isPartial === true,
    onEvent,
  )
  const [finished, unfinished] = [
    all.filter(({ isFinished }) => isFinished),
    all.filter(({ isFinished }) => !isFinished),
  ]
  if (isPartial === true && all.length > 0) {
    // Beside unfinished files, the layout may be older than the finished ones.
    const current =
      own.length > 0 && unfinished.length === 0 ? withoutEarlierFiles(folder, finished, new Map(), onEvent) : finished
    return replace === true ? [...current, ...unfinished] : [...unfinished, ...current]
  }
  if (finished.length === 0 && unfinished.length > 0)
    throw new TribRefusal('BAD_ARGUMENT', [backupMessages.unfinished(folder)])
  if (finished.length === 0) throw new TribRefusal('BAD_ARGUMENT', [backupMessages.noBackup(folder)])
  if (unfinished.length > 0)
    onEvent({
      kind: 'warning',
      text: backupMessages.unfinishedLeftOut(folder, unfinished.length, UNFINISHED),
    })
  return own.length > 0 ? wholeBackup(folder, finished, onEvent) : finished
}

/** When the newest of the files was written, in Unix milliseconds. */
export function lastWrittenAtMs(folder: string, files: readonly KeyFile[]): number {
  return Math.floor(greatest(files.map(({ name }) => statSync(join(folder, name)).mtimeMs)))
}

/**
 * The files of the last backup, each with how many keys it must have.
 * @throws TribRefusal if one is missing
 */
function wholeBackup(folder: string, files: readonly KeyFile[], onEvent: TribListener): KeyFile[] {
  const presentIds = new Set(files.flatMap(({ name }) => OF_A_NODE.exec(name)?.[1] ?? []))
  const ids = presentIds.size > 0 ? primaryIdsIn(folder) : []
  if (presentIds.size > 0) refuseMissingPrimaries(folder, ids.length, ids.filter((id) => presentIds.has(id)).length)
  const keyCounts = readKeyCounts(folder)
  for (const [name, keyCount] of keyCounts)
    if (keyCount > 0 && !existsSync(join(folder, name))) throw notWhole(folder, backupMessages.fileMissing(name))
  return withoutEarlierFiles(folder, files, keyCounts, onEvent).map((file) => ({
    ...file,
    keyCount: keyCounts.get(file.name),
  }))
}

/** A copy of a backup's folder may still have the files of earlier primaries. Those would bring back old keys. */
function withoutEarlierFiles(
  folder: string,
  files: readonly KeyFile[],
  keyCounts: ReadonlyMap<string, number>,
  onEvent: TribListener,
): KeyFile[] {
  const ids = primaryIdsIn(folder)
  return files.filter(({ name }) => {
    const nodeId = OF_A_NODE_IN_ANY_DATABASE.exec(name)?.[1]
    const isCurrent =
      nodeId === undefined || (keyCounts.size > 0 ? keyCounts.has(name) : ids.length === 0 || ids.includes(nodeId))
    if (!isCurrent) onEvent({ kind: 'warning', text: backupMessages.foreignFile(name) })
    return isCurrent
  })
}

function readFolder(folder: string): readonly KeyFile[] {
  if (existsSync(folder) && statSync(folder).isFile())
    throw new TribRefusal('BAD_ARGUMENT', [backupMessages.fileForFolder(folder)])
  try {
    return keyFilesIn(folder)
  } catch (error) {
    throw new TribRefusal('BAD_ARGUMENT', [backupMessages.noBackupWithHint(folder, errorText(error))])
  }
}
