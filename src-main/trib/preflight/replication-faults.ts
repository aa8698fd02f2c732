import type { LoadedNode } from '../cluster-view.ts'
import { commandStatsOf, lackingCommands, successfulCallsIn } from '../command-calls.ts'
import { infoOf } from '../import/live/info-of.ts'
import { listedKeys } from '../key-scan.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import { serverFacts } from '../../client/server-facts.ts'
import type { Message } from '../../shared/message.ts'
import { preflightMessages } from '../messages/preflight.ts'
import type { TribNode } from '../trib-node.ts'
import { VOLATILE_HASHES } from '../verify/activity.ts'
import { mayCompareEntries } from './stream-entries.ts'

/* Redis replicates some writes wrongly, and nothing tells whether a replica has missed any. */

/** A replica that gets HPERSIST after the field's former expiry takes the field for expired. @throws ConnectFailure */
export async function lateFieldsWarning(primary: TribNode): Promise<Message | undefined> {
  if (!(await wasSent(primary, ['hpersist', 'hgetex']))) return undefined
  return preflightMessages.fieldsMayBeLost(primary.name)
}

/** For a primary that is to be replaced. @throws ConnectFailure */
export async function replicationWarnings(primary: TribNode): Promise<Message[]> {
  const vectors = preflightMessages.vectorsNotReplicated(primary.name)
  return [
    (await wasSent(primary, ['vadd'])) ? vectors : undefined,
    await lateFieldsWarning(primary),
    await uncheckedWarning(primary),
  ].filter((text) => text !== undefined)
}

/** HPERSIST is the oldest of these writes. Without INFO, a server that has it may be Redis. */
async function uncheckedWarning(primary: TribNode): Promise<Message | undefined> {
  if ((await commandStatsOf(primary)) === undefined)
    return (await lackingCommands(primary, ['hpersist'])).length > 0
      ? undefined
      : preflightMessages.replicationUnchecked(primary.name, 'INFO')
  if (await mayCompareEntries(primary)) return undefined
  return preflightMessages.replicationUnchecked(primary.name, 'SCAN, XINFO, XRANGE, READONLY')
}

/** A restart resets the command counts, and leaves a replica's old vectors. So this reads the keys. @throws TribRefusal, ConnectFailure */
export async function vectorSetWarning(primary: TribNode, signal?: AbortSignal): Promise<Message | undefined> {
  if ((await lackingCommands(primary, ['vadd'])).length > 0) return undefined
  for await (const keys of listedKeys(primary, 'vectorset')) {
    signal?.throwIfAborted()
    if (keys.length > 0) return preflightMessages.vectorsNotReplicated(primary.name)
  }
  return undefined
}

/** The same for HPERSIST. A replica that has missed one still counts that hash as one with expiring fields. @throws ConnectFailure */
export async function expiringFieldsWarning(replica: TribNode): Promise<Message | undefined> {
  const hasSome = [...(await infoOf(replica, 'keyspace')).values()].some(
    (counts) => Number(VOLATILE_HASHES.exec(counts)?.[1]) > 0,
  )
  return hasSome && (await isRedis(replica)) ? preflightMessages.hasExpiringFields(replica.name) : undefined
}

/** The failovers of a restart come long after its confirmation. @throws ConnectFailure */
export async function restartWarnings({ steps }: OperationPlan, members: readonly LoadedNode[]): Promise<Message[]> {
  const primaries = members.filter(
    ({ myself }) =>
      myself.slotRanges.length > 0 && steps.some((step) => step.do === 'restart' && step.nodeId === myself.nodeId),
  )
  return (await Promise.all(primaries.map(({ node }) => replicationWarnings(node)))).flat()
}

async function wasSent(node: TribNode, commands: readonly string[]): Promise<boolean> {
  const stats = await commandStatsOf(node)
  return commands.some((command) => successfulCallsIn(stats?.get(`cmdstat_${command}`)) > 0) && isRedis(node)
}

async function isRedis(node: TribNode): Promise<boolean> {
  const { isOurs, release } = await serverFacts(node)
  return !isOurs && release?.startsWith('Valkey') !== true
}
