import { formatAddress } from '../explorer/address.ts'
import type { ConnectFailureReason } from '../explorer/connect-failure.ts'
import type { ClusterView, MissingNode } from './cluster-view.ts'
import { TribRefusal } from './refusal.ts'

/** A server that turns us away is running. */
const ANSWERS: readonly ConnectFailureReason[] = ['no-auth', 'wrong-password', 'no-permission']

/** The primaries that we can't ask, and that may have keys: they serve slots, or a slot is on its way to them. */
export function missingPrimaries(view: ClusterView): MissingNode[] {
  const targetIds = new Set(view.loaded.flatMap(({ myself }) => (myself.role === 'primary' ? myself.migrating.map(({ toNodeId }) => toNodeId) : [])))
  return view.missing.filter(({ line }) => line.role === 'primary' && (line.slotRanges.length > 0 || targetIds.has(line.nodeId)))
}

/** Whether a node that we can't ask is still there for the cluster and its clients. */
function isStillServing(view: ClusterView, { line: { nodeId }, failure }: MissingNode): boolean {
  if (failure !== undefined && ANSWERS.includes(failure.reason)) return true
  return view.loaded.some(({ lines }) => lines.some((line) => line.nodeId === nodeId && line.linkState === 'connected' && !line.flags.has('fail') && !line.flags.has('fail?')))
}

/**
 * Call it before another node gets the slots of these. They would then drop their keys.
 * @throws TribRefusal NOT_REPAIRED if one is not gone
 */
export function refuseServingPrimaries(view: ClusterView, missing: readonly MissingNode[]): void {
  const serving = missing.find((one) => isStillServing(view, one))
  if (serving === undefined) return
  throw new TribRefusal('NOT_REPAIRED', [
    `*** trib cannot use master ${formatAddress(serving.line.address)}, but the cluster has not lost it. It would drop its keys if another node took its place.`,
    ...(serving.failure === undefined ? [] : [`    ${serving.failure.message}`]),
    '    Give trib access to it. If it hangs, run fix again after the node timeout.',
  ])
}
