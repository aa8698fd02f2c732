import { releaseOf } from '../../client/server-facts.ts'
import { SHARD_SETTINGS } from '../../trib/preflight/weaker-nodes.ts'
import type { Deployment, Shard } from '../deployment.ts'
import type { RemedyStep } from '../finding.ts'
import { doctorMessages } from '../messages/doctor.ts'
import { isWorking } from '../rules/cluster/helpers/members.ts'
import { toldBy } from '../rules/replication/helpers/links.ts'
import { usersThatDiffer } from '../rules/replication/helpers/users.ts'
import { shortList } from '../rules/server/helpers/node-list.ts'
import type { ServerSnapshot } from '../snapshot.ts'

const COMPARED = [...SHARD_SETTINGS, 'maxmemory', 'maxmemory-policy']

/** A rebalance takes all shards for interchangeable, so it waits for the user unless they are seen to be. */
export function beforeRebalance({ plan, isFallback }: RemedyStep, { shards }: Deployment): RemedyStep[] {
  if (plan?.kind !== 'rebalance') return []
  // Text, and the window's quick polls, mostly lack the settings. The plan itself then warns.
  const working = shards.filter(({ primary }) => isWorking(primary) && wasAskedForSettings(toldBy(primary)))
  const names = new Set(working.flatMap((shard) => differencesOf(shard, working[0]!)))
  if (names.size === 0) return []
  return [{ text: doctorMessages.shardsUnlike(shortList([...names])), needsDecision: true, isFallback }]
}

function wasAskedForSettings({ config, refused }: ServerSnapshot): boolean {
  return config !== undefined || refused?.includes('CONFIG GET') === true
}

function differencesOf(shard: Shard, other: Shard): string[] {
  const [own, theirs] = [toldBy(shard.primary), toldBy(other.primary)]
  const isAlike = {
    'CONFIG GET': own.config !== undefined,
    'ACL LIST': own.users !== undefined && usersThatDiffer(own, theirs).length === 0,
    'CLUSTER REPLICAS': shard.replicas.some(isWorking) === other.replicas.some(isWorking),
    'INFO server': own.info && theirs.info && releaseOf(own.info) === releaseOf(theirs.info),
  }
  return [
    ...COMPARED.filter((name) => own.config?.get(name) !== theirs.config?.get(name)),
    ...Object.entries(isAlike).flatMap(([name, isSo]) => (isSo ? [] : [name])),
  ]
}
