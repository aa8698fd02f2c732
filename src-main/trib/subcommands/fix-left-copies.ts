import { withLoadedCluster, type ChangeRequest } from '../change/change.ts'
import type { SplitKeys } from '../mover/split-keys.ts'
import { journalsWithCopies, stepsWithCopies } from '../operation/left-copies.ts'
import { dropCopiesOf } from '../operation/run-operation.ts'

interface DroppedCopies {
  /** The keys that turned out to be no copies. */
  readonly splits: readonly SplitKeys[]
  /** It warned of something that no count shows, such as deleted keys that may be back. */
  readonly hasDoubts: boolean
}

/**
 * Deletes the copies that interrupted moves have left, before a repair could take them for keys.
 * @throws TribRefusal
 */
export async function dropJournalledCopies(request: ChangeRequest): Promise<DroppedCopies> {
  const journals = journalsWithCopies(request)
  if (journals.length === 0) return { splits: [], hasDoubts: false }
  const found = await withLoadedCluster(request, (view) =>
    Promise.all(journals.map(async (journal) => ({ journal, steps: await stepsWithCopies(journal, view) }))),
  )
  const splits: SplitKeys[] = []
  let hasDoubts = false
  const onEvent: ChangeRequest['onEvent'] = (event) => {
    hasDoubts ||= event.kind === 'warning'
    request.onEvent(event)
  }
  for (const { journal, steps } of found) {
    if (steps.length === 0) continue
    request.onEvent({
      kind: 'step',
      text: `Operation ${journal.header.operationId} is unfinished. The copies that it has left are deleted first`,
    })
    if (request.isDryRun !== true)
      splits.push(...(await dropCopiesOf(journal.header.operationId, steps, { ...request, onEvent })))
  }
  return { splits, hasDoubts }
}
