import { appendFileSync, chmodSync, readFileSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'

const OWNER_ONLY = 0o600
const KEPT_LINES = 1000

/** The history file: SLOTSCOPE_HISTFILE, the one chosen for redis-cli, or ~/.slotscope_history. @returns undefined for /dev/null, which turns the history off */
export function historyPath(env: Readonly<Record<string, string | undefined>>): string | undefined {
  const given = env['SLOTSCOPE_HISTFILE'] || env['REDISCLI_HISTFILE'] || env['VALKEYCLI_HISTFILE'] || ''
  if (given === '/dev/null') return undefined
  return given === '' ? join(env['HOME'] ?? homedir(), '.slotscope_history') : given
}

/** Reads the newest lines, oldest first, and removes older ones from the file. @returns an empty list when the file cannot be read */
export function readHistory(path: string | undefined): string[] {
  if (path === undefined) return []
  try {
    const lines = readFileSync(path, 'utf8')
      .split('\n')
      .filter((line) => line !== '')
    const kept = lines.slice(-KEPT_LINES)
    if (kept.length < lines.length) writeFileSync(path, `${kept.join('\n')}\n`, { mode: OWNER_ONLY })
    return kept
  } catch {
    // There is no history yet, or it is not readable. The session works without it.
    return []
  }
}

/** Adds a line to the file, which only the owner may read. Ignores errors: the session works without a history file. */
export function appendHistory(path: string | undefined, line: string): void {
  if (path === undefined) return
  try {
    appendFileSync(path, `${line}\n`, { mode: OWNER_ONLY })
    chmodSync(path, OWNER_ONLY)
  } catch {
    // The home folder is read-only, or the disk is full. The line stays in memory for this session.
  }
}
