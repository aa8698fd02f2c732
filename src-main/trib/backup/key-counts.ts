import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { textOfFile } from '../../shared/user-text.ts'
import { TribRefusal } from '../refusal.ts'

/** Says how many keys or libraries each file of a backup has. Older backups lack it. */
export const KEY_COUNTS = 'key-counts.json'

export function writeKeyCounts(folder: string, counts: ReadonlyMap<string, number>): void {
  writeFileSync(join(folder, KEY_COUNTS), `${JSON.stringify(Object.fromEntries(counts), undefined, 2)}\n`, {
    mode: 0o600,
    flush: true,
  })
}

/** By the name of the file. @throws TribRefusal */
export function readKeyCounts(folder: string): ReadonlyMap<string, number> {
  const path = join(folder, KEY_COUNTS)
  try {
    return new Map(
      existsSync(path) ? Object.entries(JSON.parse(textOfFile(readFileSync(path))) as Record<string, number>) : [],
    )
  } catch (error) {
    throw notWhole(folder, `${KEY_COUNTS} cannot be read (${error instanceof Error ? error.message : String(error)})`)
  }
}

export function notWhole(folder: string, lack: string): TribRefusal {
  return new TribRefusal('BAD_ARGUMENT', [
    `[ERR] The backup in ${folder} is not whole: ${lack}. --partial restores what it holds.`,
  ])
}

export function leftOutWords(fileName: string): string {
  return `${fileName} is no part of the last backup in this folder, and is left out.`
}
