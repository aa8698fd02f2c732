import { readdirSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { isRdbName } from '../../keys/rdb/rdb-survey.ts'
import { greatest } from '../../shared/extremes.ts'
import type { TribListener } from '../event.ts'
import { backupMessages } from '../messages/backup.ts'
import { TribRefusal } from '../refusal.ts'

const APPEND_ONLY = /^[^.].*\.aof$/i
const MANIFEST = /\.manifest$/i
/** It always has the writes since the RDB file beside it, whatever the times of copied files say. */
const INCREMENT = /^[^/\\]*\.incr\.aof$/i

/**
 * Names the files with keys in a folder that a restore does not read.
 * @param chosen the files that it does read
 * @throws TribRefusal if one of them is newer, unless the user wants a partial restore
 */
export function refuseNewerFiles(
  folder: string,
  chosen: readonly string[],
  isPartial: boolean,
  onEvent: TribListener,
): void {
  if (chosen.length === 0) return
  const changedAtMs = (name: string): number => statSync(join(folder, name)).mtimeMs
  const chosenAtMs = greatest(chosen.map(changedAtMs))
  const others = [
    ...appendOnlyFiles(folder, onEvent),
    ...(chosen.some(isRdbName) ? [] : readdirSync(folder).filter(isRdbName)),
  ].filter((name) => statSync(join(folder, name)).size > 0)
  const newer = others.find((name) => INCREMENT.test(name) || changedAtMs(name) > chosenAtMs)
  if (newer !== undefined && !isPartial) {
    const advice =
      isRdbName(newer) && dirname(newer) === '.' ? backupMessages.separateSnapshots : backupMessages.importInstead
    throw new TribRefusal('BAD_ARGUMENT', [backupMessages.newerFile(newer, advice)])
  }
  const unread = [...new Set([...others, ...snapshotsElsewhere(folder)])]
  if (unread.length > 0) onEvent({ kind: 'warning', text: backupMessages.filesNotRead(unread.join(', ')) })
}

/** Numbered and compressed copies, as `dump.rdb.1` and `dump.rdb.gz`, and those in a folder for each node. */
function snapshotsElsewhere(folder: string): string[] {
  return readdirSync(folder).flatMap((entry) => {
    if (statSync(join(folder, entry), { throwIfNoEntry: false })?.isDirectory() !== true)
      return /^[^.].*\.rdb\.(?:\d+|gz|zst|xz|bz2|lz4|zip)$/i.test(entry) ? [entry] : []
    // `appendOnlyFiles` has warned of a folder that can't be read.
    return namesIn(join(folder, entry), () => undefined)
      .filter(isRdbName)
      .map((name) => join(entry, name))
  })
}

/** Since Redis 7.0 they are in a folder of their own, which may have any name. */
function appendOnlyFiles(folder: string, onEvent: TribListener): string[] {
  return readdirSync(folder).flatMap((entry) => {
    const path = join(folder, entry)
    const stats = statSync(path, { throwIfNoEntry: false })
    if (stats?.isDirectory() !== true) return stats !== undefined && APPEND_ONLY.test(entry) ? [entry] : []
    const names = namesIn(path, onEvent)
    return names.some((name) => APPEND_ONLY.test(name) || MANIFEST.test(name))
      ? names.filter((name) => APPEND_ONLY.test(name) || isRdbName(name)).map((name) => join(entry, name))
      : []
  })
}

function namesIn(folder: string, onEvent: TribListener): string[] {
  try {
    return readdirSync(folder)
  } catch (error) {
    onEvent({
      kind: 'warning',
      text: backupMessages.folderUnreadable(error instanceof Error ? error.message : folder),
    })
    return []
  }
}
