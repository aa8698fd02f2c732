import type { ClusterView } from '../cluster-view.ts'
import { refuseMissingDatabases } from '../databases.ts'
import { settingOf } from '../node-settings.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import { slotsOf } from '../../shared/slots.ts'
import { TribRefusal, withoutPrefix } from '../refusal.ts'
import { mayLackCommands, serverFacts } from '../../client/server-facts.ts'
import { connectAll, type TribNode } from '../trib-node.ts'
import type { NodeAccess } from '../../client/target.ts'
import { firstLine, type Message } from '../../shared/message.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { tribMessages } from '../messages/trib.ts'
import { earlierEviction } from './eviction-settings.ts'
import { refuseReplicaWithoutModules } from './module-keys.ts'
import { replicaPersistenceWarnings } from './persistence.ts'
import { areAlike, loadsAtReplica, payloadsOf } from './readable.ts'
import { newLinks, outsideReplicaWarning } from './replica-moves.ts'
import { lackOfRoomAfterSync, lackOfRoomForBacklog } from './successor.ts'
import { weaknessesOf } from './weaker-nodes.ts'

/**
 * Asks whether the nodes that get another primary can hold its data. A replica that lacks one of its databases shuts down during the sync.
 * One that is too old asks for a full sync again and again, stays empty, and may still be elected.
 * @returns warnings
 * @throws TribRefusal, ConnectFailure
 */
export async function preflightNewReplicas(
  plan: OperationPlan,
  view: ClusterView,
  access: NodeAccess,
): Promise<Message[]> {
  const { steps, nodes, kind } = plan
  if (kind !== 'fix') await refuseOldFollowers(plan, view)
  const members = new Map(view.loaded.map(({ myself, node }) => [myself.nodeId, node]))
  // A failover by itself may leave the old primary unable to follow, as in an upgrade. A spread counts on every node.
  const changes =
    kind === 'spread'
      ? newLinks(steps, view.loaded)
      : steps.flatMap((step) =>
          step.do === 'replicate' && step.primaryId !== step.previousId && members.has(step.primaryId) ? [step] : [],
        )
  const joining = nodes.filter(({ nodeId }) => !members.has(nodeId) && changes.some((step) => step.nodeId === nodeId))
  const newcomers = await connectAll(
    joining.map(({ host, port }) => ({ host, port })),
    access,
  )
  try {
    const warnings: Message[] = []
    for (const { nodeId, primaryId } of changes) {
      const [replica, primary] = [
        members.get(nodeId) ?? newcomers[joining.findIndex((node) => node.nodeId === nodeId)]!,
        members.get(primaryId)!,
      ]
      await refuseMissingDatabases(primary, replica)
      await refuseReplicaWithoutModules(replica, primary, preflightMessages.chooseOtherPrimary)
      if (!members.has(nodeId)) warnings.push(...(await memoryWarnings(replica, primary)))
      const follower = kind === 'replicate' && (await outsideReplicaWarning(replica))
      if (follower) warnings.push(follower)
      if (await canFollow(replica, primary)) {
        if (members.has(nodeId)) warnings.push(...(await weakerCopyWarnings(replica, primary, kind === 'spread')))
        continue
      }
      if (kind !== 'fix' && !(await triesNewerVersions(replica)))
        throw tooOld(replica, primary, preflightMessages.chooseOrRemove)
      warnings.push(preflightMessages.replicaOlder(replica.name, primary.name))
    }
    return warnings
  } finally {
    for (const node of newcomers) node.close()
  }
}

async function memoryWarnings(replica: TribNode, primary: TribNode): Promise<Message[]> {
  return [
    await earlierEviction(replica, primary),
    await lackOfRoomAfterSync(replica, primary, true),
    await lackOfRoomForBacklog(primary, false),
  ].flatMap((lack) => (lack ? [withoutPrefix(firstLine(lack.parts[0]!))] : []))
}

/** @param isOurChoice the user has not named this pair, so one that may lose writes is refused */
async function weakerCopyWarnings(replica: TribNode, primary: TribNode, isOurChoice: boolean): Promise<Message[]> {
  const factsOf = async (node: TribNode) => ({
    release: (await serverFacts(node)).release,
    databaseCount: Number((await settingOf(node, 'cluster-databases')) ?? NaN),
  })
  const [own, theirs] = await Promise.all([factsOf(replica), factsOf(primary)])
  if (mayLackCommands(own.release, theirs.release) || own.databaseCount < theirs.databaseCount) {
    const text = preflightMessages.maySkipWrites(replica.name, primary.name)
    if (isOurChoice)
      throw new TribRefusal('TARGET_REFUSES', [tribMessages.errorWithAdvice(text, preflightMessages.makeAlike)])
    return [text]
  }
  const weaknesses = isOurChoice ? [] : await weaknessesOf(replica, primary)
  return [...weaknesses, ...(await replicaPersistenceWarnings(primary, replica))]
}

/** A primary that gives away its last slot follows the receiver by itself, and so do its replicas. */
async function refuseOldFollowers({ steps }: OperationPlan, { loaded }: ClusterView): Promise<void> {
  const settledIds = new Set(
    steps.flatMap((step) => (step.do === 'forget' || step.do === 'replicate' ? [step.nodeId] : [])),
  )
  for (const [sourceId, moves] of Map.groupBy(
    steps.filter((step) => step.do === 'move-slots'),
    (step) => step.sourceId,
  )) {
    const source = loaded.find(({ myself }) => myself.nodeId === sourceId)
    const leaving = new Set(moves.flatMap(({ ranges }) => slotsOf(ranges)))
    if (source === undefined || !slotsOf(source.myself.slotRanges).every((slot) => leaving.has(slot))) continue
    const receivers = loaded.filter(({ myself }) => moves.some(({ targetId }) => targetId === myself.nodeId))
    for (const { node, myself } of loaded) {
      if (
        ![myself.nodeId, myself.primaryId].includes(sourceId) ||
        settledIds.has(myself.nodeId) ||
        (await settingOf(node, 'cluster-allow-replica-migration')) === 'no' ||
        (await triesNewerVersions(node))
      )
        continue
      for (const receiver of receivers)
        if (!(await canFollow(node, receiver.node)))
          throw tooOld(node, receiver.node, preflightMessages.shrinkOrForbidMigration)
    }
  }
}

/** @throws TribRefusal, ConnectFailure */
export async function refuseOlderReplica(replica: TribNode, primary: TribNode, otherwise: Message): Promise<void> {
  if (!(await canFollow(replica, primary)) && !(await triesNewerVersions(replica)))
    throw tooOld(replica, primary, otherwise)
}

/** Such a replica syncs as long as the data has no type that it lacks. */
async function triesNewerVersions(replica: TribNode): Promise<boolean> {
  return (await serverFacts(replica)).isOurs || (await settingOf(replica, 'rdb-version-check')) === 'relaxed'
}

async function canFollow(replica: TribNode, primary: TribNode): Promise<boolean> {
  return (await areAlike(replica, primary)) || loadsAtReplica(replica, await payloadsOf(primary, new Map()))
}

function tooOld(replica: TribNode, primary: TribNode, otherwise: Message): TribRefusal {
  return new TribRefusal('TARGET_REFUSES', [preflightMessages.replicaTooOld(replica.name, primary.name, otherwise)])
}
