import { infoFields } from '../../client/replies/info.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import { readSettledKeys, strayCountOf } from '../node-keys.ts'
import type { StepContext, StepSpec } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import type { RestartStep } from '../plan/step.ts'
import { isWeaker, persistenceOf, type Persistence } from '../preflight/persistence.ts'
import { changedUsers, loginOf, usersOf, type Users } from '../preflight/users.ts'
import { TribRefusal } from '../refusal.ts'
import { refuseLosingNode } from '../safe-deletion.ts'
import { serverFacts } from '../../client/server-facts.ts'
import { errorText } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import { stepMessages } from '../messages/step.ts'
import { tribMessages } from '../messages/trib.ts'
import { keyText } from '../transcript/key-text.ts'
import { asRefusal, type TribNode } from '../trib-node.ts'
import { unlessGone } from '../verify/holders.ts'
import { DivergenceWatch } from './diverged-replica.ts'

const POLL_MS = 100
/** For a node that was restarted to load its data and copy what it missed. */
const RETURN_TIMEOUT_MS = 600_000

/** Restarts a node, or has the user do it, and waits until it could take over again. */
export const restart: StepSpec<RestartStep> = {
  async perform(step, context) {
    const { nodeId } = step
    const node = await context.nodes.get(nodeId).catch(unreachable)
    const isDue = node !== undefined && (await runIdOf(node)) === step.runId
    const users = isDue ? await usersOf(node) : undefined
    const release = isDue ? (await serverFacts(node)).release : undefined
    const persistence = isDue ? await persistenceOf(node) : undefined
    const unlikeBefore = isDue ? await usersUnlikeOthers(node, context) : undefined
    const divergence = isDue ? await askForRestart(step, node, context) : undefined
    await waitFor(context, () => lackOfReturn(nodeId, context), RETURN_TIMEOUT_MS, POLL_MS)
    await divergence?.refuseKeptData()
    await context.verification?.refuseMissingKeys()
    if (persistence !== undefined) await doubtLostPersistence(await context.nodes.get(nodeId), persistence, context)
    if (users !== undefined) await refuseLostUsers(await context.nodes.get(nodeId), users, release, context)
    else if (step.userNames !== undefined)
      await doubtLostUsers(await context.nodes.get(nodeId), step.userNames, context)
    if (unlikeBefore !== undefined) await refuseOutdatedUsers(await context.nodes.get(nodeId), unlikeBefore, context)
  },
  undo: async () => undefined,
}

async function askForRestart(step: RestartStep, node: TribNode, context: StepContext): Promise<DivergenceWatch> {
  const { nodes, onEvent, signal, restartNode } = context
  await refuseNeededNode(node, context)
  await refuseDroppingStrays(node, context)
  const divergence = new DivergenceWatch(node, context)
  await divergence.look()
  if (await restartNode?.(nodes.planOf(step.nodeId)).catch((failure: unknown) => refuseFailed(node, failure)))
    return divergence
  onEvent({ kind: 'request', text: stepMessages.restartNow(node.name) })
  await waitFor(
    { signal, onEvent: () => undefined },
    async () => {
      await divergence.look()
      const objection = await refuseNeededNode(node, context).catch(objectionIn)
      if (await hasRestarted(step, context)) return undefined
      if (objection !== undefined)
        throw new TribRefusal(objection.code, [stepMessages.doNotRestart(node.name), ...objection.parts])
      return stepMessages.notRestarted(node.name)
    },
    Infinity,
    POLL_MS,
  )
  return divergence
}

/** It may come back empty. */
async function refuseNeededNode(node: TribNode, context: StepContext): Promise<void> {
  const { myself } = await node.view()
  if (myself.slotRanges.length > 0)
    throw new TribRefusal('BAD_ARGUMENT', [stepMessages.restartWithoutReplica(node.name)])
  if (myself.role === 'replica') await refuseLosingNode(node, context)
}

/** A node that is going down may fail in any other way. */
function objectionIn(failure: unknown): TribRefusal | undefined {
  const refusal = asRefusal(failure)
  if (!(refusal instanceof TribRefusal)) throw failure
  return refusal.code === 'BAD_ARGUMENT' || refusal.code === 'NOT_EMPTY' ? refusal : undefined
}

/** At their start, Valkey and Redis since 8.4 delete the keys of slots that others serve. A replica gets its keys from its primary again. */
async function refuseDroppingStrays(node: TribNode, context: StepContext): Promise<void> {
  if ((await node.view()).myself.role === 'replica') return
  const keys = await readSettledKeys(node, context)
  const strayCount = strayCountOf(keys, keys.myself)
  if (strayCount === 0) return
  throw new TribRefusal('NEEDS_FIX', [stepMessages.straysLostInRestart(node.name, strayCount)])
}

async function doubtLostPersistence(node: TribNode, former: Persistence, { verification }: StepContext): Promise<void> {
  if (isWeaker(await persistenceOf(node), former))
    verification?.doubtForGood(stepMessages.persistenceLost(node.name, former))
}

