import { combined, NO_ACTIVITY, type Activity, type Reading } from './activity.ts'

/** What one node has counted since the snapshot. */
export interface NodeActivity {
  readonly name: string
  readonly last: Reading
  readonly since: Activity
  /** DEL commands that trib itself ran there. They are in `since`, too. */
  readonly ownDeletes: number
  /** DEL commands of a time for which trib's own are not known, because it was killed. They are not in `since`. */
  readonly unsureDeletes: number
  /** How many keys clients may have removed while the node's counters were lost, by their earlier rate. */
  readonly unseenRemovals: number
  /** A replica counts what its primary has counted already. */
  readonly wasPrimary: boolean
  readonly startedAsPrimary: boolean
  readonly hasRestarted: boolean
  /** It was given slots. */
  readonly isTarget: boolean
  /** Its keys with an expiry at the snapshot; 0 for a replica. */
  readonly volatileBefore: number
}

/** A node that has just started has no rate to speak of. */
const MIN_UPTIME_MS = 60_000
/** Clients may be this much busier than they were on average. */
const BURST = 10

export function firstReading(name: string, last: Reading): NodeActivity {
  return {
    name,
    last,
    since: NO_ACTIVITY,
    ownDeletes: 0,
    unsureDeletes: 0,
    unseenRemovals: 0,
    wasPrimary: last.isPrimary,
    startedAsPrimary: last.isPrimary,
    hasRestarted: false,
    isTarget: false,
    volatileBefore: last.isPrimary ? last.volatileKeys : 0,
  }
}

/**
 * Adds what a node has counted since it was last read. A restart and CONFIG RESETSTAT set its counters back.
 * @param isAfterCrash whether trib was killed since then
 */
export function withReading(known: NodeActivity, now: Reading, isAfterCrash: boolean): NodeActivity {
  const { last } = known
  const grown = combined(now.activity, last.activity, -1)
  const hasRestarted = now.runId !== last.runId
  const isReset = hasRestarted || Object.values({ ...grown, streamErrors: 0 }).some((count) => count < 0)
  const added = isReset ? now.activity : grown
  const ratePerMs = (last.activity.removals + last.activity.deletes) / Math.max(last.uptimeMs, MIN_UPTIME_MS)
  return {
    ...known,
    last: now,
    since: combined(known.since, isAfterCrash ? { ...added, deletes: 0 } : added, 1),
    // Own commands that the node has forgotten must not be taken off those of clients.
    ownDeletes: isReset ? Math.min(known.ownDeletes, known.since.deletes) : known.ownDeletes,
    unsureDeletes: known.unsureDeletes + (isAfterCrash ? added.deletes : 0),
    unseenRemovals: known.unseenRemovals + (isReset ? Math.ceil(ratePerMs * (now.atMs - last.atMs) * BURST) : 0),
    wasPrimary: known.wasPrimary || now.isPrimary,
    hasRestarted: known.hasRestarted || hasRestarted,
  }
}

/** What all primaries have counted, without the commands of trib and of atomic migrations, and without those that both ends of a failover have. */
export function totalActivity(nodes: readonly NodeActivity[]): Activity {
  const total = sumOf(nodes.filter(({ wasPrimary }) => wasPrimary))
  const twice = countedTwice(nodes)
  return {
    ...total,
    deletes: total.deletes - twice.deletes - twice.propagated,
    removals: total.removals - twice.removals,
  }
}

/**
 * After a failover the old primary and the new one have both counted the commands of the shard, each for a while as the other's replica.
 * One that synced in full meanwhile has missed some, so these may not be the same commands after all.
 */
export function countedTwice(nodes: readonly NodeActivity[]): {
  readonly deletes: number
  readonly removals: number
  readonly propagated: number
} {
  const [old, promoted] = [
    nodes.filter((node) => node.startedAsPrimary && !node.last.isPrimary),
    nodes.filter((node) => !node.startedAsPrimary && node.wasPrimary),
  ]
  if (old.length === 0 || promoted.length === 0) return { deletes: 0, removals: 0, propagated: 0 }
  const [first, second] = [sumOf(old), sumOf(promoted)]
  // A key that expires or is evicted reaches the replica as a DEL.
  const [atFirst, atSecond] = [
    Math.min(first.deletes, second.expired + second.evicted),
    Math.min(second.deletes, first.expired + first.evicted),
  ]
  return {
    deletes: Math.min(first.deletes - atFirst, second.deletes - atSecond),
    removals: Math.min(first.removals, second.removals),
    propagated: atFirst + atSecond,
  }
}

function sumOf(nodes: readonly NodeActivity[]): Activity {
  return nodes.reduce((total, node) => {
    const { since, ownDeletes } = node
    return combined(
      total,
      {
        ...since,
        deletes: Math.max(0, since.deletes - ownDeletes),
        rareRemovals: since.rareRemovals - (hasImported(node) ? since.absoluteExpiries : 0),
      },
      1,
    )
  }, NO_ACTIVITY)
}

/** How many keys with an expiry can have gone at most. There is no telling while clients may be adding such keys. */
export function volatileKeysGone(nodes: readonly NodeActivity[]): number {
  const isUnknown =
    nodes.length === 0 ||
    nodes.some(
      (node) =>
        node.hasRestarted ||
        node.wasPrimary !== node.last.isPrimary ||
        (node.wasPrimary && !hasImported(node) && node.since.overwrites + node.since.rareRemovals > 0),
    )
  return isUnknown
    ? Infinity
    : Math.max(
        0,
        nodes.reduce(
          (sum, { volatileBefore, last }) => sum + volatileBefore - (last.isPrimary ? last.volatileKeys : 0),
          0,
        ),
      )
}

/** Whether a node has failed to run commands of an atomic migration. They may be clients' last writes, which no count shows. */
export function hasRefusedImport(node: NodeActivity): boolean {
  return node.startedAsPrimary && node.last.isPrimary && hasImported(node) && node.since.streamErrors > 0
}

/** Such a node counts the commands that bring it the keys as if a client had sent them. */
export function hasImported({ isTarget, since }: NodeActivity): boolean {
  return isTarget && since.slotSyncs > 0
}
