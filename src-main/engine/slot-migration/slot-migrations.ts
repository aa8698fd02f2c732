import type { Socket } from 'node:net'
import type { Bytes } from '../../shared/bytes.ts'
import type { TakenSocket } from '../client/client.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { describeJob, isOver, isRetried, isUnderWay, type MigrationJob, type MigrationRole } from './job.ts'
import type { MigratingNode } from './migrating-node.ts'
import type { MigrationDeps, MigrationSession } from './migration-session.ts'
import { SlotExport } from './slot-export.ts'
import { SlotImport } from './slot-import.ts'
import type { SlotRange } from '../../shared/slots.ts'

/** How many migrations are remembered after their end (cluster-slot-migration-log-max-len). */
const LOG_LENGTH = 1000
const RETRY_MS = 1000
const NAME_LENGTH = 40

/** What a migration is about, whichever end starts it. */
export interface MigrationRequest {
  readonly spans: readonly SlotRange[]
  readonly sourceId: string
  readonly targetId: string
  /** Only set if the other end started the migration. */
  readonly name?: Bytes
  readonly isPulled: boolean
}

/**
 * All atomic slot migrations of one node, as source and as target, running and finished. Nothing about them is kept on
 * disk: if either end stops before the target has taken over, the source still has every key and serves it.
 *
 * Sources: Valkey 9's cluster_migrateslots.c for the commands that the two ends exchange, and Redis 8.4's cluster_asm.c
 * for migrations that the target starts.
 */
export class SlotMigrations {
  /** Newest first. */
  jobs: readonly MigrationJob[] = []
  private readonly node: MigratingNode
  private readonly connect: (host: string, port: number) => Socket
  private readonly soon: (run: () => void) => void
  private readonly exports = new Set<SlotExport>()
  private readonly imports = new Set<SlotImport>()

  constructor(node: MigratingNode, connect: (host: string, port: number) => Socket, soon: (run: () => void) => void) {
    this.node = node
    this.connect = connect
    this.soon = soon
  }

  get isActive(): boolean {
    return this.exports.size > 0 || this.imports.size > 0
  }

  /** Migrations that have not ended for good: running or waiting for a retry. */
  pending(role?: MigrationRole): MigrationJob[] {
    return this.jobs.filter((job) => !isOver(job) && (role === undefined || job.role === role))
  }

  /** Starts a migration of slots to another node. */
  exportTo(request: MigrationRequest): MigrationJob {
    const job = this.keep('export', request)
    const session = this.newExport(job)
    this.soon(() => session.isActive && session.begin())
    return job
  }

  /** Starts a migration of slots from another node. */
  importFrom(request: MigrationRequest): MigrationJob {
    const job = this.keep('import', request)
    this.pull(job)
    return job
  }

  /** Exports slots to a node that asked for them over this connection. A failed export goes on if this is its retry, and gives way if not. */
  acceptPull(request: MigrationRequest, { socket, pendingInput }: TakenSocket): void {
    const retried = this.pending('export').find(({ name, state }) => name === request.name && state === 'failed')
    this.cancel((job) => job !== retried && job.state === 'failed', 'new migration requested')
    if (retried !== undefined) this.reset(retried)
    this.newExport(retried ?? this.keep('export', request)).accept(socket, pendingInput)
  }

  /** Imports slots from a node that offered them over this connection. */
  acceptPush(request: MigrationRequest, { socket, pendingInput }: TakenSocket): void {
    this.newImport(this.keep('import', request)).accept(socket, pendingInput)
  }

  /** Cancels the pending migrations that `wanted` selects. @returns how many there were */
  cancel(wanted: (job: MigrationJob) => boolean, reason = ''): number {
    const jobs = this.pending().filter(wanted)
    for (const job of jobs) {
      const session = this.sessionOf(job)
      if (session !== undefined) session.end('cancelled', reason)
      else this.drop(job, reason)
    }
    return jobs.length
  }

  /** A command was added to the replication stream. */
  propagated(args: readonly Bytes[]): void {
    if (!this.isActive) return
    const found = this.node.commands.find(args)
    if (found === undefined) return
    if (found.spec.name === 'flushall' || found.spec.name === 'flushdb') return this.flushed(found.spec.name)
    const [first] = this.exports.size === 0 ? [] : this.node.commands.keyIndexes(found.spec, args)
    if (first === undefined) return
    const slot = keySlot(args[first]!)
    for (const session of this.exports) session.changed(slot, args)
  }

