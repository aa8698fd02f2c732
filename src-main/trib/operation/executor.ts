import { dropLeftCopies } from '../mover/copies.ts'
import type { SplitKeys } from '../mover/split-keys.ts'
import type { Step } from '../plan/step.ts'
import { normalRanges, sortedRanges } from '../../shared/slots.ts'
import { tribMessages } from '../messages/trib.ts'
import { verifyMessages } from '../messages/verify.ts'
import { TribRefusal } from '../refusal.ts'
import { allowOnceSynced } from '../steps/moved-replicas.ts'
import { endStep, lackOfStep, performStep, settleStep, undoStep } from '../steps/step-specs.ts'
import { asRefusal } from '../trib-node.ts'
import { foreseeMoves } from './foresee-moves.ts'
import type { JournalRecord, JournalState } from './journal-record.ts'
import { failedRecord } from './journal.ts'
import { runInLanes, type NumberedMove } from './move-lanes.ts'
import type { OperationContext, StepContext } from './operation-context.ts'
import { presentEnds } from './present-primary.ts'

/** Takes the records of an operation. A record is stored before what it announces is done. */
export interface RecordSink {
  append(record: JournalRecord): void
}

type Past = Pick<JournalState, 'begun' | 'done' | 'undone' | 'slots' | 'copies'>

/** Carries out the steps of an operation in order, and journals each before it begins. Neighbouring moves run side by side. */
export class Executor {
  private readonly steps: readonly Step[]
  private readonly journal: RecordSink
  private readonly context: OperationContext
  private readonly past: Past | undefined
  private readonly lookedAt = new Set<number>()
  private readonly settled = new Set<number>()

  /** @param past what an earlier process has done, according to the same journal */
  constructor(steps: readonly Step[], journal: RecordSink, context: OperationContext, past?: Past) {
    this.steps = steps
    this.journal = journal
    this.context = context
    this.past = past
  }

  /**
   * Performs the steps that are not done yet.
   * @throws TribRefusal; the journal then says how far it got
   */
  async run(): Promise<void> {
    await foreseeMoves(
      this.steps.filter((_, index) => this.past?.done.has(index) !== true),
      this.context,
    )
    for (let at = 0; at < this.steps.length;) {
      const moves = this.movesFrom(at)
      if (moves.length > 0)
        await runInLanes(
          moves.filter(({ index }) => this.past?.done.has(index) !== true),
          ({ index }) => this.perform(index),
        )
      else if (this.past?.done.has(at) !== true) await this.perform(at)
      at += Math.max(1, moves.length)
    }
    await this.failing(this.steps.length - 1, () => allowOnceSynced(this.context, 'stop'))
    await this.checkSteps()
    await this.end('done')
    for (const step of this.steps) endStep(step)
  }

  /**
   * Undoes every step that was begun, the last one first.
   * @throws TribRefusal
   */
  async rollBack(): Promise<void> {
    const toUndo = [...this.steps.keys()]
      .filter((index) => this.past?.begun.has(index) === true && !this.past.undone.has(index))
      .reverse()
    for (const index of toUndo) {
      await this.settleFrom(index, toUndo)
      await this.failing(index, () => undoStep(this.steps[index]!, this.stepContext(index)))
      this.journal.append({ record: 'undone', step: index })
      this.tell('step-undone', index)
    }
    // A failed sync may be the reason for the rollback.
    await this.failing(0, () => allowOnceSynced(this.context, 'go-on'))
    await this.end('rolled-back')
  }

  /** @throws TribRefusal */
  async dropCopies(indexes: readonly number[]): Promise<SplitKeys[]> {
    const splits: SplitKeys[] = []
    for (const index of indexes) {
      const step = this.steps[index]!
      if (step.do === 'move-slots')
        splits.push(
          ...(await this.failing(index, async () =>
            dropLeftCopies(await presentEnds(step, this.context), this.stepContext(index)),
          )),
        )
    }
    return splits
  }

