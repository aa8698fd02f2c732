import { setTimeout as delay } from 'node:timers/promises'
import type { NodePool } from '../operation/node-pool.ts'
import { roomAt } from '../preflight/room.ts'
import { ReplicaWatch } from '../replica-watch.ts'
import { formatDecimalBytes } from '../../shared/format.ts'
import type { Message } from '../../shared/message.ts'
import { verifyMessages } from '../messages/verify.ts'
import type { TribNode } from '../trib-node.ts'
import type { ComparisonContext } from './comparison.ts'
import { unlessGone } from './holders.ts'
import type { Evidence } from './verdict.ts'

/** How long replicas may stand still. They acknowledge once a second, and try to connect as often. */
const STALLED_MS = 3000
const POLL_MS = 10

/** Warnings about the nodes that have got keys: what they have now may not last, or leaves no room for clients. */
export async function receiverWarnings(
  { before, after, mayOverwrite, changesPrimaries }: Evidence,
  context: ComparisonContext,
): Promise<Message[]> {
  if (changesPrimaries === true) return []
  const earlier = new Map(before.nodes.map(({ nodeId, keyCount }) => [nodeId, keyCount]))
  const receivers = after.nodes.filter(
    ({ nodeId, keyCount }) => keyCount > (mayOverwrite === true ? 0 : (earlier.get(nodeId) ?? 0)),
  )
  const found = await Promise.all(
    receivers.map(
      async ({ nodeId, name }) =>
        (await unlessGone(() => warningsOf(nodeId, context))) ?? [verifyMessages.stoppedAnswering(name)],
    ),
  )
  return found.flat()
}

async function warningsOf(nodeId: string, { nodes, signal }: ComparisonContext): Promise<Message[]> {
  const node = await nodes.get(nodeId)
  const room = await roomAt(node)
  return [
    ...((await isReplicated(node, nodes, signal)) ? [] : [verifyMessages.lastKeysUnreplicated(node.name)]),
    ...(room === undefined || room.evicts || room.excessBytes === 0
      ? []
      : [verifyMessages.overLimit(node.name, formatDecimalBytes(room.excessBytes))]),
  ]
}

/** Waits for as long as a replica gets on. */
async function isReplicated(primary: TribNode, nodes: NodePool, signal: AbortSignal | undefined): Promise<boolean> {
  const watch = await ReplicaWatch.of(primary, await primary.view(), nodes)
  if (watch.replicaIds.length === 0) return true
  const first = await watch.look(true)
  let [look, movedAtMs] = [first, performance.now()]
  while (
    look.replicatedOffset < first.offset &&
    performance.now() - movedAtMs < STALLED_MS &&
    signal?.aborted !== true
  ) {
    await delay(POLL_MS)
    const next = await watch.look(true)
    if (next.replicatedOffset > look.replicatedOffset) movedAtMs = performance.now()
    look = next
  }
  return (
    look.replicatedOffset >= first.offset &&
    !look.replicas.some(({ myself }) => myself.role === 'primary' && myself.slotRanges.length > 0)
  )
}
