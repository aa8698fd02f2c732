import { setTimeout as delay } from 'node:timers/promises'
import type { Bytes } from '../../../shared/bytes.ts'
import { least } from '../../../shared/extremes.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import { presentPrimary } from '../../operation/present-primary.ts'
import type { SlotMove } from '../../plan/plan-primary.ts'
import { rangesOf, slotsOf, rangesText } from '../../../shared/slots.ts'
import { refuseWithoutDisk } from '../../preflight/takes-writes.ts'
import { TribRefusal } from '../../refusal.ts'
import { ReplicaWatch } from '../../replica-watch.ts'
import { SAFE_RANGE_COUNT, serverFacts } from '../../../client/server-facts.ts'
import type { Message } from '../../../shared/message.ts'
import { moveMessages } from '../../messages/move.ts'
import { tribMessages } from '../../messages/trib.ts'
import { reachable, unlessGone } from '../../verify/holders.ts'
import { hasHeard } from '../hearing.ts'
import { countKeys } from '../slot-commands.ts'
import { stoppedAtSafePoint } from '../stopping.ts'
import type { AtomicDialect, AtomicServer, MigrationEnds, MigrationReport } from './atomic-server.ts'
import { cancelDeadExports } from './dead-exports.ts'
import { ATOMIC_SERVERS } from './offered-dialect.ts'
import { librariesObstacle } from './sent-libraries.ts'
import { lostWritesText, UnsafeWrites, type UnsafeWrite } from './unsafe-writes.ts'

const POLL_MS = 50
const FIRST_POLL_MS = 5
/**
 * Each migration is one snapshot and one pause of writes, and can't be stopped halfway without starting again. So it takes no more keys
 * than we would want to send twice.
 */
const MAX_KEYS = 200_000
/** A target that keeps retrying has a reason that won't go away by itself. */
const MAX_RETRIES = 3
/** A migration that reports the same state for this long is given up. redis-cli waits an hour, too. */
const STALLED_MS = 3_600_000
/** How long to wait for another migration to end. Others of this operation may be running at the same node. */
const TURN_MS = 600_000
/** How long to wait until the source hears of the new owner over the cluster bus. */
const GOSSIP_MS = 10_000
const SAY_EVERY_MS = 3000
/** A hand-off that was last seen with more of its pause left has ended in time, or long enough after that for the source to say so. */
const PAUSE_ENDING_MS = 1000

/** What became of a move: all slots moved, or the server refused the rest, in its own words. */
export type AtomicOutcome = 'moved' | { readonly refusal: Message }

interface Job {
  readonly slots: readonly number[]
  readonly counts: readonly number[]
}

/**
 * Moves slots as a whole with the servers' own atomic migration, one migration after the other. No slot is ever open: clients are
 * redirected once, when the new owner has everything. It goes by what the nodes say now, so it may be called again after a crash.
 */
export class AtomicMover {
  private readonly move: SlotMove
  private readonly context: StepContext
  /** The source changes in a failover. */
  private ends: MigrationEnds
  private readonly dialect: AtomicDialect
  private readonly server: AtomicServer

  private constructor(move: SlotMove, context: StepContext, ends: MigrationEnds, dialect: AtomicDialect) {
    this.move = move
    this.context = context
    this.ends = ends
    this.dialect = dialect
    this.server = ATOMIC_SERVERS[dialect]
  }

  static async prepare(move: SlotMove, context: StepContext, dialect: AtomicDialect): Promise<AtomicMover> {
    const [source, target] = await Promise.all([context.nodes.get(move.sourceId), context.nodes.get(move.targetId)])
    return new AtomicMover(move, context, { source, target, sourceId: move.sourceId, targetId: move.targetId }, dialect)
  }

  /** @throws TribRefusal; whatever the reason, each slot is then complete at one of the two nodes */
  async run(): Promise<AtomicOutcome> {
    const { source, targetId } = this.ends
    const { lines } = await source.view()
    const there = new Set(slotsOf(lines.find(({ nodeId }) => nodeId === targetId)?.slotRanges ?? []))
    const slots = this.move.slots.filter((slot) => !there.has(slot)).sort((a, b) => a - b)
    const counts = await countKeys(source, slots)
    this.context.meter.expect(
      slots.length,
      counts.reduce((sum, count) => sum + count, 0),
    )
    const first = new Set(await this.context.verification?.firstBatch({ ...this.move, slots }))
    const mostRanges = rangesOf(slots).length + first.size > SAFE_RANGE_COUNT ? await this.mostRanges() : Infinity
    const jobsWhere = (isFirst: boolean): Job[] => [
      ...jobsOf(
        slots.filter((slot) => first.has(slot) === isFirst),
        counts.filter((_, i) => first.has(slots[i]!) === isFirst),
        mostRanges,
      ),
    ]
    const jobs = [...jobsWhere(true), ...jobsWhere(false)]
    for (const [i, job] of jobs.entries()) {
      if (this.context.signal?.aborted === true) throw stoppedAtSafePoint()
      await refuseWithoutDisk(this.ends.target)
      this.context.touch(job.slots)
      const refusal = await this.migrate(job)
      if (refusal === undefined) continue
      const left = jobs.slice(i).flatMap((one) => one.counts)
      this.context.meter.postpone(
        left.length,
        left.reduce((sum, count) => sum + count, 0),
      )
      return { refusal }
    }
    return 'moved'
  }

