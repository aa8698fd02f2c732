import { setTimeout as delay } from 'node:timers/promises'
import type { ClusterNodeLine } from '../../client/replies/nodes.ts'
import type { NodeAccess } from '../../client/target.ts'
import { formatAddress } from '../../shared/address.ts'
import { type Copy, hasAllWrites } from '../../topology/replication/sync-loss.ts'
import { loadDespiteGossip, type LoadedNode } from '../cluster-view.ts'
import { copyOf } from '../databases.ts'
import { isStillServing } from '../lost-primaries.ts'
import { stepMessages } from '../messages/step.ts'
import type { FailoverStep } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { replicaHolding } from '../replica-link.ts'
import type { TribNode } from '../trib-node.ts'
import { unlessGone } from '../verify/holders.ts'

/** A replica that takes longer to answer counts as lost with its primary. */
const ANSWER_MS = 1500

/**
 * Replicas can restart or return after one was chosen, and servers check nothing in a forced failover.
 * @throws TribRefusal, ConnectFailure
 */
export async function refuseWorseCopy(
  node: TribNode,
  access: NodeAccess,
  { ratedRunIds }: Pick<FailoverStep, 'ratedRunIds'> = {},
): Promise<void> {
  const chosen = { node, ...(await node.view()) }
  const { nodeId, primaryId } = chosen.myself
  if (primaryId === undefined) return
  const isRated = ({ info }: Copy): boolean => ratedRunIds?.includes(info.get('run_id') ?? '') === true
  const own = await copyOf(node)
  if (ratedRunIds && !isRated(own)) throw new TribRefusal('NOT_SYNCED', [stepMessages.restartedSinceChoice(node.name)])
  if (!ratedRunIds && (await replicaHolding(node)) === 'never-synced')
    throw new TribRefusal('NOT_SYNCED', [stepMessages.hasNoCopy(node.name), stepMessages.forceAnyway])
  for (const line of chosen.lines.filter((one) => one.nodeId !== nodeId && one.primaryId === primaryId)) {
    const other = await Promise.race([copyAt(line, chosen, access), delay(ANSWER_MS, undefined, { ref: false })])
    const isAhead = other === 'unreadable' || (other && !isRated(other) && mayBeAhead(other, own))
    // If the chosen one has just won an election, the other has those writes from it.
    if (isAhead && (await node.view()).myself.primaryId !== undefined)
      throw new TribRefusal('NOT_SYNCED', [
        stepMessages.siblingAhead(formatAddress(line.address), node.name),
        stepMessages.forceAnyway,
      ])
  }
}

/** A replica that has just returned is still flagged as failed, and may be loading. Undefined if it is gone. */
async function copyAt(
  line: ClusterNodeLine,
  seed: LoadedNode,
  access: NodeAccess,
): Promise<Copy | 'unreadable' | undefined> {
  const found = await loadDespiteGossip(line, seed.node.address, access)
  if (!('node' in found))
    return found.failure && (await isStillServing({ loaded: [seed], missing: [] }, found)) ? 'unreadable' : undefined
  const copy = await unlessGone(() => copyOf(found.node)).finally(() => found.node.close())
  return copy === undefined || copy.info.get('loading') === '1' ? 'unreadable' : copy
}

function mayBeAhead(other: Copy, own: Copy): boolean {
  // A start from an append-only file leaves no offset to compare.
  const mayBeLater = hasAllWrites(other, own) || (hasHadLink(other.info) && !hasHadLink(own.info))
  return mayBeLater && !hasAllWrites(own, other)
}

function hasHadLink(info: ReadonlyMap<string, string>): boolean {
  return info.get('master_link_down_since_seconds') !== '-1'
}
