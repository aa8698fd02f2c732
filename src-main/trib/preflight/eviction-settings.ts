import { infoOf } from '../import/live/info-of.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { tribMessages } from '../messages/trib.ts'
import { settingOf } from '../node-settings.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'

/**
 * Refuses a successor that would evict keys which the primary keeps. That the data fits today is not enough.
 * @returns undefined if it would not
 * @throws ConnectFailure
 */
export async function earlierEviction(successor: TribNode, primary: TribNode): Promise<TribRefusal | undefined> {
  const [own, theirs] = await Promise.all([evictionLimitsBytes(successor), evictionLimitsBytes(primary)])
  if (own.expiring >= theirs.expiring && own.lasting >= theirs.lasting) return undefined
  return new TribRefusal('TARGET_REFUSES', [preflightMessages.evictsEarlier(successor.name, primary.name)])
}

/** Nothing shows whether a former primary evicted before or after its demotion. That matters where the primary keeps all keys. @throws ConnectFailure */
export async function pastEviction(successor: TribNode, primary: TribNode): Promise<TribRefusal | undefined> {
  const [own, theirs] = await Promise.all(
    [successor, primary].map(async (node) => Number((await infoOf(node, 'stats')).get('evicted_keys'))),
  )
  if (!own || theirs) return undefined
  return new TribRefusal('TARGET_REFUSES', [preflightMessages.evictedAlone(successor.name, tribMessages.resyncAdvice)])
}

/** The memory at which it evicts keys with and without an expiry. */
async function evictionLimitsBytes(node: TribNode): Promise<{ expiring: number; lasting: number }> {
  const info = await infoOf(node, 'memory')
  const limitBytes = Number(info.get('maxmemory') ?? (await settingOf(node, 'maxmemory'))) || Infinity
  const policy = info.get('maxmemory_policy') ?? (await settingOf(node, 'maxmemory-policy'))
  return {
    expiring: policy === 'noeviction' ? Infinity : limitBytes,
    lasting: policy?.startsWith('allkeys') ? limitBytes : Infinity,
  }
}
