import { least } from '../../shared/extremes.ts'
import type { LossFault, LossWindow, LostWrite, WriteLossOutcome } from '../drill-data.ts'
import type { Write } from '../stage/write.ts'

/** Two timeouts are each noticed up to a tenth of a second late, and a busy machine adds to that. */
const LATENESS_MS = 500
const EXAMPLES_AT_EACH_END = 2

/**
 * What was seen of a fault before any key was read back. The windows are made of this alone, so that a loss can fall outside all of them.
 * Times are those of the writes.
 */
export interface Evidence {
  readonly fault: LossFault
  readonly nodeTimeoutMs: number
  /** The primary that was hit. */
  readonly port: number
  /** The fault was asked for at the first of these times, and was in place at the second. */
  readonly faultFromMs: number
  readonly faultToMs: number
  /** For each of its keys, the highest number that was seen at its replica before the fault. */
  readonly replicated: ReadonlyMap<string, number>
  /** From when it was healed until it was seen to be a replica; undefined if it stayed the primary. */
  readonly returning: { readonly fromMs: number; readonly toMs: number } | undefined
  /** After its restart, a replica has copied its whole dataset. */
  readonly wasCopiedEmpty: boolean
}

interface Window {
  readonly window: LossWindow
  readonly fromMs: number
  readonly toMs: number
  covers(write: Write): boolean
}

/** How long a primary that is cut off may go on taking writes: its next ping is due within half a node timeout, and the timeout counts from there. */
export function minorityBoundMs(nodeTimeoutMs: number): number {
  return 1.5 * nodeTimeoutMs + LATENESS_MS
}

/** Sorts the lost writes into the windows of the Redis Cluster specification ("Write safety") and of the manual on replication. */
export function judge(
  evidence: Evidence,
  results: readonly { readonly write: Write; readonly isThere: boolean }[],
): WriteLossOutcome {
  const acknowledged = results.filter(({ write }) => write.isAcknowledged)
  const windows = windowsOf(
    evidence,
    acknowledged.map(({ write }) => write).filter(({ port }) => port === evidence.port),
  )
  const lost = acknowledged
    .filter(({ isThere }) => !isThere)
    .map(({ write }) => write)
    .sort((a, b) => a.endedAtMs - b.endedAtMs)
  const windowOf = (write: Write): LossWindow =>
    windows.find(({ covers }) => write.port === evidence.port && covers(write))?.window ?? 'unexplained'
  const byWindow = Map.groupBy(lost, windowOf)
  const strays = byWindow.get('unexplained')
  const spans =
    strays === undefined
      ? windows
      : [...windows, { window: 'unexplained' as const, fromMs: strays[0]!.sentAtMs, toMs: strays.at(-1)!.endedAtMs }]
  const afterFault = (atMs: number): number => Math.round(atMs - evidence.faultFromMs)
  const exampleOf = (write: Write): LostWrite => ({
    key: write.key,
    value: String(write.number),
    port: write.port,
    atMs: afterFault(write.endedAtMs),
    window: windowOf(write),
  })
  return {
    lost: lost.length,
    failedButKept: results.filter(({ write, isThere }) => isThere && !write.isAcknowledged).length,
    windows: spans.map(({ window, fromMs, toMs }) => ({
      window,
      fromMs: afterFault(fromMs),
      toMs: afterFault(toMs),
      lost: byWindow.get(window)?.length ?? 0,
    })),
    examples: [...byWindow.values()].flatMap((writes) =>
      writes
        .filter((_, index) => index < EXAMPLES_AT_EACH_END || index >= writes.length - EXAMPLES_AT_EACH_END)
        .map(exampleOf),
    ),
  }
}

/** The first one that covers a write is its window. @param taken the writes that the hit primary has acknowledged */
function windowsOf(evidence: Evidence, taken: readonly Write[]): Window[] {
  const { fault, faultFromMs, faultToMs, replicated, returning } = evidence
  const isBefore = ({ sentAtMs }: Write): boolean => sentAtMs <= faultToMs
  const sinceFirst = (window: LossWindow, covers: Window['covers']): Window => ({
    window,
    fromMs: least([faultFromMs, ...taken.filter(covers).map(({ sentAtMs }) => sentAtMs)]),
    toMs: faultToMs,
    covers,
  })
  if (evidence.wasCopiedEmpty) return [sinceFirst('restarted-empty', isBefore)]
  const windows = [
    sinceFirst('not-replicated', (write) => isBefore(write) && write.number > (replicated.get(write.key) ?? -1)),
  ]
  if (fault === 'minority-cut')
    windows.push(
      between(
        'minority',
        faultToMs,
        Math.min(faultToMs + minorityBoundMs(evidence.nodeTimeoutMs), returning?.fromMs ?? Infinity),
      ),
    )
  return returning === undefined ? windows : [...windows, between('stale-route', returning.fromMs, returning.toMs)]
}

function between(window: LossWindow, fromMs: number, toMs: number): Window {
  return { window, fromMs, toMs, covers: ({ sentAtMs, endedAtMs }) => endedAtMs >= fromMs && sentAtMs <= toMs }
}
