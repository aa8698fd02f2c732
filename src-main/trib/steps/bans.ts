import { stepMessages } from '../messages/step.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'

const POLL_MS = 500
/** How long servers keep a node out after FORGET. Valkey's `cluster-blacklist-ttl` may say something else. */
const BAN_MS = 60_000
/** Each node pings another once a second, so within these looks a hidden ban has made some node drop the banned one. */
const LOOKS_FOR_HIDDEN_BANS = 5

/** What one look at all nodes has found. */
interface Look {
  readonly ban: { readonly text: string; readonly holderId: string; readonly bannedId: string } | undefined
  knows(nodeId: string, otherId: string): boolean
}

/**
 * Waits until no node bans a newcomer, and no newcomer bans a node. Since Redis 7.2, a node that was told to FORGET another one passes this
 * on with every ping for a minute. Whoever hears it drops that node, even if it was met again, and whatever slots it serves.
 *
 * A ban can't be seen while its holder knows the node. That happens: from Valkey 8.1 on, a forgotten node meets the others again by itself
 * every few seconds, and is dropped each time.
 * @throws TribRefusal CANCELLED
 */
export async function waitOutBans(
  nodeIds: readonly string[],
  newcomerIds: readonly string[],
  context: OperationContext,
): Promise<void> {
  const look = (): Promise<Look> => lookForBan(nodeIds, newcomerIds, context)
  let last = await firstBan(
    look,
    nodeIds.filter((nodeId) => !newcomerIds.includes(nodeId)),
    newcomerIds,
    context,
  )
  if (last === undefined) return
  const startedAt = performance.now()
  context.onEvent({ kind: 'note', text: `${last.text} For a minute after that, a node cannot come back. Waiting.` })
  const lackOf = async (): Promise<string | undefined> => {
    const { ban, knows } = await look()
    const leftMs = BAN_MS - (performance.now() - startedAt)
    last = ban ?? (leftMs > 0 && knows(last!.holderId, last!.bannedId) ? last : undefined)
    return (
      last &&
      `${last.text} ${leftMs > 0 ? `At most ${Math.ceil(leftMs / 1000)} s more.` : 'Its cluster-blacklist-ttl says how long.'}`
    )
  }
  await waitFor(context, lackOf, Infinity, POLL_MS)
}

/** Looks several times if members know a newcomer already. */
async function firstBan(
  look: () => Promise<Look>,
  memberIds: readonly string[],
  newcomerIds: readonly string[],
  context: OperationContext,
): Promise<Look['ban']> {
  let found: Look['ban']
  let looks = 0
  await waitFor(
    context,
    async () => {
      const { ban, knows } = await look()
      const mayBeHidden = memberIds.some((memberId) => newcomerIds.some((newcomerId) => knows(memberId, newcomerId)))
      found = ban
      return ban === undefined && mayBeHidden && ++looks < LOOKS_FOR_HIDDEN_BANS ? stepMessages.meetUnderWay : undefined
    },
    Infinity,
    POLL_MS,
  )
  return found
}

/**
 * Uses FORGET to find a ban: a server that spreads bans answers OK for an unknown node that it bans, and does nothing more. Other servers
 * have no such bans.
 */
async function lookForBan(
  nodeIds: readonly string[],
  newcomerIds: readonly string[],
  { nodes }: OperationContext,
): Promise<Look> {
  const newcomers = new Set(newcomerIds)
  const knownBy = new Map<string, ReadonlySet<string>>()
  const bans = await Promise.all(
    nodeIds.map(async (holderId) => {
      const node = await nodes.get(holderId)
      const known = new Set((await node.view()).lines.map((line) => line.nodeId))
      knownBy.set(holderId, known)
      const strangers = nodeIds.filter(
        (other) => !known.has(other) && (newcomers.has(holderId) || newcomers.has(other)),
      )
      if (strangers.length === 0) return undefined
      const replies = await node.sendAll(strangers.map((other) => ['CLUSTER', 'FORGET', other]))
      const bannedId = strangers.find((_, i) => replies[i]!.type !== 'error')
      return bannedId === undefined
        ? undefined
        : { holderId, bannedId, text: `${node.name} was told to forget ${nodes.nameOf(bannedId)}.` }
    }),
  )
  return { ban: bans.find((ban) => ban !== undefined), knows: (nodeId, otherId) => knownBy.get(nodeId)!.has(otherId) }
}
