import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Bytes } from '../../shared/bytes.ts'
import type { TribListener } from '../event.ts'
import type { Libraries } from '../function-libraries.ts'
import { backupMessages } from '../messages/backup.ts'
import { TribRefusal } from '../refusal.ts'
import { LIBRARY_FILE, UNFINISHED, type KeyFile } from './backup-folder.ts'
import { readKeyCounts } from './key-counts.ts'
import { librariesInSnapshot } from './snapshot-backup.ts'

export type NamedCode = readonly [name: Bytes, code: Bytes]

const LINE = /^\["(\w+)","([A-Za-z0-9+/=]+)"\]$/

/** A JSON line for each: [name, code in base64]. A name comes again where primaries have different code for it. */
export function libraryLines(libraries: readonly NamedCode[]): string {
  return [
    ...new Set(
      libraries.map(([name, code]) => `${JSON.stringify([name, Buffer.from(code, 'latin1').toString('base64')])}\n`),
    ),
  ].join('')
}

/** None if there is no such file, as in the backups of earlier releases. @throws TribRefusal */
export function readLibraryFile(folder: string, fileName: string): NamedCode[] {
  const path = join(folder, fileName)
  if (!existsSync(path)) return []
  return readFileSync(path, 'utf8')
    .split(/\r?\n/)
    .flatMap((line, i): NamedCode[] => {
      if (line === '') return []
      const [, name, code] = LINE.exec(line) ?? []
      if (name === undefined || code === undefined)
        throw new TribRefusal('BAD_ARGUMENT', [backupMessages.badLibraryLine(i + 1, fileName)])
      return [[name, Buffer.from(code, 'base64').toString('latin1')]]
    })
}

/** The function libraries that belong to these files of a backup. @throws TribRefusal */
export async function librariesToRestore(
  folder: string,
  files: readonly KeyFile[],
  onEvent: TribListener,
): Promise<Libraries> {
  const snapshots = files.filter(({ database }) => database === 'snapshot')
  const found =
    snapshots.length > 0 || isLeftOver(folder, files, onEvent)
      ? []
      : readLibraryFile(folder, LIBRARY_FILE + (files.some(({ isFinished }) => isFinished) ? '' : UNFINISHED))
  for (const { name } of snapshots) found.push(...(await librariesInSnapshot(folder, name)))
  return firstOfEach(found, onEvent)
}

/** A copy of a backup's folder may still have the file of an earlier backup. */
function isLeftOver(folder: string, files: readonly KeyFile[], onEvent: TribListener): boolean {
  if (
    files.every(({ keyCount }) => keyCount === undefined) ||
    readKeyCounts(folder).has(LIBRARY_FILE) ||
    !existsSync(join(folder, LIBRARY_FILE))
  )
    return false
  onEvent({ kind: 'warning', text: backupMessages.foreignFile(LIBRARY_FILE) })
  return true
}

/** Primaries don't share functions by themselves, so they may disagree. */
export function firstOfEach(found: readonly NamedCode[], onEvent: TribListener): Libraries {
  const libraries = new Map(found.toReversed())
  const disputed = new Set(found.filter(([name, code]) => libraries.get(name) !== code).map(([name]) => name))
  for (const name of disputed)
    onEvent({
      kind: 'warning',
      text: backupMessages.libraryDiffers(name),
    })
  return new Map([...libraries].sort(([a], [b]) => (a < b ? -1 : 1)))
}
