import type { Message } from '../../shared/message.ts'
import { withLoadedCluster, type ChangeRequest } from '../change/change.ts'
import type { TribEvent } from '../event.ts'
import { plannedNodes } from '../operation/cluster-plan-view.ts'
import { NodePool } from '../operation/node-pool.ts'
import { TribRefusal } from '../refusal.ts'
import { asRefusal } from '../trib-node.ts'
import { Comparison } from './comparison.ts'
import { failureLines, verifiedOf } from './report.ts'
import { SAMPLE_SIZE } from './scope.ts'

/**
 * `fix` is a series of operations, and between two of them keys may lie where they don't belong. This verifies the series as a whole: no key
 * is gone, and unless a repair was refused, none is left where clients can't reach it.
 * @param hasDoubts whether the user was warned of something before the series
 * @throws TribRefusal KEYS_MISSING, and whatever `repair` throws
 */
export async function verifyingRepair<R extends ChangeRequest, T extends { readonly refusals: readonly Message[] }>(
  request: R,
  repair: (request: R) => Promise<T>,
  hasDoubts = false,
): Promise<T> {
  if (request.isDryRun === true) return repair(request)
  const members = await withLoadedCluster(request, async (view) => plannedNodes(view))
  const nodes = new NodePool(members, request)
  try {
    const scope = {
      nodeIds: members.map(({ nodeId }) => nodeId),
      successorIds: [],
      sampleSize: SAMPLE_SIZE,
      mayOverwrite: false,
    }
    const comparison = await Comparison.begin(scope, { nodes, onEvent: request.onEvent, signal: request.signal })
    const operationIds: string[] = []
    const doubted: TribEvent[] = []
    const onEvent = (event: TribEvent): void => {
      comparison.note(event)
      if (event.kind === 'journal') operationIds.push(event.operationId)
      if (event.kind !== 'verified') request.onEvent(event)
      else if (!event.isComplete) doubted.push(event)
    }
    const result = await repair({ ...request, onEvent, isOneOfSeries: true })
    if (operationIds.length === 0) return result
    const { evidence, verdict } = await comparison.compareAll(result.refusals.length === 0 ? 'none' : 'any')
    if (verdict.outcome === 'failed') throw new TribRefusal('KEYS_MISSING', failureLines(evidence, verdict))
    const verified = verifiedOf(evidence, verdict)
    request.onEvent({
      kind: 'verified',
      ...verified,
      isComplete: verified.isComplete && !hasDoubts && result.refusals.length + doubted.length === 0,
    })
    return result
  } catch (error) {
    throw asRefusal(error)
  } finally {
    nodes.close()
  }
}
