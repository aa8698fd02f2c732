import { setTimeout as delay } from 'node:timers/promises'
import type { NodeAccess } from '../../client/target.ts'
import type { Message } from '../../shared/message.ts'
import { type Copy, hasAllWrites } from '../../topology/replication/sync-loss.ts'
import { loadPrimaryOf } from '../cluster-view.ts'
import { keyCountOf } from '../databases.ts'
import { infoOf } from '../import/live/info-of.ts'
import { isStillServing } from '../lost-primaries.ts'
import { stepMessages } from '../messages/step.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { unlessGone } from '../verify/holders.ts'

/** A primary that takes longer hangs, which is what forced failovers are for. */
const ANSWER_MS = 3000

/**
 * A forced failover drops what a primary has acknowledged since it came back. One that is back without keys has nothing to drop, and is
 * about to empty its replica.
 * @throws TribRefusal, ConnectFailure
 */
export async function refuseServingPrimary(replica: TribNode, access: NodeAccess): Promise<void> {
  const reason = await Promise.race([objectionTo(replica, access), delay(ANSWER_MS, undefined, { ref: false })])
  if (reason !== undefined) throw new TribRefusal('BAD_PLAN', [reason])
}

async function objectionTo(replica: TribNode, access: NodeAccess): Promise<Message | undefined> {
  const primary = await loadPrimaryOf(replica, access)
  if (primary === undefined) return undefined
  if (!('node' in primary)) {
    const view = { loaded: [{ node: replica, ...(await replica.view()) }], missing: [] }
    if (primary.failure === undefined || !(await isStillServing(view, primary))) return undefined
    return stepMessages.primaryNotDown(replica.name, primary.failure.text)
  }
  const { node, myself, info } = primary
  return unlessGone(async () => {
    const copy = await copyOf(node)
    if (myself.slotRanges.length === 0 || copy.keyCount === 0) return undefined
    if (info.get('cluster_state') === 'ok') return stepMessages.primaryServes(node.name, replica.name)
    // It may have served until a moment ago, or have loaded writes that the replica never got.
    return hasAllWrites(await copyOf(replica), copy)
      ? undefined
      : stepMessages.primaryMayBeAhead(node.name, replica.name)
  }).finally(() => node.close())
}

async function copyOf(node: TribNode): Promise<Copy> {
  return { info: await infoOf(node, 'default'), keyCount: await keyCountOf(node) }
}