  /** A slot is about to change (Keyspace observer). */
  beforeWrite(slot: number): void {
    for (const session of this.exports) session.beforeWrite(slot)
  }

  /** Slot owners, or this node's role, have changed. */
  ownershipChanged(): void {
    for (const session of [...this.exports, ...this.imports]) session.ownershipChanged()
  }

  /** Redis cancels its migrations, and Valkey lets them fail. */
  private flushed(command: string): void {
    this.cancel(({ isPulled }) => isPulled, command)
    this.failAll('Data was flushed')
  }

  failAll(message: string): void {
    for (const session of [...this.exports, ...this.imports]) session.fail(message)
  }

  /** Called every 100 ms. */
  tick(): void {
    if (this.jobs.length === 0) return
    const nowMs = this.node.clock.nowMs()
    for (const session of [...this.exports, ...this.imports]) session.tick(nowMs)
    for (const job of this.jobs)
      if (isRetried(job) && this.sessionOf(job) === undefined && nowMs - job.updatedAtMs >= RETRY_MS)
        this.pull(this.reset(job))
    if (this.jobs.length > LOG_LENGTH) this.jobs = this.jobs.filter((job, i) => i < LOG_LENGTH || !isOver(job))
  }

  close(): void {
    for (const session of [...this.exports, ...this.imports]) session.abandon()
    this.exports.clear()
    this.imports.clear()
  }

  private keep(role: MigrationRole, { spans, sourceId, targetId, isPulled, name }: MigrationRequest): MigrationJob {
    const { clock, random } = this.node
    const nowMs = clock.nowMs()
    const job: MigrationJob = {
      name: name ?? random.hex(NAME_LENGTH),
      role,
      spans,
      sourceId,
      targetId,
      isPulled,
      state: 'waiting',
      message: '',
      stoppedIn: 'waiting',
      retries: 0,
      createdAtMs: nowMs,
      startedAtMs: nowMs,
      updatedAtMs: nowMs,
      ackedAtMs: nowMs,
      endedAtMs: undefined,
      pausedAtMs: undefined,
    }
    this.jobs = [job, ...this.jobs]
    this.node.log('notice', `Slot migration begins: ${describeJob(job)}`)
    return job
  }

  private newExport(job: MigrationJob): SlotExport {
    const session = new SlotExport(
      job,
      this.deps(() => this.exports.delete(session)),
    )
    this.exports.add(session)
    return session
  }

  private newImport(job: MigrationJob): SlotImport {
    const session = new SlotImport(
      job,
      this.deps(() => this.imports.delete(session)),
    )
    this.imports.add(session)
    return session
  }

  /** Starts or retries an import. The slots may have another owner than at the last try. */
  private pull(job: MigrationJob): void {
    const owners = new Set(job.spans.map(([first]) => this.node.cluster!.core.slotOwner(first)?.id))
    const [owner] = owners
    if (owners.size === 1 && owner !== undefined) job.sourceId = owner
    const session = this.newImport(job)
    this.soon(() => session.isActive && session.begin())
  }

  /** Makes a failed migration ready for its next try. */
  private reset(job: MigrationJob): MigrationJob {
    job.state = 'waiting'
    job.retries++
    job.ackedAtMs = this.node.clock.nowMs()
    return job
  }

  private deps(ended: () => void): MigrationDeps {
    const { node, connect, soon } = this
    return {
      node,
      connect,
      soon,
      cluster: node.cluster!,
      ended: () => {
        ended()
        if (![...this.exports].some(({ isPausing }) => isPausing)) node.clientPause.end('slot-migration')
      },
    }
  }

  private sessionOf(job: MigrationJob): MigrationSession | undefined {
    return [...this.exports, ...this.imports].find((session) => session.job === job)
  }

  /** Cancels a migration that is only waiting for a retry. */
  private drop(job: MigrationJob, reason: string): void {
    job.message = reason
    job.stoppedIn = job.state
    job.state = 'cancelled'
    job.updatedAtMs = this.node.clock.nowMs()
    job.endedAtMs = job.updatedAtMs
  }

  /** Whether a running migration exports or imports this slot. */
  isOnItsWay(slot: number, role: MigrationRole): boolean {
    return this.jobs.some(
      (job) => job.role === role && isUnderWay(job) && job.spans.some(([first, last]) => slot >= first && slot <= last),
    )
  }
}
