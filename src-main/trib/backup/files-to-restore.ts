import type { TribListener } from '../event.ts'
import { TribRefusal } from '../refusal.ts'
import { keyFilesIn, UNFINISHED, type KeyFile } from './backup-folder.ts'
import { snapshotsIn } from './snapshot-backup.ts'

/** The finished files. With `isPartial`, also the unfinished ones that have no finished counterpart. In a folder without either, its RDB files. */
export function filesToRestore({ folder, isPartial }: { readonly folder: string; readonly isPartial?: boolean | undefined }, onEvent: TribListener): readonly KeyFile[] {
  const own = readFolder(folder)
  const all = own.length > 0 ? own : snapshotsIn(folder, isPartial === true, onEvent).map((name): KeyFile => ({ name, database: 'snapshot', isFinished: true }))
  const finished = all.filter(({ isFinished }) => isFinished)
  const names = new Set(finished.map(({ name }) => name))
  const unfinished = all.filter(({ name, isFinished }) => !isFinished && !names.has(name.slice(0, -UNFINISHED.length)))
  if (isPartial === true && all.length > 0) return [...finished, ...unfinished]
  if (finished.length === 0 && unfinished.length > 0) throw new TribRefusal('BAD_ARGUMENT', [`[ERR] The backup in ${folder} was not finished: keys are missing. --partial restores those it holds.`])
  if (finished.length === 0) throw new TribRefusal('BAD_ARGUMENT', [`[ERR] There is no backup in ${folder}`])
  if (unfinished.length > 0) onEvent({ kind: 'warning', text: `A backup into ${folder} was not finished: what it holds in ${unfinished.length} file(s) named *${UNFINISHED} is left out. --partial restores it, too.` })
  return finished
}

function readFolder(folder: string): readonly KeyFile[] {
  try {
    return keyFilesIn(folder)
  } catch (error) {
    throw new TribRefusal('BAD_ARGUMENT', [`[ERR] There is no backup in ${folder}`, `      ${error instanceof Error ? error.message : String(error)}`])
  }
}
