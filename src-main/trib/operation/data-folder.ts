import { accessSync, constants, mkdirSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { errorText } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import { appDataFolder, type Surroundings } from '../../shared/system/app-data.ts'

/** Where journals and locks are kept. */
export interface JournalPlace {
  readonly journalFolder: string
  /** Where earlier releases kept them. Operations that they left there can still be resumed or rolled back. */
  readonly formerJournalFolder?: string | undefined
}

/** The folder `trib` in the user's data folder, which is SLOTSCOPE_HOME or the platform's own. */
export function tribDataFolder(env: Surroundings['env'], around: Partial<Surroundings> = {}): string {
  return join(appDataFolder({ ...around, env }), 'trib')
}

/** {@link tribDataFolder}, and the folder that earlier releases used on every platform, whatever SLOTSCOPE_HOME said. */
export function journalPlace(env: Surroundings['env'], around: Partial<Surroundings> = {}): JournalPlace {
  const journalFolder = tribDataFolder(env, around)
  const former = join(env['XDG_DATA_HOME'] || join(around.home ?? homedir(), '.local', 'share'), 'slotscope', 'trib')
  return { journalFolder, formerJournalFolder: former === journalFolder ? undefined : former }
}

/** Creates a folder that only its owner may read, because journals name nodes and keys. */
export function makePrivateFolder(path: string): string {
  mkdirSync(path, { recursive: true, mode: 0o700 })
  return path
}

/** Creates the folder if need be. @returns undefined if files can be created in it */
export function whyNotWritable(path: string): Message | undefined {
  try {
    accessSync(makePrivateFolder(path), constants.W_OK)
    return undefined
  } catch (error) {
    return errorText(error)
  }
}
