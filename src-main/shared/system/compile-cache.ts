import { existsSync } from 'node:fs'
import { dirname, isAbsolute, join } from 'node:path'

/** Where Node may keep compiled code; undefined without a home. Its usual place is in /tmp, where another user could have prepared it. */
export function compileCacheFolder(): string | undefined {
  const { XDG_CACHE_HOME, LOCALAPPDATA, HOME } = process.env
  const folder =
    XDG_CACHE_HOME || LOCALAPPDATA || (HOME && join(HOME, process.platform === 'darwin' ? 'Library/Caches' : '.cache'))
  return folder && isAbsolute(folder) && existsSync(dirname(folder)) ? join(folder, 'slotscope') : undefined
}
