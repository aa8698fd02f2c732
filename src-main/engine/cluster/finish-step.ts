import { renderNodesConf } from './describe-nodes.ts'
import { handleElection } from './election.ts'
import { dialNode } from './links.ts'
import { handleManualFailover } from './manual-failover.ts'
import { isReplica } from './node.ts'
import { broadcastPong } from './send.ts'
import type { Step } from './step.ts'
import { updateClusterState } from './update-state.ts'

/** An election can pass two stages in one step: scheduled for now, then started. The limit only guards against an endless loop. */
const MAX_ELECTION_STAGES = 3

/** How long a cron waits between two saves, per known node: one second with a thousand nodes. */
const SAVE_PERIOD_PER_NODE_MS = 1

/**
 * Does the work that was put off during the step, in the order of clusterBeforeSleep: failover, state, save. `by` is
 * what started the step. It decides when a save happens that needs no sync at once: never after a packet or a link
 * event, after a cron if the last save is long enough ago, and right away after anything else (an operator's command,
 * the end of the process).
 */
export function finishStep(step: Step, by: 'packet' | 'cron' | 'operator'): void {
  const { todo } = step.state
  dialNewNodes(step)
  runFailover(step)
  if (todo.broadcastPong) {
    todo.broadcastPong = false
    broadcastPong(step, 'all')
  }
  if (todo.updateState) updateClusterState(step)
  const inTurn = by === 'operator' || (by === 'cron' && mayCronSave(step))
  if (todo.fsyncConfig || (todo.saveConfig && inTurn)) save(step, todo.fsyncConfig || todo.syncSoon)
}

/** `nodes.conf` has a line per node. While a thousand nodes join, writing it ten times a second would take all our time. */
function mayCronSave({ state, nowMs }: Step): boolean {
  return Math.abs(nowMs - state.savedMs) >= state.nodes.size * SAVE_PERIOD_PER_NODE_MS
}

/** Dials new nodes at once. Redis leaves that to the next cron, which costs up to 100 ms. */
function dialNewNodes(step: Step): void {
  if (step.state.undialled.size === 0) return
  for (const node of step.state.undialled) if (!node.link) dialNode(step, node)
  step.state.undialled.clear()
}

function runFailover(step: Step): void {
  const { todo, myself } = step.state
  if (todo.handleManualFailover) {
    todo.handleManualFailover = false
    if (isReplica(myself)) {
      handleManualFailover(step)
      handleElection(step)
    }
  }
  for (let stage = 0; todo.handleFailover && stage < MAX_ELECTION_STAGES; stage++) handleElection(step)
}

function save(step: Step, fsync: boolean): void {
  const { todo } = step.state
  step.persist(renderNodesConf(step.state), fsync)
  step.state.savedMs = step.nowMs
  todo.saveConfig = false
  todo.fsyncConfig = false
  if (fsync) todo.syncSoon = false
}
