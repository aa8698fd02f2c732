import { waitUntilAgreed } from '../join/cluster-join.ts'
import type { StepContext, StepSpec } from '../operation/operation-context.ts'
import { JOIN_TIMEOUT_MS } from '../operation/wait-joined.ts'
import type { SyncedStep } from '../plan/step.ts'
import { LONG_SYNC_MS, refuseUnsyncedReplica } from '../preflight/replica-sync.ts'
import { TribRefusal } from '../refusal.ts'
import { reachable } from '../verify/holders.ts'
import { waitOutFailoverPause } from './failover-pause.ts'
import { meetEverybody } from './meeting.ts'
import { allowIfSynced } from './moved-replicas.ts'

export const synced: StepSpec<SyncedStep> = {
  async perform(step, context) {
    const { onEvent, signal } = context
    await announceRoles(step, context)
    await waitForSyncs(step, context, LONG_SYNC_MS)
    const nodes = await Promise.all(
      step.nodes.map(async ({ nodeId, primaryId }) => ({
        nodeId,
        primaryId: primaryId ?? undefined,
        node: await context.nodes.get(nodeId),
      })),
    )
    await waitUntilAgreed({ nodes, onEvent, signal, timeoutMs: JOIN_TIMEOUT_MS })
    // The nodes of a shard that has failed over may have got their new primary only now.
    await waitForSyncs(step, context, LONG_SYNC_MS)
    await allowIfSynced(context)
  },
  /** A rollback waits at the same points. It goes on if a sync fails, because that may be the reason for it. */
  async undo(step, context) {
    try {
      await announceRoles(step, context)
      await waitForSyncs(step, context)
      await allowIfSynced(context)
    } catch (error) {
      if (!(error instanceof TribRefusal) || (error.code !== 'NOT_SYNCED' && error.code !== 'JOIN_TIMEOUT')) throw error
      context.onEvent({ kind: 'warning', text: error.text })
    }
  },
}

/**
 * Gossip takes up to half a node timeout to tell of a moved replica. A replica that has heard of only half an exchange for 5 s would migrate to
 * the primary that seems to have none. A MEET carries its sender's role at once.
 */
async function announceRoles(step: SyncedStep, context: StepContext): Promise<void> {
  const views = await reachable(context.nodes, idsOf(step))
  const primaryIds = new Map(views.map(({ myself }) => [myself.nodeId, myself.primaryId]))
  const outdated = views
    .flatMap(({ lines }) => lines)
    .filter(({ nodeId, primaryId }) => primaryIds.has(nodeId) && primaryIds.get(nodeId) !== primaryId)
  if (outdated.length > 0)
    await meetEverybody([...primaryIds.keys()], context, [...new Set(outdated.map(({ nodeId }) => nodeId))])
}

async function waitForSyncs(step: SyncedStep, context: StepContext, syncTimeoutMs?: number): Promise<void> {
  const views = await reachable(context.nodes, idsOf(step))
  for (const { node, myself } of views) {
    const primary = views.find((view) => view.myself.nodeId === myself.primaryId && view.myself.role === 'primary')
    if (primary === undefined) continue
    await refuseUnsyncedReplica(node, primary.node, { ...context, syncTimeoutMs })
    await waitOutFailoverPause(node, context)
  }
}

function idsOf({ nodes }: SyncedStep): string[] {
  return nodes.map(({ nodeId }) => nodeId)
}
