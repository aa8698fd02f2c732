import { accessSync, constants, existsSync, readdirSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { asciiTrim } from '../../shared/ascii.ts'
import type { KnownBackup } from '../change/change-data.ts'
import { backupMessages } from '../messages/backup.ts'
import type { JournalPlace } from '../operation/data-folder.ts'
import { TribRefusal } from '../refusal.ts'
import { keyFilesIn, LAYOUT_FILE } from './backup-folder.ts'

/* Where the app keeps backups. It has no working folder that users would know, so a plain name means a folder beside the journals. */

const MAX_LISTED = 50

function shelfOf({ journalFolder }: JournalPlace): string {
  return join(journalFolder, 'backups')
}

/** The full path of a folder as people type or paste it: a name, a path, with `~` or in quotes. */
export function backupPath(typed: string, place: JournalPlace): string {
  const bare = asciiTrim(typed).replace(/^(["'])(.*)\1$/, '$2')
  return resolve(
    shelfOf(place),
    bare.replace(/^~(?=$|[/\\])/, () => homedir()),
  )
}

/** Backups that were given a plain name, and values that operations saved before they overwrote or deleted them. The newest first. */
export function knownBackups(place: JournalPlace): KnownBackup[] {
  const all = [...backupsIn(shelfOf(place), false), ...backupsIn(join(place.journalFolder, 'aside'), true)]
  return all.sort((a, b) => b.madeAtMs - a.madeAtMs).slice(0, MAX_LISTED)
}

function backupsIn(parent: string, isAside: boolean): KnownBackup[] {
  if (!existsSync(parent)) return []
  return readdirSync(parent, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .flatMap(({ name }) => {
      const folder = join(parent, name)
      const files = keyFilesIn(folder)
        .filter(({ isFinished }) => isFinished)
        .map((file) => statSync(join(folder, file.name)))
      return files[0] === undefined
        ? []
        : [
            {
              name,
              folder,
              isAside,
              madeAtMs: files[0].mtimeMs,
              sizeBytes: files.reduce((sum, { size }) => sum + size, 0),
            },
          ]
    })
}

/** An earlier backup may have the last copies of keys, so the app never writes over one. @throws TribRefusal */
export function refuseUnfitFolder(folder: string): void {
  let nearest = folder
  while (!existsSync(nearest) && nearest !== dirname(nearest)) nearest = dirname(nearest)
  if (!isWritableFolder(nearest)) throw new TribRefusal('BAD_ARGUMENT', [backupMessages.notWritable(nearest)])
  if (nearest === folder && (keyFilesIn(folder).length > 0 || existsSync(join(folder, LAYOUT_FILE))))
    throw new TribRefusal('BAD_ARGUMENT', [backupMessages.folderTaken(folder)])
}

function isWritableFolder(path: string): boolean {
  try {
    accessSync(path, constants.R_OK | constants.W_OK)
    return statSync(path).isDirectory()
  } catch {
    return false
  }
}
