import { hasAllWrites } from '../../topology/replication/sync-loss.ts'
import { copyOf } from '../databases.ts'
import { stepMessages } from '../messages/step.ts'
import { TribRefusal } from '../refusal.ts'
import { replicaHolding } from '../replica-link.ts'
import type { Holder } from '../verify/snapshot.ts'

/** The replica may have restarted since it was chosen, and servers check nothing in a forced failover. @throws TribRefusal, ConnectFailure */
export async function refuseWorseCopy({ node, myself }: Holder, members: readonly Holder[]): Promise<void> {
  if (myself.primaryId === undefined) return
  if ((await replicaHolding(node)) === 'never-synced')
    throw new TribRefusal('NOT_SYNCED', [stepMessages.hasNoCopy(node.name), stepMessages.forceAnyway])
  const own = await copyOf(node)
  for (const sibling of members.filter((one) => one.node !== node && one.myself.primaryId === myself.primaryId)) {
    const other = await copyOf(sibling.node)
    // A start from an append-only file leaves no offset to compare.
    const mayBeLater = hasAllWrites(other, own) || (hasHadLink(other.info) && !hasHadLink(own.info))
    if (mayBeLater && !hasAllWrites(own, other))
      throw new TribRefusal('NOT_SYNCED', [
        stepMessages.siblingAhead(sibling.node.name, node.name),
        stepMessages.forceAnyway,
      ])
  }
}

function hasHadLink(info: ReadonlyMap<string, string>): boolean {
  return info.get('master_link_down_since_seconds') !== '-1'
}
