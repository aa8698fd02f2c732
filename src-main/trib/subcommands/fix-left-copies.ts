import { withLoadedCluster, type ChangeRequest } from '../change.ts'
import type { ClusterView } from '../cluster-view.ts'
import type { SplitKeys } from '../mover/split-keys.ts'
import { listAllJournals } from '../operation/journal.ts'
import type { JournalState } from '../operation/journal-record.ts'
import { dropCopiesOf } from '../operation/run-operation.ts'
import { slotsOf } from '../plan/slot-ranges.ts'

/**
 * A move that was killed may have left copies at its target. Only its journal tells them from keys that have moved, so a repair would bring
 * back those that clients have deleted since.
 * @returns the keys that turned out to be no copies
 * @throws TribRefusal
 */
export async function dropJournalledCopies(request: ChangeRequest): Promise<SplitKeys[]> {
  const journals = listAllJournals(request).filter(({ outcome, copies }) => outcome === undefined && copies.size > 0)
  if (journals.length === 0) return []
  const found = await withLoadedCluster(request, async (view) => journals.map((journal) => ({ journal, steps: stepsWithCopies(journal, view) })))
  const splits: SplitKeys[] = []
  for (const { journal, steps } of found) {
    if (steps.length === 0) continue
    request.onEvent({ kind: 'step', text: `Operation ${journal.header.operationId} is unfinished. The copies that it has left are deleted first` })
    if (request.isDryRun !== true) splits.push(...(await dropCopiesOf(journal.header.operationId, steps, request)))
  }
  return splits
}

/** Only where the holder still imports such a slot from a node that answers. */
function stepsWithCopies({ copies }: JournalState, { loaded }: ClusterView): number[] {
  const lines = new Map(loaded.map(({ myself }) => [myself.nodeId, myself]))
  return [...copies].flatMap(([index, { nodeId, ranges }]) => {
    const slots = new Set(slotsOf(ranges))
    return lines.get(nodeId)?.importing.some(({ slot, fromNodeId }) => slots.has(slot) && lines.has(fromNodeId)) === true ? [index] : []
  })
}
