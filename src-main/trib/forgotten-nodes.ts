import { setTimeout as delay } from 'node:timers/promises'
import type { LoadedNode } from './cluster-view.ts'
import { commandStatsOf } from './command-calls.ts'
import { infoOf } from './import/live/info-of.ts'
import { refuseStopped, TribRefusal } from './refusal.ts'
import { serverFacts } from '../client/server-facts.ts'
import { repairMessages } from './messages/repair.ts'

/** A node pings at least one other each second. */
const LISTEN_MS = 4000
const POLL_MS = 250
/** A ping that was on its way when the counting began makes one too many. */
const SURE_PINGS = 2
const CLOSING_MS = 1000
/** Earlier versions leave the links of unknown nodes out of `mem_cluster_links`. */
const COUNTS_ALL_LINKS_SINCE = 7_002_000

/**
 * Call it before slots without an owner get one. A primary that was forgotten by mistake still serves them, and drops its keys when it hears
 * of the new owner. No node lists it, but it goes on pinging them, so they receive more pings than they send each other.
 * @throws TribRefusal NOT_REPAIRED, ConnectFailure
 */
export async function refuseForgottenNodes(
  members: readonly LoadedNode[],
  signal: AbortSignal | undefined,
): Promise<void> {
  if (!(await Promise.all(members.map(mayHaveForgotten))).includes(true)) return
  // In this order, pings between the two readings can only lower the growth.
  const sentCount = await pingsOf(members, 'sent')
  const before = (await pingsOf(members, 'received')) - sentCount
  for (let waitedMs = 0; waitedMs < LISTEN_MS; waitedMs += POLL_MS) {
    await delay(POLL_MS)
    refuseStopped(signal)
    if ((await pingsOf(members, 'received')) - (await pingsOf(members, 'sent')) - before < SURE_PINGS) continue
    throw new TribRefusal('NOT_REPAIRED', [repairMessages.forgottenNodeRuns])
  }
}

/**
 * Call it before a node that knows nobody gets slots. After a soft reset its former cluster still knows it, would believe its claim to them,
 * and would drop their keys.
 * @throws TribRefusal NOT_EMPTY, ConnectFailure
 */
export async function refuseFormerMember(member: LoadedNode): Promise<void> {
  if (!(await isContacted(member))) return
  throw new TribRefusal('NOT_EMPTY', [repairMessages.stillContacted(member.node.name)])
}

async function isContacted(member: LoadedNode): Promise<boolean> {
  const pingCount = await pingsOf([member], 'received')
  if (pingCount === 0) return false
  const countsLinks = ((await serverFacts(member.node)).redisVersion ?? 0) >= COUNTS_ALL_LINKS_SINCE
  const hasLinks = async (): Promise<boolean> =>
    Number((await infoOf(member.node, 'memory')).get('mem_cluster_links') ?? 0) > 0
  // The links of a node that was just removed close in a moment.
  for (let waitedMs = 0; waitedMs < LISTEN_MS; waitedMs += POLL_MS) {
    if (countsLinks && !(await hasLinks())) return false
    if (waitedMs >= CLOSING_MS && (await pingsOf([member], 'received')) > pingCount) return true
    await delay(POLL_MS)
  }
  return countsLinks
}

/** Before 7.0, servers count all subcommands of CLUSTER together. */
async function mayHaveForgotten({ node }: LoadedNode): Promise<boolean> {
  const stats = await commandStatsOf(node)
  return (
    stats === undefined ||
    ['cluster|forget', 'cluster|reset', 'cluster'].some((command) => stats.has(`cmdstat_${command}`))
  )
}

async function pingsOf(members: readonly LoadedNode[], direction: 'sent' | 'received'): Promise<number> {
  const views = await Promise.all(members.map(({ node }) => node.view()))
  // Valkey sends MEET in place of a ping to a node that does not connect to it.
  const counts = views.flatMap(({ info }) =>
    ['ping', 'meet'].map((type) => Number(info.get(`cluster_stats_messages_${type}_${direction}`) ?? 0)),
  )
  return counts.reduce((sum, count) => sum + count, 0)
}
