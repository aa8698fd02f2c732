import { statSync } from 'node:fs'
import { homedir } from 'node:os'
import { isAbsolute } from 'node:path'
import { Refusal } from '../contract/errors.ts'
import { rdbMessages } from '../keys/messages/rdb.ts'
import { unreadable } from '../keys/rdb/scan-file.ts'
import { asciiTrim } from '../shared/ascii.ts'
import type { AppError } from '../shared/error.ts'

/** A file or folder that the user has typed or pasted. A pipe is refused: reading it would hold up the whole app. @throws Refusal */
export function typedFile(typed: string): string {
  const path = asciiTrim(typed)
    .replace(/^(["'])(.*)\1$/, '$2')
    .replace(/^~(?=$|[/\\])/, () => homedir())
  if (!isAbsolute(path)) throw new Refusal('REFUSED', rdbMessages.notAbsolute(path))
  try {
    const stats = statSync(path)
    if (stats.isFile() || stats.isDirectory()) return path
  } catch (error) {
    throw new Refusal('REFUSED', (unreadable(path, error) as AppError).text)
  }
  throw new Refusal('REFUSED', rdbMessages.noFile(path))
}
