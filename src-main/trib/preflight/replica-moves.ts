import { createHash } from 'node:crypto'
import type { Message } from '../../shared/message.ts'
import { surplusKeyCount } from '../../topology/replication/key-gap.ts'
import { loginOutcome, loginUserOf, syncCommandsAt, type LoginFacts } from '../../topology/replication/login.ts'
import type { LoadedNode } from '../cluster-view.ts'
import { infoOf } from '../import/live/info-of.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { tribMessages } from '../messages/trib.ts'
import { settingOf, settingsOf } from '../node-settings.ts'
import { movesReplica, type Step } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { readReplicaLink } from '../replica-link.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'
import { hasDiskError } from './nodes-file.ts'
import { lastingSurplus } from './surplus-keys.ts'
import { usersOf } from './users.ts'

interface PlannedLink {
  readonly nodeId: string
  readonly primaryId: string
}

/**
 * Refuses if a node could not log in at the primary that these steps give it, or would drop keys that its present one lacks.
 * @throws TribRefusal NOT_SYNCED, ConnectFailure
 */
export async function refuseUnsafeReplicaMoves(steps: readonly Step[], members: readonly LoadedNode[]): Promise<void> {
  const byId = new Map(members.map((member) => [member.myself.nodeId, member]))
  for (const { nodeId, primaryId } of newLinks(steps, members))
    await refuseFailingLogin(byId.get(nodeId)!.node, byId.get(primaryId)!.node)
  for (const { nodeId, primaryId } of steps.flatMap((step) => (movesReplica(step) ? [step] : []))) {
    const replica = byId.get(nodeId)
    const present = byId.get(replica?.myself.primaryId ?? '')
    if (replica && present && present.myself.nodeId !== primaryId) await refuseUnfitToMove(replica.node, present)
  }
}

/** The replication links between members that these steps need, and that do not exist yet. */
export function newLinks(steps: readonly Step[], members: readonly LoadedNode[]): PlannedLink[] {
  const primaryIds = new Map(members.map(({ myself }) => [myself.nodeId, myself.primaryId]))
  const links = steps
    .flatMap(linksAfter)
    .filter(
      ({ nodeId, primaryId }) =>
        primaryIds.has(nodeId) && primaryIds.has(primaryId) && primaryIds.get(nodeId) !== primaryId,
    )
  return [...new Map(links.map((link) => [`${link.nodeId} ${link.primaryId}`, link])).values()]
}

/** By the id of each member, the primary that now has the keys which it will have after these steps. */
export function shardsAfter(steps: readonly Step[], members: readonly LoadedNode[]): Map<string, TribNode | undefined> {
  const nodes = new Map(members.map(({ myself, node }) => [myself.nodeId, node]))
  const shards = new Map(members.map(({ myself }) => [myself.nodeId, nodes.get(myself.primaryId ?? myself.nodeId)]))
  for (const step of steps) if (step.do === 'replicate') shards.set(step.nodeId, shards.get(step.primaryId))
  return shards
}

/** A failover by itself only warns: its purpose may be to retire the old primary. */
function linksAfter(step: Step): PlannedLink[] {
  if (step.do === 'synced')
    return step.nodes.flatMap(({ nodeId, primaryId }) => (primaryId === null ? [] : [{ nodeId, primaryId }]))
  return movesReplica(step) ? [step] : []
}

/** A server outside the cluster follows its node into any shard. @throws TribRefusal, ConnectFailure */
export async function outsideReplicaWarning(node: TribNode): Promise<Message | undefined> {
  const [{ myself, lines }, info] = await Promise.all([node.view(), infoOf(node, 'replication')])
  const members = lines.filter(({ primaryId, flags }) => primaryId === myself.nodeId && !flags.has('fail'))
  return Number(info.get('connected_slaves')) > members.length
    ? preflightMessages.hasOutsideReplica(node.name)
    : undefined
}

/** A link outlives a change of the password, so one that is up proves nothing about the next. */
export async function refuseFailingLogin(replica: TribNode, primary: TribNode): Promise<void> {
  if ((await settingOf(primary, 'port')) === '0' && (await settingOf(replica, 'tls-replication')) === 'no')
    throw new TribRefusal('NOT_SYNCED', [preflightMessages.replicaLacksTls(replica.name, primary.name)])
  const [own, theirs] = await Promise.all([credentialsOf(replica), accessRulesOf(primary)])
  const outcome = loginOutcome({ replica: own, primary: theirs })
  if (outcome === 'accepted' || outcome === 'unknown') return
  const rights = syncCommandsAt(theirs).map((command) => `+${command}`)
  throw new TribRefusal('NOT_SYNCED', [
    preflightMessages.cannotReplicate(replica.name, primary.name, keyText(loginUserOf(own)), rights.join(' ')),
  ])
}

/** With the password as ACL LIST shows it. */
async function credentialsOf(replica: TribNode): Promise<LoginFacts> {
  const config = await settingsOf(replica, ['masteruser', 'masterauth'])
  const password = config.get('masterauth')
  if (password) config.set('masterauth', `#${createHash('sha256').update(password, 'latin1').digest('hex')}`)
  return { config }
}

async function accessRulesOf(primary: TribNode): Promise<LoginFacts> {
  const config = await settingsOf(primary, ['tls-auth-clients-user', 'dual-channel-replication-enabled'])
  const users = await usersOf(primary)
  // The hashes of a user's passwords are among its rules.
  return { config, users, passwords: users }
}

/** A replica drops its keys when it moves, and may have some that its primary evicted before it took over. */
async function refuseUnfitToMove(replica: TribNode, primary: LoadedNode): Promise<void> {
  const [own, theirs] = await Promise.all([infoOf(replica, 'all'), infoOf(primary.node, 'all')])
  if (hasDiskError(own)) throw new TribRefusal('NOT_SYNCED', [preflightMessages.cannotStoreSync(replica.name)])
  const isLinked = (await readReplicaLink(replica, primary.node)).state === 'synced'
  const count = surplusKeyCount(own, theirs) || (isLinked ? await lastingSurplus(replica, primary) : 0)
  if (count > 0) throw new TribRefusal('NOT_SYNCED', [tribMessages.replicaHasSurplus(replica.name, count)])
}
