import { type Bytes, detached } from '../../shared/bytes.ts'
import { KeyCheck } from './key-check.ts'
import { countDifference, liveKeyCount, noteCounts } from './key-counts.ts'
import { type KeySource, knownKeys, type LiveKeys } from './live-keys.ts'
import { NameSet } from './name-set.ts'
import { settle } from './rounds.ts'
import type { OnProgress, RunContext } from './run-context.ts'
import { scanNames } from './scan-names.ts'
import type { Pair } from './sides.ts'

/** The scan of the target reads only the keys that the source's scan has not found. */
export const FIRST_SCAN_SHARE = 0.85
/** Read once more at the end, which shows a side that was emptied or set back meanwhile. */
const EARLY_KEYS = 1000

/** Compares one database of each. A side that has no such database counts as empty. @throws the signal's reason */
export async function compareDatabases(
  db: number,
  [source, target]: Pair<LiveKeys | undefined>,
  onProgress: OnProgress,
  context: RunContext,
): Promise<void> {
  if (context.choices.countsOnly) return compareCounts(db, [source, target], context)
  const none = knownKeys(new Map())
  const sides: Pair<KeySource> = [source ?? none, target ?? none]
  const keyCheck = new KeyCheck(db, context)
  const early: Bytes[] = []
  const noteEqual = (key: Bytes): void => void (early.length < EARLY_KEYS && early.push(detached(key)))
  const scan = { seen: new NameSet(), onNames: (names: readonly Bytes[]) => keyCheck.check(sides, names, noteEqual) }
  const later: OnProgress = (share) => onProgress(FIRST_SCAN_SHARE + (1 - FIRST_SCAN_SHARE) * share)
  if (source) await scanNames(source, { ...scan, onProgress: (share) => onProgress(FIRST_SCAN_SHARE * share) }, context)
  if (target && context.choices.skipsExtra !== true) await scanNames(target, { ...scan, onProgress: later }, context)
  context.tally.equalKeyCount -= early.length
  await keyCheck.check(sides, early)
  await keyCheck.settle(sides)
}

async function compareCounts(db: number, sides: Pair<LiveKeys | undefined>, context: RunContext): Promise<void> {
  let keyCount = 0
  const outcome = await settle(
    { aspects: [countDifference], lagMs: context.choices.lagMs },
    context.signal,
    async () => {
      const counts = await Promise.all([liveKeyCount(sides[0], context), liveKeyCount(sides[1], context)])
      keyCount = counts[0]
      return counts
    },
  )
  noteCounts(db, outcome, keyCount, context)
}
