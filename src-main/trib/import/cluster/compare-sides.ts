import { isDraft } from '../../../keys/bulk/draft.ts'
import type { Difference } from '../../../keys/compare/compare-data.ts'
import { Comparison } from '../../../keys/compare/comparison.ts'
import { compareMessages } from '../../../keys/messages/compare.ts'
import { EXPIRY_TOLERANCE_MS } from '../../../keys/mirror/mirror.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { hasCode, type Message } from '../../../shared/message.ts'
import { sharedMessages } from '../../../shared/messages.ts'
import { bytesFromExact } from '../../../shared/quoting/exact-text.ts'
import { importMessages } from '../../messages/import.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import type { ImportClusterStep } from '../../plan/step.ts'
import { refuseStopped, TribRefusal } from '../../refusal.ts'
import type { ImportSides } from './cluster-copy.ts'

/** Beyond these, going through all keys again is quicker, and takes less memory. */
const MAX_LISTED = 100_000
const LIVE_LAG_MS = 1000

export interface Compared {
  readonly equalCount: number
  /** Those of the differing keys that could not be compared, which another copy would not change. */
  readonly unchecked: ReadonlySet<Bytes>
  /** Keys that differ, could not be read, or kept changing. */
  readonly differing: ReadonlyMap<Bytes, Message>
  /** Why keys may have been missed. */
  readonly gaps: readonly Message[]
}

/** Compares every chosen key of the source with its copy, as `slotscope compare` does. @throws TribRefusal CANCELLED */
export async function compareSides(
  { pattern, db, isLive }: ImportClusterStep,
  { source, target }: ImportSides,
  { onEvent, signal }: StepContext,
): Promise<Compared> {
  onEvent({ kind: 'step', text: importMessages.comparing(source.name, target.name) })
  const [differing, unchecked] = [new Map<Bytes, Message>(), new Set<Bytes>()]
  const take = (differences: readonly Difference[]): void => {
    for (const { name, kind, detail } of differences)
      if (!isDraft(name)) differing.set(bytesFromExact(name), sharedMessages.about(kind, detail))
    for (const { name, kind } of differences) if (kind === 'unchecked') unchecked.add(bytesFromExact(name))
    if (differing.size > MAX_LISTED) comparison.stop()
  }
  const comparison = new Comparison(
    [
      { name: source.name, cluster: source.cluster, db },
      { name: target.name, cluster: target.cluster, db: 0 },
    ],
    {
      ...{ countsOnly: false, oneIn: 1, pattern, speed: 'fast', withFunctions: false, skipsExtra: true },
      ...{ lagMs: isLive ? LIVE_LAG_MS : 0, expiryToleranceMs: EXPIRY_TOLERANCE_MS },
    },
    take,
  )
  const stop = (): void => comparison.stop()
  signal?.addEventListener('abort', stop)
  await comparison.run().finally(() => signal?.removeEventListener('abort', stop))
  refuseStopped(signal)
  const { state, summary = '', equalKeyCount, gaps } = comparison.report
  if (gaps.some((gap) => hasCode(gap, compareMessages.noneChosen)))
    throw new TribRefusal('BAD_ARGUMENT', [importMessages.nothingMatches(source.name, pattern)])
  return { equalCount: equalKeyCount, differing, unchecked, gaps: state === 'failed' ? [summary] : gaps }
}
