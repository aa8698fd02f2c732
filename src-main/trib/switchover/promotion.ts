import type { Message } from '../../shared/message.ts'
import { replicationFactsIn } from '../../topology/replication/replication-info.ts'
import { switchoverMessages } from '../messages/switchover.ts'
import { waitFor } from '../operation/wait-joined.ts'
import { TribRefusal } from '../refusal.ts'
import { asRefusal } from '../trib-node.ts'
import { unlessGone } from '../verify/holders.ts'
import { pauseSync } from './pause-sync.ts'
import { priorityOf } from './preference.ts'
import { refuseDifferentCopies } from './preflight.ts'
import { isPrimary, isSameServer, readServer, type ReplicationGroup, type Server } from './replication-group.ts'
import type { Info } from './servers.ts'
import type { SwitchoverContext } from './switchover-context.ts'
import { blockCommands, hasWrittenBetween, isBlocked, unblockCommands } from './write-block.ts'

const CATCH_UP_MS = 5000
/** Writes wait meanwhile. */
const FAILOVER_MS = 10_000
const SENTINEL_FAILOVER_MS = 30_000

/**
 * Blocks the primary's writes, waits until the successor has them all, and swaps the two roles. The block stays.
 * If that fails, the block is lifted only where it is certain that nobody else has taken over.
 * @throws TribRefusal
 */
export async function promote(group: ReplicationGroup, context: SwitchoverContext): Promise<void> {
  let isRequested = false
  try {
    const atBlock = await blockWrites(group, context)
    await waitFor(context, () => lackOfWrites(group, offsetIn(atBlock), context), CATCH_UP_MS)
    await refuseDifferentCopies(group, context.servers)
    if (await hasLaterWrites(group, atBlock, context))
      throw new TribRefusal('NOT_SYNCED', [switchoverMessages.stillWrites(group.primary.name)])
    if (context.signal?.aborted === true) throw new TribRefusal('CANCELLED', [switchoverMessages.stopped])
    isRequested = true
    // From here on, stopping would only prolong the time without writes.
    await swapRoles(group, atBlock, { ...context, signal: undefined })
  } catch (error) {
    const refusal = asRefusal(error)
    if (!(refusal instanceof TribRefusal)) throw refusal
    throw new TribRefusal(refusal.code, [...refusal.parts, await callOff(group, isRequested, context)])
  }
}

/** @returns its INFO after the last write. Pings, expiries and the sentinels' messages go on raising its offset. */
async function blockWrites({ primary }: ReplicationGroup, { servers }: SwitchoverContext): Promise<Info> {
  const node = await servers.at(primary.address)
  await node.run(...(await blockCommands(node)))
  const info = await servers.infoAt(primary.address)
  if (!isSameServer(primary, { info }) || !isPrimary({ info }) || !info.has('min_slaves_good_slaves'))
    throw new TribRefusal('BAD_PLAN', [switchoverMessages.changed(primary.name)])
  return info
}

/** Sentinels may fall back on another replica, so that needs the writes too. */
async function lackOfWrites(
  { successor, others }: ReplicationGroup,
  lastOffset: number,
  { servers, sentinels }: SwitchoverContext,
): Promise<Message | undefined> {
  for (const { address, name } of [successor, ...others.filter((other) => sentinels && priorityOf(other) > 0)])
    if (offsetIn(await servers.infoAt(address)) < lastOffset) return switchoverMessages.behind(name)
  return undefined
}

async function swapRoles(group: ReplicationGroup, atBlock: Info, context: SwitchoverContext): Promise<void> {
  const { servers, sentinels } = context
  const { host, port } = group.successor.address
  const primary = await servers.at(group.primary.address)
  if (sentinels) await sentinels.failOver()
  else await primary.run(['FAILOVER', 'TO', host, String(port), 'TIMEOUT', String(CATCH_UP_MS)])
  const promoted = await untilPromoted(group, context)
  await refuseLackingSuccessor({ ...group, successor: promoted }, atBlock, context)
  if (!isSameServer(promoted, group.successor))
    throw new TribRefusal('BAD_PLAN', [switchoverMessages.otherPromoted(promoted.name)])
  if (sentinels === undefined) return
  // The sentinels do the same, but only after 10 s or more. Disconnected clients ask them for the new primary.
  const former = await servers.at(group.primary.address)
  await former.run(['REPLICAOF', promoted.address.host, String(promoted.address.port)])
  await former.run(['CLIENT', 'KILL', 'TYPE', 'normal'], ['CLIENT', 'KILL', 'TYPE', 'pubsub'])
}

