import type { Message } from '../../shared/message.ts'
import type { LoadedNode } from '../cluster-view.ts'
import { infoOf } from '../import/live/info-of.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { tribMessages } from '../messages/trib.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import { TribRefusal } from '../refusal.ts'
import { readReplicaLink } from '../replica-link.ts'
import type { TribNode } from '../trib-node.ts'
import { earlierEviction, pastEviction } from './eviction-settings.ts'
import { shardsAfter } from './replica-moves.ts'
import { refuseUnsyncedReplica, successorFaults } from './replica-sync.ts'
import { replicationWarnings } from './replication-faults.ts'
import { sharingFileWith } from './shared-files.ts'
import { refuseRiskySpread } from './spread.ts'
import { lackOfRoomAfterSync, lackOfRoomForBacklog } from './successor.ts'
import { lackOfDisk } from './takes-writes.ts'

type Waiting = Pick<OperationContext, 'onEvent' | 'signal'>
type Context = Waiting & { readonly allowsEviction: boolean }

/** On Redis 6.2, a former primary stays paused for up to 10 s after a planned failover. */
const STALL_MS = 11_000
const POLL_MS = 100

/**
 * Moves of replicas decide which nodes take over at later failures. So those that join a shard, and those that are left in one, are checked
 * as successors. It goes by the steps alone, so that it also holds for a saved or resumed plan.
 * @throws TribRefusal, ConnectFailure
 */
export async function refuseUnfitSuccessors(
  { kind, steps }: Pick<OperationPlan, 'kind' | 'steps'>,
  members: readonly LoadedNode[],
  context: Context,
): Promise<void> {
  if (kind !== 'spread' && kind !== 'replicate') return
  const { allowsEviction } = context
  const [before, after] = [shardsAfter([], members), shardsAfter(steps, members)]
  for (const member of members) {
    const { nodeId } = member.myself
    const primary = after.get(nodeId)
    if (primary === undefined || primary === member.node) continue
    const isNew = primary !== before.get(nodeId)
    const takesOver = steps.some((step) => step.do === 'failover' && step.nodeId === nodeId)
    if (isNew || takesOver) await refuseUnfitFor(member.node, primary, { isNew, takesOver, allowsEviction })
    // A file that holds several shards already is no reason to refuse a move that the user has chosen.
    const atStake = members.filter(
      ({ myself }) => kind === 'spread' || before.get(myself.nodeId) === before.get(nodeId),
    )
    const [other] = isNew ? await sharingFileWith(member, atStake) : []
    if (other) throw notSynced(preflightMessages.sharesFile(member.node.name, other.node.name))
  }
  const donors = [...before].flatMap(([nodeId, primary]) => (primary && primary !== after.get(nodeId) ? [primary] : []))
  for (const primary of new Set(donors)) {
    const staying = members.filter(
      ({ node, myself }) =>
        node !== primary && [before, after].every((shards) => shards.get(myself.nodeId) === primary),
    )
    await refuseUnfitRest(staying, primary, context)
  }
  if (kind === 'spread') await refuseRiskySpread(steps, members, context.signal)
}

async function refuseUnfitFor(
  node: TribNode,
  primary: TribNode,
  { isNew, takesOver, allowsEviction }: Record<'isNew' | 'takesOver' | 'allowsEviction', boolean>,
): Promise<void> {
  if (takesOver && (await lackOfDisk(primary)))
    throw new TribRefusal('NOT_SYNCED', [tribMessages.demotedCannotSave(primary.name)])
  const [unreplicated] = takesOver ? await replicationWarnings(primary) : []
  if (unreplicated) throw notSynced(unreplicated, preflightMessages.failOverYourself(node.name))
  await refusePaused(node)
  const lack =
    isNew &&
    ((await lackOfRoomAfterSync(node, primary, allowsEviction)) ??
      (await lackOfRoomForBacklog(primary, allowsEviction)))
  if (lack) throw lack
  if (allowsEviction) return
  const eviction = (await earlierEviction(node, primary)) ?? (!isNew && (await pastEviction(node, primary)))
  if (eviction) throw eviction
}

/** Any of them may win the next election, unless it is barred. */
async function refuseUnfitRest(
  staying: readonly LoadedNode[],
  primary: TribNode,
  { allowsEviction, ...waiting }: Context,
): Promise<void> {
  for (const { node } of staying.filter(({ myself }) => !myself.flags.has('nofailover'))) {
    const link = await readReplicaLink(node, primary)
    const why = preflightMessages.staysInShard(node.name, primary.name)
    if (link.state === 'down') throw notSynced(link.sentence, why)
    await refuseUnsyncedReplica(node, primary, waiting)
    await refuseStalled(node, primary, waiting)
    const faults = [...(await successorFaults(node, primary)), await earlierEviction(node, primary)]
    const fault = faults.find((one) => one && !(allowsEviction && one.code === 'TARGET_REFUSES'))
    if (fault) throw new TribRefusal(fault.code, [...fault.parts, why])
  }
}

/** Under CLIENT PAUSE a replica keeps its link and sends acknowledgements, but applies nothing. @throws TribRefusal, ConnectFailure */
export async function refuseStalled(replica: TribNode, primary: TribNode, waiting: Waiting): Promise<void> {
  await refusePaused(replica)
  const applied = async (): Promise<number> => Number((await infoOf(replica, 'replication')).get('slave_repl_offset'))
  const written = Number((await infoOf(primary, 'replication')).get('master_repl_offset'))
  const first = await applied()
  const isStalled = async (): Promise<boolean> => first < written && (await applied()) === first
  const lack = preflightMessages.appliesNothing(replica.name)
  await waitFor(waiting, async () => ((await isStalled()) ? lack : undefined), STALL_MS, POLL_MS)
}

/** Only Valkey 8.1 and later tell. */
async function refusePaused(node: TribNode): Promise<void> {
  if ((await infoOf(node, 'clients')).get('paused_reason') === 'client_pause')
    throw notSynced(preflightMessages.appliesNothing(node.name))
}

function notSynced(fault: Message, ...more: Message[]): TribRefusal {
  return new TribRefusal('NOT_SYNCED', [tribMessages.error(fault), ...more])
}
