import {
  appendFileSync,
  closeSync,
  existsSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  mkdirSync,
  openSync,
} from 'node:fs'
import { join } from 'node:path'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { backupMessages } from '../messages/backup.ts'
import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'
import { keyFileName, LIBRARY_FILE } from './backup-folder.ts'
import { readKeys } from './key-reader.ts'
import { libraryLines, type NamedCode } from './library-file.ts'
import { storedLine } from './stored-key.ts'

/**
 * Saves values that are about to be deleted at a node into a folder, in the format of a backup: `trib restore` brings them back.
 * @returns the keys that are on disk now; the others had expired
 * @throws TribRefusal, ConnectFailure
 */
export async function keepAside(
  node: TribNode,
  keys: readonly Bytes[],
  folder: string,
  ifRedirected: 'skip' | 'refuse' = 'skip',
): Promise<Bytes[]> {
  const { stored, elsewhere } = await readKeys(node, keys, new Set(keys.map(keySlot)))
  if (ifRedirected === 'refuse' && elsewhere.length > 0)
    throw new TribRefusal('COMMAND_FAILED', [backupMessages.keyNotReturned(node.name, keyText(elsewhere[0]!), 'MOVED')])
  if (stored.length === 0) return []
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  const fd = openSync(join(folder, keyFileName('aside', node.database)), 'a', 0o600)
  const { size } = fstatSync(fd)
  try {
    for (const one of stored) appendFileSync(fd, `${storedLine(one)}\n`)
    fsyncSync(fd)
  } catch (error) {
    // A line that a full disk has cut short would make all that was saved before unreadable.
    ftruncateSync(fd, size)
    throw error
  } finally {
    closeSync(fd)
  }
  return stored.map(({ key }) => key)
}

/** The same for function libraries that are about to be replaced. */
export function keepLibrariesAside(libraries: readonly NamedCode[], folder: string): void {
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  appendFileSync(join(folder, LIBRARY_FILE), libraryLines(libraries), { mode: 0o600, flush: true })
  // A folder counts as a backup by its key files.
  appendFileSync(join(folder, keyFileName('aside', 0)), '', { mode: 0o600 })
}

/** A folder for one attempt. In the folder of an earlier one, the values that it saves would hide the original ones. */
export function unusedFolder(folder: string): string {
  return folderOf(folder, usedFolders(folder).length + 1)
}

/** The folders of the attempts so far, in their order. */
export function usedFolders(folder: string): string[] {
  const used: string[] = []
  while (existsSync(folderOf(folder, used.length + 1))) used.push(folderOf(folder, used.length + 1))
  return used
}

function folderOf(folder: string, attempt: number): string {
  return attempt === 1 ? folder : `${folder}-${attempt}`
}