/** @returns the server that has taken over, at the address that the sentinels announce if there are any */
async function untilPromoted({ primary, successor }: ReplicationGroup, context: SwitchoverContext): Promise<Server> {
  const { servers, sentinels } = context
  let named: Server | undefined
  const lack = async (): Promise<Message | undefined> => {
    const address = sentinels ? await unlessGone(() => sentinels.announced()) : successor.address
    named = address && (await unlessGone(() => readServer(address, servers)))
    const isDone = named !== undefined && isPrimary(named) && !isSameServer(named, primary)
    return isDone ? undefined : switchoverMessages.notPromotedYet(successor.name)
  }
  await waitFor(context, lack, sentinels ? SENTINEL_FAILOVER_MS : FAILOVER_MS)
  return named!
}

/** The successor itself says at which offset it left the primary's history. */
async function refuseLackingSuccessor(
  group: ReplicationGroup,
  atBlock: Info,
  context: SwitchoverContext,
): Promise<void> {
  const { primary, successor } = group
  const earlier = replicationFactsIn(await context.servers.infoAt(successor.address))?.earlier
  const hasAll = earlier?.historyId === atBlock.get('master_replid') && (earlier?.untilOffset ?? 0) > offsetIn(atBlock)
  if (hasAll && !(await hasLaterWrites(group, atBlock, context))) return
  // The sentinels make it copy the new primary some seconds from now.
  const paused =
    context.sentinels && (await unlessGone(async () => pauseSync(await context.servers.at(primary.address))))
  const lack = switchoverMessages.mayLackWrites(successor.name, primary.name)
  throw new TribRefusal('KEYS_MISSING', paused ? [lack, paused] : [lack])
}

/** Only under sentinels do writes that pass the block matter: FAILOVER pauses them, and waits until the successor has them. */
async function hasLaterWrites(
  { primary }: ReplicationGroup,
  atBlock: Info,
  { servers, sentinels }: SwitchoverContext,
): Promise<boolean> {
  if (sentinels === undefined) return false
  const info = await servers.infoAt(primary.address)
  return (
    !isSameServer(primary, { info }) ||
    hasWrittenBetween(atBlock, info) ||
    !(await isBlocked(await servers.at(primary.address)))
  )
}

/** @returns what state the primary is left in */
async function callOff(group: ReplicationGroup, isRequested: boolean, context: SwitchoverContext): Promise<Message> {
  const isLifted = await unlessGone(async () => {
    const primary = await context.servers.at(group.primary.address)
    // A primary that cannot reach its successor waits for ever, as a replica. It answers with an error if its FAILOVER has ended.
    if (isRequested && context.sentinels === undefined) await primary.send(['FAILOVER', 'ABORT'])
    if (isRequested && !(await hasFormerRoles(group, context))) return false
    const commands = await unblockCommands(primary)
    if (commands.length > 0) await primary.run(...commands)
    return !(await isBlocked(primary))
  })
  return isLifted === true
    ? switchoverMessages.calledOff(group.primary.name)
    : switchoverMessages.stillBlocked(group.primary.name)
}

async function hasFormerRoles(group: ReplicationGroup, { servers, sentinels }: SwitchoverContext): Promise<boolean> {
  if ((await sentinels?.unsettled(group.primary)) !== undefined) return false
  const [primary, ...replicas] = await Promise.all(
    [group.primary, group.successor, ...group.others].map(({ address }) => readServer(address, servers)),
  )
  return (
    isPrimary(primary!) && primary!.info.get('master_failover_state') === 'no-failover' && !replicas.some(isPrimary)
  )
}

function offsetIn(info: Info): number {
  return replicationFactsIn(info)?.offset ?? 0
}
