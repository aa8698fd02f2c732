import type { HistoryEntry, TopologyChange } from '../../../src-main/contract/model.ts'

/** The kinds of marks on the time line, most serious first. Each has a shape as well as a colour. */
export const MARK_KINDS = ['trouble', 'promotion', 'recovery', 'slots', 'gone', 'members', 'other'] as const
export type MarkKind = (typeof MARK_KINDS)[number]

const BAD_HEALTHS: ReadonlySet<string> = new Set(['pfail', 'fail', 'unreachable', 'noaddr'])

export function kindOfChange(change: TopologyChange): MarkKind {
  switch (change.kind) {
    case 'health':
      return BAD_HEALTHS.has(change.after) ? 'trouble' : 'recovery'
    case 'state':
      return change.after === 'ok' ? 'recovery' : 'trouble'
    case 'promoted':
    case 'demoted':
    case 'follows':
      return 'promotion'
    case 'unlinked':
      return 'trouble'
    case 'linked':
      return 'recovery'
    case 'sentinel':
      return kindOfEvent(change.event.name)
    case 'slots':
    case 'opened':
    case 'closed':
      return 'slots'
    case 'joined':
      return 'members'
    case 'left':
      return 'gone'
    default:
      return 'other'
  }
}

/** What sentinels do to replace a primary counts as a promotion. Their everyday remarks are the least important. */
function kindOfEvent(name: string): MarkKind {
  if (['+sdown', '+odown', '+tilt'].includes(name) || name.startsWith('-failover-abort')) return 'trouble'
  if (['-sdown', '-odown', '-tilt'].includes(name)) return 'recovery'
  return /failover|leader|promoted|selected|switch/.test(name) ? 'promotion' : 'other'
}

/** A mark for one entry, or for several that are too close to each other. */
export interface TimeMark {
  /** Pixels from the left. */
  readonly x: number
  readonly kind: MarkKind
  readonly entries: readonly HistoryEntry[]
}

export interface TimeScale {
  readonly fromMs: number
  readonly toMs: number
  readonly width: number
}

/** The x position of a moment, limited to the scale's width. */
export function xOfTime({ fromMs, toMs, width }: TimeScale, atMs: number): number {
  return toMs <= fromMs ? width : Math.min(width, Math.max(0, ((atMs - fromMs) / (toMs - fromMs)) * width))
}

export function timeAtX({ fromMs, toMs, width }: TimeScale, x: number): number {
  return fromMs + (toMs - fromMs) * Math.min(1, Math.max(0, width === 0 ? 1 : x / width))
}

const MARK_WIDTH = 14

/** Marks for all entries within the scale. Entries that are close together share a mark. */
export function timeMarks(entries: readonly HistoryEntry[], scale: TimeScale): TimeMark[] {
  const marks: { x: number; kind: MarkKind; entries: HistoryEntry[] }[] = []
  for (const entry of entries) {
    if (entry.changes.length === 0 || entry.atMs < scale.fromMs) continue
    const x = xOfTime(scale, entry.atMs)
    const kind = gravest(entry)
    const last = marks.at(-1)
    if (last !== undefined && x - last.x < MARK_WIDTH) {
      last.entries.push(entry)
      if (MARK_KINDS.indexOf(kind) < MARK_KINDS.indexOf(last.kind)) last.kind = kind
    } else marks.push({ x, kind, entries: [entry] })
  }
  return marks
}

export function gravest(entry: HistoryEntry): MarkKind {
  const kinds = new Set(entry.changes.map(kindOfChange))
  return MARK_KINDS.find((kind) => kinds.has(kind)) ?? 'other'
}

/** The entry that was current at a moment: the last one that is not later. */
export function entryAt(entries: readonly HistoryEntry[], atMs: number): HistoryEntry | undefined {
  return entries.findLast((entry) => entry.atMs <= atMs) ?? entries[0]
}
