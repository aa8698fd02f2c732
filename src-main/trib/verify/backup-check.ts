import { callsIn } from '../../client/replies/info.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { readKeyFile } from '../backup/key-files.ts'
import type { LoadedNode } from '../cluster-view.ts'
import { commandStatsOf } from '../command-calls.ts'
import { countsBySlot } from '../key-sample.ts'
import { countInPortions } from '../mover/slot-commands.ts'
import { slotsOf } from '../../shared/slots.ts'
import { TribRefusal } from '../refusal.ts'
import { readActivity } from './activity.ts'
import { firstReading, withReading, type NodeActivity } from './activity-log.ts'
import { failureLines } from './report.ts'
import type { Snapshot } from './snapshot.ts'
import { isDisturbed, judge, keyCountOf, type Evidence } from './verdict.ts'

/** MIGRATE shows as RESTORE-ASKING at its target. */
const MOVE_COMMANDS = ['restore-asking', 'cluster|setslot', 'cluster|syncslots']

export interface CheckedBackup {
  readonly keyCount: number
  readonly slotCount: number
  /** How many keys the files have fewer than the servers, if their counters don't show that clients or expiry are the cause. */
  readonly doubtfulCount: number
  readonly evictedCount: number
}

interface Counted {
  readonly primary: LoadedNode
  /** Undefined if this user may not read its counters. */
  readonly activity: NodeActivity | undefined
  readonly bySlot: ReadonlyMap<number, number>
  readonly moveCount: number
}

/** Reads a backup's files back, and compares them slot by slot with what the servers have counted before and after. */
export class BackupCheck {
  private readonly before: readonly Counted[]

  private constructor(before: readonly Counted[]) {
    this.before = before
  }

  /** Call it before the first key is read. @throws TribRefusal, ConnectFailure */
  static async begin(primaries: readonly LoadedNode[]): Promise<BackupCheck> {
    return new BackupCheck(
      await Promise.all(
        primaries.map(async (primary) => {
          const reading = await readActivity(primary.node)
          const slots = slotsOf(primary.myself.slotRanges)
          return {
            primary,
            moveCount: await countMoveCalls(primary),
            activity: reading && firstReading(primary.node.name, reading),
            bySlot: countsBySlot(slots, await countInPortions(primary.node, slots)),
          }
        }),
      ),
    )
  }

  /** @throws TribRefusal KEYS_MISSING, or if a file cannot be read; ConnectFailure */
  async finish(folder: string, files: readonly string[]): Promise<CheckedBackup> {
    const saved = await countLines(folder, files)
    const after = await Promise.all(
      this.before.map((counted) =>
        countAgain(
          counted,
          saved,
          this.before.map(({ primary }) => primary),
        ),
      ),
    )
    const activity = after.flatMap((one) => one.activity ?? [])
    const evidence: Evidence = {
      before: snapshotOf(after.flatMap(({ bySlot }) => [...bySlot])),
      after: snapshotOf([...saved]),
      found: [],
      activity: activity.length === after.length ? activity : [],
      nowMs: Date.now(),
    }
    const verdict = judge(evidence)
    if (verdict.outcome === 'failed') throw new TribRefusal('KEYS_MISSING', failureLines(evidence, verdict))
    // A move deletes keys at their source, and that counts like the commands of clients.
    const hasMoved = after.some(({ moveCount }, i) => moveCount !== this.before[i]!.moveCount)
    return {
      keyCount: keyCountOf(evidence.after),
      slotCount: saved.size,
      doubtfulCount: verdict.outcome === 'unsure' || hasMoved ? verdict.fewerCount : 0,
      evictedCount: verdict.activity.evicted,
    }
  }
}

async function countLines(folder: string, files: readonly string[]): Promise<Map<number, number>> {
  const bySlot = new Map<number, number>()
  for (const name of files) {
    for await (const keys of readKeyFile(folder, name))
      for (const slot of keys.map(({ key }) => keySlot(key))) bySlot.set(slot, (bySlot.get(slot) ?? 0) + 1)
  }
  return bySlot
}

/**
 * Keys that went meanwhile need not be in the files, so a slot that seems to lack some is counted again, wherever its keys have moved.
 * What a flush has removed is lost, and an earlier backup may be all that is left of it.
 */
async function countAgain(
  { primary, activity, bySlot }: Counted,
  saved: ReadonlyMap<number, number>,
  primaries: readonly LoadedNode[],
): Promise<Counted> {
  const short = [...bySlot].filter(([slot, count]) => count > (saved.get(slot) ?? 0))
  const counts = await Promise.all(
    primaries.map(({ node }) =>
      countInPortions(
        node,
        short.map(([slot]) => slot),
      ),
    ),
  )
  const reading = await readActivity(primary.node)
  const since = activity && reading && withReading(activity, reading, false)
  const moveCount = await countMoveCalls(primary)
  if (since !== undefined && isDisturbed({ activity: [since] })) return { primary, moveCount, activity: since, bySlot }
  const least = short.map(
    ([slot, count], i) =>
      [
        slot,
        Math.min(
          count,
          counts.reduce((sum, now) => sum + now[i]!, 0),
        ),
      ] as const,
  )
  return { primary, moveCount, activity: since, bySlot: new Map([...bySlot, ...least]) }
}

async function countMoveCalls({ node }: LoadedNode): Promise<number> {
  const stats = await commandStatsOf(node)
  return MOVE_COMMANDS.reduce((sum, command) => sum + callsIn(stats?.get(`cmdstat_${command}`)), 0)
}

function snapshotOf(counts: Snapshot['counts']): Snapshot {
  return { nodes: [], counts, sharedSlots: [], sample: [] }
}
