import { createHash } from 'node:crypto'
import type { Bytes } from '../../shared/bytes.ts'
import { WHOLE_BYTES } from '../formats/limits.ts'

/** Tells values apart by their length and their first megabytes, which is all of any value that can be edited. Empty for one that isn't there. */
export function versionOf(bytes: Bytes | undefined): string {
  return bytes === undefined
    ? ''
    : `${bytes.length}:${createHash('sha1').update(bytes.slice(0, WHOLE_BYTES), 'latin1').digest('hex')}`
}

/** The same for scripts. */
export const LUA_VERSION = `local function version(text) return #text .. ':' .. redis.sha1hex(string.sub(text, 1, ${WHOLE_BYTES})) end`
