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
  readonly hasRestarted: boolean
}

/** A node that has just started has no rate to speak of. */
const LEAST_UPTIME_MS = 60_000
/** Clients may be this much busier than they were on average. */
const BURST = 10

export function firstReading(name: string, last: Reading): NodeActivity {
  return { name, last, since: NO_ACTIVITY, ownDeletes: 0, unsureDeletes: 0, unseenRemovals: 0, wasPrimary: last.isPrimary, hasRestarted: false }
}

/**
 * Adds what a node has counted since it was last read. A restart and CONFIG RESETSTAT set its counters back.
 * @param isAfterCrash whether trib was killed since then
 */
export function withReading(known: NodeActivity, now: Reading, isAfterCrash: boolean): NodeActivity {
  const { last } = known
  const grown = combined(now.activity, last.activity, -1)
  const hasRestarted = now.runId !== last.runId
  const isReset = hasRestarted || Object.values(grown).some((count) => count < 0)
  const added = isReset ? now.activity : grown
  const ratePerMs = (last.activity.removals + last.activity.deletes) / Math.max(last.uptimeMs, LEAST_UPTIME_MS)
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

/** What all primaries have counted, without trib's own commands. */
export function totalActivity(nodes: readonly NodeActivity[]): Activity {
  return nodes.filter(({ wasPrimary }) => wasPrimary).reduce((total, { since, ownDeletes }) => combined(total, { ...since, deletes: Math.max(0, since.deletes - ownDeletes) }, 1), NO_ACTIVITY)
}
