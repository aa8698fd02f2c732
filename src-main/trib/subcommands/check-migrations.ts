import type { ClusterView } from '../cluster-view.ts'
import type { TribListener } from '../event.ts'
import { runningImports } from '../running-imports.ts'
import { rangesText } from '../../shared/slots.ts'
import { moveMessages } from '../messages/move.ts'

/**
 * Names the atomic migrations that are under way. They open no slot and end by themselves, so they are no findings.
 * @throws ConnectFailure
 */
export async function reportMigrations(view: ClusterView, onEvent: TribListener): Promise<void> {
  const nameOf = (nodeId: string): string =>
    view.loaded.find(({ myself }) => myself.nodeId === nodeId)?.node.name ?? nodeId
  const primaries = view.loaded.filter(({ myself }) => myself.role !== 'replica')
  const lists = await Promise.all(primaries.map(({ node }) => runningImports(node)))
  for (const [i, { node }] of primaries.entries()) {
    for (const { ranges, sourceId, state } of lists[i]!)
      onEvent({
        kind: 'warning',
        text: moveMessages.atomicUnderWay(rangesText(ranges), nameOf(sourceId), node.name, state),
      })
  }
}