  private async mostRanges(): Promise<number> {
    const { source, target } = this.ends
    const { nodes } = this.context
    const { replicaIds } = await ReplicaWatch.of(target, await target.view(), nodes)
    const replicas = (await reachable(nodes, replicaIds)).map(({ node }) => node)
    return least(
      (await Promise.all([source, target, ...replicas].map(serverFacts))).map(
        ({ mostMigrationRanges }) => mostMigrationRanges,
      ),
    )
  }

  private async begin(job: Job): Promise<{ readonly name: Bytes } | { readonly refusal: Bytes }> {
    const startedAt = performance.now()
    let saidAt = startedAt
    for (;;) {
      await this.refuseNewEviction()
      this.context.verification?.refuseAfterLoss()
      const begun = await this.server.begin(this.ends, rangesOf(job.slots))
      if (!('refusal' in begun) || !isBusy(begun.refusal) || performance.now() - startedAt > TURN_MS) return begun
      if (this.context.signal?.aborted === true) throw stoppedAtSafePoint()
      if (performance.now() - saidAt > SAY_EVERY_MS) {
        saidAt = performance.now()
        this.context.onEvent({
          kind: 'waiting',
          text: `Another migration must end before slots can move to ${this.ends.target.name}: ${begun.refusal}`,
          elapsedMs: Math.round(saidAt - startedAt),
        })
      }
      await untilNextPoll(startedAt, POLL_MS * 4)
    }
  }

  /**
   * @returns undefined after success, else why the servers could not do it: they lack each other's password (`primaryauth`), or something
   * failed. Nothing has moved then, and the slots can still go key by key.
   */
  private async migrate(job: Job): Promise<Message | undefined> {
    for (;;) {
      const obstacle =
        this.dialect === 'redis'
          ? await librariesObstacle(this.ends.source, this.ends.target, this.context.settings)
          : undefined
      if (obstacle !== undefined) return obstacle
      const writes = await UnsafeWrites.watch(this.ends.source)
      const begun = await this.begin(job)
      if ('refusal' in begun) return begun.refusal
      const report = await followMigration(
        this.server,
        this.ends,
        begun.name,
        this.context,
        async () => this.forbids(await writes.seen()) || (await this.newEviction()) !== undefined,
      )
      const hasFailedOver = await this.followSource()
      const late = await lateHandOffText(this.server, this.ends, report)
      if (late !== undefined) throw this.lostWrites(late)
      const unsafe = await writes.seen()
      if (report.outcome === 'success') {
        if (unsafe?.isDropped === true) throw this.lostWrites(lostWritesText(this.ends.source, unsafe))
        if (unsafe !== undefined) this.context.verification?.doubtForGood(lostWritesText(this.ends.source, unsafe))
        await this.account(job)
        return undefined
      }
      const { source, target } = this.ends
      await cancelDeadExports(source, target, job.slots)
      if (this.context.signal?.aborted === true) throw stoppedAtSafePoint()
      await this.refuseNewEviction()
      if (unsafe !== undefined && this.forbids(unsafe))
        return moveMessages.commandMayBeDropped(unsafe.command, source.name)
      if (hasFailedOver || wasDisplaced(report)) continue
      return moveMessages.migrationEnded(source.name, target.name, report.outcome === 'failed', report.message)
    }
  }

  private async newEviction(): Promise<TribRefusal | undefined> {
    return this.context.meter.memoryGuard?.newEviction(this.ends.target.name)
  }

  private async refuseNewEviction(): Promise<void> {
    const refusal = await this.newEviction()
    if (refusal !== undefined) throw refusal
  }

  /** A user who asks for an atomic migration has been warned of the commands that are only not proven. */
  private forbids(write: UnsafeWrite | undefined): boolean {
    return write !== undefined && (write.isDropped || this.context.settings.migration !== 'atomic')
  }

  private lostWrites(text: Message): TribRefusal {
    this.context.verification?.doubtForGood(text)
    return new TribRefusal('MOVE_FAILED', [tribMessages.error(text)])
  }

  /** Goes on with the replica that has taken the source's place, and waits for one if the source is lost. @returns false if none has */
  private async followSource(): Promise<boolean> {
    const { ends, context } = this
    const presentId = await presentPrimary(ends.sourceId, context)
    // A source that gave away its last slot has become a replica of the target.
    const sourceId = presentId === ends.targetId ? ends.sourceId : presentId
    this.ends = { ...ends, sourceId, source: await context.nodes.get(sourceId) }
    return sourceId !== ends.sourceId
  }

