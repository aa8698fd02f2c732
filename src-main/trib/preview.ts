import type { TribListener } from './event.ts'
import { bigKeySentence } from './mover/big-keys.ts'
import type { MoveEstimate } from './operation/move-survey.ts'
import { sortedRanges, rangesText } from '../shared/slots.ts'
import { plural } from '../shared/plural.ts'
import { formatDecimalBytes } from '../shared/format.ts'
import { moveMessages } from './messages/move.ts'

/** Announces what a plan's moves add up to: changes of the slot map, keys, bytes, time, and keys that are too big. */
export function announceEstimates(
  estimates: readonly MoveEstimate[],
  nameOf: (nodeId: string) => string,
  onEvent: TribListener,
): void {
  onEvent({ kind: 'note', text: '  Slot map changes:' })
  for (const { move, keyCount, sizeBytes } of estimates) {
    const ranges = rangesText(sortedRanges(move.slots))
    onEvent({
      kind: 'note',
      text: `    ${nameOf(move.sourceId)} -> ${nameOf(move.targetId)}: ${ranges} (${plural(move.slots.length, 'slot')}, ${plural(keyCount, 'key')}, about ${formatDecimalBytes(sizeBytes)})`,
    })
  }
  for (const { move, keyCount, sizeBytes, estimatedMs, sourceName, bigKeys } of estimates) {
    onEvent({
      kind: 'move-estimate',
      sourceId: move.sourceId,
      targetId: move.targetId,
      slotCount: move.slots.length,
      keyCount,
      sizeBytes,
      estimatedMs,
      source: sourceName,
      bigKeys,
    })
  }
  const total = (of: (estimate: MoveEstimate) => number): number =>
    estimates.reduce((sum, estimate) => sum + of(estimate), 0)
  onEvent({
    kind: 'estimate',
    slotCount: total(({ move }) => move.slots.length),
    keyCount: total(({ keyCount }) => keyCount),
    sizeBytes: total(({ sizeBytes }) => sizeBytes),
    estimatedMs: total(({ estimatedMs }) => estimatedMs),
  })
  for (const { bigKeys, sourceName, isSearchComplete } of estimates) {
    for (const key of bigKeys) onEvent({ kind: 'warning', text: bigKeySentence(key, sourceName) })
    if (!isSearchComplete)
      onEvent({
        kind: 'warning',
        text: moveMessages.keysUnchecked(sourceName),
      })
  }
}
