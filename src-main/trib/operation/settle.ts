import { setTimeout as delay } from 'node:timers/promises'
import { english, type Message } from '../../shared/message.ts'
import { slotSignature } from '../agreement.ts'
import { tribMessages } from '../messages/trib.ts'
import { setSlots } from '../mover/slot-commands.ts'
import type { NodeView } from '../trib-node.ts'
import type { OperationContext } from './operation-context.ts'

const POLL_MS = 50
/** A node that missed a message gets the news with the next one, within half its node timeout (clusterCron). */
const SETTLE_MS = 10_000
/** For a user who has stopped the operation. */
const STOPPING_MS = 1000
/** A wait that takes longer than this is reported. */
const SAY_AFTER_MS = 2000
/** A node that takes longer than this to answer is left out. */
const VIEW_MS = 2000

type Settling = Pick<OperationContext, 'nodes' | 'onEvent' | 'signal'>

/**
 * Call this before the first step. Waits until all primaries know the same epoch. A new owner takes an epoch without asking anybody
 * (clusterBumpConfigEpochWithoutConsensus): the next one after those it knows. If it didn't know the old owner's, which another operation
 * may just have raised, both would have the same. Of two such nodes, one then takes a greater epoch (clusterHandleConfigEpochCollision). If
 * that is the old owner, and it still holds the slot, it takes the slot back, and the new owner deletes its keys. Never throws.
 */
export function settleEpochs(context: Settling): Promise<void> {
  const { nodes } = context
  return wait(context, tribMessages.sameEpoch, async () => isOne((await viewsOf(nodes, nodes.primaryIds)).map(epochOf)))
}

/**
 * Call this after the last step, or after the one that failed. Waits until all nodes that can be reached report the same slots, and all
 * primaries know the same epoch. Gossip takes a while, and whoever checks or changes the cluster next should not find a dispute that is
 * none. This doesn't affect how the operation ends. Never throws.
 */
export function settle(context: Settling): Promise<void> {
  const { nodes, signal } = context
  const endsAtMs = performance.now() + STOPPING_MS
  const all = nodes.members.map(({ nodeId }) => nodeId)
  return wait({ ...context, signal: undefined }, tribMessages.sameSlots, async () => {
    if (signal?.aborted === true && performance.now() > endsAtMs) return true
    const views = await viewsOf(nodes, all)
    return (
      isOne(views.map(({ lines }) => slotSignature(lines))) &&
      isOne(views.filter(({ myself }) => myself.role === 'primary').map(epochOf))
    )
  })
}

/**
 * Call this when no slot is open any more because of this operation. Valkey gives its replicas a slot's new state before it takes that
 * state itself. If a reply is missing (NOREPLICAS, a lost connection), they may keep a state that the primary doesn't have. If one of them
 * took over, the slot would be open again. Setting the slot to STABLE once more reaches all of them. Never throws.
 */
export async function closeAtReplicas({ nodes }: Pick<Settling, 'nodes'>): Promise<void> {
  const views = await viewsOf(
    nodes,
    nodes.members.map(({ nodeId }) => nodeId),
  )
  for (const { myself } of views.filter((view) => view.myself.role === 'replica')) {
    const primary = views.find((view) => view.myself.nodeId === myself.primaryId)?.myself
    if (primary === undefined) continue
    const open = new Set(openSlotsOf(primary))
    const stale = openSlotsOf(myself).filter((slot) => !open.has(slot))
    // The next `check` finds what could not be closed.
    if (stale.length > 0)
      await nodes
        .get(primary.nodeId)
        .then((node) => setSlots(node, stale, ['STABLE']))
        .catch(() => undefined)
  }
}

function openSlotsOf({ importing, migrating }: NodeView['myself']): number[] {
  return [...importing, ...migrating].map(({ slot }) => slot)
}

async function wait(
  { onEvent, signal }: Pick<Settling, 'onEvent' | 'signal'>,
  what: Message,
  holds: () => Promise<boolean>,
): Promise<void> {
  const startedAt = performance.now()
  let isSaid = false
  while (signal?.aborted !== true && !(await holds())) {
    const elapsedMs = Math.round(performance.now() - startedAt)
    if (elapsedMs > SETTLE_MS)
      return onEvent({
        kind: 'warning',
        text: tribMessages.notSettled(SETTLE_MS / 1000, what),
      })
    if (elapsedMs > SAY_AFTER_MS && !isSaid) {
      isSaid = true
      onEvent({ kind: 'settling', text: `The nodes do not ${english(what)} yet.`, elapsedMs })
    }
    await delay(POLL_MS)
  }
}

/** The views of the nodes that answer. A node that knows no others is left out: it was removed from the cluster, or has not joined yet. */
export async function viewsOf(nodes: OperationContext['nodes'], nodeIds: readonly string[]): Promise<NodeView[]> {
  const views = await Promise.all(nodeIds.map((nodeId) => viewOf(nodes, nodeId)))
  return views.filter((view) => view !== undefined && view.lines.length > 1) as NodeView[]
}

async function viewOf(nodes: OperationContext['nodes'], nodeId: string): Promise<NodeView | undefined> {
  const asked = nodes.get(nodeId).then((node) => node.view())
  const late = delay(VIEW_MS, undefined, { ref: false })
  return Promise.race([asked, late]).catch(() => undefined)
}

function epochOf({ info }: NodeView): string | undefined {
  return info.get('cluster_current_epoch')
}

function isOne(values: readonly unknown[]): boolean {
  return new Set(values).size <= 1
}
