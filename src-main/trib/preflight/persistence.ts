import type { Message } from '../../shared/message.ts'
import type { LoadedNode } from '../cluster-view.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { settingOf } from '../node-settings.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import type { TribNode } from '../trib-node.ts'
import { leavingIdsOf } from './takes-writes.ts'

export type Persistence = 'AOF' | 'RDB' | 'none'

/** Undefined if the node doesn't tell. @throws ConnectFailure */
export async function persistenceOf(node: TribNode): Promise<Persistence | undefined> {
  const [appends, savePoints] = await Promise.all([settingOf(node, 'appendonly'), settingOf(node, 'save')])
  return persistenceFrom(appends, savePoints)
}

/** From the settings `appendonly` and `save`. */
export function persistenceFrom(appends: string | undefined, savePoints: string | undefined): Persistence | undefined {
  if (appends === undefined || savePoints === undefined) return undefined
  return appends === 'yes' ? 'AOF' : savePoints === '' ? 'none' : 'RDB'
}

export function isWeaker(persistence: Persistence | undefined, former: Persistence | undefined): boolean {
  return (
    persistence !== undefined &&
    former !== undefined &&
    persistence !== former &&
    former !== 'none' &&
    persistence !== 'AOF'
  )
}

/** A new node or a replica is easily started without the settings of the others. @throws ConnectFailure */
export async function weakerPersistenceWarning(holder: TribNode, receiver: TribNode): Promise<Message | undefined> {
  const [own, there] = await Promise.all([persistenceOf(holder), persistenceOf(receiver)])
  return isWeaker(there, own) ? preflightMessages.receiverNotPersistent(receiver.name, own) : undefined
}

/** Such a sync writes no RDB file and counts as one change at most, so the next save can be far off. */
export function syncsWithoutSaving(persistence: Persistence | undefined, disklessLoad = 'disabled'): boolean {
  return persistence === 'RDB' && disklessLoad !== 'disabled'
}

/** For a node that syncs from that primary, or takes over from it. @throws ConnectFailure */
export async function replicaPersistenceWarnings(primary: TribNode, replica: TribNode): Promise<Message[]> {
  return [await weakerPersistenceWarning(primary, replica), await unsavedSyncWarning(replica)].filter(
    (text) => text !== undefined,
  )
}

/** @throws ConnectFailure */
export async function unsavedSyncWarning(replica: TribNode): Promise<Message | undefined> {
  const isUnsaved = syncsWithoutSaving(await persistenceOf(replica), await settingOf(replica, 'repl-diskless-load'))
  return isUnsaved ? preflightMessages.syncNotSaved(replica.name) : undefined
}

/** Some shards leave persistence to a replica. @throws ConnectFailure */
export async function leavingPersistenceWarnings(
  { steps }: Pick<OperationPlan, 'steps'>,
  members: readonly LoadedNode[],
): Promise<Message[]> {
  const leavingIds = leavingIdsOf(steps)
  const warnings: Message[] = []
  for (const {
    node,
    myself: { nodeId, primaryId },
  } of members) {
    if (!leavingIds.has(nodeId) || primaryId === undefined || leavingIds.has(primaryId)) continue
    const staying = members.filter(
      ({ myself }) => (myself.primaryId ?? myself.nodeId) === primaryId && !leavingIds.has(myself.nodeId),
    )
    const warning = await onlyPersistentWarning(node, staying)
    if (warning !== undefined) warnings.push(warning)
  }
  return warnings
}

/** @param remaining the nodes that will have its shard's keys @throws ConnectFailure */
export async function onlyPersistentWarning(
  node: TribNode,
  remaining: readonly LoadedNode[],
): Promise<Message | undefined> {
  const [own, ...others] = await Promise.all([node, ...remaining.map((member) => member.node)].map(persistenceOf))
  const isOnly = others.length > 0 && others.every((other) => isWeaker(other, own))
  return isOnly ? preflightMessages.onlyPersistentNode(node.name, own) : undefined
}
