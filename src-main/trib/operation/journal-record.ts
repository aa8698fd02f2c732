import { type CodedMessage, type Message, isCoded } from '../../shared/message.ts'
import type { Verified } from '../event.ts'
import type { OperationPlan, PlannedNode } from '../plan/operation-plan.ts'
import type { SlotRange } from '../../shared/slots.ts'
import type { MoveSettings } from '../mover/move-settings.ts'

/** The first line of a journal: everything that another process needs to go on, except passwords. */
export interface JournalHeader {
  readonly record: 'operation'
  readonly operationId: string
  /** ISO 8601. */
  readonly startedAt: string
  readonly pid: number
  readonly plan: OperationPlan
  readonly settings: MoveSettings
  /** The command line that does the same, without secrets. */
  readonly command?: string | undefined
  /** The app's connection that started it, with its user. Absent for operations of a shell. */
  readonly startedBy?: string | undefined
  /** Present if the folder follows SLOTSCOPE_HOME and the platform. Earlier releases ignored these, and didn't write this field. */
  readonly isInPlace?: true
}

/** The other lines of a journal. `begin` and `slots` are on disk before what they announce is done. */
export type JournalRecord =
  | { readonly record: 'begin'; readonly step: number }
  /**
   * Slots of a step whose state is about to change. With `copiesAt`, that node has no key of them, and whatever it gets are copies until
   * the owner opens the slot for it. A later record of the same step replaces this mark.
   */
  | ({ readonly record: 'slots'; readonly step: number; readonly ranges: readonly SlotRange[] } & Partial<CopiesMark>)
  /** Slots of the step's last mark of which that node has the keys themselves from now on. Earlier releases did not write it. */
  | { readonly record: 'opened'; readonly step: number; readonly ranges: readonly SlotRange[] }
  /** A replica that has joined since the plan was made. Earlier releases did not write it. */
  | { readonly record: 'replica'; readonly node: PlannedNode }
  | { readonly record: 'done'; readonly step: number }
  | { readonly record: 'resumed'; readonly pid: number; readonly at: string }
  | { readonly record: 'rolling-back'; readonly pid: number; readonly at: string }
  | { readonly record: 'undone'; readonly step: number }
  | ({ readonly record: 'failed'; readonly step: number } & Failure)
  /** `at` is ISO 8601; earlier releases did not write it. */
  | {
      readonly record: 'end'
      readonly outcome: 'done' | 'rolled-back'
      readonly at?: string
      readonly verified?: Verified
    }

/** Why a step did not end. Only `message` is in every journal. */
interface Failure {
  readonly message: string
  readonly text?: CodedMessage
  /** The user asked for the stop. */
  readonly isStopped?: boolean
}

/** Which node gets copies, and in which of its runs their owner was at the time (`run_id`, if it tells). */
export interface CopiesMark {
  readonly copiesAt: string
  readonly ownerRun?: string | undefined
  /** The owner's config epoch. It has a greater one if it has been a replica since. Earlier releases did not write it. */
  readonly ownerEpoch?: string | undefined
  /** The holder's `master_replid2`, if it tells. It has another one if it has been a replica since. Earlier releases did not write it. */
  readonly holderHistory?: string | undefined
  /**
   * The connection to the owner was lost while it was asked to hand these over. It may have deleted their keys, and not saved that the
   * slots are open.
   */
  readonly unanswered?: readonly SlotRange[]
}

/** Slots of which a node may have copies that nobody can see, left by a process that was killed. */
export interface CopiedSlots {
  readonly nodeId: string
  readonly ranges: readonly SlotRange[]
  readonly ownerRun: string | undefined
  readonly ownerEpoch?: string | undefined
  readonly holderHistory?: string | undefined
  readonly unanswered: readonly SlotRange[] | undefined
  /** What the node has of these are no copies any more. */
  readonly opened?: readonly SlotRange[]
}

/** How far an operation got, according to its journal. */
export interface JournalState {
  /** Its plan also has the replicas that have joined since, for any of them may have taken over. */
  readonly header: JournalHeader
  readonly begun: ReadonlySet<number>
  readonly done: ReadonlySet<number>
  readonly undone: ReadonlySet<number>
  /** By step: the slots that may have been touched, as they were journalled. A step that was resumed names some of them again. */
  readonly slots: ReadonlyMap<number, readonly SlotRange[]>
  /** By step. */
  readonly copies: ReadonlyMap<number, CopiedSlots>
  readonly isRollingBack: boolean
  readonly outcome: 'done' | 'rolled-back' | undefined
  /** ISO 8601; undefined if it has not ended, or an earlier release ended it. */
  readonly endedAt: string | undefined
  /** Why it stopped last. */
  readonly failure: Message | undefined
  readonly isStopped: boolean
  /** Undefined if it has not ended, touched no key, or was ended by an earlier release. */
  readonly verified?: Verified | undefined
}

