import { setTimeout as delay } from 'node:timers/promises'
import { infoFields } from '../../client/replies/info.ts'
import type { NodeAccess } from '../../client/target.ts'
import { loadPrimaryOf } from '../cluster-view.ts'
import { keyCountOf } from '../databases.ts'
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
  const name = await Promise.race([servingPrimaryOf(replica, access), delay(ANSWER_MS, undefined, { ref: false })])
  if (name !== undefined) throw new TribRefusal('BAD_PLAN', [stepMessages.primaryServes(name, replica.name)])
}

async function servingPrimaryOf(replica: TribNode, access: NodeAccess): Promise<string | undefined> {
  const primary = await loadPrimaryOf(replica, access)
  if (primary === undefined) return undefined
  const { node } = primary
  const isServing = await unlessGone(async () => {
    const state = infoFields(await node.send(['CLUSTER', 'INFO'])).get('cluster_state')
    return state === 'ok' && primary.myself.slotRanges.length > 0 && (await keyCountOf(node)) > 0
  }).finally(() => node.close())
  return isServing ? node.name : undefined
}
