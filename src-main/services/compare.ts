import type { CompareAnswers, CompareSide, CompareView } from '../contract/compare.ts'
import { Refusal } from '../contract/errors.ts'
import { DIFFERENCES_HEADER, differenceLine } from '../keys/compare/compare-csv.ts'
import type { Difference } from '../keys/compare/compare-data.ts'
import { Comparison } from '../keys/compare/comparison.ts'
import type { Pair, Side } from '../keys/compare/sides.ts'
import { compareMessages } from '../keys/messages/compare.ts'
import { backupSide } from '../trib/backup/backup-side.ts'
import type { CallTable } from './call-table.ts'
import type { Connections } from './connections.ts'
import type { ServiceContext } from './service-context.ts'
import { typedFile } from './typed-file.ts'

interface Kept {
  readonly comparison: Comparison
  readonly differences: Difference[]
  readonly sessionId: string
}

const MAX_KEPT = { count: 100_000, nameChars: 16_000_000 }
const MAX_SHOWN = 500
const MAX_SHOWN_CHARS = 1000

/** Calls about comparing. The app keeps the last comparison. */
export function compareCalls({ connections, log, onPageClosed }: ServiceContext): CallTable<keyof CompareAnswers> {
  let last: Kept | undefined
  onPageClosed((sessionId) => last?.sessionId === sessionId && last.comparison.stop())
  return {
    'compare.start': ({ source, target, allDatabases, ...choices }, { sessionId }) => {
      const sides = sidesOf([source, target], allDatabases, connections)
      const differences: Difference[] = []
      const comparison = new Comparison(sides, choices, keeper(differences))
      const ends = [source, target].flatMap((side) =>
        'path' in side ? [] : connections.get(side.connectionId).onClosed(() => comparison.stop()),
      )
      last?.comparison.stop()
      last = { comparison, differences, sessionId }
      void comparison
        .run()
        .catch((failure: unknown) => log(`the comparison failed: ${String(failure)}`))
        .finally(() => ends.forEach((end) => end()))
      return viewOf(last)
    },
    'compare.stop': () => (last?.comparison.stop(), null),
    'compare.report': () => (last === undefined ? null : viewOf(last)),
    'compare.export': ({ format }) => {
      if (last === undefined) throw new Refusal('NOT_FOUND', compareMessages.nothingCompared)
      const { differences, comparison } = last
      if (format === 'csv') return { text: DIFFERENCES_HEADER + differences.map(differenceLine).join('') }
      const lines = [...differences, { kind: 'result', ...comparison.report }]
      return { text: lines.map((line) => `${JSON.stringify(line)}\n`).join('') }
    },
  }
}

function sidesOf(asked: Pair<CompareSide>, allDatabases: boolean, connections: Connections): Pair<Side> {
  const reaches = asked.map((side) =>
    'path' in side ? undefined : connections.get(side.connectionId).reachOf(side.keyspace),
  )
  const sideOf = (at: 0 | 1): Side => {
    const side = asked[at]
    const db = allDatabases ? undefined : (reaches[at] ?? reaches[1 - at])?.keyspace.db
    if ('path' in side) return backupSide(typedFile(side.path), db)
    return { name: connections.get(side.connectionId).info.name, db, cluster: reaches[at]! }
  }
  return [sideOf(0), sideOf(1)]
}

function keeper(kept: Difference[]): (found: readonly Difference[]) => void {
  let nameChars = 0
  return (found) => {
    for (const difference of found)
      if (kept.length < MAX_KEPT.count && (nameChars += difference.name.length) <= MAX_KEPT.nameChars)
        kept.push(difference)
  }
}

function viewOf({ comparison, differences }: Kept): CompareView {
  const shown = differences
    .slice(0, MAX_SHOWN)
    .map((each) =>
      each.name.length > MAX_SHOWN_CHARS ? { ...each, name: `${each.name.slice(0, MAX_SHOWN_CHARS)}…` } : each,
    )
  return { ...comparison.report, differences: shown, keptCount: differences.length }
}