/** Users that were set at run time and never saved end with their process. The other nodes still have them. */
async function refuseLostUsers(
  node: TribNode,
  before: Users,
  formerRelease: string | undefined,
  { verification }: StepContext,
): Promise<void> {
  const after = await usersOf(node)
  if (after === undefined) throw lostUsers(stepMessages.usersNotListed(node.name))
  const names = changedUsers(before, after)
  if (names.length === 0) return
  const text = changedUsersText(node, names)
  // An upgrade may list the same rights in other words, but not the same login.
  const isUpgraded = (await serverFacts(node)).release !== formerRelease
  if (isUpgraded && names.every((name) => loginOf(before.get(name)) === loginOf(after.get(name))))
    return verification?.doubtForGood(text)
  throw lostUsers(text)
}

/** Users that were changed at all running nodes come back as they were at one that was down, or had not saved them. */
async function refuseOutdatedUsers(
  node: TribNode,
  unlikeBefore: readonly string[],
  context: StepContext,
): Promise<void> {
  const names = (await usersUnlikeOthers(node, context)).filter((name) => !unlikeBefore.includes(name))
  if (names.length > 0) throw lostUsers(stepMessages.usersChangedElsewhere(node.name, names.map(keyText).join(', ')))
}

/** The users that a node has in a way that no other has. Between releases only logins count, as rules may be listed in other words. */
async function usersUnlikeOthers(node: TribNode, { nodes }: StepContext): Promise<string[]> {
  const [own, { release }] = await Promise.all([usersOf(node), serverFacts(node)])
  if (own === undefined) return []
  const found = await Promise.all(
    (await nodes.othersThan(node)).map((other) =>
      unlessGone(async () => {
        const [theirs, facts] = await Promise.all([usersOf(other), serverFacts(other)])
        return (
          theirs &&
          changedUsers(own, theirs).filter(
            (name) => facts.release === release || loginOf(own.get(name)) !== loginOf(theirs.get(name)),
          )
        )
      }),
    ),
  )
  const [first = [], ...rest] = found.filter((names) => names !== undefined)
  return first.filter((name) => rest.every((names) => names.includes(name)))
}

function lostUsers(text: Message): TribRefusal {
  return new TribRefusal('COMMAND_FAILED', [stepMessages.setUsersAgain(text)])
}

/** For a node that was restarted while the operation stood still. Its user may have resumed because they don't want these users any more. */
async function doubtLostUsers(
  node: TribNode,
  userNames: readonly string[],
  { verification }: StepContext,
): Promise<void> {
  const after = await usersOf(node)
  const lost = userNames.filter((name) => after?.has(name) === false)
  verification?.doubtForGood(lost.length > 0 ? changedUsersText(node, lost) : stepMessages.usersNotCompared(node.name))
}

function changedUsersText({ name }: TribNode, userNames: readonly string[]): Message {
  return stepMessages.usersChanged(name, userNames.map(keyText).join(', '))
}

function refuseFailed({ name }: TribNode, failure: unknown): never {
  throw new TribRefusal('COMMAND_FAILED', [stepMessages.restartFailed(name, errorText(failure))])
}

/** Changes with every start of a server. */
export async function runIdOf(node: TribNode): Promise<string> {
  return (await infoOf(node)).get('run_id') ?? ''
}

/** A lost connection proves nothing. Going on then could take a primary and its replica down together. */
async function hasRestarted({ nodeId, runId }: RestartStep, { nodes }: StepContext): Promise<boolean> {
  const present = await nodes.get(nodeId).then(runIdOf).catch(unreachable)
  return present !== undefined && present !== runId
}

/** What keeps a restarted node from taking over. A replica needs its primary's data, and links to all who vote. */
async function lackOfReturn(nodeId: string, { nodes }: StepContext): Promise<Message | undefined> {
  const name = nodes.nameOf(nodeId)
  try {
    const node = await nodes.get(nodeId)
    const [{ myself, lines, info }, fields] = await Promise.all([node.view(), infoOf(node)])
    if (myself.nodeId !== nodeId)
      throw new TribRefusal('UNKNOWN_NODE', [stepMessages.backAsOtherNode(name, myself.nodeId)])
    if (fields.get('loading') === '1') return stepMessages.loading(name)
    if (fields.get('role') === 'slave' && fields.get('master_link_status') !== 'up') return stepMessages.notSynced(name)
    if (info.get('cluster_state') !== 'ok') return stepMessages.clusterState(name, String(info.get('cluster_state')))
    const others = await Promise.all((await nodes.othersThan(node)).map((other) => other.view()))
    const isSeen = others.every((view) =>
      view.lines.some((line) => line.nodeId === nodeId && line.linkState === 'connected' && !line.flags.has('fail')),
    )
    const sees = lines.every(({ linkState, flags }) => linkState === 'connected' || flags.has('fail'))
    return isSeen && sees ? undefined : stepMessages.notReconnected(name)
  } catch (failure) {
    unreachable(failure)
    return stepMessages.noAnswerYet(name)
  }
}

async function infoOf(node: TribNode): Promise<Map<string, string>> {
  const reply = await node.send(['INFO'])
  if (reply.type === 'error')
    throw new TribRefusal('COMMAND_FAILED', [tribMessages.replied(node.name, 'INFO', reply.message)])
  return infoFields(reply)
}

/** A node that is about to restart, or has not come back yet, is no failure. */
function unreachable(failure: unknown): undefined {
  if (
    failure instanceof ConnectFailure ||
    (failure instanceof TribRefusal && (failure.code === 'UNREACHABLE' || failure.code === 'TIMEOUT'))
  )
    return undefined
  throw failure
}