  private async account({ slots, counts }: Job): Promise<void> {
    await hasHeard(this.ends.source, slots, this.ends.targetId, GOSSIP_MS)
    await this.context.verification?.afterBatch({ ...this.move, sourceId: this.ends.sourceId, slots })
    const { meter, onEvent } = this.context
    meter.keysMoved(
      counts.reduce((sum, count) => sum + count, 0),
      slots.length,
    )
    slots.forEach((slot, i) =>
      onEvent({
        kind: 'slot-moved',
        slot,
        source: this.ends.source.name,
        target: this.ends.target.name,
        keyCount: counts[i]!,
      }),
    )
  }
}

/**
 * Follows a migration to its end. Cancels it when the operation is stopped, when the server gets nowhere, or when it would lose data.
 * @throws TribRefusal
 */
export async function followMigration(
  server: AtomicServer,
  ends: MigrationEnds,
  name: Bytes,
  context: Pick<StepContext, 'onEvent' | 'signal'>,
  wouldLoseData?: () => Promise<boolean>,
): Promise<MigrationReport> {
  const { source, target } = ends
  let said: MigrationReport | undefined
  const startedAt = performance.now()
  let saidAt = startedAt
  let isCancelling = false
  const turnEndsAt = startedAt + TURN_MS
  let excusedRetries = 0
  let pauseEndsAt = Infinity
  for (;;) {
    const askedAt = performance.now()
    const report = (await server.reports(ends)).find((one) => one.name === name) ?? (await forgottenSuccess(ends, said))
    if (report === undefined)
      throw new TribRefusal('MOVE_FAILED', [moveMessages.migrationUnknown(name, source.name, target.name)])
    if (report.state !== said?.state || report.retries !== said.retries) {
      said = report
      saidAt = performance.now()
      context.onEvent({
        kind: 'migration',
        source: source.name,
        target: target.name,
        ranges: report.ranges,
        state: report.state,
        message: report.message,
      })
    }
    if (report.outcome !== 'running') return performance.now() < pauseEndsAt ? report : { ...report, isLate: true }
    if (report.pauseLeftMs !== undefined && report.pauseLeftMs < PAUSE_ENDING_MS)
      pauseEndsAt = askedAt + report.pauseLeftMs
    // The source may not have noticed yet that the previous migration was cancelled.
    if (isBusy(report.message) && performance.now() < turnEndsAt) excusedRetries = report.retries
    const isInVain = report.retries - excusedRetries >= MAX_RETRIES || performance.now() - saidAt > STALLED_MS
    if (!isCancelling && (context.signal?.aborted === true || isInVain || (await wouldLoseData?.()) === true)) {
      isCancelling = await server.cancel(ends, name)
      if (isInVain && isCancelling) return { ...report, outcome: 'failed' }
    }
    await untilNextPoll(startedAt)
  }
}

/** Undefined unless the source took writes again before the hand-off. No count shows that: the snapshot has neither the new keys nor any values. */
export async function lateHandOffText(
  server: AtomicServer,
  ends: MigrationEnds,
  report: MigrationReport,
): Promise<Message | undefined> {
  if ((await unlessGone(() => server.hasResumedWrites(ends, report))) !== true) return undefined
  return moveMessages.takeOverTooSlow(ends.target.name, rangesText(report.ranges), ends.source.name)
}

/** Most migrations take a few milliseconds, so polls begin close together. */
function untilNextPoll(startedAt: number, mostMs = POLL_MS): Promise<void> {
  return delay(Math.min(mostMs, Math.max(FIRST_POLL_MS, Math.round((performance.now() - startedAt) / 10))))
}

/** A source that gives away its last slot becomes a replica of the target, and forgets its migrations in the sync. */
async function forgottenSuccess(
  { source, target, targetId }: MigrationEnds,
  last: MigrationReport | undefined,
): Promise<MigrationReport | undefined> {
  if (last === undefined || (await source.view()).myself.primaryId !== targetId) return undefined
  const served = new Set(slotsOf((await target.view()).myself.slotRanges))
  return slotsOf(last.ranges).every((slot) => served.has(slot))
    ? { ...last, state: 'success', outcome: 'success' }
    : undefined
}

/** Redis runs one migration at a time and refuses another ("another ASM task is already in progress"). */
function isBusy(words: string): boolean {
  return words.includes('already in progress')
}

/** Redis cancels an import that waits for its retry when the target is asked for another. */
function wasDisplaced({ outcome, message }: MigrationReport): boolean {
  return outcome === 'cancelled' && message.includes('new import requested')
}

function* jobsOf(slots: readonly number[], counts: readonly number[], mostRanges: number): Generator<Job> {
  let first = 0
  let keys = 0
  let rangeCount = 0
  for (let i = 0; i < slots.length; i++) {
    if (slots[i] !== slots[i - 1]! + 1) rangeCount++
    if (i > first && (keys + counts[i]! > MAX_KEYS || rangeCount > mostRanges)) {
      yield { slots: slots.slice(first, i), counts: counts.slice(first, i) }
      first = i
      keys = 0
      rangeCount = 1
    }
    keys += counts[i]!
  }
  if (first < slots.length) yield { slots: slots.slice(first), counts: counts.slice(first) }
}
