import { createHash } from 'node:crypto'
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import { WHOLE_BYTES } from '../formats/limits.ts'

const BYTES_A_TURN = 512 * 1024

/** Tells values apart by their length and their first megabytes, which is all of any value that can be edited. Empty for one that isn't there. */
export function versionOf(bytes: Bytes | undefined): string {
  return bytes === undefined
    ? ''
    : `${bytes.length}:${createHash('sha1').update(bytes.slice(0, WHOLE_BYTES), 'latin1').digest('hex')}`
}

/** The same in turns of their own. Receiving megabytes, hashing them and passing them on would be one long task. */
export async function versionInTurns(bytes: Bytes): Promise<string> {
  const [hash, counted] = [createHash('sha1'), bytes.slice(0, WHOLE_BYTES)]
  for (let at = 0; at < counted.length; at += BYTES_A_TURN) {
    await nextTurn()
    hash.update(counted.slice(at, at + BYTES_A_TURN), 'latin1')
  }
  return nextTurn(`${bytes.length}:${hash.digest('hex')}`)
}

/** The same for scripts. */
export const LUA_VERSION = `local function version(text) return #text .. ':' .. redis.sha1hex(string.sub(text, 1, ${WHOLE_BYTES})) end`
