import type { Message } from '../../shared/message.ts'
import type { LoadedNode } from '../cluster-view.ts'
import { repairMessages } from '../messages/repair.ts'
import type { JournalPlace } from './data-folder.ts'
import { folderOfJournal, Journal, listAllJournals } from './journal.ts'

/* An interrupted rejoin leaves automatic failover off, and cannot be resumed once a node has moved again. So the next `fix` completes it. */

export interface OpenRejoin {
  readonly operationId: string
  /** The members at which it has left failover off. A restart resets that. */
  readonly barredIds: readonly string[]
  /** The members at which it may have left reads allowed while the cluster is down. */
  readonly comparedIds: readonly string[]
  readonly unfoundIds: readonly string[]
}

export function openRejoins(members: readonly LoadedNode[], place: JournalPlace): OpenRejoin[] {
  const unfinished = listAllJournals(place).filter(({ outcome }) => outcome === undefined)
  return unfinished.flatMap(({ header: { operationId, plan } }) => {
    const step = plan.steps.find((each) => each.do === 'rejoin')
    const ids = step?.electableIds ?? []
    const comparedIds = members.map(({ myself }) => myself.nodeId).filter((id) => step?.comparedIds?.includes(id))
    const own = members.map(({ myself }) => myself).filter(({ nodeId }) => ids.includes(nodeId))
    const barredIds = own.filter(({ flags }) => flags.has('nofailover')).map(({ nodeId }) => nodeId)
    const unfoundIds = ids.filter((id) => !own.some(({ nodeId }) => nodeId === id))
    return own.length + comparedIds.length === 0 ? [] : [{ operationId, barredIds, comparedIds, unfoundIds }]
  })
}

export function barWarning(
  { operationId, barredIds }: OpenRejoin,
  members: readonly LoadedNode[],
): Message | undefined {
  const names = members.filter(({ myself }) => barredIds.includes(myself.nodeId)).map(({ node }) => node.name)
  return names.length === 0 ? undefined : repairMessages.rejoinUnfinished(operationId, names.join(', '))
}

export function endRejoin({ operationId }: OpenRejoin, place: JournalPlace): void {
  const { journal } = Journal.reopen(folderOfJournal(place, operationId), operationId)
  try {
    journal.append({ record: 'end', outcome: 'done' })
  } finally {
    journal.close()
  }
}
