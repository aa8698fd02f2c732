import { SLOT_COUNT } from '../../shared/key-slot.ts'
import { isPrimary } from './node.ts'
import type { Step } from './step.ts'

const MIN_REJOIN_DELAY_MS = 500
const MAX_REJOIN_DELAY_MS = 5000
/** A restarted primary refuses clients for this long, so that it first hears whether it has been replaced (CLUSTER_WRITABLE_DELAY). */
const WRITABLE_DELAY_MS = 2000

/**
 * Decides whether the cluster is usable from here (cluster.c, clusterUpdateState): a majority of primaries must be
 * reachable and, if full coverage is required, all slots must be served.
 *
 * Two delays keep us from answering with an outdated map: one after a restart, one after time spent in a minority.
 * Redis imposes both on brand-new nodes too. Here a node that started without slots, or knows no primary with slots,
 * doesn't wait, because it has no outdated claim.
 */
export function updateClusterState(step: Step): void {
  const { state } = step
  state.todo.updateState = false
  state.firstStateUpdateMs ??= step.nowMs
  if (mustStayReadOnlyAfterRestart(step)) return
  const { primariesWithSlots, reachablePrimaries, failedSlotOwners } = state.nodes.census
  state.size = primariesWithSlots
  const covered = !step.config.requireFullCoverage || (failedSlotOwners === 0 && state.assignedSlots === SLOT_COUNT)
  const majority = reachablePrimaries >= Math.floor(state.size / 2) + 1
  if (!majority && state.size > 0) state.amongMinorityMs = step.nowMs
  setState(step, covered && majority ? 'ok' : 'fail')
}

function mustStayReadOnlyAfterRestart(step: Step): boolean {
  const { state } = step
  if (!state.startedWithSlots || !isPrimary(state.myself) || state.state === 'ok') return false
  return step.nowMs - (state.firstStateUpdateMs ?? step.nowMs) < WRITABLE_DELAY_MS
}

function setState(step: Step, next: 'ok' | 'fail'): void {
  const { state } = step
  if (next === state.state) return
  const rejoinDelayMs = Math.min(Math.max(step.config.nodeTimeoutMs, MIN_REJOIN_DELAY_MS), MAX_REJOIN_DELAY_MS)
  const rejoining = isPrimary(state.myself) && step.nowMs - state.amongMinorityMs < rejoinDelayMs
  if (next === 'ok' && rejoining) return
  state.state = next
  step.log('warning', `Cluster state changed: ${next}`)
  step.stateChanged(next)
}