  /** The journal ends only when the keys have been verified. Until then the operation can be resumed, which verifies them again. */
  private async end(outcome: 'done' | 'rolled-back'): Promise<void> {
    const verified = await this.failing(this.steps.length - 1, async () => this.context.verification?.finish())
    this.journal.append({ record: 'end', outcome, ...(verified && { verified }) })
    if (verified !== undefined) this.context.onEvent({ kind: 'verified', ...verified })
  }

  /** Settles the neighbouring moves before the last of them is undone. They ran side by side, so several may have been stopped halfway. */
  private async settleFrom(last: number, toUndo: readonly number[]): Promise<void> {
    const side = toUndo.filter(
      (index) => index <= last && this.steps.slice(index, last + 1).every((step) => step.do === 'move-slots'),
    )
    if (side.length < 2 || this.lookedAt.has(last)) return
    for (const index of side) {
      this.lookedAt.add(index)
      await this.failing(index, async () => {
        if (await settleStep(this.steps[index]!, this.stepContext(index))) this.settled.add(index)
      })
    }
  }

  private movesFrom(at: number): NumberedMove[] {
    const moves: NumberedMove[] = []
    for (let index = at; index < this.steps.length; index++) {
      const step = this.steps[index]!
      if (step.do !== 'move-slots') break
      moves.push({ index, step })
    }
    return moves
  }

  private async perform(index: number): Promise<void> {
    if (this.context.signal?.aborted === true) throw new TribRefusal('CANCELLED', [tribMessages.stoppedBetweenSteps])
    this.journal.append({ record: 'begin', step: index })
    this.tell('step-begun', index)
    await this.failing(index, () => performStep(this.steps[index]!, this.stepContext(index)))
    this.journal.append({ record: 'done', step: index })
    this.tell('step-done', index)
  }

  private async checkSteps(): Promise<void> {
    for (const [index, step] of this.steps.entries()) {
      if (!isLastWord(this.steps, index)) continue
      const lack = await lackOfStep(step, this.stepContext(index))
      if (lack !== undefined) throw new TribRefusal('MOVE_FAILED', [verifyMessages.failed(lack)])
    }
  }

  private async failing<T>(index: number, act: () => Promise<T>): Promise<T> {
    try {
      return await act()
    } catch (error) {
      const refusal = asRefusal(error)
      this.journal.append(failedRecord(index, refusal))
      throw refusal
    }
  }

  private stepContext(index: number): StepContext {
    const touched = normalRanges(this.past?.slots.get(index) ?? [])
    const touch: StepContext['touch'] = (slots, copies) =>
      this.journal.append({
        record: 'slots',
        step: index,
        ranges: sortedRanges(slots),
        ...copies,
      })
    const noteOpened: StepContext['noteOpened'] = (slots) =>
      this.journal.append({ record: 'opened', step: index, ranges: sortedRanges(slots) })
    // Keys that a node gets after a step was settled are not copies.
    const copied = this.settled.has(index) ? undefined : this.past?.copies.get(index)
    return { ...this.context, touched, copied, touch, noteOpened }
  }

  private tell(kind: 'step-begun' | 'step-done' | 'step-undone', index: number): void {
    this.context.onEvent({ kind, index, stepCount: this.steps.length, step: this.steps[index]! })
  }
}

/** False if a later step of the plan takes this one's effect away (slots move on, a node is reset). Then it can't be verified at the end. */
function isLastWord(steps: readonly Step[], index: number): boolean {
  const step = steps[index]!
  const later = steps.slice(index + 1)
  if (step.do === 'move-slots')
    return !later.some(
      (other) =>
        (other.do === 'move-slots' && other.sourceId === step.targetId) ||
        (other.do === 'set-owner' && other.nodeId !== step.targetId),
    )
  if (step.do === 'add-slots' || step.do === 'set-owner')
    return !later.some((other) => other.do === 'move-slots' || other.do === 'tell-owner' || other.do === 'set-owner')
  if (step.do === 'replicate')
    return !later.some(
      (other) =>
        ((other.do === 'replicate' || other.do === 'reset') && other.nodeId === step.nodeId) ||
        // Its primary leaves the shard after a failover, and no longer shows which one is meant.
        (other.do === 'replicate' && other.nodeId === step.primaryId && other.primaryId !== other.previousId),
    )
  return true
}
