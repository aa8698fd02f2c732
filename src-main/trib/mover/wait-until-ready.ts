import { setTimeout as delay } from 'node:timers/promises'
import type { ClusterNodeLine } from '../../client/replies/nodes.ts'
import type { Message } from '../../shared/message.ts'
import { moveMessages } from '../messages/move.ts'
import type { StepContext } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import { replicasToWrite } from '../preflight/takes-writes.ts'
import type { NodeView, TribNode } from '../trib-node.ts'
import { stoppedAtSafePoint } from './stopping.ts'

/** A node that has just joined says that the cluster is down for up to 2 s plus one node timeout, of which at most 5 s count (clusterUpdateState). */
const NEWCOMER_MS = 8000
/** Gossip spreads an epoch within half a node timeout (clusterCron). */
const EPOCH_MS = 30_000
/** For the first sync of a new shard's replicas. */
const SYNC_MS = 30_000
const SYNC_POLL_MS = 100

/**
 * Call this before each move, because the step before may have changed both nodes.
 * @throws TribRefusal JOIN_TIMEOUT, CANCELLED; ConnectFailure
 */
export async function waitUntilReady(
  { sourceId, targetId }: Pick<SlotMove, 'sourceId' | 'targetId'>,
  context: StepContext,
): Promise<void> {
  const [source, target] = (await context.nodes.all([sourceId, targetId])) as [TribNode, TribNode]
  await waitUntilServing(target, context.signal)
  await waitUntilWritable(target, context)
  const ownWord = async ({ nodeId }: ClusterNodeLine): Promise<ClusterNodeLine | undefined> => {
    return context.nodes.get(nodeId).then(
      async (node) => (await node.view()).myself,
      () => undefined,
    )
  }
  await waitFor(context, async () => rivalEpoch(await source.view(), await target.view(), ownWord), EPOCH_MS)
}

/** @throws TribRefusal JOIN_TIMEOUT, CANCELLED; ConnectFailure */
export async function waitUntilWritable(node: TribNode, context: StepContext): Promise<void> {
  await waitFor(context, () => lackOfReplicas(node), SYNC_MS, SYNC_POLL_MS)
}

async function lackOfReplicas(node: TribNode): Promise<Message | undefined> {
  const { neededCount = 0, goodCount = Infinity } = (await replicasToWrite(node)) ?? {}
  return goodCount < neededCount ? moveMessages.needsReplicas(node.name, neededCount) : undefined
}

/**
 * Waits as long as the target takes the cluster for down, because it would refuse redirected clients, and the keys as well. If it still
 * does in the end, the move is tried all the same: the slots it gets may be what makes the cluster whole.
 */
async function waitUntilServing(target: TribNode, signal: AbortSignal | undefined): Promise<void> {
  const endsAt = performance.now() + NEWCOMER_MS
  while (performance.now() < endsAt) {
    const { info } = await target.view()
    if (info.get('cluster_state') !== 'fail') return
    if (signal?.aborted === true) throw stoppedAtSafePoint()
    await delay(50)
  }
}

/**
 * Checks that the new owner will have a greater epoch than the source. A new owner takes the next epoch after those it knows
 * (clusterBumpConfigEpochWithoutConsensus). If it had not heard of the source's, both would have the same. Of two such primaries, one then
 * takes a greater epoch (clusterHandleConfigEpochCollision). If that is the source, and it still holds the slot, it takes the slot back,
 * and the new owner deletes its keys.
 * @param ownWord what a node says of itself, if it can be asked. Others remember the greatest epoch that it ever had, even as a replica.
 * @returns why the source could have a greater epoch than the new owner; undefined if it can't
 */
export async function rivalEpoch(
  source: NodeView,
  target: NodeView,
  ownWord: (line: ClusterNodeLine) => Promise<ClusterNodeLine | undefined>,
): Promise<Message | undefined> {
  const { nodeId, configEpoch } = source.myself
  if (BigInt(target.info.get('cluster_current_epoch') ?? 0) < BigInt(configEpoch))
    return moveMessages.epochUnknown(target.myself.nodeId, configEpoch, nodeId)
  const isTwin = (line: ClusterNodeLine): boolean =>
    line.role === 'primary' && line.nodeId !== nodeId && line.configEpoch === configEpoch
  for (const line of [...source.lines, ...target.lines]) {
    if (isTwin(line) && isHeard(line) && isTwin((await ownWord(line)) ?? line))
      return moveMessages.sameEpoch(nodeId, line.nodeId, configEpoch)
  }
  return undefined
}

/** A node that nobody hears from disputes nothing, and keeps its epoch. */
function isHeard({ linkState, flags }: ClusterNodeLine): boolean {
  return linkState === 'connected' && !flags.has('fail')
}
