import { setTimeout as delay } from 'node:timers/promises'
import type { LoadedNode } from './cluster-view.ts'
import { commandStatsOf } from './command-calls.ts'
import { refuseStopped, TribRefusal } from './refusal.ts'

/** A node pings at least one other each second. */
const LISTEN_MS = 4000
const POLL_MS = 250
/** A ping that was on its way when the counting began makes one too many. */
const SURE_PINGS = 2

/**
 * Call it before slots without an owner get one. A primary that was forgotten by mistake still serves them, and drops its keys when it hears
 * of the new owner. No node lists it, but it goes on pinging them, so they receive more pings than they send each other.
 * @throws TribRefusal NOT_REPAIRED, ConnectFailure
 */
export async function refuseForgottenNodes(members: readonly LoadedNode[], signal: AbortSignal | undefined): Promise<void> {
  if (!(await Promise.all(members.map(mayHaveForgotten))).includes(true)) return
  // In this order, pings between the two readings can only lower the growth.
  const sentCount = await pingsOf(members, 'sent')
  const before = (await pingsOf(members, 'received')) - sentCount
  for (let waitedMs = 0; waitedMs < LISTEN_MS; waitedMs += POLL_MS) {
    await delay(POLL_MS)
    refuseStopped(signal)
    if ((await pingsOf(members, 'received')) - (await pingsOf(members, 'sent')) - before < SURE_PINGS) continue
    throw new TribRefusal('NOT_REPAIRED', [
      '*** A node that this cluster has forgotten is still running. If it serves these slots, it would delete its keys once they have a new owner.',
      '    To keep them, bring it back with CLUSTER MEET, a minute after CLUSTER FORGET. Otherwise stop it, or add --fix-with-unreachable-masters.',
    ])
  }
}

/** Before 7.0, servers count all subcommands of CLUSTER together. */
async function mayHaveForgotten({ node }: LoadedNode): Promise<boolean> {
  const stats = await commandStatsOf(node)
  return stats === undefined || stats.has('cmdstat_cluster|forget') || stats.has('cmdstat_cluster')
}

async function pingsOf(members: readonly LoadedNode[], direction: 'sent' | 'received'): Promise<number> {
  const views = await Promise.all(members.map(({ node }) => node.view()))
  // Valkey sends MEET in place of a ping to a node that does not connect to it.
  const counts = views.flatMap(({ info }) => ['ping', 'meet'].map((type) => Number(info.get(`cluster_stats_messages_${type}_${direction}`) ?? 0)))
  return counts.reduce((sum, count) => sum + count, 0)
}
