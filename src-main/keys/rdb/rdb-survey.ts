import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { AppError } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import { rdbMessages } from '../messages/rdb.ts'
import { sum } from '../sizes/joined-tallies.ts'
import type { RdbChoices, RdbFileFacts, RdbReport } from './rdb-data.ts'
import { RdbTally } from './rdb-tally.ts'
import { scanRdbFile, unreadable } from './scan-file.ts'

export interface SurveyListener {
  /** @param doneShare from 0 to 1; it stays 0 for a pipe */
  onProgress?(doneShare: number): void
  readonly signal?: AbortSignal | undefined
}

export function isRdbName(name: string): boolean {
  // macOS leaves `._dump.rdb` beside a file that it copies.
  return /^[^.].*\.rdb$/i.test(name)
}

/** Measures the keys of RDB files. There is no report unless all of them are whole. @throws AppError; the signal's reason */
export async function surveyRdbFiles(choices: RdbChoices, listener: SurveyListener = {}): Promise<RdbReport> {
  const leftOut: Message[] = []
  const found = choices.paths.flatMap((path) => filesAt(path, leftOut))
  const totalBytes = sum(found.map(({ sizeBytes }) => sizeBytes)) || Infinity
  const tally = new RdbTally(choices)
  const files: RdbFileFacts[] = []
  let hasOverlap = false
  for (const { path } of found) {
    const doneBytes = sum(files.map(({ sizeBytes }) => sizeBytes))
    const before = files.length === 0 ? undefined : tally.keys.slots.keyCounts.slice()
    files.push(
      await scanRdbFile(path, {
        keys: tally,
        onProgress: (readBytes) => listener.onProgress?.(Math.min(1, (doneBytes + readBytes) / totalBytes)),
        signal: listener.signal,
      }),
    )
    const { keyCounts } = tally.keys.slots
    hasOverlap ||= before?.some((keyCount, slot) => keyCount > 0 && keyCounts[slot]! > keyCount) === true
  }
  const { tables } = tally
  const remarks = [
    ...leftOut,
    ...files.flatMap(remarksOn),
    ...(hasOverlap ? [rdbMessages.overlap] : []),
    ...(tables.databases.some(({ db }) => db !== 0) ? [rdbMessages.otherDatabases] : []),
  ]
  return { files, remarks, ...tables }
}

function remarksOn({ path, hasChecksum, hasMore, sizeBytes }: RdbFileFacts): Message[] {
  return [
    ...(hasChecksum ? [] : [rdbMessages.noChecksum(path)]),
    ...(hasMore ? [rdbMessages.goesOn(path, sizeBytes)] : []),
  ]
}

function filesAt(path: string, leftOut: Message[]): { path: string; sizeBytes: number }[] {
  try {
    const stats = statSync(path)
    if (!stats.isDirectory()) return [{ path, sizeBytes: stats.size }]
    const names = readdirSync(path)
    if (names.some((name) => /\.aof$|^appendonlydir$/i.test(name))) leftOut.push(rdbMessages.appendOnlyLeftOut(path))
    const paths = names
      .filter(isRdbName)
      .sort()
      .map((name) => join(path, name))
    if (paths.length === 0) throw new AppError(rdbMessages.noFiles(path))
    return paths.map((each) => ({ path: each, sizeBytes: statSync(each).size }))
  } catch (error) {
    throw unreadable(path, error)
  }
}
