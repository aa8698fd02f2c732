import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { greatest } from '../../engine/extremes.ts'
import type { TribListener } from '../event.ts'
import { TribRefusal } from '../refusal.ts'
import { isSnapshot } from './snapshot-backup.ts'

const APPEND_ONLY = /^[^.].*\.aof$/i
/** It always has the writes since the RDB file beside it, whatever the times of copied files say. */
const INCREMENT = /^[^/\\]*\.incr\.aof$/i

/**
 * Names the files with keys in a folder that a restore does not read.
 * @param chosen the files that it does read
 * @throws TribRefusal if one of them is newer, unless the user wants a partial restore
 */
export function refuseNewerFiles(folder: string, chosen: readonly string[], isPartial: boolean, onEvent: TribListener): void {
  if (chosen.length === 0) return
  const changedAtMs = (name: string): number => statSync(join(folder, name)).mtimeMs
  const chosenAtMs = greatest(chosen.map(changedAtMs))
  const others = [...appendOnlyFiles(folder), ...(chosen.some(isSnapshot) ? [] : readdirSync(folder).filter(isSnapshot))].filter((name) => statSync(join(folder, name)).size > 0)
  const newer = others.find((name) => INCREMENT.test(name) || changedAtMs(name) > chosenAtMs)
  if (newer !== undefined && !isPartial) {
    const advice = isSnapshot(newer) && !newer.startsWith('appendonlydir') ? 'Put the RDB files and nodes.json into a folder of their own.' : 'Start a server on these files, and use trib import.'
    throw new TribRefusal('BAD_ARGUMENT', [`[ERR] ${newer} has newer writes than the files beside it, and restore does not read it.`, `      ${advice} --partial restores the older files.`])
  }
  if (others.length > 0) onEvent({ kind: 'warning', text: `These files may have other keys, and are not read: ${others.join(', ')}` })
}

/** Since Redis 7.0 they are in a folder of their own. */
function appendOnlyFiles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (!entry.isDirectory()) return APPEND_ONLY.test(entry.name) ? [entry.name] : []
    return entry.name === 'appendonlydir' ? readdirSync(join(folder, entry.name)).filter((name) => APPEND_ONLY.test(name) || isSnapshot(name)).map((name) => join(entry.name, name)) : []
  })
}