/** Reads a journal. A last line that was cut short by a crash is ignored. Undefined if there is no header. */
export function readJournalText(text: string): JournalState | undefined {
  const lines = text.split('\n').slice(0, -1)
  const header = parse<JournalHeader>(lines[0] ?? '')
  if (header?.record !== 'operation') return undefined
  const records = lines.slice(1).map((line) => parse<JournalRecord>(line))
  return { header: withLateReplicas(header, records), ...progressBy(records, header) }
}

function withLateReplicas(header: JournalHeader, records: readonly (JournalRecord | undefined)[]): JournalHeader {
  const late = records.flatMap((record) => (record?.record === 'replica' ? [record.node] : []))
  if (late.length === 0) return header
  const nodes = new Map([...header.plan.nodes, ...late].map((node) => [node.nodeId, node]))
  return { ...header, plan: { ...header.plan, nodes: [...nodes.values()] } }
}

function progressBy(
  records: readonly (JournalRecord | undefined)[],
  header: JournalHeader,
): Omit<JournalState, 'header'> {
  const begun = new Set<number>()
  const done = new Set<number>()
  const undone = new Set<number>()
  const slots = new Map<number, SlotRange[]>()
  const copies = new Map<number, CopiedSlots>()
  let isRollingBack = false
  let outcome: JournalState['outcome']
  let endedAt: string | undefined
  let failure: Failure | undefined
  let verified: Verified | undefined
  for (const record of records) {
    switch (record?.record) {
      case 'begin':
        begun.add(record.step)
        break
      case 'slots':
        slots.set(record.step, [...(slots.get(record.step) ?? []), ...record.ranges])
        followCopies(copies, record)
        break
      case 'opened':
        followCopies(copies, record)
        break
      case 'done':
        done.add(record.step)
        break
      case 'failed':
        failure = record
        break
      case 'resumed':
        failure = undefined
        if (!isRollingBack) break
        // A rollback that was refused may have moved some keys back, so all moves are looked at again.
        for (const [index, step] of header.plan.steps.entries())
          if (step.do === 'move-slots' || step.do === 'import-keys' || undone.has(index)) done.delete(index)
        undone.clear()
        isRollingBack = false
        break
      case 'rolling-back':
        isRollingBack = true
        // A live import can be taken back after its end.
        outcome = undefined
        failure = undefined
        break
      case 'undone':
        undone.add(record.step)
        break
      case 'end':
        outcome = record.outcome
        endedAt = record.at
        verified = record.verified
        break
    }
  }
  return { begun, done, undone, slots, copies, isRollingBack, outcome, endedAt, ...causeOf(failure), verified }
}

function causeOf(failure: Failure | undefined): Pick<JournalState, 'failure' | 'isStopped'> {
  return {
    failure: isCoded(failure?.text) ? failure.text : failure?.message,
    isStopped: failure?.isStopped ?? failure?.message.startsWith('Stopped ') ?? false,
  }
}

function followCopies(
  copies: Map<number, CopiedSlots>,
  record: Extract<JournalRecord, { record: 'slots' | 'opened' }>,
): void {
  const before = copies.get(record.step)
  if (record.record === 'opened') {
    if (before !== undefined)
      copies.set(record.step, { ...before, opened: [...(before.opened ?? []), ...record.ranges] })
    return
  }
  const { copiesAt: nodeId, ranges, ownerRun, ownerEpoch, holderHistory, unanswered } = record
  // A mark with `unanswered` repeats the one before it.
  const opened = unanswered === undefined ? undefined : before?.opened
  if (nodeId === undefined) copies.delete(record.step)
  else
    copies.set(record.step, {
      nodeId,
      ranges,
      ownerRun,
      ownerEpoch,
      holderHistory,
      unanswered,
      ...(opened && { opened }),
    })
}

function parse<T>(line: string): T | undefined {
  try {
    return JSON.parse(line) as T
  } catch {
    return undefined
  }
}
