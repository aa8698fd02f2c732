import { hasMissedReshard } from '../../../../topology/replication/missed-reshard.ts'
import type { Deployment, Shard } from '../../../deployment.ts'
import type { RemedyStep } from '../../../finding.ts'
import { membershipRuleMessages } from '../../../messages/membership.ts'
import { hasSlots, keyCountOf, latestOf, loadedKeyCount } from '../../cluster/helpers/members.ts'
import { toldBy } from '../../replication/helpers/links.ts'
import { beforeSync, lossAtSync } from '../../replication/helpers/only-copy.ts'

/** The steps that keep a primary that came back with old data, or none, from overwriting its replicas. */
export function beforeMeeting({ shards }: Deployment): RemedyStep[] {
  const serving = shards.filter(({ primary }) => hasSlots(primary))
  const links = serving.flatMap(({ primary, replicas }) =>
    replicas.map((replica) => ({ primary: toldBy(primary), replica: toldBy(replica) })),
  )
  // Two primaries have the same slots after a takeover, and a second one could end with equal epochs.
  const bySlots = [...Map.groupBy(serving, ({ primary }) => primary.slotRanges[0]![0]).values()]
  const undisputed = bySlots.filter((same) => same.length === 1).flat()
  return [
    ...undisputed.flatMap(keepUnseenCopies),
    ...beforeSync(links.filter((link) => lossAtSync(link) === 'unknown')).map(({ text }) => ({ text })),
    ...(undisputed.length < serving.length ? [{ text: membershipRuleMessages.compareKeysFirst }] : []),
    // One takeover can start a sync in another shard, so all saves come first.
    ...undisputed.flatMap(takeOverIfNewer).sort((a, b) => Number(b.isBackup ?? false) - Number(a.isBackup ?? false)),
  ]
}

function keepUnseenCopies({ primary, replicas }: Shard): RemedyStep[] {
  const unseen = loadedKeyCount(primary) === 0 ? replicas.filter(({ server }) => server === undefined) : []
  return unseen.map(({ id }) => ({ text: membershipRuleMessages.copyUnseenReplica(primary.address, id) }))
}

function takeOverIfNewer({ primary, replicas }: Shard): RemedyStep[] {
  const replica = latestOf(
    replicas.filter((each) => lossAtSync({ primary: toldBy(primary), replica: toldBy(each) }) === 'newer'),
  )
  // Otherwise `trib fix` refuses, and says to copy the files instead.
  if (replica === undefined || hasMissedReshard(replica.server?.view ?? [], primary.id, primary.slotRanges)) return []
  return [
    {
      text: membershipRuleMessages.saveCopy(replica.address),
      commands: [{ node: replica.address, args: ['SAVE'] }],
      isBackup: true,
    },
    {
      text: membershipRuleMessages.takeOverFirst(
        primary.address,
        keyCountOf(primary)!,
        replica.address,
        keyCountOf(replica)!,
      ),
      commands: [{ node: replica.address, args: ['CLUSTER', 'FAILOVER', 'TAKEOVER'] }],
    },
  ]
}
